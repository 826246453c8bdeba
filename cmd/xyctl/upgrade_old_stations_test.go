package main

import (
	"encoding/json"
	"strings"
	"testing"

	"xiangyi/cloud/nodeapi"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/operations/fleet"
	"xiangyi/protocol/care/serviceregistry"
)

func TestUpgradeCheckFailsForWhatTheUpgradeWouldBreak(t *testing.T) {
	county := caretest.New(t, serviceregistry.Services()...).County()
	const left, upgraded = `{"level":0}`, `{"level":10,"reported":"2027-01-08T08:00:00Z"}`
	for site, record := range map[care.ID]string{"left": left, "retired": left, "upgraded": upgraded} {
		county.Seed(protocol.Ref{Kind: "station-level", ID: site}, "", json.RawMessage(record))
	}
	county.Seed(care.AdmissionRef("retired"), "", &care.Admission{Site: "retired", Standing: care.Retired})
	var old upgradeReport
	county.Look(func(r protocol.Reader) (err error) {
		old.oldStations, err = oldStations(r, []protocol.Site{"left", "retired", "upgraded", "new"})
		return err
	})

	status := nodeapi.Status{Fleet: &nodeapi.FleetStatus{Troubled: []fleet.Machine{
		{Name: "v01", Problems: []fleet.Problem{fleet.Offline}},
		{Name: "v02", Problems: []fleet.Problem{fleet.DeviceUnprotected}},
		{Name: "n1", Node: true, Problems: []fleet.Problem{"root-unconstrained"}},
	}}}
	var browsers upgradeReport
	browsers.checkBrowsers(&status)
	for want, report := range map[string]*upgradeReport{
		"- left: older than release 0.7":  &old,
		"- v02: devices without a secret": {unprotected: machinesWith(&status, fleet.DeviceUnprotected)},
		"- The portal root at n1":         &browsers,
	} {
		if !strings.Contains(report.String(), want) || !report.fails() {
			t.Errorf("want a failure with %q in\n%s", want, report)
		}
	}
}

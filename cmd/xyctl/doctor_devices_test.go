package main

import (
	"slices"
	"testing"

	"xiangyi/cloud/nodeapi"
	"xiangyi/edge/intake"
	"xiangyi/edge/stationapi"
	"xiangyi/protocol/care/service/operations/equipment"
	"xiangyi/protocol/care/service/operations/fleet"
)

func TestDoctorSaysOfDevicesWhatTheDeskSays(t *testing.T) {
	all := well()
	s := all[3].station
	s.BrokerDamage = []stationapi.Unread{{Path: "mqtt.damaged/1"}}
	s.Equipment = []equipment.Said{
		{Name: "bp-01"},
		{Name: "bp-02", Unconfirmed: equipment.NeverHeard},
		{Name: "pages", Faults: []equipment.Fault{equipment.Paused}},
		{Name: "box", Sort: equipment.Box, Faults: []equipment.Fault{equipment.BrokerDamaged}},
	}
	unheard := []fleet.DeviceState{{Name: "bp-02", Code: "never-heard"}}
	all[0].node.Fleet = &nodeapi.FleetStatus{Devices: map[string][]fleet.DeviceState{"v01": unheard, "v02": unheard, "v03": unheard}}
	var got []string
	for _, f := range diagnose(all) {
		got = append(got, f.Where+": "+f.What)
		if f.Grave || f.Do == f.DoZH {
			t.Errorf("grave, or without a remedy in each language: %+v", f)
		}
	}
	want := []string{
		"v01: The MQTT broker's files were damaged and are rebuilt",
		"v01: bp-02: Not heard yet",
		"v01: pages: The print queue is stopped",
		"stations: v02/bp-02, v03/bp-02: Not heard yet",
	}
	if !slices.Equal(got, want) {
		t.Errorf("%q", got)
	}
}

func TestDoctorNamesAnOlderStationsMissingInstrument(t *testing.T) {
	all := well()
	all[3].station.Devices = []intake.Device{{Name: "bp-02"}}
	if found := diagnose(all); len(found) != 1 || found[0].Code != "instrument" {
		t.Errorf("%+v", found)
	}
}

package visit_test

import (
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/medicines/prescription"
)

func TestProtectingANoteCoversItsPrescriptions(t *testing.T) {
	c := newClinic(t)
	c.approved("diagnosis=难言之隐" + line(1, "苯磺酸氨氯地平片", 5, 7))
	rx := c.renewable()[0].Source
	decide := func(action protocol.ActionName) (shared bool) {
		var rec protocol.Record
		c.station.Look(func(r protocol.Reader) (err error) {
			rec, err = r.Get(chart.VisitNoteKind.Ref(rx.Note))
			return err
		})
		c.station.Do(doctor, action, map[string]any{"note": rx.Note, "revision": rec.Head().String(), "why": "误设"})
		c.station.Look(func(r protocol.Reader) (err error) {
			document, err := prescription.Documents.Current(r, rx.ID, "c1")
			shared = !document.Withdrawn
			return err
		})
		return shared
	}
	if decide("record.protect") {
		t.Error("the prescription would still be delivered")
	}
	shows(t, c.get(care.Desk, doctor, "/prescription/person/p1"), string(rx.ID), "!难言")
	c.station.ShowRefused("special", doctor, "prescription.sheet", map[string]any{"prescription": rx.ID})
	c.station.Do(doctor, "privacy.open-special", map[string]any{"person": "p1", "why": "复诊需要核对用药"})
	shows(t, c.get(care.Desk, doctor, "/prescription/sheet/"+string(rx.ID)), "难言")
	if !decide("record.release") {
		t.Error("the prescription lost its signature or stayed protected")
	}
}

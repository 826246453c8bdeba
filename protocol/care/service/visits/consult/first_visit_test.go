package consult_test

import (
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/summary"
)

func TestADiagnosisInErrorMakesNoRevisit(t *testing.T) {
	for status, want := range map[summary.Status]bool{summary.Active: false, summary.InError: true} {
		r := newRenewal(t, renewalDocumented)
		r.visit(r.station, villageDoctor)
		var s summary.Summary
		r.station.Look(func(reader protocol.Reader) (err error) {
			s, err = chart.SummaryOf(reader, patient.ID, summary.Condition)
			return err
		})
		for _, e := range s.Conditions {
			r.do(r.station, villageDoctor, "record.decide", form{"person": patient.ID, "entry": e.Handle(), "status": status})
		}
		r.Advance(24 * time.Hour)
		r.Settle()
		r.county.StateReason(doctor, patient.ID)
		r.visit(r.county, doctor)
		err := r.thenSign(r.save(nil))
		if no, refused := protocol.AsRefusal(err); refused != want || refused && no.Code != "first-visit" {
			t.Errorf("%s: %v", status, err)
		}
	}
}

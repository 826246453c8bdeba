package consult_test

import (
	"slices"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/records/documentreference"
	"xiangyi/protocol/care/service/visits/consult"
)

func (r *renewal) openRechecks() (n int) {
	r.Settle()
	r.county.Look(func(reader protocol.Reader) error {
		s, err := chart.SummaryOf(reader, patient.ID, summary.Recheck)
		n = len(s.Rechecks)
		return err
	})
	return n
}

func TestAnOnlineRenewalIsNoReturnVisit(t *testing.T) {
	r := newRenewal(t, renewalDocumented)
	r.station.Do(villageDoctor, "recheck.add", form{"person": patient.ID, "recheck": chart.RecheckInput{After: "3d"}})
	r.Advance(4 * 24 * time.Hour)
	r.advance(renewalNoted)
	if got := r.openRechecks(); got != 1 {
		t.Fatalf("%d rechecks are open after the renewal, want 1", got)
	}
	r.visit(r.station, villageDoctor)
	if got := r.openRechecks(); got != 0 {
		t.Errorf("%d rechecks are open after a visit", got)
	}
}

func TestDiabetesWithoutATypeCanBeRenewed(t *testing.T) {
	for code, want := range map[string][]string{"I10,E14.9": {"I10", "E14"}, "E11.9": {"E11"}} {
		r := newRenewal(t, renewalDocumented)
		r.document = r.hospitalSends("2", documentreference.HospitalDocument{Person: patient.ID, Diagnosis: "糖尿病", Code: code})
		r.advance(renewalAccepted)
		page := caretest.Show[consult.EvidencePage](r.county, doctor, "consult.evidence", consult.ByCase{Case: r.id})
		var ticked []string
		for _, o := range page.Decide[0].Options {
			if o.Checked {
				ticked = append(ticked, o.Value)
			}
		}
		if !slices.Equal(ticked, want) {
			t.Errorf("%s ticks %v, want %v", code, ticked, want)
		}
	}
}

func TestAnOnlineRenewalLeadsWithTheDiagnosisThatItTreats(t *testing.T) {
	for medicine, want := range map[string]string{"盐酸二甲双胍片": "E11.9,I10", "苯磺酸氨氯地平片": "I10 E11.9"} {
		r := newRenewal(t, renewalDocumented)
		in := r.basedOn("consult-document/" + r.document)
		in["medicines"], in["feeling"] = []care.ID{r.noteMedicine(medicine)}, "usual"
		r.id = r.accept(r.pay(r.do(r.station, patient, "consult.renew", in)))
		r.must(r.decide(form{"conditions": []string{"I10", "E11"}}))
		if got := r.draftedNote()["code"]; got != want {
			t.Errorf("%s is renewed for %s, want %s", medicine, got, want)
		}
	}
}

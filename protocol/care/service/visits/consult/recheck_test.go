package consult_test

import (
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/summary"
)

func TestRecheckBeginsWithTheSignature(t *testing.T) {
	f := setUpTele(t).accepted()
	f.must(f.opine(doctor, form{"recheck": form{"after": "2w", "what": "血钾"}}))
	expect := func(want int) {
		f.Settle()
		f.station.Look(func(r protocol.Reader) error {
			s, err := chart.SummaryOf(r, patient.ID, summary.Recheck)
			if len(s.Rechecks) != want {
				t.Errorf("the station has %d rechecks, want %d", len(s.Rechecks), want)
			}
			return err
		})
	}
	expect(0)
	f.must(f.signOpinion(doctor))
	expect(1)
}

func TestAnOnlineConsultationEndsWithARecheck(t *testing.T) {
	f := setUp(t)
	f.do(f.county, doctor, "consult.close", form{
		"case": f.active(), "complaint": "头晕", "illness": "两天", "allergies": "无", "plan": "多喝水", "recheck": form{"after": "1w"},
	})
	f.station.Look(func(r protocol.Reader) error {
		s, err := chart.SummaryOf(r, patient.ID, summary.Recheck)
		if len(s.Rechecks) != 1 {
			t.Errorf("the station has %d rechecks", len(s.Rechecks))
		}
		return err
	})
}

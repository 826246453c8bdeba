package referral_test

import (
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/service/visits/referral"
)

func TestRecheckBeginsWithTheSignature(t *testing.T) {
	f := setUp(t).booked()
	f.must(f.try(internist, "summarise", form{
		"day": f.Now().In(care.Zone).Format(time.DateOnly), "recheck": form{"after": "1m", "what": "血脂肝功"},
		"diagnosis": "冠心病", "results": "见出院记录", "treatment": "调整用药", "plan": "按时服药",
	}))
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
	f.must(f.sign(internist, referral.KindSummary))
	expect(1)
}

package administration

import (
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	"xiangyi/protocol/care/service/medicines/prescription/internal/status"
)

// SkinStatus is the skin test that counts for a prescribed medicine.
type SkinStatus struct {
	Mark screen.Mark
	Read time.Time // zero: there is no reading
}

// SkinStatuses has an entry for each medicine of a prescription that needs a test.
func SkinStatuses(r protocol.Reader, c *rx.Case) (map[care.ID]*SkinStatus, error) {
	regimens, err := ReadRegimens(r, c)
	if err != nil {
		return nil, err
	}
	out := map[care.ID]*SkinStatus{}
	for i := range regimens {
		for _, medicine := range regimens[i].toTest {
			out[medicine] = regimens[i].skinStatus(c, medicine, r.Now())
		}
	}
	return out, nil
}

func (g *Regimen) skinStatus(c *rx.Case, medicine care.ID, now time.Time) *SkinStatus {
	t := rx.DecisiveTest(c, g.Tests, medicine)
	switch {
	case t.Result == "" && g.Hold == rx.HoldPositive:
		return &SkinStatus{Mark: status.TestPositive.Mark()}
	case t.Result == "":
		return &SkinStatus{Mark: status.TestPending.Mark()}
	case t.Result == chart.SkinNegative && g.testLapsed(now):
		return &SkinStatus{screen.Mark{Kind: screen.Warn, Text: "皮试已超过 72 小时，给药前须重做"}, t.Read}
	}
	return &SkinStatus{skinMark(t.Result), t.Read}
}

package visit_test

import (
	"testing"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/internal/summary"
)

func TestTheOrderOfAStoppedMedicineSaysWhyItCannotBePaid(t *testing.T) {
	c := newSelfPayer(t, "")
	c.checkOut("cash", "") // the medicine is now in use
	c.reviewed(twoPacks)
	order := billing.OrderPath("prescription." + c.latest())
	const why = "医生停用或调整了这张处方上的药"
	shows(t, c.get(care.Kiosk, c.who, order), "!"+why)
	c.Advance(time.Minute)
	c.stateInCounty(c.entry("苯磺酸氨氯地平片").Decide(summary.Stopped, "水肿"))
	shows(t, c.get(care.Kiosk, c.who, order), why, "!水肿")
	shows(t, c.get(care.Desk, doctor, order), why)
}

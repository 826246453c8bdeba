package payment

import (
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	service "xiangyi/protocol/care/service/visits/payment"
)

// actionsSince counts the county's Changes by action.
func (c *clinic) actionsSince(after protocol.Cursor) map[protocol.ActionName]int {
	items, err := c.county.Model.Next(c.t.Context(), after, 1000, nil)
	must(c.t, err)
	counts := map[protocol.ActionName]int{}
	for _, it := range items {
		counts[it.Change.Action]++
	}
	return counts
}

func TestDraftEstimateIsAnsweredAndClosedWithinTheClaimsSteps(t *testing.T) {
	c := newVisit(t)
	before := c.county.Model.Last()
	c.station.Do(villageDoctor, "counter.estimate", c.with(billing.Tender{}))
	c.run()
	c.station.Look(func(r protocol.Reader) error {
		e, err := billing.ReadEstimate(r, c.sale.Sale.Visit)
		must(t, err)
		if e.State != billing.EstimateReady || e.Fund == 0 {
			t.Errorf("the counter shows %+v", e)
		}
		p, err := care.ReadOrNone(r, billing.PaymentKind, ref(billing.KindPayment, e.ID).ID)
		if p.State != billing.PaymentClosed || p.Active {
			t.Errorf("its payment is %+v", p)
		}
		return err
	})
	if got := c.actionsSince(before); got[service.ActClaim] != 4 || got[service.ActResult] != 0 {
		t.Errorf("Changes: %v", got)
	}
	c.agrees()
}

func TestUploadTakesOneStepMoreThanItHasParts(t *testing.T) {
	c := newClinic(t)
	before := c.county.Model.Last()
	c.sell(c.sale)
	c.confirm(c.estimate())
	if parts, steps := len(c.Books().Sales), c.actionsSince(before)[service.ActUpload]; parts != 2 || steps != 3 {
		t.Errorf("%d parts in %d steps, want 2 in 3", parts, steps)
	}
}

package payment

import (
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	service "xiangyi/protocol/care/service/visits/payment"
)

// paidVisit has sold the first lines of newVisit's sale for cash. The first is the visit fee of 10.00.
func paidVisit(t *testing.T, lines int) *clinic {
	c := newVisit(t)
	c.sale.Sale.Lines = c.sale.Sale.Lines[:lines]
	c.checkout(billing.Tender{Paid: billing.SoldCash})
	c.Settle()
	return c
}

// storeWaiver gives the sale's order a refund by amount, which only stored orders of a sale can have.
func (c *clinic) storeWaiver(fen care.Fen) {
	bill := c.bill()
	order := bill.Order
	order.Waived, order.Reason = fen, "多收"
	c.county.Seed(ref(billing.KindOrder, bill.ID), order.Person, &order)
}

func TestAStoredRefundOfAPartOfAVisitFeeIsHandedBack(t *testing.T) {
	c := paidVisit(t, 1)
	c.storeWaiver(400)
	c.Settle()
	if got := c.bill().ByPayer(); got != (billing.Balance{Charged: 600, Cash: 1000, ToRefund: 400}) {
		t.Errorf("the balance is %+v", got)
	}
	c.tender(service.TenderInput{Shown: 400, Refund: true, Paid: billing.SoldCash})
	c.Settle()
	if got := c.bill().ByPayer(); got != (billing.Balance{Charged: 600, Cash: 600}) {
		t.Errorf("after the hand-back the balance is %+v", got)
	}
	if got := c.till().Payers; got != (billing.Balance{Charged: 1000, Cash: 600}) { // a close's revenue is that of its sales
		t.Errorf("the close has %+v", got)
	}
}

func TestAStoredRefundByAmountAndAReturnPayOutOnce(t *testing.T) {
	for _, offline := range []bool{false, true} {
		for _, refund := range []struct {
			lines int
			fen   care.Fen
		}{{1, 400}, {3, 6100}} {
			c := paidVisit(t, refund.lines)
			if offline {
				c.station.Cut()
			}
			c.storeWaiver(refund.fen)
			c.Settle()
			c.station.Do(villageDoctor, "counter.return", c.with(billing.Tender{}))
			c.station.Restore()
			c.Settle()
			if got := c.bill().ByPayer(); got != (billing.Balance{}) {
				t.Errorf("%+v, offline %v: the balance is %+v", refund, offline, got)
			}
		}
	}
}

func TestASaleIsNotRefundedByAmount(t *testing.T) {
	for lines, paid := range map[int]care.Fen{1: 1000, 3: 6100} {
		c := paidVisit(t, lines)
		for _, amount := range []string{"4", paid.Yuan()} {
			waiver := service.Waiver{Order: c.sale.Sale.Order, Shown: paid, Amount: amount, Reason: "多收"}
			c.county.Refused("by-line", officer, "payment.refund", waiver)
		}
	}
}

package counter

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/quote"
)

// overpaid is what the patient gets back once a checkout is booked with this quote.
func (b *draft) overpaid(q *quote.Quote) care.Fen {
	switch p := b.next; {
	case p == nil || p.waiting() != nil || b.awaitsPayment(p.advance):
		return 0
	case p.paid == 0:
		return max(b.credit+p.prepaid()-q.MedicineFen-q.OtherFen, 0)
	case p.prepaid() <= q.MedicineFen || p.own.Insured: // the insurer settles again, and decides the patient's part
		return 0
	default:
		return max(p.own.Paid-q.MedicineFen+p.own.DiscountOn(q.MedicineFen), 0)
	}
}

// creditIsKept reports whether the bill's surplus is going to pay for another prescription, so that only the difference
// changes hands.
func (b *draft) creditIsKept() bool {
	return b.credit > 0 && b.next != nil && b.onBill() && !b.next.continues() && b.next.advance == nil
}

// withEndedOrders is the visit's account, and the own orders of its prescriptions that were paid and then ended without
// a hand-out, while their money is being refunded.
func (b *draft) withEndedOrders(r protocol.Reader) (*billing.VisitAccount, error) {
	all := &billing.VisitAccount{Sales: b.visit.Account.Sales, Orders: slices.Clone(b.visit.Account.Orders)}
	for i := range b.visit.Orders {
		c := b.visit.Orders[i].Case
		if c.State != medicationrequest.Stopped && c.State != medicationrequest.Void {
			continue
		}
		v, err := OwnOrder(r, c.ID)
		if err != nil {
			return all, forms.UnlessRefusal(err)
		}
		refunds := v.Step().State == billing.MoneyRefund || v.Step().State == billing.MoneyReturning
		listed := slices.ContainsFunc(all.Orders, func(o *billing.Invoice) bool { return o.ID == v.ID })
		if refunds && !listed {
			all.Orders = append(all.Orders, v)
		}
	}
	return all, nil
}

// addAccount shows the visit's open money. It offers no refund of a credit that the checkout is going to use.
func (p *Checkout) addAccount(l *care.Look, b *draft) error {
	account, err := b.withEndedOrders(care.Unmasked(l))
	if err != nil {
		return err
	}
	p.Account = accountOf(l, account, p.Here)
	for i := range p.Account.Open {
		o := &p.Account.Open[i]
		onBill := care.OrderSource(o.Step.Order).Kind == billing.KindBill
		o.Kept = b.creditIsKept() && onBill && o.Step.State == billing.MoneyRefund
		if o.Kept {
			p.Account.Payers = nil // they would call the credit a refund
		}
	}
	return nil
}

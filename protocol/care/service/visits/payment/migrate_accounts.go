package payment

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
)

// reviewOldOrders shows finance staff the orders on which the books of earlier releases contradict each other.
func (b Books) reviewOldOrders() care.UpgradePass {
	return care.UpgradePass{
		Name: "payment.accounts",
		Effect: "Finance staff get a difference for each sale that was refunded without a return, and for each debt " +
			"that they closed while the desk still lists it. No amount changes",
		Pending: b.oldDifferences,
	}
}

func (b Books) oldDifferences(r protocol.Reader) (out []care.UpgradeItem, err error) {
	add := func(t DifferenceType, order care.ID) error {
		v, err := b.Invoice(r, order)
		if _, gone := protocol.AsRefusal(err); gone {
			return nil
		}
		if err != nil {
			return err
		}
		f := Difference{Type: t, Number: care.ID(orderNumber(r, order)), Order: order, Ours: v.Paid, Theirs: v.Owed}
		stands := v.Payable()
		if t == RefundedWithoutReturn {
			f.Ours, f.Theirs, stands = v.Total(), v.ByPayer().Charged, v.Sold && !v.Disputed
			stands = stands && f.Ours != f.Theirs
		}
		listed, err := care.Exists(r, DifferenceRef(t, f.Number))
		if err != nil {
			return err
		}
		if listed || !stands {
			return nil
		}
		q, err := Request(ActFlag, Finding{Difference: f})
		out = append(out, care.UpgradeItem{About: billing.OrderKind.Ref(order), Note: string(t), Request: q})
		return err
	}
	err = each(r, billing.OrderKind, billing.AllOrders, func(id care.ID, o *billing.Order) error {
		if o.Waived == 0 {
			return nil
		}
		return add(RefundedWithoutReturn, id)
	})
	if err != nil {
		return nil, err
	}
	err = each(r, DifferenceKind, differencesIn(differenceDone), func(_ care.ID, f *Difference) error {
		if f.Type != Underpaid || f.Note == "" {
			return nil
		}
		return add(StillOwed, f.Order)
	})
	return out, err
}

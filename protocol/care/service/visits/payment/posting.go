package payment

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
)

// followOrders has the selling site post what an insurer, a provider or another site did to one of its orders.
func (b Books) followOrders() care.Reaction {
	return care.Reaction{
		Name:   "payment.postings",
		Kinds:  []protocol.Kind{billing.KindPayInstruction, billing.KindPayment, billing.KindRefund},
		Place:  care.AtStation | care.InCounty,
		Unread: true,
		Do:     b.postings,
	}
}

func (b Books) postings(r protocol.Reader, c protocol.Change) (out []care.Request, err error) {
	var seen []care.ID
	for i := range c.Writes {
		at := c.Writes[i].Ref
		if at.Kind == billing.KindPayInstruction {
			at.Kind = billing.KindPayment
		}
		if at.Kind != billing.KindPayment && at.Kind != billing.KindRefund {
			continue
		}
		entry, err := care.ReadOrNone(r, care.As[ByOrder](at.Kind), at.ID)
		if err != nil {
			return nil, err
		}
		if entry.Order == "" || slices.Contains(seen, entry.Order) {
			continue
		}
		seen = append(seen, entry.Order)
		v, err := b.unposted(r, entry.Order)
		if err != nil {
			return nil, err
		}
		if v == nil {
			continue
		}
		q, err := Request(actPost, entry)
		if err != nil {
			return nil, err
		}
		out = append(out, q)
	}
	return out, nil
}

// unposted gives an order that this site sold and whose balance has changed, or nil.
func (b Books) unposted(r protocol.Reader, order care.ID) (*billing.Invoice, error) {
	debt, err := care.ReadOrNone(r, billing.DebtKind, order)
	if err != nil {
		return nil, err
	}
	if debt.Site != r.Site() {
		return nil, nil
	}
	v, err := b.Invoice(r, order)
	if err != nil {
		return nil, err
	}
	changed, err := v.Unposted(r)
	if err != nil {
		return nil, err
	}
	if !changed || v.SoldAt != r.Site() { // the patient's sales may have left this station
		return nil, nil
	}
	return v, nil
}

func (b Books) post(d *care.Deed, in ByOrder) error {
	v, err := b.unposted(d, in.Order)
	if v == nil {
		return err
	}
	return v.Post(d, "")
}

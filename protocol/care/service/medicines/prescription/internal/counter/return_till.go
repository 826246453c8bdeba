package counter

import (
	"cmp"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
)

// colleagueTill names the colleague at this site whose till holds the money for a refund. It is empty if the user hands
// that back: they took enough of it, or no counter here took any, or they are a cashier, whose window pays every refund.
func colleagueTill(r protocol.Reader, who care.Actor, v *billing.Invoice, refund care.Fen) string {
	if who.Role == care.Cashier {
		return ""
	}
	var own care.Fen
	var colleague care.ID
	for i := range v.Payments {
		p := &v.Payments[i]
		heldHere := p.Method.AtCounter() && p.Site == r.Site() && v.Held(p) > 0
		switch {
		case !heldHere:
		case p.By == who.ID:
			own += v.Held(p)
		default:
			colleague = p.By
		}
	}
	tookEnough := own > 0 && own >= refund
	if colleague == "" || tookEnough {
		return ""
	}
	return cmp.Or(care.StaffLabel(r, colleague), string(colleague))
}

// tender is how the user hands the return's money back. It is nil if that is left to a colleague's till.
func (p *returnPart) tender(d *care.Deed) (*billing.Tender, error) {
	order, err := billing.InvoiceOf(d, d.Roster(), p.sale.Order)
	if err != nil {
		return nil, err
	}
	if colleagueTill(d, d.Actor, order, (&billing.Sale{Lines: p.lines}).Total()) != "" {
		return nil, nil
	}
	return &billing.Tender{Paid: p.form.Paid, Amount: p.form.Amount}, nil
}

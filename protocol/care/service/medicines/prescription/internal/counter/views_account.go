package counter

import (
	"cmp"
	"fmt"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/screen"
)

// Account is the live balance of some orders, for the template "prescription/account".
type Account struct {
	Payers []screen.SummaryRow
	Open   []OpenOrder

	Refunders []refunder // of the first order: the other sites that have to pay its refund out
}

// OpenOrder has money open either way.
type OpenOrder struct {
	Step billing.MoneyStep
	Form *billing.TenderForm // nil: it is settled on the order's page
	Till string              // the colleague who took the money, and is to hand it back
	Kept bool                // the surplus is going to pay for the next prescription

	Refunding care.Fen // by an online provider or the insurer
}

// refunder is a site that holds a surplus, and how that was paid. Method is zh-CN.
type refunder struct{ Place, Method string }

var counterMethods = map[billing.PayMethod]string{billing.PayCash: "现金", billing.PayQR: "收款码", billing.PayTerminal: "医保终端"}

// refundersOf is empty if the reader's own site has something to pay out.
func refundersOf(r protocol.Reader, v *billing.Invoice) (out []refunder, _ error) {
	if v.SurplusAt(r.Site()) > 0 {
		return nil, nil
	}
	for _, p := range v.Payments {
		if !p.Method.AtCounter() || v.Surplus[p.Number] == 0 {
			continue
		}
		place, err := care.PlaceName(r, p.Site)
		if err != nil {
			return nil, fmt.Errorf("name the refunding site: %w", err)
		}
		out = append(out, refunder{cmp.Or(place, "县级收款"), counterMethods[p.Method]})
	}
	return slices.Compact(out), nil
}

func accountOf(l *care.Look, a *billing.VisitAccount, next string) Account {
	out := Account{Payers: a.ByPayer().Rows()}
	for _, v := range a.Orders {
		o := OpenOrder{Step: v.Step(), Refunding: v.Refunding - v.ByPayer().ToRefund}
		if o.Step.State == "" {
			continue
		}
		overCounter := slices.Contains([]billing.MoneyState{billing.MoneyRefund, billing.MoneyOwed, billing.MoneyOwnShare}, o.Step.State)
		if overCounter && l.Actor.Role != care.Finance {
			o.Form = v.TenderForm(l.Site(), next)
		}
		if surplus := v.SurplusAt(l.Site()); o.Form != nil && surplus > 0 {
			o.Till = colleagueTill(l, l.Actor, v, surplus)
		}
		out.Open = append(out.Open, o)
	}
	return out
}

// nameAsArrears tells the buttons that collect an earlier amount from those of a new sale on the same page.
func (a *Account) nameAsArrears() {
	for _, o := range a.Open {
		if o.Form == nil || o.Step.State == billing.MoneyRefund {
			continue
		}
		for i := range o.Form.Buttons {
			button := &o.Form.Buttons[i]
			button.Label, button.Look = cmp.Or(arrearsLabels[button.Value], button.Label), ""
		}
	}
}

var arrearsLabels = map[string]string{billing.SoldCash: "补收现金", billing.SoldQR: "用收款码补收"}

// leftUnpaid is what the counter did not take with a sale.
func leftUnpaid(s *billing.NetSale) care.Fen { return s.Takings.Debt + s.Takings.Insurance }

func (p *Checkout) addCharged(a *billing.VisitAccount) {
	unpaid := map[care.ID]care.Fen{} // by order
	for i := range a.Sales {
		unpaid[a.Sales[i].Order] += leftUnpaid(&a.Sales[i])
	}
	for i := range a.Sales {
		s := &a.Sales[i]
		c := ChargedSale{
			ID: s.ID, Order: s.Order, Dispensed: s.Handout != "", Returned: len(s.Returns) > 0,
			At: s.At, Advance: s.Advance,
		}
		for _, item := range s.Items() {
			c.Fen += item.Fen
		}
		for _, v := range a.Orders {
			owedForOthers := leftUnpaid(s) == 0 && v.Due <= unpaid[v.ID] // a voided payment would make it more
			if v.ID == s.Order && v.Payable() && !owedForOthers {
				c.Due, c.Awaiting, c.Estimate = v.Due, v.Step().Waits, v.Step().State == billing.MoneyUnconfirmed
			}
		}
		p.Charged = append(p.Charged, c)
	}
}

package payment

import (
	"fmt"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/screen"
)

type pageInput struct {
	Page int `json:"page,omitzero"`
}

// OrderRow is an order in a resident's list.
type OrderRow struct {
	Title, When, Href string
	Fen               care.Fen
	Mark              *screen.Mark
}

// MinePage is a resident's orders.
type MinePage struct {
	Rows    []OrderRow
	Pager   screen.Pager
	Buttons []screen.Button
}

// Shown cuts the list to one page.
func (p MinePage) Shown(size int) MinePage {
	p.Rows, p.Pager = screen.WindowOfTiles(p.Rows, size, p.Pager.Page, func(n int) string { return fmt.Sprint("/payment?page=", n) })
	return p
}

func (b Books) mine(l *care.Look, in pageInput) (MinePage, error) {
	me, out := care.Self(l.Actor), MinePage{Pager: screen.Pager{Page: in.Page}}
	listed := func(v *billing.Invoice) bool { return !nothingToPay(v) && mayPayFor(l, l.Actor, v) == nil }
	all, err := b.invoicesOf(l, me, screen.TilesThrough(in.Page), listed)
	if err != nil {
		return out, err
	}
	for _, v := range all {
		row := OrderRow{v.Title, screen.Stamp(v.At), billing.OrderPath(v.ID), v.Total(), orderMark(v)}
		if row.Mark == orderMarks[billing.OrderPartPaid] {
			row.Fen = v.Due
		}
		out.Rows = append(out.Rows, row)
	}
	l.Saw(me, len(out.Rows))
	if mayDebit(l, l.Actor) != nil {
		return out, nil
	}
	settings, err := care.ReadOrNone(l, SettingsKind, SettingsRef.ID)
	if slices.Contains(settings.Methods, billing.PayUnionPay) {
		out.Buttons = append(out.Buttons, screen.Button{Label: "我的银行卡", Icon: "credit-card", Href: "/payment/cards"})
	}
	if slices.Contains(settings.Methods, billing.PayCredit) {
		out.Buttons = append(out.Buttons, screen.Button{Label: "信用就医", Icon: "hand-heart", Href: "/payment/credit"})
	}
	return out, err
}

// nothingToPay reports an order on which no money is due or has moved, such as the bill of a visit that was paid on
// another order.
func nothingToPay(v *billing.Invoice) bool { return v.Total() == 0 && v.Received == 0 }

// MandateRow is a card or credit line.
type MandateRow struct {
	Mandate
	Mark     screen.Mark
	Checkout *Checkout
}

// MandatePage is a resident's bound cards, or their credit line.
type MandatePage struct {
	Credit  bool
	Rows    []MandateRow
	Limits  []care.Fen
	Blocked string // why no new one can be asked for
}

// Frame keeps the kiosk signed in while the resident is busy with their phone.
func (p MandatePage) Frame(c *screen.Chrome) {
	if len(p.Rows) > 0 && p.Rows[0].Waiting() {
		c.Rest = phoneTime
	}
}

func mandatePage(method billing.PayMethod) func(*care.Look, struct{}) (MandatePage, error) {
	return func(l *care.Look, _ struct{}) (MandatePage, error) {
		me, out := care.Self(l.Actor), MandatePage{Credit: method == billing.PayCredit, Limits: creditLimits}
		all, err := mandatesOf(l, me, method)
		if err != nil {
			return out, err
		}
		for i, m := range all {
			if m.over() && i > 0 || m.State == MandateEnded && !out.Credit {
				continue
			}
			row := MandateRow{Mandate: m, Mark: mandateMarks[m.State]}
			if m.State == MandatePending || m.State == MandateDue || m.State == MandateOverdue {
				if row.Checkout, err = checkout(m.URL); err != nil {
					return out, err
				}
			}
			out.Rows = append(out.Rows, row)
		}
		l.Saw(me, len(out.Rows))
		err = mayBind(l, me, method)
		if refusal, ok := protocol.AsRefusal(err); ok {
			out.Blocked, err = refusal.Words, nil
		}
		return out, err
	}
}

package counter

import (
	"cmp"
	"fmt"
	"net/url"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
)

// returnPreview is what the return form's present entries would book.
type returnPreview struct {
	billing.Sale // the lines and takings of the medicines and their fees together

	Rehearsed bool // the amounts below are known
	Payers    []payerChange
	Later     care.Fen          // left for a till to hand back
	Till      string            // the colleague whose till that is
	Online    care.Fen          // that goes back through the provider
	Resettles bool              // the insurer's answer decides what else the patient gets back
	Personal  care.Fen          // that goes back to the personal insurance account
	AtMost    care.Fen          // the limit of what that answer can add
	Refusal   *protocol.Refusal // with Lines, if only the way of paying is at fault
}

// ToPatient is the patient's own money that the return is known to give back.
func (p *returnPreview) ToPatient() care.Fen {
	return p.Later + p.Online - p.Takings.Cash - p.Takings.QR
}

// payerChange is one share of a billing.Balance, in yuan.
type payerChange struct{ Label, Before, After string }

// previewReturn rehearses the action with a form's fields. It is nil while they name nothing to return.
func previewReturn(l *care.Look, sale care.ID, form string) (*returnPreview, error) {
	var p returnPreview
	err := p.rehearse(l, sale, form)
	refusal, refused := protocol.AsRefusal(err)
	switch {
	case !refused:
		return &p, err
	case refusal.Code == nothingReturned:
		return nil, nil
	}
	p.Refusal = refusal
	return &p, nil
}

func (p *returnPreview) rehearse(l *care.Look, sale care.ID, form string) error {
	values, err := url.ParseQuery(form)
	if err != nil {
		return protocol.Refuse("malformed", "暂时取不到退款金额，请刷新页面")
	}
	values.Set("sale", string(sale))
	values.Set("why", "preview") // the reason changes no amount, and is typed last
	input, err := care.FromForm[SaleReturn](values)
	if err != nil {
		return err
	}
	var in SaleReturn
	if err := protocol.Decode(input, &in); err != nil {
		return fmt.Errorf("decode the return form: %w", err)
	}
	parts, _, err := in.plan(l, l.Actor)
	if err != nil {
		return err
	}
	for _, part := range parts {
		p.Lines = append(p.Lines, part.lines...)
	}
	booked, err := l.Rehearse(rx.ActReturnSale, input)
	if err != nil {
		return err
	}
	if l.Actor.Role == care.Finance { // the selling site books it later
		return nil
	}
	return p.addPayers(l, booked, parts)
}

func (p *returnPreview) addPayers(l *care.Look, booked protocol.Reader, parts []*returnPart) error {
	var before, after billing.Balance
	for _, part := range parts {
		s := part.sale
		back, _, err := care.Read(booked, billing.SaleKind, billing.ReturnID(s.ID, len(s.Returns)+1))
		if err != nil {
			return err
		}
		was, err := billing.InvoiceOf(care.Unmasked(l), l.Roster(), s.Order)
		if err != nil {
			return err
		}
		order, err := billing.InvoiceOf(booked, l.Roster(), s.Order)
		if err != nil {
			return err
		}
		before, after = before.Plus(was.ByPayer()), after.Plus(order.ByPayer())
		p.Takings, p.Resettles = p.Takings.Plus(back.Takings), p.Resettles || was.Insured && order.Owed > 0
		p.Till = cmp.Or(p.Till, colleagueTill(l, l.Actor, was, back.Total()))
	}
	p.Later, p.Online = max(after.ToRefund-before.ToRefund, 0), max(before.Online-after.Online, 0)
	p.Rehearsed = true
	p.Personal = before.Personal - after.Personal
	if p.Resettles { // the settlement is void until the insurer answers, so no payer's new share is known
		stillPaid := after.Cash + after.QR + after.Online - after.ToRefund
		p.Personal, p.AtMost = 0, max(min(stillPaid, p.Total()-p.ToPatient()), 0)
		return nil
	}
	for _, row := range before.Rows() {
		p.Payers = append(p.Payers, payerChange{row.Key, row.Value, care.Fen(0).Yuan()})
	}
	for _, row := range after.Rows() {
		if i := slices.IndexFunc(p.Payers, func(c payerChange) bool { return c.Label == row.Key }); i >= 0 {
			p.Payers[i].After = row.Value
		} else {
			p.Payers = append(p.Payers, payerChange{row.Key, care.Fen(0).Yuan(), row.Value})
		}
	}
	return nil
}

package counter

import (
	"slices"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/medicines/prescription/internal/quote"
)

// addInsurance says what would make a claim fail, and shows the estimate with the lines that it was asked for.
func (p *Checkout) addInsurance(l *care.Look, b *draft, in *quote.Input) error {
	lines := slices.Clone(p.Others)
	for i := range p.Medicines {
		lines = append(lines, p.Medicines[i].BillLine)
	}
	claim, err := b.claimDraft(l, lines)
	if err != nil {
		return err
	}
	if p.Claim, err = billing.CheckClaim(l, l.Roster(), claim); err != nil {
		return err
	}
	if !p.Claim.Offered || !p.onBill || p.Free || p.advance {
		return nil
	}
	if b.credit > 0 { // only then does a sale join an order that the insurer's terminal has settled
		order, err := billing.OpenOrder(l, b.sale(l))
		if err != nil {
			return err
		}
		if order.ByPayer().Terminal > 0 {
			p.Claim.Problems = append(p.Claim.Problems, "请先在医保终端退款，再办医保试算")
		}
	}
	if err := p.addEstimate(l, b, in); err != nil {
		return err
	}
	return p.addTerms(l, b.note, claim)
}

func (p *Checkout) addEstimate(l *care.Look, b *draft, in *quote.Input) error {
	e, err := billing.ReadEstimate(l, b.estimateKey())
	if err != nil {
		return err
	}
	p.superseded = e != nil && e.Proposal != 0 && e.Proposal != b.proposalSum()
	if e != nil && !p.superseded && p.restore(e.Lines) {
		p.Estimate = e
		care.RepaintAt(l, l.Now().Add(e.Wait))
		asked, err := care.ReadOrNone(l, billing.PaymentKind, e.ID)
		if err != nil {
			return err
		}
		p.addDueSince(in, asked.At)
	}
	return nil
}

// addDueSince brings an estimate's rows up to date with the order. The fees of doses that it held back get an empty row,
// which is recounted if they go out after all.
func (p *Checkout) addDueSince(in *quote.Input, asked time.Time) {
	if in.Schedule.WaivedAt.After(asked) {
		p.Extras = slices.DeleteFunc(p.Extras, func(l billing.BillLine) bool { return slices.Contains(in.Schedule.Waived, l.Code) })
	}
	p.Extras = slices.DeleteFunc(p.Extras, func(l billing.BillLine) bool { return in.DeclinedAt[l.Code].After(asked) })
	due := in.Propose(p.pieces())
	for _, row := range in.Propose(in.ProposedPieces()) {
		code := row.Price.Code
		row.Count = quote.Count(due, code)
		since := in.DueSince(code, asked) || in.DeclinedAt[code].After(asked)
		switch i := slices.IndexFunc(p.Extras, func(l billing.BillLine) bool { return l.Code == code }); {
		case i >= 0 && since:
			p.Extras[i] = row.Line()
		case i < 0 && (since || row.Count == 0):
			p.Extras = append(p.Extras, row.Line())
		}
	}
}

// restore fills the form with an estimate's lines, unless they are those of another prescription.
func (p *Checkout) restore(lines []billing.BillLine) bool {
	medicines, only, waive := slices.Clone(p.Medicines), true, true
	for i := range medicines {
		medicines[i].Quantity, medicines[i].Pieces, medicines[i].Fen = 0, 0, 0
	}
	var extras []billing.BillLine
	for _, l := range lines {
		switch l.Type {
		case billing.LineVisitFee:
			if waive = false; l.Key != quote.VisitFeeKey { // it was added by hand
				extras = append(extras, l)
			}
		case billing.LineMedicine, billing.LineHerb:
			i := slices.IndexFunc(medicines, func(m CheckoutLine) bool { return m.Code == l.Code && m.Quantity+m.Pieces == 0 })
			if i < 0 || !p.Ready() {
				return false
			}
			medicines[i].Quantity, medicines[i].Pieces, medicines[i].Fen, only = l.Quantity, l.Pieces, l.Fen, false
		default:
			extras = append(extras, l)
		}
	}
	if p.Extras, p.Waive, p.Only = extras, waive, only; !only {
		heaviest := slices.MaxFunc(medicines, func(a, b CheckoutLine) int { return a.Most - b.Most })
		p.Medicines, p.Doses = medicines, heaviest.Quantity*p.MostDoses/max(heaviest.Most, 1)
	}
	return true
}

// Extra is the treatment or material in one of ExtraRows.
func (c *Checkout) Extra(row int) billing.BillLine {
	if row > len(c.Extras) {
		return billing.BillLine{Quantity: 1}
	}
	return c.Extras[row-1]
}

// Estimated reports whether the buttons take the own share of an estimate.
func (c *Checkout) Estimated() bool {
	return c.Estimate != nil && c.Estimate.State == billing.EstimateReady && !c.Terms.outdated
}

// Outdated reports whether the form has other lines than its estimate. The page then hides the own share.
func (c *Checkout) Outdated() bool { return c.outdated }

// EstimateMark says why there is no estimate to show; nil if there is one, or none was asked for.
func (c *Checkout) EstimateMark() *screen.Mark {
	if c.superseded {
		return &screen.Mark{Kind: screen.Warn, Text: "费用有变化或试算已过期，请重新试算"}
	}
	if c.Terms.outdated {
		return &screen.Mark{Kind: screen.Warn, Text: "自付金额有变化，请重新试算"}
	}
	if c.Estimate == nil {
		return nil
	}
	return map[billing.EstimateState]*screen.Mark{
		billing.EstimateWaiting: {Kind: screen.Calm, Text: "正在向医保试算"},
		billing.EstimateSlow:    {Kind: screen.Warn, Text: "医保没有及时答复，可以记为待医保结算"},
		billing.EstimateRefused: {Kind: screen.Bad, Text: "医保试算未通过"},
	}[c.Estimate.State]
}

// Tender gives the ways to pay. Only the page knows whether the uplink is down.
func (c *Checkout) Tender(page screen.Page) *billing.TenderForm {
	f := c.tender(page)
	for i := 0; c.HandsOn && i < len(f.Buttons); i++ {
		f.Buttons[i].Key = "" // in a team, F8 leads to the next patient
	}
	return f
}

func (c *Checkout) tender(page screen.Page) *billing.TenderForm {
	if c.AllPrepaid() && c.Unpaid { // the account's form above takes the money
		return &billing.TenderForm{
			Hidden:  []screen.Hidden{{Name: "paid", Value: Prepaid}},
			Buttons: []screen.Button{{Label: "先欠着，发药", Icon: "pill"}},
		}
	}
	if c.AllPrepaid() {
		return &billing.TenderForm{
			Hidden:  []screen.Hidden{{Name: "paid", Value: Prepaid}},
			Buttons: []screen.Button{{Label: "已缴费，发药", Icon: "pill", Look: screen.Primary, Key: "F8"}},
		}
	}
	if c.Free {
		return &billing.TenderForm{
			Hidden:  []screen.Hidden{{Name: "paid", Value: billing.SoldFree}},
			Buttons: []screen.Button{{Label: "原已免费，发药", Icon: "pill", Look: screen.Primary, Key: "F8"}},
		}
	}
	f := billing.SaleTender(c.Estimate)
	if c.Waiting != nil || !c.EarlyFor.IsZero() { // neither the fee alone nor a later dose is the usual next step
		f.Buttons[0].Look, f.Buttons[0].Key = "", ""
	}
	if creditCoversIt := c.Cashier && c.Credit > 0 && c.Overpaid > 0 && c.Estimate == nil; creditCoversIt {
		f.Buttons[0].Look, f.Buttons[0].Key = "", ""
		offset := screen.Button{Label: "抵扣，再退差额", Name: "paid", Value: Prepaid, Look: screen.Primary, Key: "F8"}
		f.Buttons = slices.Insert(f.Buttons, 0, offset)
	}
	insure := func(label, how string) {
		f.Buttons = append(f.Buttons, screen.Button{Label: label, Name: "insure", Value: how})
		if how != InsureAsk {
			f.Fields[0].Label = "医保现金押金，或只收一部分（元）"
		}
	}
	again := screen.Button{Label: "重新试算", Name: "insure", Value: InsureAsk, Look: screen.Primary, Key: "F8"}
	switch down := page.Freshness.Sync.Network != ""; {
	case c.Terms.outdated:
		// The estimate stays named, so that a client which pays all the same is refused and not charged as self-pay.
		return &billing.TenderForm{Hidden: f.Hidden, Buttons: []screen.Button{again}}
	case c.Estimated():
		insure("重新试算", InsureAsk)
	case c.Note != "" && !c.Claim.Offered: // only a terminal or the bridge can settle it, on the order's page
		f.MoreButtons = append(f.MoreButtons, screen.Button{Label: "医保（待结算）", Name: "insure", Value: InsureOrder})
	case down || c.countyClaims:
		insure("医保（待结算）", InsureLater)
	case c.ownEstimate && c.inCounty && c.Estimate == nil && !c.superseded:
		insure("医保试算", InsureAsk)
		insure("医保（待结算）", InsureOrder)
	case !c.Claim.Offered || !c.onBill && !c.ownEstimate:
		insure("医保（待结算）", InsureOrder)
	case len(c.Claim.Problems) > 0:
	case c.superseded: // F8 was about to take an own share, and must not take the whole total instead
		f.Buttons[0].Look, f.Buttons[0].Key = "", ""
		f.Buttons = append(f.Buttons, again)
	case c.Estimate == nil:
		insure("医保试算", InsureAsk)
	case c.Estimate.State != billing.EstimateWaiting:
		insure("医保（待结算）", InsureLater)
		insure("重新试算", InsureAsk)
	}
	return f
}

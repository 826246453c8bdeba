package billing

import (
	"cmp"
	"errors"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
)

// Sell writes a sale and takes its money. v is a prescription's own order as it stands with the sale, or nil for a
// sale on the visit's bill.
func Sell(d *care.Deed, id care.ID, s *Sale, v *Invoice, t Tender) (err error) {
	t = t.normal()
	if err := t.checkSale(); err != nil {
		return err
	}
	s.Paid = t.Method()
	s.Authorised = s.Paid == SoldInsurance && t.Authorised && t.Later
	if v == nil {
		if v, err = OpenOrder(d, s); err != nil {
			return err
		}
	}
	if err := trackEarlierSales(d, v.ID); err != nil {
		return err
	}
	s.Order = v.ID
	v.Sold, v.SoldAt, v.ForInsurer = true, s.Site, v.ForInsurer || s.Paid == SoldInsurance
	if s.Takings, err = t.takings(d, s, v); err != nil {
		return err
	}
	if s.Takings.Insurance > 0 && v.ByPayer().Terminal > 0 { // such an order cannot be claimed
		return protocol.Refuse("terminal-surplus", "这次就诊还有医保终端的钱没有退。请先办完退款，再记为待医保结算").OnField("paid")
	}
	if keepsBooks(d.Roster()) {
		if err := v.takeAll(d, s.Takings, t.Settlement, !s.OnBill()); err != nil {
			return err
		}
	}
	return v.record(d, id, s)
}

func trackEarlierSales(d *care.Deed, order care.ID) error {
	before, err := InvoiceOf(d, d.Roster(), order)
	if errors.Is(err, protocol.ErrNotFound) {
		return nil
	}
	if err != nil {
		return err
	}
	return before.Track(d)
}

// takings divides a sale as the counter settles it.
func (t Tender) takings(r protocol.Reader, s *Sale, v *Invoice) (out Takings, err error) {
	if t.Paid == SoldFree {
		return Takings{Free: s.Total()}, nil
	}
	due := min(v.Due, s.Total())
	usual, most := due, due
	if t.Estimate != "" {
		e, err := confirmedEstimate(r, s, t.Estimate)
		if err != nil {
			return out, err
		}
		usual, most = e.Due, e.Due
	}
	if deposit := t.Cover != "" && t.Estimate == ""; deposit || t.Paid == SoldOnAccount || t.Paid == SoldPrepaid {
		usual = 0
	}
	taken, err := t.amount(usual, most)
	missing, malformed := t.Cover == SoldTerminal && t.Amount == "", t.Copay && err != nil
	if missing || malformed {
		return out, wrongCopay(most)
	}
	if err != nil {
		return out, err
	}
	out.Online = s.Total() - due
	if t.Paid == SoldQR {
		out.QR = taken
	} else {
		out.Cash = taken
	}
	switch t.Cover {
	case SoldInsurance:
		out.Insurance = due - taken
	case SoldTerminal:
		out.Terminal = due - taken
	default:
		out.Debt = due - taken
	}
	return out, nil
}

func (v *Invoice) takeAll(d *care.Deed, t Takings, settlement string, withSale bool) error {
	for _, p := range []Payment{
		{Method: PayTerminal, Fen: t.Terminal, Reference: settlement},
		{Method: PayQR, Fen: t.QR},
		{Method: PayCash, Fen: t.Cash},
	} {
		if p.Fen == 0 {
			continue
		}
		p.WithSale = withSale
		if err := v.take(d, p); err != nil {
			return err
		}
	}
	return nil
}

// Return is the only way to lower what a sale costs. Only the sale's site may call it. t says how the counter hands the
// surplus back; nil leaves it on the order. The county refunds whatever was paid through a provider. A return that hands
// no money back counts in the seller's till.
func Return(d *care.Deed, s *NetSale, lines []BillLine, why string, t *Tender) error {
	before, err := InvoiceOf(d, d.Roster(), s.Order)
	if err != nil {
		return err
	}
	id, back := ReturnID(s.ID, len(s.Returns)+1), s.Sale
	back.Of, back.At, back.Lines, back.Why, back.Takings = s.ID, d.Now(), lines, why, Takings{}
	back.Waived, back.Advance, back.Discount = nil, false, 0
	if s.Paid != SoldFree {
		back.Offset = min(before.Waived(), back.Total())
	}
	if _, err := care.Write(d, SaleKind, protocol.Draft{Ref: SaleKind.Ref(id), Subject: s.Person}, &back); err != nil {
		return err
	}
	if err := before.Track(d); err != nil {
		return err
	}
	v, err := InvoiceOf(d, d.Roster(), s.Order) // with the lower price
	if err != nil {
		return err
	}
	if t != nil && s.Paid != SoldFree && s.Paid != soldByPhone {
		if err := v.refundReturn(d, t.trimmed(), back.Total()); err != nil {
			return err
		}
	}
	moved := v.ByPayer().add(before.ByPayer(), -1)
	back.Takings = Takings{Cash: moved.Cash, QR: moved.QR, Terminal: moved.Terminal}
	if handedMoneyBack := back.Takings != (Takings{}); handedMoneyBack {
		back.By = d.Actor.ID
	}
	switch split, rest := &back.Takings, back.Total()+back.Takings.Revenue(); s.Paid {
	case SoldFree:
		split.Free = -rest
	case soldByPhone:
		split.QR = -rest
	case SoldInsurance:
		split.Insurance = -rest
	default:
		split.Debt = -min(rest, before.Due)
		split.Online = -rest - split.Debt
	}
	return v.record(d, id, &back)
}

// refundReturn hands back, at most, the price of a return.
func (v *Invoice) refundReturn(d *care.Deed, t Tender, price care.Fen) error {
	method := PayMethod(t.Paid)
	if method != "" && method != PayCash && method != PayQR {
		return methodMissing()
	}
	b, surplus := v.ByPayer(), min(v.SurplusAt(d.Site()), price)
	if b.Terminal <= 0 || surplus == 0 {
		fen, err := t.amount(surplus, surplus)
		if err != nil {
			return err
		}
		return v.handBack(d, method, fen)
	}
	// Only the insurer's terminal knows how a part of its settlement is split, so the cashier says the patient's share.
	own, ok := care.ParseYuan(t.Amount)
	if v.Owed == 0 {
		own, ok = min(b.Cash+b.QR, surplus), true
	}
	if !ok || own > min(surplus, b.Cash+b.QR) || surplus-own > b.Terminal {
		return protocol.Refuse("cash-wrong", "请先在医保终端上撤销并重新结算，再写退给居民的现金；没有写 0").OnField("amount")
	}
	if err := v.handBack(d, method, own); err != nil {
		return err
	}
	return v.handBack(d, PayTerminal, surplus-own)
}

// record writes a sale or return, with the visit's bill and the till.
func (v *Invoice) record(d *care.Deed, id care.ID, s *Sale) error {
	if err := care.Put(d, SaleKind, id, s); err != nil {
		return err
	}
	if err := addToBills(d, id, s); err != nil {
		return err
	}
	if !keepsBooks(d.Roster()) {
		return nil
	}
	for _, after := range care.Contributions[AfterSale](d.Roster()) {
		if err := after(d, id, s, v); err != nil {
			return err
		}
	}
	return v.BookSale(d, id, s)
}

// addToBills leaves out what another site sold, which is no part of the visit's own bill.
func addToBills(d *care.Deed, id care.ID, s *Sale) error {
	if s.Visit == "" {
		return nil
	}
	bills := []care.ID{s.Visit}
	if s.OnBill() {
		bills = slices.Compact(append(bills, care.OrderSource(s.Order).ID))
	} else if s.Of == "" {
		visit, err := care.ReadOrNone(d, chart.VisitNoteKind, s.Visit)
		if err != nil {
			return err
		}
		if visit.Site != d.Site() {
			return nil
		}
	}
	for _, at := range bills {
		bill, err := care.ReadOrNone(d, BillKind, at)
		if err != nil {
			return err
		}
		if s.Of == "" {
			bill.Sales = append(bill.Sales, id)
		}
		if !slices.Contains(bill.Sales, cmp.Or(s.Of, id)) {
			continue
		}
		if bill.At.IsZero() {
			bill.Person, bill.Place, bill.Site, bill.At = s.Person, s.Place, s.Site, s.At
		}
		if at != s.Visit {
			bill.Visit = s.Visit
		}
		bill.Fen += s.Takings.Revenue()
		if _, err := care.Write(d, BillKind, protocol.Draft{Ref: BillKind.Ref(at), Subject: s.Person}, &bill); err != nil {
			return err
		}
	}
	return nil
}

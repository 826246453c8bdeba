package counter

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/medicines/prescription/internal/quote"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	"xiangyi/protocol/care/service/medicines/prescription/internal/stock"
)

// An advance is a cashier's sale of a visit's fees and medicines before the hand-out. It is an ordinary sale on the
// visit's bill, so every tender and the insurer's claim work as usual. It has the ID of the hand-out to come, which adds
// the batches to it and returns what stays behind.

var checkoutRoles = care.Roles(rx.CounterRoles, care.Cashier)

var openAdvances = billing.SalesByAdvance.Where("true")

func isMedicine(l billing.BillLine) bool {
	return l.Type == billing.LineMedicine || l.Type == billing.LineHerb
}

// lineByKey is empty if there is none.
func lineByKey(lines []billing.BillLine, key string) billing.BillLine {
	if i := slices.IndexFunc(lines, func(l billing.BillLine) bool { return l.Key == key }); i >= 0 {
		return lines[i]
	}
	return billing.BillLine{}
}

func (p *pickup) handoutID(d *care.Deed) care.ID {
	switch {
	case p.advance != nil:
		return p.advance.ID
	case p.continues():
		return p.balance.NextID
	}
	return d.NewID()
}

// prepaid is what has been charged for the medicines already.
func (p *pickup) prepaid() care.Fen {
	sum := p.paid
	for i := 0; p.advance != nil && i < len(p.advance.Lines); i++ {
		if l := p.advance.Lines[i]; isMedicine(l) {
			sum += l.Fen
		}
	}
	return sum
}

// sellAdvance charges the next prescription with the other lines. Medicines that were paid online stay on their order.
func (b *draft) sellAdvance(d *care.Deed, medicines []billing.BillLine, s *billing.Sale, in *Slip, t billing.Tender) error {
	p, id := b.next, d.NewID()
	if no := p.waiting(); no != nil {
		return &protocol.Refusal{Code: no.Code, Words: notChargeableWords}
	}
	switch {
	case p.paid == 0:
		id, s.Advance, s.Prescription = p.handoutID(d), true, p.known.ID
		for i, l := range slices.Backward(medicines) {
			if l.Key = string(rx.TakingID(id, i)); l.Quantity+l.Pieces > 0 {
				s.Lines = slices.Insert(s.Lines, 0, l)
			}
		}
	case p.paid < b.proposal().MedicineFen || len(s.Lines) == 0:
		return protocol.Refuse("part-paid", "药费已另外缴过，请患者到药房结清并取药")
	}
	if in.Insure == InsureAsk {
		return billing.AskEstimateOf(d, s, b.proposalSum())
	}
	if b.selfService {
		s.SelfService, s.By = true, b.visit.By
	}
	if err := b.sell(d, id, s, t); err != nil {
		return err
	}
	if p.continues() || b.selfService {
		return nil
	}
	return p.chooseHere(d)
}

// applyAdvance limits a pickup to what a cashier has charged of it, if anything.
func (b *draft) applyAdvance(p *pickup) {
	for i := range b.visit.Account.Sales {
		s := &b.visit.Account.Sales[i]
		if p.chargedBy(s) {
			p.advance, b.paidFor = s, append(b.paidFor, p)
		} else if s.ID == p.balance.NextID { // the remainder's one possible ID is spent
			p.Blocked = protocol.Refuse("remainder-refunded", "这次的药已经退费或有变动。还要用药，请医生另开处方")
		}
	}
	for i := 0; p.advance != nil && i < len(p.portions); i++ {
		part, paid := &p.portions[i], lineByKey(p.advance.Lines, string(rx.TakingID(p.advance.ID, i)))
		part.most = min(part.most, part.PiecesOf(&paid))
		part.proposed, part.enough = min(part.proposed, part.most), part.most
	}
	if p.advance != nil && p.advance.SelfService {
		p.proposeWhole()
	}
}

// chargedBy reports whether a sale is an advance of this hand-out, with its present lines and prices.
func (p *pickup) chargedBy(s *billing.NetSale) bool {
	otherPart := p.continues() && s.ID != p.balance.NextID
	if !s.Advance || s.Prescription != p.right.Prescription || otherPart || p.choice.Shipment != "" {
		return false
	}
	for i := range p.portions {
		part, paid := &p.portions[i], lineByKey(s.Lines, string(rx.TakingID(s.ID, i)))
		now := rx.ProductOf(&part.LineBalance.PrescriptionLine).Line(part.Handed, part.PiecesOf(&paid))
		if paid.Key != "" && (now.Code != paid.Code || now.Fen != paid.Fen) {
			return false
		}
		if !p.continues() && part.PiecesOf(&paid) < min(part.proposed, part.enough) { // added or raised since
			return false
		}
	}
	return true
}

// deliver completes the advance with its hand-out, whose lines are those of given.
func (p *pickup) deliver(d *care.Deed, h *stock.Picking, given *billing.Sale) error {
	s := p.advance
	s.Handout, h.Bill, h.Paid = s.ID, s.Visit, s.Paid
	if err := writeHandout(d, &h.Handout, s.ID); err != nil {
		return err
	}
	var pieces []int
	for i := range p.portions {
		pieces = append(pieces, p.portions[i].PiecesOf(&h.Sold[i]))
	}
	return endAdvance(d, s, whyUndispensed, given.Lines, quote.Doses(DoseGroups(p.balance, s.Prescription), pieces))
}

// refundAdvance ends an advance without a hand-out.
func refundAdvance(d *care.Deed, id care.ID) error {
	s, err := saleFor(d, d.Actor, id)
	if err != nil {
		return err
	}
	if s.Site != d.Site() {
		return notSoldHere()
	}
	if !s.Advance {
		return protocol.Refuse("sale-changed", "这些药刚刚已经发出或退费，请重新核对")
	}
	return endAdvance(d, &s, whyUndispensed, nil, nil)
}

func refundAdvanceButton(sale care.ID, next string) *screen.Button {
	return &screen.Button{Label: "未发的药全部退费", Icon: "undo-2", Action: "/do/" + string(rx.ActReturnSale), Fields: []screen.Hidden{
		{Name: "sale", Value: string(sale)}, {Name: "undispensed", Value: "true"},
		{Name: "why", Value: "undispensed"}, {Name: "next", Value: next},
	}}
}

const whyUndispensed = "未发药"

// endAdvance returns the medicines beyond those given, and the fees of other doses than these and of skin tests that
// were not done. No money moves: the surplus stays on the bill until a cashier hands it back, or it pays for another
// prescription of the visit.
func endAdvance(d *care.Deed, s *billing.NetSale, why string, given []billing.BillLine, doses []quote.Event) error {
	tests, err := testsDoneSince(d, s)
	if err != nil {
		return err
	}
	var back []billing.BillLine
	for i, left := range s.Kept {
		unused := quote.UnitsOfOtherDoses(&left, doses)
		if s.SelfService { // it charges nothing else ahead
			unused += max(quote.UnitsAhead(&left)-tests, 0)
		}
		rest := partOf(left, unused, 0)
		if out := lineByKey(given, left.Key); isMedicine(left) {
			s.Lines[i].Lots, s.Lines[i].Codes = out.Lots, out.Codes
			rest = partBeyond(left, out.Quantity, out.Pieces)
			rest.Fen = left.Fen - out.Fen
		}
		if rest.Quantity+rest.Pieces > 0 {
			back = append(back, rest)
		}
	}
	ended := s.Sale
	ended.Advance = false
	if _, err := care.Write(d, billing.SaleKind, protocol.Draft{Ref: billing.SaleKind.Ref(s.ID)}, &ended); err != nil {
		return err
	}
	if back == nil {
		return nil
	}
	s.NoGoods = true
	return billing.Return(d, s, back, why, nil)
}

// testsDoneSince counts the skin tests for a self-service advance that its station has done after selling it.
func testsDoneSince(r protocol.Reader, s *billing.NetSale) (int, error) {
	chargedAhead := func(l billing.BillLine) bool { return quote.UnitsAhead(&l) > 0 }
	if !s.SelfService || !slices.ContainsFunc(s.Kept, chargedAhead) {
		return 0, nil
	}
	all, err := chart.SkinTestsOf(care.Unmasked(r), s.Person)
	readings := map[care.ID]chart.SkinTest{}
	for _, f := range all {
		if t := f.Value; t.Prescription == s.Prescription && t.Site == s.Site && !t.At.Before(s.At) {
			readings[f.Ref.ID] = t
		}
	}
	return len(testsDone(readings)), err
}

// openAdvance is an advance on a checkout's page.
type openAdvance struct {
	Refund   *screen.Button
	Stranded bool // its prescription was stopped or changed, has expired, or went elsewhere
	Unpaid   bool
}

func (b *draft) advances(page string) (out []openAdvance) {
	for i := range b.visit.Account.Sales {
		if s := &b.visit.Account.Sales[i]; s.Advance && (b.only == "" || b.only == s.Prescription) {
			goesOut := func(p *pickup) bool {
				return p.advance == s && (p.waiting() == nil || s.SelfService && p.waiting().Code == "skin-test-pending")
			}
			out = append(out, openAdvance{refundAdvanceButton(s.ID, page), !slices.ContainsFunc(b.paidFor, goesOut), b.awaitsPayment(s)})
		}
	}
	return out
}

package counter

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/medicines/prescription/internal/encounter"
	"xiangyi/protocol/care/service/medicines/prescription/internal/quote"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	"xiangyi/protocol/care/service/medicines/prescription/internal/safety"
	"xiangyi/protocol/care/service/medicines/prescription/internal/stock"
)

// wholeOrder is the price of all that a visit has yet to charge, over every checkout that this takes. Until the first
// one it is the order form's total.
type wholeOrder struct {
	Due        care.Fen
	Medicines  care.Fen
	Treatments care.Fen // and materials
	fees       care.Fen // those and the visit fee
}

// wholeOrder adds later days, further prescriptions and their fees to one checkout, given by its input and choices.
func (b *draft) wholeOrder(in *quote.Input, c quote.Choices) wholeOrder {
	all := *in
	all.Medicines, all.Groups, all.Events, all.Prepaid = nil, nil, slices.Clone(in.Events), 0
	all.Free = in.Free && len(b.open) <= 1
	for _, p := range b.open {
		p.addOutstanding(&all)
	}
	dueNow := in.Propose(c.Pieces)
	c.Pieces, c.Rows = all.ProposedPieces(), slices.Clone(c.Rows)
	for _, row := range all.Propose(c.Pieces) {
		if row.Count -= quote.Count(dueNow, row.Price.Code); row.Count > 0 {
			c.Rows = append(c.Rows, row)
		}
	}
	q := all.Quote(c)
	c.WaiveFee = true
	return wholeOrder{Due: q.Due, Medicines: q.MedicineFen, Treatments: all.Quote(c).OtherFen, fees: min(q.OtherFen, q.Due)}
}

// addOutstanding adds what is yet to go out of a prescription, with its doses and the skin tests that it waits for.
func (p *pickup) addOutstanding(in *quote.Input) {
	pieces := p.outstanding()
	first := len(in.Medicines)
	for i := range p.portions {
		part := &p.portions[i]
		if part.withheld != "" {
			pieces[i] = 0
		}
		in.Medicines = append(in.Medicines, quote.Medicine{Product: *rx.ProductOf(&part.LineBalance.PrescriptionLine), Handed: part.Handed, Proposed: pieces[i]})
	}
	in.Events = append(in.Events, p.awaitedTests(pieces)...)
	for _, g := range DoseGroups(p.balance, p.right.Prescription) {
		needs := map[int][]int{}
		for line, counts := range g.Needs {
			needs[first+line] = counts
		}
		g.Needs = needs
		in.Groups = append(in.Groups, g)
	}
	in.Prepaid += p.prepaid()
}

// awaitedTests lists the skin tests that are to be done before so many pieces of each line can go out.
func (p *pickup) awaitedTests(pieces []int) (out []quote.Event) {
	for i := range p.portions {
		if test := p.portions[i].test; test != nil && pieces[i] > 0 {
			out = append(out, *test)
		}
	}
	return out
}

// outstanding is the pieces of each line that can still go out, now or later.
func (p *pickup) outstanding() (pieces []int) {
	for i := range p.portions {
		part := &p.portions[i]
		if p.continues() {
			pieces = append(pieces, min(p.rest[i], max(part.WithRemainder(p.balance.First.Days)-part.Handed, 0)))
		} else {
			pieces = append(pieces, min(part.WithRemainder(p.days), part.StatutoryLimit()))
		}
	}
	return pieces
}

// totals are the amounts that a checkout shows for some choices.
type totals struct {
	due        care.Fen // while the medicines cannot go out, that of the whole order
	medicines  care.Fen // their part of it
	treatments care.Fen // with materials, their part of it
	fees       care.Fen // due without the medicines
	overpaid   care.Fen // what is left of the bill's credit
	whole      wholeOrder
}

func (b *draft) totals(in *quote.Input, c quote.Choices) totals {
	whole := b.wholeOrder(in, c)
	waits := b.next != nil && b.next.waiting() != nil
	if waits {
		c.Pieces = in.ProposedPieces()
	}
	q := in.Quote(c)
	c.Pieces = nil
	t := totals{due: q.Due, medicines: q.MedicineFen, fees: in.Quote(c).Due, whole: whole}
	t.overpaid = max(b.credit-q.MedicineFen-q.OtherFen, 0)
	for i := range q.Others {
		if line := &q.Others[i]; line.Key != quote.VisitFeeKey {
			t.treatments += line.Fen
		}
	}
	if waits && len(b.open) > 0 {
		t.due, t.medicines, t.treatments = whole.Due, whole.Medicines, whole.Treatments
	}
	return t
}

// unbilled is what a visit's station has yet to charge and hand out, as its checkout would propose it.
type unbilled struct {
	Next     care.Fen  // the checkout's total
	Overpaid care.Fen  // what it leaves of the bill's credit
	VisitFee care.Fen  // its part of that
	FeesNow  care.Fen  // of a checkout without medicines
	AllFees  care.Fen  // beside the medicines, over all checkouts
	Ready    []care.ID // prescriptions that can go out now, if only through their prescriber
}

// ReadUnbilled gives the same to every viewer, at any site. It is zero for a visit in the county, which has no checkout.
func ReadUnbilled(r protocol.Reader, k *safety.Checker, v *encounter.Visit) (unbilled, error) {
	b, err := readDraft(r, k, v)
	if b == nil {
		return unbilled{}, err
	}
	return b.unbilled(), nil
}

// readDraft adds the prices, rights and payments that a visit's checkout needs. It is nil for a visit in the county.
func readDraft(r protocol.Reader, k *safety.Checker, v *encounter.Visit) (_ *draft, err error) {
	if v.Site == "" || v.Site == protocol.County {
		return nil, nil
	}
	b := &draft{note: v.ID, visit: *v, unchecked: true}
	if b.place, err = stock.PharmacyAt(r, v.Site); err != nil {
		return nil, err
	}
	if b.consented, err = care.Consented(r, v.Person, care.ConsentHealth); err != nil {
		return nil, err
	}
	if err := b.addPrices(r); err != nil {
		return nil, err
	}
	prescriber := func(c *rx.Case) care.Actor {
		if k.Judge == nil { // without it, nothing counts as ready before its review
			return care.Actor{}
		}
		return care.Actor{ID: c.By}
	}
	if err := b.addPickups(r, k, prescriber); err != nil {
		return nil, err
	}
	return b, nil
}

func (b *draft) unbilled() unbilled {
	in := b.quoteInput()
	pieces := in.ProposedPieces()
	t := b.totals(in, quote.Choices{Pieces: pieces, Rows: in.Propose(pieces)})
	u := unbilled{Next: t.due, AllFees: t.whole.fees, FeesNow: in.Quote(quote.Choices{Rows: in.Propose(nil)}).Due}
	u.Overpaid = t.overpaid
	if b.fee != nil {
		u.VisitFee = b.fee.Fen
	}
	for _, p := range b.open {
		if p.Blocked == nil {
			u.Ready = append(u.Ready, p.right.Prescription)
		}
	}
	return u
}

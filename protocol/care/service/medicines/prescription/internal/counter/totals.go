package counter

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/chart"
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
func (b *draft) wholeOrder(r protocol.Reader, in *quote.Input, c quote.Choices) (wholeOrder, error) {
	all := *in
	all.Medicines, all.Groups, all.Events, all.Prepaid = nil, nil, slices.Clone(in.Events), 0
	all.Free = in.Free && len(b.open) <= 1
	for _, p := range b.open {
		if err := p.addOutstanding(r, &all); err != nil {
			return wholeOrder{}, err
		}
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
	return wholeOrder{Due: q.Due, Medicines: q.MedicineFen, Treatments: all.Quote(c).OtherFen, fees: min(q.OtherFen, q.Due)}, nil
}

// addOutstanding adds what is yet to go out of a prescription, with its doses and the skin tests that it waits for.
func (p *pickup) addOutstanding(r protocol.Reader, in *quote.Input) error {
	pieces, err := p.outstanding(r)
	if err != nil {
		return err
	}
	first := len(in.Medicines)
	for i := range p.portions {
		part := &p.portions[i]
		if part.withheld != "" {
			pieces[i] = 0
		}
		in.Medicines = append(in.Medicines, quote.Medicine{Product: *rx.ProductOf(&part.LineBalance.PrescriptionLine), Handed: part.Handed, Proposed: pieces[i]})
	}
	tests, err := p.awaitedTests(r, pieces)
	if err != nil {
		return err
	}
	in.Events = append(in.Events, tests...)
	for _, g := range DoseGroups(p.balance, p.right.Prescription) {
		needs := map[int][]int{}
		for line, counts := range g.Needs {
			needs[first+line] = counts
		}
		g.Needs = needs
		in.Groups = append(in.Groups, g)
	}
	in.Prepaid += p.prepaid()
	return nil
}

// awaitedTests lists the skin tests that are to be done before so many pieces of each line can go out.
func (p *pickup) awaitedTests(r protocol.Reader, pieces []int) (out []quote.Event, _ error) {
	for i := range p.portions {
		part := &p.portions[i]
		tested, err := rx.NeedsSkinTest(r, &part.LineBalance.PrescriptionLine) // the hold is on the rest of its bag too
		if err != nil {
			return nil, err
		}
		awaitsTest := tested && part.hold == rx.HoldUntested && pieces[i] > 0
		if awaitsTest && !slices.Contains(p.allergic, part.Medicine) {
			out = append(out, quote.SkinTest(part.Medicine, r.Now(), false))
		}
	}
	return out, nil
}

// outstanding is the pieces of each line that can still go out, now or later.
func (p *pickup) outstanding(r protocol.Reader) (pieces []int, _ error) {
	if p.continues() {
		rest, err := rx.Remainder(r, p.known, p.balance)
		for i := range rest {
			l := &p.balance.Lines[i]
			rest[i] = min(rest[i], max(l.WithRemainder(p.balance.First.Days)-l.Handed, 0))
		}
		return rest, err
	}
	for i := range p.portions {
		pieces = append(pieces, min(p.portions[i].WithRemainder(p.days), p.portions[i].StatutoryLimit()))
	}
	return pieces, nil
}

// totals are the amounts that a checkout shows for some choices.
type totals struct {
	due       care.Fen // while the medicines cannot go out, that of the whole order
	medicines care.Fen // their part of it
	fees      care.Fen // due without the medicines
	overpaid  care.Fen // what is left of the bill's credit
	whole     wholeOrder
}

func (b *draft) totals(r protocol.Reader, in *quote.Input, c quote.Choices) (totals, error) {
	whole, err := b.wholeOrder(r, in, c)
	if err != nil {
		return totals{}, err
	}
	waits := b.next != nil && b.next.waiting() != nil
	if waits {
		c.Pieces = in.ProposedPieces()
	}
	q := in.Quote(c)
	c.Pieces = nil
	t := totals{due: q.Due, medicines: q.MedicineFen, fees: in.Quote(c).Due, whole: whole}
	t.overpaid = max(b.credit-q.MedicineFen-q.OtherFen, 0)
	if waits && len(b.open) > 0 {
		t.due, t.medicines = whole.Due, whole.Medicines
	}
	return t, nil
}

// unbilled is what a visit's station has yet to charge and hand out, as its checkout would propose it.
type unbilled struct {
	Next     care.Fen  // the checkout's total
	Overpaid care.Fen  // what it leaves of the bill's credit
	VisitFee care.Fen  // its part of that
	FeesNow  care.Fen  // of a checkout without medicines
	AllFees  care.Fen  // beside the medicines, over all checkouts
	Estimate bool      // the insurer was asked about it
	Ready    []care.ID // prescriptions that can go out now, if only through their prescriber
}

// ReadUnbilled gives the same to every viewer, at any site. It is zero for a visit in the county, which has no checkout.
func ReadUnbilled(r protocol.Reader, k *safety.Checker, note care.ID, sales []billing.NetSale, cases []rx.Case) (unbilled, error) {
	b, err := readDraft(r, k, note, sales, cases)
	if b == nil {
		return unbilled{}, err
	}
	return b.unbilled(r)
}

// readDraft is nil for a visit in the county.
func readDraft(r protocol.Reader, k *safety.Checker, note care.ID, sales []billing.NetSale, cases []rx.Case) (_ *draft, err error) {
	b := &draft{note: note, account: &billing.VisitAccount{Sales: sales}, cases: cases, unchecked: true}
	if b.visit, err = care.ReadOrNone(r, chart.VisitNoteKind, note); err != nil {
		return nil, err
	}
	if b.visit.Site == "" || b.visit.Site == protocol.County {
		return nil, nil
	}
	if b.place, err = stock.PharmacyAt(r, b.visit.Site); err != nil {
		return nil, err
	}
	if err := b.addPrices(r); err != nil {
		return nil, err
	}
	for _, c := range slices.Backward(cases) {
		var prescriber care.Actor
		if k.Judge != nil { // without it, nothing counts as ready before its review
			prescriber.ID = c.By
		}
		if err := addPickup(r, k, prescriber, b, &c); err != nil {
			return nil, err
		}
	}
	return b, nil
}

func (b *draft) unbilled(r protocol.Reader) (unbilled, error) {
	in, err := b.quoteInput(r)
	if err != nil {
		return unbilled{}, err
	}
	pieces := in.ProposedPieces()
	t, err := b.totals(r, in, quote.Choices{Pieces: pieces, Rows: in.Propose(pieces)})
	if err != nil {
		return unbilled{}, err
	}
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
	estimate, err := billing.ReadEstimate(r, b.note)
	u.Estimate = estimate != nil
	return u, err
}

package prescription

import (
	"cmp"
	"errors"
	"math"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/prescription/internal/quote"
)

// lineBalance is what has become of one prescribed line, in pieces; of a herb, in grams.
type lineBalance struct {
	Line
	entry   care.Medicine
	batches string // of its latest hand-out

	handed, returned int
	given, recorded  int    // doses that entered the patient, and those with any outcome
	ended            string // Taking.Ended of its entry on the medication list

	givenAt, returnedAt time.Time // when the latest of each was recorded
}

// prescribed is the signed quantity. It is rounded up if the catalogue has since forbidden splitting the pack.
func (b *lineBalance) prescribed() int { return cmp.Or(b.dispensable(b.Pieces), b.packed()) }

// inHand is what can still be given or returned.
func (b *lineBalance) inHand() int { return max(b.handed-b.returned-b.forDoses(b.given), 0) }

// coversDose reports whether the next dose is in hand.
func (b *lineBalance) coversDose() bool { return b.handed-b.returned >= b.forDoses(b.given+1) }

// forDoses is the pieces that the first n doses use. Without an amount for a piece, each dose uses an equal part.
func (b *lineBalance) forDoses(n int) int {
	entry := b.entry
	if b.prescribed() < quote.CoursePieces(&entry, &b.Dosage) {
		entry.Form = "" // it was signed with vials shared between doses, as earlier releases count them
	}
	daily := care.Dosage{Dose: b.Dose, Often: "qd", Days: n}
	return cmp.Or(quote.CoursePieces(&entry, &daily), divideUp(b.prescribed()*n, b.doseCount()))
}

// dueFor is the pieces that go out for the first n doses. Spare pieces that were signed go out with the last dose.
func (b *lineBalance) dueFor(n int) int {
	if n < b.doseCount() {
		return b.forDoses(n)
	}
	return max(b.forDoses(n), b.Pieces)
}

// forDays is the supply for the first days. It is one pack where the amount cannot be computed.
func (b *lineBalance) forDays(days int) int {
	first := b.Dosage
	first.Days = days
	pieces := cmp.Or(quote.CoursePieces(&b.entry, &first), b.PerPack)
	return min(b.dispensable(pieces), b.prescribed())
}

// daysWith is how long the supply lasts once more pieces are out. It is the whole course where that cannot be told,
// and for formulas and injections.
func (b *lineBalance) daysWith(pieces int) int {
	if b.AsNeeded || b.Herb || b.givenByStaff() {
		return b.Days
	}
	for days := 1; days < b.Days; days++ {
		longer := b.Dosage
		longer.Days = days + 1
		if quote.CoursePieces(&b.entry, &longer) > b.handed+pieces {
			return days + 1 // on which a part of a day's doses may be left
		}
	}
	return b.Days
}

// beforeReview is the most that goes out under a policy of so many days; zero days: no limit.
func (b *lineBalance) beforeReview(days int) int {
	within := b.Days <= days && quote.CoursePieces(&b.entry, &b.Dosage) > 0
	if days == 0 || within {
		return b.prescribed()
	}
	return b.forDays(days)
}

// nextDay is what is missing for a day's doses.
func (b *lineBalance) nextDay() int {
	doses := min(divideUp(b.doseCount(), b.Days), b.doseCount()-b.recorded)
	return b.dispensable(max(b.dueFor(b.given+doses)-b.handed, 0))
}

// dispensable rounds up to whole packs where a pack cannot be split.
func (b *lineBalance) dispensable(pieces int) int {
	if b.entry.Splittable() {
		return pieces
	}
	return divideUp(pieces, b.PerPack) * b.PerPack
}

func divideUp(n, by int) int { return (n + max(by, 1) - 1) / max(by, 1) }

// balance is a prescription's lines after its hand-outs, returns and doses. The checkout, a return and a dose all
// draw on it.
type balance struct {
	lines []lineBalance

	first   Handout // zero: nothing is handed out
	firstID care.ID
	lastID  care.ID // of the latest hand-out that stands
	nextID  care.ID // derived, so that two presses cannot both draw the remainder
}

func handoutRef(id care.ID) protocol.Ref { return protocol.Ref{Kind: KindHandout, ID: id} }

// readBalance follows the hand-outs from the first, which may be empty. The caller shows quantities only.
func readBalance(r protocol.Reader, lines []Line, first care.ID) (*balance, error) {
	r = care.Unmasked(r)
	b := &balance{firstID: first}
	for _, l := range lines {
		m, _, err := care.FindMedicine(r, l.Medicine)
		if err != nil {
			return nil, err
		}
		b.lines = append(b.lines, lineBalance{Line: l.withUnits(&m), entry: m})
	}
	b.nextID = first
	for n := 2; first != ""; n++ {
		h, err := care.ReadOrNone[Handout](r, handoutRef(b.nextID))
		if err != nil {
			return nil, err
		}
		if h.Person == "" {
			break
		}
		if err := b.addHandout(r, b.nextID, &h); err != nil {
			return nil, err
		}
		b.nextID = first + "-" + care.ID(itoa(n))
	}
	if b.first.Person == "" {
		return b, nil
	}
	if err := b.addPlans(r); err != nil {
		return nil, err
	}
	return b, b.addDoses(r)
}

func (b *balance) addHandout(r protocol.Reader, id care.ID, h *Handout) error {
	if !h.Back.IsZero() || len(h.Lines) != len(b.lines) {
		return nil
	}
	if b.lastID = id; id == b.firstID {
		b.first = *h
	}
	for i := range b.lines {
		b.lines[i].handed += int(math.Round(h.Quantity(i) * float64(b.lines[i].PerPack)))
		if h.Lines[i].Packs > 0 {
			b.lines[i].batches = h.Lines[i].Batch
		}
	}
	s, err := care.ReadSale(r, id)
	if errors.Is(err, protocol.ErrNotFound) { // an earlier release kept no sales
		return nil
	}
	for _, back := range s.Returns {
		if !back.NoGoods {
			b.addReturn(id, back.Lines, back.At)
		}
	}
	return err
}

// lineOf finds the prescribed line behind a line of a hand-out's sale; nil for a fee.
func (b *balance) lineOf(handout care.ID, sold *care.BillLine) *lineBalance {
	for i := range b.lines {
		if sold.Key == string(takingOf(handout, i)) {
			return &b.lines[i]
		}
	}
	return nil
}

func (b *lineBalance) piecesOf(sold *care.BillLine) int { return sold.Quantity*b.PerPack + sold.Pieces }

func (b *balance) addReturn(handout care.ID, lines []care.BillLine, at time.Time) {
	for i := range lines {
		if l := b.lineOf(handout, &lines[i]); l != nil {
			l.returned += l.piecesOf(&lines[i])
			l.returnedAt = laterOf(l.returnedAt, at)
		}
	}
}

// needInHand refuses to take back what has been injected.
func (b *balance) needInHand(handout care.ID, lines []care.BillLine) error {
	for i := range lines {
		l := b.lineOf(handout, &lines[i])
		if l != nil && l.given > 0 && l.piecesOf(&lines[i]) > l.inHand() {
			return protocol.Refuse("doses-given", "%s：已给药的部分不能退回，未用的数量为 %d", l.Name, l.inHand()).OnField("packs")
		}
	}
	return nil
}

func (b *balance) formula() bool { return len(b.lines) > 0 && b.lines[0].Herb }

// planOf names a line's entry on the medication list. A formula has one for all its herbs.
func (b *balance) planOf(line int) care.ID {
	if b.formula() {
		line = 0
	}
	return takingOf(b.firstID, line)
}

func (b *balance) addPlans(r protocol.Reader) error {
	for i := range b.lines {
		why, err := whyEnded(r, care.TakingRef(b.planOf(i)))
		if err != nil {
			return err
		}
		b.lines[i].ended = why
	}
	return nil
}

func (b *balance) addDoses(r protocol.Reader) error {
	if !slices.ContainsFunc(b.lines, func(l lineBalance) bool { return l.givenByStaff() }) {
		return nil
	}
	from := b.first.At.AddDate(0, 0, -mostValid-1) // an earlier hand-out may have been taken back
	doses, err := dosesOf(r, b.first.Person, b.first.Prescription, from)
	b.countDoses(doses)
	return err
}

func (b *balance) countDoses(doses []care.Found[Administration]) {
	for _, dose := range doses {
		at := slices.IndexFunc(b.lines, func(l lineBalance) bool { return l.Medicine == dose.Value.Medicine })
		for i := 0; at >= 0 && i < len(b.lines); i++ {
			l := &b.lines[i]
			if together := i == at || l.Group != 0 && l.Group == b.lines[at].Group; !together {
				continue
			}
			if l.recorded++; dose.Value.Outcome != doseOmitted {
				l.given++
				l.givenAt = laterOf(l.givenAt, dose.Value.At)
			}
		}
	}
}

func dosesOf(r protocol.Reader, person, prescription care.ID, from time.Time) ([]care.Found[Administration], error) {
	q := protocol.Query{Kind: KindDose, Index: "person", Match: []string{string(person)}, From: from}
	all, err := care.All[Administration](r, q)
	return slices.DeleteFunc(all, func(a care.Found[Administration]) bool { return a.Value.Prescription != prescription }), err
}

// balance is that of the hand-out which stands, as far as this site knows.
func (c *Case) balance(r protocol.Reader) (*balance, error) {
	switch {
	case c.Offline.stands():
		return readBalance(r, c.Lines, c.Offline.Handout)
	case c.State != Handed:
		return readBalance(r, c.Lines, "")
	}
	right, err := c.knownRight(r)
	if err != nil {
		return nil, err
	}
	return readBalance(r, c.Lines, right.Handout)
}

// balance is that of the hand-out's prescription. Another village's station has only the dispensing sheet.
func (h *Handout) balance(r protocol.Reader, id care.ID) (*balance, error) {
	if h.Prescription == "" {
		return &balance{}, nil
	}
	p, _, err := find(care.Unmasked(r), h.Prescription)
	if _, elsewhere := protocol.AsRefusal(err); elsewhere {
		var choice Choice
		if choice, err = care.ReadOrNone[Choice](r, choiceRef(h.Prescription)); choice.Sheet != nil {
			p.Lines = choice.Sheet.Lines
		}
	}
	if err != nil {
		return nil, err
	}
	return readBalance(r, p.Lines, cmp.Or(h.First, id))
}

// formulaDoses counts the 剂 in some grams of each herb. The heaviest herb decides, because it is rounded least.
func (b *balance) formulaDoses(grams []int) int {
	i := slices.Index(grams, slices.Max(grams))
	if grams[i] == 0 {
		return 0
	}
	l := &b.lines[i]
	return max(int(math.Round(float64(grams[i]*l.Days)/float64(l.Packs))), 1)
}

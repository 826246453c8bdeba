package rx

import (
	"cmp"
	"errors"
	"math"
	"slices"
	"strconv"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/prescription/internal/paths"
	"xiangyi/protocol/care/service/prescription/internal/quote"
)

// LineBalance is what has become of one prescribed line, in pieces; of a herb, in grams.
type LineBalance struct {
	Line
	Entry   chart.Medicine
	Batches string // of its latest hand-out

	Handed, Returned int
	Given, recorded  int     // doses that entered the patient, and those with any outcome
	Ended            string  // Taking.Ended of its entry on the medication list
	EndedBy          care.ID // the statement behind that, if any

	GivenAt, ReturnedAt time.Time // when the latest of each was recorded

	parts []handedPart // oldest first
}

// handedPart is what one hand-out gave of a line.
type handedPart struct {
	handout          care.ID
	pieces, returned int
}

// HandedBefore is the pieces that went out before a hand-out.
func (b *LineBalance) HandedBefore(handout care.ID) (pieces int) {
	for i := 0; i < len(b.parts) && b.parts[i].handout != handout; i++ {
		pieces += b.parts[i].pieces
	}
	return pieces
}

// HeldOf is the pieces of one hand-out that were neither returned nor injected. Doses use the earliest pieces.
func (b *LineBalance) HeldOf(handout care.ID) int {
	used := b.ForDoses(b.Given)
	for _, part := range b.parts {
		kept := part.pieces - part.returned
		if part.handout == handout {
			return max(kept-used, 0)
		}
		used = max(used-kept, 0)
	}
	return 0
}

// AllBack reports whether every piece of a hand-out was returned.
func (b *LineBalance) AllBack(handout care.ID) bool {
	return slices.ContainsFunc(b.parts, func(p handedPart) bool { return p.handout == handout && p.returned >= p.pieces })
}

// LastHeld is the latest hand-out of which something is held, or empty.
func (b *LineBalance) LastHeld() care.ID {
	for _, part := range slices.Backward(b.parts) {
		if b.HeldOf(part.handout) > 0 {
			return part.handout
		}
	}
	return ""
}

// ReturnFirst names a later hand-out of an injection that has to be returned before this one, or is empty. Doses use the
// earliest pieces, so the unused ones, and the fees for giving them, are on the latest sale.
func (b *LineBalance) ReturnFirst(handout care.ID) care.ID {
	if !GivenByStaff(&b.Line) || b.InHand() == 0 {
		return ""
	}
	for _, part := range slices.Backward(b.parts) {
		if part.handout == handout {
			break
		}
		if part.pieces > part.returned {
			return part.handout
		}
	}
	return ""
}

// Prescribed is the signed quantity. It is rounded up if the catalogue has since forbidden splitting the pack.
func (b *LineBalance) Prescribed() int { return cmp.Or(b.Dispensable(b.Pieces), PackedPieces(&b.Line)) }

// InHand is what can still be given or returned.
func (b *LineBalance) InHand() int { return max(b.Handed-b.Returned-b.ForDoses(b.Given), 0) }

// CoversDose reports whether the next dose is in hand.
func (b *LineBalance) CoversDose() bool { return b.Handed-b.Returned >= b.ForDoses(b.Given+1) }

// ForDoses is the pieces that the first n doses use. Without an amount for a piece, each dose uses an equal part.
func (b *LineBalance) ForDoses(n int) int {
	entry := b.Entry
	if b.Prescribed() < quote.CoursePieces(&entry, &b.Dosage) {
		entry.Form = "" // it was signed with vials shared between doses
	}
	daily := chart.Dosage{Dose: b.Dose, Often: "qd", Days: n}
	return cmp.Or(quote.CoursePieces(&entry, &daily), DivideUp(b.Prescribed()*n, DoseCount(&b.Line)))
}

// dueFor is the pieces that go out for the first n doses. Spare pieces that were signed go out with the last dose.
func (b *LineBalance) dueFor(n int) int {
	if n < DoseCount(&b.Line) {
		return b.ForDoses(n)
	}
	return max(b.ForDoses(n), b.Pieces)
}

// forDays is the supply for the first days. It is one pack where the amount cannot be computed.
func (b *LineBalance) forDays(days int) int {
	first := b.Dosage
	first.Days = days
	pieces := cmp.Or(quote.CoursePieces(&b.Entry, &first), b.PerPack)
	return min(b.Dispensable(pieces), b.Prescribed())
}

// DaysWith is how long the supply lasts once more pieces are out. It is the whole course where that cannot be told,
// and for formulas and injections.
func (b *LineBalance) DaysWith(pieces int) int {
	if b.AsNeeded || b.Herb || GivenByStaff(&b.Line) {
		return b.Days
	}
	for days := 1; days < b.Days; days++ {
		longer := b.Dosage
		longer.Days = days + 1
		if quote.CoursePieces(&b.Entry, &longer) > b.Handed+pieces {
			return days + 1 // on which a part of a day's doses may be left
		}
	}
	return b.Days
}

// BeforeReview is the most that goes out under a policy of so many days; zero days: no limit.
func (b *LineBalance) BeforeReview(days int) int {
	within := b.Days <= days && quote.CoursePieces(&b.Entry, &b.Dosage) > 0
	if days == 0 || within {
		return b.Prescribed()
	}
	return b.forDays(days)
}

// NextDay is what is missing for a day's doses.
func (b *LineBalance) NextDay() int {
	doses := min(DivideUp(DoseCount(&b.Line), b.Days), DoseCount(&b.Line)-b.recorded)
	return b.Dispensable(max(b.dueFor(b.Given+doses)-b.Handed, 0))
}

// Dispensable rounds up to whole packs where a pack cannot be split.
func (b *LineBalance) Dispensable(pieces int) int {
	if b.Entry.Splittable() {
		return pieces
	}
	return DivideUp(pieces, b.PerPack) * b.PerPack
}

// DivideUp divides and rounds up. A divisor below one counts as one.
func DivideUp(n, by int) int { return (n + max(by, 1) - 1) / max(by, 1) }

// Balance is a prescription's lines after its hand-outs, returns and doses. The checkout, a return and a dose all
// draw on it.
type Balance struct {
	Lines []LineBalance

	First   Handout // zero: nothing is handed out
	FirstID care.ID
	LastID  care.ID // of the latest hand-out that stands
	NextID  care.ID // derived, so that two presses cannot both draw the remainder
}

// ReadBalance follows the hand-outs from the first, which may be empty. The caller shows quantities only.
func ReadBalance(r protocol.Reader, lines []Line, first care.ID) (*Balance, error) {
	r = care.Unmasked(r)
	lines, err := withUnits(r, lines) // they may come from a dispensing sheet or another revision
	if err != nil {
		return nil, err
	}
	b := &Balance{FirstID: first}
	for _, l := range lines {
		m, _, err := chart.FindMedicine(r, l.Medicine)
		if err != nil {
			return nil, err
		}
		b.Lines = append(b.Lines, LineBalance{Line: l, Entry: m})
	}
	b.NextID = first
	for n := 2; first != ""; n++ {
		h, err := care.ReadOrNone[Handout](r, HandoutRef(b.NextID))
		if err != nil {
			return nil, err
		}
		if h.Person == "" {
			break
		}
		if err := b.addHandout(r, b.NextID, &h); err != nil {
			return nil, err
		}
		b.NextID = first + "-" + care.ID(strconv.Itoa(n))
	}
	if b.First.Person == "" {
		return b, nil
	}
	if err := b.addPlans(r); err != nil {
		return nil, err
	}
	return b, b.addDoses(r)
}

func (b *Balance) addHandout(r protocol.Reader, id care.ID, h *Handout) error {
	if !h.Back.IsZero() || len(h.Lines) != len(b.Lines) {
		return nil
	}
	if b.LastID = id; id == b.FirstID {
		b.First = *h
	}
	for i := range b.Lines {
		pieces := int(math.Round(h.Quantity(i) * float64(b.Lines[i].PerPack)))
		b.Lines[i].Handed += pieces
		b.Lines[i].parts = append(b.Lines[i].parts, handedPart{handout: id, pieces: pieces})
		if h.Lines[i].Packs > 0 {
			b.Lines[i].Batches = h.Lines[i].Batch
		}
	}
	s, err := billing.ReadSale(r, id)
	if errors.Is(err, protocol.ErrNotFound) { // a hand-out without a sale has no returns
		return nil
	}
	for _, back := range s.Returns {
		if !back.NoGoods {
			b.AddReturn(id, back.Lines, back.At)
		}
	}
	return err
}

// LineOf finds the prescribed line behind a line of a hand-out's sale; nil for a fee.
func (b *Balance) LineOf(handout care.ID, sold *billing.BillLine) *LineBalance {
	for i := range b.Lines {
		if sold.Key == string(TakingID(handout, i)) {
			return &b.Lines[i]
		}
	}
	return nil
}

// PiecesOf counts a sold quantity of this line in pieces.
func (b *LineBalance) PiecesOf(sold *billing.BillLine) int {
	return sold.Quantity*b.PerPack + sold.Pieces
}

// AddReturn counts the goods that came back of a hand-out.
func (b *Balance) AddReturn(handout care.ID, lines []billing.BillLine, at time.Time) {
	for i := range lines {
		if l := b.LineOf(handout, &lines[i]); l != nil {
			l.Returned += l.PiecesOf(&lines[i])
			l.ReturnedAt = LaterOf(l.ReturnedAt, at)
			if n := slices.IndexFunc(l.parts, func(p handedPart) bool { return p.handout == handout }); n >= 0 {
				l.parts[n].returned += l.PiecesOf(&lines[i])
			}
		}
	}
}

// NeedInHand refuses to take back what has been injected.
func (b *Balance) NeedInHand(handout care.ID, lines []billing.BillLine) error {
	for i := range lines {
		l := b.LineOf(handout, &lines[i])
		if l == nil {
			continue
		}
		if later := l.ReturnFirst(handout); later != "" {
			return protocol.Refuse("doses-given", "%s：后来还发过这种药，请先退后发的", l.Name).Offer(paths.Sale(later))
		}
		if l.Given > 0 && l.PiecesOf(&lines[i]) > l.InHand() {
			return protocol.Refuse("doses-given", "%s：已给药的部分不能退回，未用的数量为 %d", l.Name, l.InHand()).OnField("packs")
		}
	}
	return nil
}

// Formula reports whether the lines are the herbs of one formula.
func (b *Balance) Formula() bool { return len(b.Lines) > 0 && b.Lines[0].Herb }

// planOf names a line's entry on the medication list. A formula has one for all its herbs.
func (b *Balance) planOf(line int) care.ID {
	if b.Formula() {
		line = 0
	}
	return TakingID(b.FirstID, line)
}

func (b *Balance) addPlans(r protocol.Reader) error {
	for i := range b.Lines {
		plan := chart.MedicationStatementRef(b.planOf(i))
		t, err := care.ReadOrNone[chart.MedicationStatement](r, plan)
		if err != nil {
			return err
		}
		why, err := whyEnded(r, plan, &t)
		if err != nil {
			return err
		}
		b.Lines[i].Ended, b.Lines[i].EndedBy = why, t.EndedBy
	}
	return nil
}

func (b *Balance) addDoses(r protocol.Reader) error {
	if !slices.ContainsFunc(b.Lines, func(l LineBalance) bool { return GivenByStaff(&l.Line) }) {
		return nil
	}
	from := b.First.At.AddDate(0, 0, -MaxValidDays-1) // an earlier hand-out may have been taken back
	doses, err := DosesOf(r, b.First.Person, b.First.Prescription, from)
	b.CountDoses(doses)
	return err
}

// CountDoses adds recorded doses to each line of their groups.
func (b *Balance) CountDoses(doses []care.Found[Administration]) {
	for _, dose := range doses {
		at := slices.IndexFunc(b.Lines, func(l LineBalance) bool { return l.Medicine == dose.Value.Medicine })
		for i := 0; at >= 0 && i < len(b.Lines); i++ {
			l := &b.Lines[i]
			if together := i == at || l.Group != 0 && l.Group == b.Lines[at].Group; !together {
				continue
			}
			if dose.Value.Reaction && !StopsLine(l.Ended) { // a later prescription may have renewed its entry
				l.Ended = PlanReaction
			}
			if l.recorded++; dose.Value.Outcome != DoseOmitted {
				l.Given++
				l.GivenAt = LaterOf(l.GivenAt, dose.Value.At)
			}
		}
	}
}

// CaseBalance is that of the hand-out which stands, as far as this site knows.
func CaseBalance(r protocol.Reader, c *Case) (*Balance, error) {
	switch {
	case IssuedOffline(&c.Offline):
		return ReadBalance(r, c.Lines, c.Offline.Handout)
	case c.State != Handed:
		return ReadBalance(r, c.Lines, "")
	}
	right, err := KnownRight(r, c)
	if err != nil {
		return nil, err
	}
	return ReadBalance(r, c.Lines, right.Handout)
}

// HandoutBalance is that of the hand-out's prescription. Another village's station has only the dispensing sheet.
func HandoutBalance(r protocol.Reader, h *Handout, id care.ID) (*Balance, error) {
	if h.Prescription == "" {
		return &Balance{}, nil
	}
	p, _, err := Find(care.Unmasked(r), h.Prescription)
	if _, elsewhere := protocol.AsRefusal(err); elsewhere {
		var choice Choice
		if choice, err = care.ReadOrNone[Choice](r, ChoiceRef(h.Prescription)); choice.Sheet != nil {
			p.Lines = choice.Sheet.Lines
		}
	}
	if err != nil {
		return nil, err
	}
	return ReadBalance(r, p.Lines, cmp.Or(h.First, id))
}

// FormulaDoses counts the 剂 in some grams of each herb. The heaviest herb decides, because it is rounded least.
func (b *Balance) FormulaDoses(grams []int) int {
	i := slices.Index(grams, slices.Max(grams))
	if grams[i] == 0 {
		return 0
	}
	l := &b.Lines[i]
	return max(int(math.Round(float64(grams[i]*l.Days)/float64(l.Packs))), 1)
}

// Kept is the pieces of a line that were handed out and not returned.
func (b *Balance) Kept(i int) int { return b.Lines[i].Handed - b.Lines[i].Returned }

// LaterOf is the later of two times.
func LaterOf(a, b time.Time) time.Time { return slices.MaxFunc([]time.Time{a, b}, time.Time.Compare) }

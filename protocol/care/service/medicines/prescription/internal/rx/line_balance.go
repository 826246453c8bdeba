package rx

import (
	"cmp"
	"slices"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/medicines/prescription/internal/quote"
)

// LineBalance is what has become of one prescribed line, in pieces; of a herb, in grams.
type LineBalance struct {
	chart.PrescriptionLine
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
	if !GivenByStaff(&b.PrescriptionLine) || b.InHand() == 0 {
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
func (b *LineBalance) Prescribed() int {
	return cmp.Or(b.Dispensable(b.Pieces), PackedPieces(&b.PrescriptionLine))
}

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
	return cmp.Or(quote.CoursePieces(&entry, &daily), DivideUp(b.Prescribed()*n, chart.DoseCount(&b.PrescriptionLine)))
}

// dueFor is the pieces that go out for the first n doses. Spare pieces that were signed go out with the last dose.
func (b *LineBalance) dueFor(n int) int {
	if n < chart.DoseCount(&b.PrescriptionLine) {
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
	if b.AsNeeded || b.Herb || GivenByStaff(&b.PrescriptionLine) {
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
	doses := min(DivideUp(chart.DoseCount(&b.PrescriptionLine), b.Days), chart.DoseCount(&b.PrescriptionLine)-b.recorded)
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

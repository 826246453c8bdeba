package rx

import (
	"cmp"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/service/medicines/prescription/internal/quote"
)

// RemainderDays is how long after a hand-out before review, or from short stock, its remainder can be collected.
const RemainderDays = 30

// remainderOn is Remainder on a day, for a patient who has neither died nor left.
func (f *Fulfilment) remainderOn(day time.Time) []int {
	b := f.Balance
	edited := f.Review.Crossed && (f.Rec.Conflicted() || f.Review.Revision != f.Rec.Head().String())
	ended := edited || !f.Stop.At.IsZero() || f.Review.State == medicationrequest.Returned || b.First.Forgone
	if b.First.Site != f.Site || f.Site == protocol.County || ended {
		return nil
	}
	barred := func(j int) bool {
		l := &b.Lines[j]
		return l.Handed == 0 || l.Returned > 0 || StopsLine(l.Ended) || f.Holds[j] == HoldPositive
	}
	rest := make([]int, len(b.Lines))
	for i := range b.Lines {
		if !slices.ContainsFunc(GroupOf(&f.Prescription, i), barred) {
			rest[i] = b.remainderOf(i, day)
		}
	}
	if !AnyPositive(rest) {
		return nil
	}
	return rest
}

func (b *Balance) remainderOf(line int, now time.Time) int {
	l, wanted := &b.Lines[line], 0
	heldBack := l.BeforeReview(b.First.Days) < l.Prescribed() || slices.Contains(b.First.Short, line)
	switch {
	case CourseOver(&l.PrescriptionLine, b.First.At, now):
	case GivenByStaff(&l.PrescriptionLine) && l.recorded < chart.DoseCount(&l.PrescriptionLine):
		wanted = l.Dispensable(l.dueFor(l.Given + chart.DoseCount(&l.PrescriptionLine) - l.recorded))
	case GivenByStaff(&l.PrescriptionLine) || l.Ended == PlanRenewed || !now.Before(care.StartOfDay(b.First.At).AddDate(0, 0, RemainderDays+1)):
	case heldBack && l.Handed < cmp.Or(quote.CoursePieces(&l.Entry, &l.Dosage), l.Prescribed()):
		wanted = l.Prescribed()
	}
	return max(min(wanted, l.Prescribed())-l.Handed, 0)
}

// WithRemainder is what a line is proposed in all under a policy of so many days. A supply that goes out in two parts
// ends with its course, since the first part has usually opened a pack.
func (b *LineBalance) WithRemainder(days int) int {
	if GivenByStaff(&b.PrescriptionLine) || b.Herb || b.Pieces > 0 || b.BeforeReview(days) == b.Prescribed() {
		return b.Prescribed()
	}
	course := b.Dispensable(quote.CoursePieces(&b.Entry, &b.Dosage))
	return min(cmp.Or(course, b.Prescribed()), b.Prescribed())
}

// CourseOver reports whether the days of a line have passed since its first hand-out.
func CourseOver(l *chart.PrescriptionLine, dispensed, now time.Time) bool {
	return !now.Before(care.StartOfDay(dispensed).AddDate(0, 0, l.Days+1))
}

// AnyPositive reports whether any of some quantities is above zero.
func AnyPositive(all []int) bool { return slices.ContainsFunc(all, func(n int) bool { return n > 0 }) }

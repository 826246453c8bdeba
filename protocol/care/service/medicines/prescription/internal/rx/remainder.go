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

// RemainderDays is how long after a hand-out before review its remainder can be collected.
const RemainderDays = 30

// Remainder gives the pieces of each line that are still to be handed out: the later days of a course, and what the
// policy held back until the review. It is nil if there are none. Only the visit's own station hands them out, which
// keeps the right after using it.
func Remainder(r protocol.Reader, c *Case, b *Balance) ([]int, error) {
	edited := c.Review.Crossed && (c.Rec.Conflicted() || c.Review.Revision != c.Rec.Head().String())
	ended := edited || !c.Stop.At.IsZero() || c.Review.State == medicationrequest.Returned || b.First.Forgone
	if b.First.Site != c.Site || c.Site == protocol.County || ended {
		return nil, nil
	}
	rest := make([]int, len(b.Lines))
	for i := range b.Lines {
		rest[i] = b.remainderOf(&b.Lines[i], r.Now())
	}
	if !AnyPositive(rest) {
		return nil, nil
	}
	ending, err := care.PatientEnding(r, c.Person, nil)
	if err != nil {
		return nil, err
	}
	holds, err := ReadHolds(r, c)
	if err != nil {
		return nil, err
	}
	for i := range rest {
		for _, j := range GroupOf(&c.Prescription, i) {
			if l := &b.Lines[j]; l.Handed == 0 || l.Returned > 0 || StopsLine(l.Ended) || holds[j] == HoldPositive {
				rest[i] = 0
			}
		}
	}
	if ending.Cause != "" || !AnyPositive(rest) {
		return nil, nil
	}
	return rest, nil
}

func (b *Balance) remainderOf(l *LineBalance, now time.Time) int {
	wanted := 0
	switch {
	case CourseOver(&l.PrescriptionLine, b.First.At, now):
	case GivenByStaff(&l.PrescriptionLine) && l.recorded < chart.DoseCount(&l.PrescriptionLine):
		wanted = l.Dispensable(l.dueFor(l.Given + chart.DoseCount(&l.PrescriptionLine) - l.recorded))
	case GivenByStaff(&l.PrescriptionLine) || l.Ended == PlanRenewed || !now.Before(care.StartOfDay(b.First.At).AddDate(0, 0, RemainderDays+1)):
	case l.BeforeReview(b.First.Days) < l.Prescribed() && l.Handed < cmp.Or(quote.CoursePieces(&l.Entry, &l.Dosage), l.Prescribed()):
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

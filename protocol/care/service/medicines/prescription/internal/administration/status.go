package administration

import (
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	"xiangyi/protocol/care/service/medicines/prescription/internal/status"
)

// Course is what decides a regimen's state on one day, with the times of day at which that changes.
type Course struct {
	facts   status.Course // without Due and TestLapsed
	dueFrom time.Time     // of a running one: when its next dose can be drawn or, if that is in hand, given
	lapse   lapse
}

// At applies the clock.
func (c *Course) At(now time.Time) status.Course {
	facts := c.facts
	facts.Due, facts.TestLapsed = facts.Running && !now.Before(c.dueFrom), c.lapse.passed(now)
	return facts
}

// Course gives the regimen's course on a day.
func (g *Regimen) Course(c *rx.Case, day time.Time) Course {
	course := Course{lapse: g.testLapse(), facts: status.Course{
		Prescription: *rx.ReviewFacts(c),
		ByStaff:      rx.GivenByStaff(&g.Lines[0]),
		Untested:     g.Hold == rx.HoldUntested,
		Positive:     g.Hold == rx.HoldPositive,
		TestDue:      g.awaitsTest(c),
		Dispensed:    !g.Dispensed.IsZero(),
		Running:      g.Running(c, day),
		Recorded:     g.Next() == 0,
		Stopped:      g.stopped,
		Ended:        g.ended,
		UsedUp:       g.spent,
		Left:         g.left,
		ToReturn:     g.toReturn != "",
		Short:        g.short,
	}}
	switch {
	case !course.facts.Running:
	case g.short:
		course.dueFrom = g.drawFrom(day)
	default:
		course.dueFrom = g.doseFrom()
	}
	return course
}

// facts is the regimen's state now. A live page repaints when the next dose becomes due.
func (g *Regimen) facts(l *care.Look, c *rx.Case) *status.Course {
	course := g.Course(c, care.Midnight(l))
	care.RepaintAt(l, course.dueFrom)
	return new(course.At(l.Now()))
}

// NextDose is when the earliest dose of a prescription's running courses is due. It is zero before the first dose.
func NextDose(r protocol.Reader, c *rx.Case) (due time.Time, _ error) {
	regimens, err := ReadRegimens(r, c)
	if err != nil {
		return due, err
	}
	for i := range regimens {
		g := &regimens[i]
		if !g.Running(c, r.Now()) || g.last().Started.IsZero() {
			continue
		}
		if due.IsZero() || g.NextDue().Before(due) {
			due = g.NextDue()
		}
	}
	return due, nil
}

// OpenTreatments is what is left to do about a visit's treatments and bedside tests.
type OpenTreatments struct {
	Waiting     int      // units that can still be performed
	Refund      care.Fen // paid for units that were declined
	TestAwaited bool
	results     []care.ID // of the recorded ones
}

// ReadOpen needs the patient's health consent if a fee was returned.
func (t *Treatments) ReadOpen(r protocol.Reader, account *billing.VisitAccount) (open OpenTreatments, _ error) {
	orders, err := t.performed(r, account)
	if err != nil {
		return open, err
	}
	if len(orders) == 0 {
		return open, nil
	}
	for _, o := range orders {
		open.Waiting, open.Refund = open.Waiting+o.wanted(), open.Refund+o.Refund
		open.TestAwaited = open.TestAwaited || o.isTest() && o.wanted() > 0
		for i := range o.records {
			open.results = append(open.results, o.records[i].Ref.ID)
		}
	}
	outcomes, err := recordableOutcomes(r, t.note)
	if !slices.Contains(outcomes, outcomeDone) {
		open.Waiting = 0
	}
	return open, err
}

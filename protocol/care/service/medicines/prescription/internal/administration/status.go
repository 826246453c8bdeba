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

// facts is what decides the regimen's state.
func (g *Regimen) facts(r protocol.Reader, c *rx.Case) *status.Course {
	running := g.Running(c, r.Now())
	return &status.Course{
		Prescription: *rx.ReviewFacts(c),
		ByStaff:      rx.GivenByStaff(&g.Lines[0]),
		Untested:     g.Hold == rx.HoldUntested,
		Positive:     g.Hold == rx.HoldPositive,
		TestDue:      g.awaitsTest(c),
		TestLapsed:   g.testLapsed(r.Now()),
		Dispensed:    !g.Dispensed.IsZero(),
		Running:      running,
		Recorded:     g.Next() == 0,
		Stopped:      g.stopped,
		Ended:        g.ended,
		UsedUp:       g.spent,
		Left:         g.left,
		Due:          running && g.nextStepDue(r),
		ToReturn:     g.toReturn != "",
		Short:        g.short,
	}
}

// ReadCourses loads what decides the state of the injections and skin tests of some prescriptions.
func ReadCourses(r protocol.Reader, cases []rx.Case) (out []status.Course, _ error) {
	for i := range cases {
		regimens, err := ReadRegimens(r, &cases[i])
		if err != nil {
			return nil, err
		}
		for j := range regimens {
			out = append(out, *regimens[j].facts(r, &cases[i]))
		}
	}
	return out, nil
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

// OpenTreatments counts the ordered units that can still be performed, and prices those that were paid for and declined.
func OpenTreatments(r protocol.Reader, note care.ID, account *billing.VisitAccount) (waiting int, refund care.Fen, _ error) {
	orders, err := visitOrders(r, note, account)
	if err != nil {
		return 0, 0, err
	}
	if len(orders) == 0 {
		return 0, 0, nil
	}
	for i := range orders {
		waiting, refund = waiting+orders[i].wanted(), refund+orders[i].Refund
	}
	outcomes, err := recordableOutcomes(r, note)
	if !slices.Contains(outcomes, outcomeDone) {
		waiting = 0
	}
	return waiting, refund, err
}

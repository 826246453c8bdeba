package status

import (
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
)

// Course is what the records say of an injection, an infusion group, or another line that needs a skin test.
type Course struct {
	Prescription Prescription // its Lines are not read
	ByStaff      bool

	Untested, Positive bool
	TestDue            bool // the hand-out waits for it
	TestLapsed         bool

	Dispensed bool
	Running   bool // a dose is still to be given
	Recorded  bool // every dose is
	Stopped   bool // one of its lines was
	Ended     bool // it was stopped or returned, or too little is left
	UsedUp    bool // too little is left of a line that was neither stopped nor returned
	ToReturn  bool // it was stopped, and unused doses are neither back nor refunded
	Left      care.EndingCause

	Due   bool // the next dose
	Short bool // the next dose has yet to be drawn
}

func (c *Course) code() Code {
	switch {
	case c.Positive:
		return TestPositive
	case c.Prescription.Cancelled:
		return Cancelled
	case c.Prescription.Stage == Expired:
		return Expired
	case c.Stopped && !c.Dispensed:
		return Discontinued
	case c.Untested:
		return TestPending
	case !c.Dispensed:
		return NotDispensed
	case !c.ByStaff:
		return Dispensed
	case c.Recorded:
		return DosesRecorded
	case c.Left != "", c.Stopped, c.Ended && !c.UsedUp:
		return Discontinued
	case c.Ended:
		return SupplyUsed
	case !c.Running:
		return DosesMissing
	case c.TestLapsed:
		return TestLapsed
	}
	return Running
}

// Mark is the course's state as staff see it.
func (c *Course) Mark() screen.Mark {
	mark := c.code().Mark()
	if c.code() == Discontinued && c.Left != "" {
		mark.Text = c.Left.Label()
	}
	return mark
}

// ListMark is Mark for a list of work, which says what is left to do.
func (c *Course) ListMark() screen.Mark {
	if c.ToReturn {
		return GoodsToReturn.Mark()
	}
	return c.Mark()
}

// Step is what the course leaves open on its visit.
func (c *Course) Step() Step {
	step := Running.step()
	step.Mark = c.Mark()
	handedOut := c.Dispensed || c.Prescription.Stage == Dispensed
	over := !c.Running || c.Prescription.Review == Rejected
	switch {
	case c.TestDue:
		return SkinTestDue.step()
	case c.ToReturn:
		return GoodsToReturn.step()
	case over && handedOut && step.Mark.Kind == screen.Warn: // doses were never recorded, or the skin test was withdrawn
		return Step{Mark: step.Mark, priority: ended}
	case over:
		return Finished.step()
	case !c.Due:
		return step.with(task{waiting, Patient, ""})
	case c.Short:
		return step.with(dispense)
	}
	return step
}

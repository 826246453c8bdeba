package rx

import (
	"fmt"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/status"
)

var stages = map[medicationrequest.State]status.Code{
	medicationrequest.Draft:    status.Unsigned,
	medicationrequest.Second:   status.SecondSignature,
	medicationrequest.Sent:     status.InReview,
	medicationrequest.Returned: status.Rejected,
	medicationrequest.Good:     status.Approved,
	medicationrequest.Stopped:  status.Cancelled,
	medicationrequest.Void:     status.Expired,
	medicationrequest.Handed:   status.Dispensed,
}

// ReviewFacts is what a case says without further reads: enough to tell the state of its review.
func ReviewFacts(c *Case) *status.Prescription {
	return &status.Prescription{
		Stage:        stages[c.State],
		Review:       stages[c.Review.State],
		Cancelled:    !c.Stop.At.IsZero(),
		BeforeReview: IssuedOffline(&c.Offline),
		Unsigned:     DispensedUnsigned(c),
	}
}

// lineFacts adds the lines. Once a line is handed out it goes by the medication list, so that a positive test of years
// later does not stop a finished course.
func (f *Fulfilment) lineFacts() *status.Prescription {
	p, b := ReviewFacts(f.Case), f.Balance
	for i := range b.Lines {
		l, hold := &b.Lines[i], f.Holds[i]
		if l.Handed > 0 {
			hold = NoHold
		}
		line := status.Line{
			Handed:   l.Handed,
			Returned: l.Returned,
			Doses:    l.Given,
			ByStaff:  GivenByStaff(&l.PrescriptionLine),
			Untested: hold == HoldUntested,
		}
		allergic := slices.ContainsFunc(GroupOf(&f.Prescription, i), func(j int) bool { return b.Lines[j].Ended == PlanAllergic })
		switch {
		case allergic || hold == HoldPositive:
			line.Stop = status.StopAllergic
		case l.Ended == PlanReturned:
			line.Stop = status.StopReturned
		case StopsLine(l.Ended):
			line.Stop = status.StopDiscontinued
		}
		p.Lines = append(p.Lines, line)
	}
	return p
}

// linesCount reports whether the lines have a part in the prescription's state.
func (c *Case) linesCount() bool {
	return c.State == medicationrequest.Good || c.State == medicationrequest.Handed
}

// Pending reports whether a prescription waits for its review or its first hand-out. What can be done with it then
// also depends on the county's receipt, the station's clock and the patient's other medicines.
func (c *Case) Pending() bool {
	return c.State == medicationrequest.Sent || c.State == medicationrequest.Good
}

// NewAlerts lets a state ask the safety checks, which import this package.
type NewAlerts struct {
	care.Contribution // nil; it only marks the type

	// SinceReview reports whether the counter will ask for a reason to dispense an approved prescription.
	SinceReview func(protocol.Reader, *Case) (bool, error)
}

// ReadStatus gives all that decides a prescription's state. It reads only if that is Pending. r must not mask.
func (f *Fulfilment) ReadStatus(r protocol.Reader) (*status.Prescription, error) {
	p := ReviewFacts(f.Case)
	if f.linesCount() {
		p = f.lineFacts()
	}
	switch f.State {
	case medicationrequest.Sent:
		level, err := care.LevelOf(r, &f.Rec)
		p.Unsent = level == protocol.SavedHere
		return p, err
	case medicationrequest.Good:
		changed, err := ChangedLines(r, f.Case)
		if err != nil {
			return p, err
		}
		for i := range changed {
			p.Lines[i].Changed = changed[i]
		}
		for _, alerts := range care.Contributions[NewAlerts](care.RosterOf(r)) {
			p.Alerted, err = alerts.SinceReview(r, f.Case)
			return p, forms.UnlessRefusal(err)
		}
	case medicationrequest.Handed:
		for i, pieces := range f.Remainder {
			p.Lines[i].Remaining = pieces
		}
	}
	return p, nil
}

// StatusOf is a prescription's state. A viewer who may read the prescription alone gets that of its review.
func StatusOf(r protocol.Reader, c *Case) (_ status.Code, err error) {
	f := Fulfilment{Case: c}
	if c.linesCount() {
		if f, err = ReadSupply(care.Unmasked(r), c); err != nil {
			return c.reviewCode(err)
		}
	}
	return f.ReadCode(r)
}

// ReadCode is StatusOf after ReadSupply. It reads unmasked, since a state names no medicine.
func (f Fulfilment) ReadCode(r protocol.Reader) (status.Code, error) {
	r = care.Unmasked(r)
	if f.linesCount() {
		if err := f.addRemainder(r); err != nil {
			return f.reviewCode(err)
		}
	}
	p, err := f.ReadStatus(r)
	if err != nil {
		return f.reviewCode(err)
	}
	return p.Code(), nil
}

// reviewCode stands in for a state whose reading was refused.
func (c *Case) reviewCode(failed error) (status.Code, error) {
	if care.IsRefusal(failed) {
		return ReviewFacts(c).Code(), nil
	}
	return 0, fmt.Errorf("read a prescription's state: %w", failed)
}

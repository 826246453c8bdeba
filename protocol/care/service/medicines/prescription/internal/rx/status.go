package rx

import (
	"fmt"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/medicationrequest"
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
func lineFacts(r protocol.Reader, c *Case, b *Balance) (*status.Prescription, error) {
	holds, err := ReadHolds(r, c)
	if err != nil {
		return nil, err
	}
	p := ReviewFacts(c)
	for i := range b.Lines {
		l, hold := &b.Lines[i], holds[i]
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
		allergic := slices.ContainsFunc(GroupOf(&c.Prescription, i), func(j int) bool { return b.Lines[j].Ended == PlanAllergic })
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
	return p, nil
}

// ReadStatus loads all that decides a prescription's state. That state names no medicine, so the reads are unmasked.
func ReadStatus(r protocol.Reader, c *Case) (*status.Prescription, error) {
	r = care.Unmasked(r)
	if c.State != medicationrequest.Good && c.State != medicationrequest.Handed {
		p := ReviewFacts(c)
		level, err := care.LevelOf(r, &c.Rec)
		p.Unsent = level == protocol.SavedHere
		return p, err
	}
	b, err := CaseBalance(r, c)
	if err != nil {
		return nil, err
	}
	p, err := lineFacts(r, c, b)
	if err != nil {
		return nil, err
	}
	if c.State == medicationrequest.Good {
		changed, err := ChangedLines(r, c)
		for i := range changed {
			p.Lines[i].Changed = changed[i]
		}
		return p, err
	}
	rest, err := Remainder(r, c, b)
	for i := range rest {
		p.Lines[i].Remaining = rest[i]
	}
	return p, err
}

// StatusOf is a prescription's state. A viewer who may read the prescription alone gets that of its review.
func StatusOf(r protocol.Reader, c *Case) (status.Code, error) {
	p, err := ReadStatus(r, c)
	if _, refused := protocol.AsRefusal(err); refused {
		return ReviewFacts(c).Code(), nil
	}
	if err != nil {
		return 0, fmt.Errorf("read a prescription's state: %w", err)
	}
	return p.Code(), nil
}

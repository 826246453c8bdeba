package status

import (
	"slices"

	"xiangyi/protocol/care"
)

// Prescription is what the records say of one prescription.
type Prescription struct {
	// Stage is Unsigned, SecondSignature, InReview, Rejected, Approved, Cancelled, Expired or Dispensed.
	Stage  Code
	Review Code // the stage that the review has reached

	Unsent       bool
	Cancelled    bool
	BeforeReview bool // it was handed out under the county's offline policy
	Unsigned     bool // it was dispensed under another patient's prescription, and written anew
	Alerted      bool // it is approved, and the counter will ask about a new alert
	Lines        []Line
}

// Code is the prescription's state.
func (p *Prescription) Code() Code {
	switch {
	case p.Unsigned && !p.Cancelled:
		return DispensedUnsigned
	case p.Stage == Dispensed:
		return p.afterHandout()
	case p.Stage == InReview && p.Unsent:
		return ReviewUnsent
	case p.Stage == Approved && p.has(func(l Line) bool { return l.Changed }):
		return Changed
	case p.Stage == Approved && p.has(func(l Line) bool { return l.Untested }):
		return ApprovedUntested
	case p.Stage == Approved && p.Alerted:
		return Alerted
	}
	return p.Stage
}

func (p *Prescription) afterHandout() Code {
	returned := p.has(func(l Line) bool { return l.Returned > 0 })
	kept := p.has(func(l Line) bool { return l.Handed > l.Returned })
	switch {
	case p.Review == Rejected:
		return DispensedRejected
	case returned && !kept:
		return AllReturned
	case p.Cancelled:
		return DispensedCancelled
	case p.BeforeReview && p.Review != Approved:
		return DispensedUnreviewed
	case p.has(Line.remainsToTakeHome):
		return RemainderDue
	case p.has(func(l Line) bool { return l.Remaining > 0 }):
		return PartlyDispensed
	case returned:
		return PartlyReturned
	case p.BeforeReview:
		return DispensedApproved
	}
	return Dispensed
}

func (p *Prescription) has(line func(Line) bool) bool { return slices.ContainsFunc(p.Lines, line) }

func (l Line) remainsToTakeHome() bool { return l.Remaining > 0 && !l.ByStaff }

// Pickup is how far a resident has come in collecting an Approved prescription.
type Pickup struct {
	Chosen  bool // a place or a delivery
	Shipped bool // it is to be delivered
	Moving  bool // the place does not hold the right to dispense yet

	Medicines care.Fen // payable now
	Fees      care.Fen // that the visit's station has yet to charge
}

// Code is the resident's next step.
func (p Pickup) Code() Code {
	switch {
	case !p.Chosen:
		return ChoosePlace
	case p.Medicines > 0 && p.Shipped:
		return PayBeforeShipping
	case p.Medicines > 0:
		return PayBeforePickup
	case p.Shipped:
		return AwaitParcel
	case p.Moving:
		return AwaitPlace
	case p.Fees > 0:
		return CollectAndPayFees
	}
	return Approved
}

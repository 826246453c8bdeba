package status

import "xiangyi/protocol/care"

// Line is what has become of a prescribed line. Quantities are in pieces.
type Line struct {
	Handed, Returned, Remaining int
	Doses                       int // that staff have given

	ByStaff  bool // it is injected
	Untested bool // it waits for a skin test
	Changed  bool // its medicine was stopped or adjusted after the signature
	Stop     Stop
}

// Stop is why a single line was ended.
type Stop uint8

// The stops.
const (
	NotStopped Stop = iota
	StopAllergic
	StopReturned
	StopDiscontinued
)

// LineState is the status of a line, in the codes of FHIR's MedicationRequest.
type LineState string

// The states. Neither dispensing nor expiry changes one.
const (
	LineDraft     LineState = "draft"     // no pharmacist has passed it as it stands
	LineActive    LineState = "active"    // reviewed
	LineOnHold    LineState = "on-hold"   // sent back, or waiting for a skin test
	LineStopped   LineState = "stopped"   // this line alone was ended
	LineCancelled LineState = "cancelled" // with its prescription
)

// The reasons are fixed words, since a doctor's own may be specially protected.
var (
	reasonUntested = care.Coded{Code: "skin-test-pending", Label: "等皮试结果"}
	stopReasons    = map[Stop]care.Coded{
		StopAllergic:     {Code: "skin-test-positive", Label: "皮试阳性"},
		StopReturned:     {Code: "returned", Label: "已退药"},
		StopDiscontinued: {Code: "discontinued", Label: "已停药"},
	}
)

// Reason is the stop as an upload states it.
func (s Stop) Reason() care.Coded { return stopReasons[s] }

// LineState gives the state of line i for an upload, and any reason.
func (p *Prescription) LineState(i int) (LineState, care.Coded) {
	switch l := &p.Lines[i]; {
	case p.Cancelled && l.Stop != StopAllergic:
		return LineCancelled, care.Coded{}
	case l.Stop != NotStopped:
		return LineStopped, l.Stop.Reason()
	case p.Review == Rejected:
		return LineOnHold, care.Coded{}
	case p.Review != Approved || p.Stage == Unsigned:
		return LineDraft, care.Coded{}
	case l.Untested:
		return LineOnHold, reasonUntested
	}
	return LineActive, care.Coded{}
}

// BroughtBack reports whether all that went out of line i has been returned unused.
func (p *Prescription) BroughtBack(i int) bool {
	if p.Stage != Dispensed {
		return false
	}
	l := &p.Lines[i]
	return l.Returned > 0 && l.Returned >= l.Handed && l.Doses == 0
}

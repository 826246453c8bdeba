package prescription

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/prescription/internal/rx"
)

// The kinds of a prescription and of its steps.
const (
	Kind        = rx.Kind
	KindReview  = rx.KindReview
	KindStop    = rx.KindStop
	KindChoice  = rx.KindChoice
	KindRight   = rx.KindRight
	KindHandout = rx.KindHandout
	KindOffline = rx.KindOffline
	KindDose    = rx.KindDose
)

// Their records, and the parts of those.
type (
	Prescription   = rx.Prescription
	Line           = rx.Line
	Terms          = rx.Terms
	Review         = rx.Review
	Stop           = rx.Stop
	Choice         = rx.Choice
	Sheet          = rx.Sheet
	Right          = rx.Right
	Handout        = rx.Handout
	Given          = rx.Given
	OfflineIssue   = rx.OfflineIssue
	Administration = rx.Administration
)

// State is how far a prescription has come.
type State = rx.State

// The states.
const (
	Draft    = rx.Draft
	Second   = rx.Second
	Sent     = rx.Sent
	Returned = rx.Returned
	Good     = rx.Good
	Handed   = rx.Handed
	Stopped  = rx.Stopped
)

// The values of Terms.Where.
const (
	Here   = rx.Here
	Online = rx.Online
)

// Ref names a prescription.
func Ref(id care.ID) protocol.Ref {
	return rx.Ref(id)
}

package consult

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/screen"
)

// Chart is the part of the patient's record that other services keep. The roster supplies it.
type Chart struct {
	// Attach files a photo or voice message and has its bytes replicated. It returns the media record's ID.
	Attach func(d *care.Deed, person care.ID, blob care.Blob) (care.ID, error)
	// Attached gives its blob, and whether the county has the bytes.
	Attached func(r protocol.Reader, id care.ID) (blob care.Blob, held bool, err error)
	// Report and Reading summarise the records that can be attached to a case.
	Report, Reading parts.ExcerptSource
	// WriteNote checks and files a visit note by the actor.
	WriteNote func(d *care.Deed, id, person care.ID, text NoteText) error
	// WriteProtectedNote also marks it as specially protected. Without it, only the note's words can protect it.
	WriteProtectedNote func(d *care.Deed, id, person care.ID, text NoteText) error
	// WriteFollowOnNote is WriteNote for what follows a teleconsultation, which is no second visit on the same day.
	WriteFollowOnNote func(d *care.Deed, id, person care.ID, text NoteText) error
	// History gives the past history and allergies that a new note starts with. Optional.
	History func(l *care.Look, person care.ID) (NoteText, error)
	// Held lists the items that count in the prescribing checks although they are not filed. Optional.
	Held func(l *care.Look, person care.ID) (screen.Table, error)
	// OrderForm is the body of the visit page's order form, filled in with the wanted medicines, and with the days of
	// supply unless those are zero. Optional.
	OrderForm func(l *care.Look, person care.ID, wanted []chart.MedicationStatement, days int) (any, error)
	// VisitOrderForm is the body of the same form, empty, for a patient who is present. Optional.
	VisitOrderForm func(l *care.Look, person care.ID) (any, error)
	// SigningLock is the viewer's "password.lock" for a form that signs, or "" if they cannot sign. Optional.
	SigningLock func(l *care.Look) (string, error)
}

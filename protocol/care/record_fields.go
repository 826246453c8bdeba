package care

import "time"

// These types read a field that records of several kinds have, and are never written. A record of one known kind is
// read through its own type.

// Recorded is the time of a record of any kind that has one.
type Recorded struct {
	At time.Time `json:"at"`
}

// Revised is Recorded with the time of the last correction.
type Revised struct {
	Recorded
	Changed time.Time `json:"changed"`
}

// OfNote is a record of any kind that derives from a visit's note.
type OfNote struct {
	Note ID `json:"note"`
}

// OfPrescription is a dose, a hand-out or a sale.
type OfPrescription struct {
	Prescription ID `json:"prescription"`
}

// Narrative is the text of a record of any kind that has one, such as a hospital's document.
type Narrative struct {
	Text string `json:"text"`
}

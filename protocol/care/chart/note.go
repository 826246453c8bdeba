package chart

import (
	"bytes"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/summary"
)

// Note is a doctor's note of one visit. The history of the record has what it said before.
type Note struct {
	Person care.ID       `json:"person"`
	Site   protocol.Site `json:"site"`
	By     care.ID       `json:"by"`
	At     time.Time     `json:"at"` // of the visit
	NoteText
	// ClockSuspect says that the site's clock was wrong when At was set, and that the author has not checked At since.
	ClockSuspect bool `json:"clockSuspect,omitzero"`
	// Reading is the ID of the vital signs of a note that was saved from a Draft. Others have the note's ID.
	Reading care.ID `json:"reading,omitempty"`
	// Continues is the note of the same day's visit, if this one only adopts an opinion or summary.
	Continues care.ID `json:"continues,omitempty"`
	// Unattended says that it adopts advice for a patient who had not come, and was not measured.
	Unattended bool `json:"unattended,omitzero"`
	// Ticked are the allergens of Allergies that the doctor chose from the form's list.
	Ticked []summary.TickedAllergen `json:"allergens,omitempty"`
	// Carried lists the allergies and past illnesses that the note only repeats from the patient summary.
	Carried []string `json:"carried,omitempty"`

	Certified time.Time `json:"certified,omitzero"` // when its diagnosis certificate was last issued
	RestDays  int       `json:"restDays,omitzero"`  // that the certificate suggests

	Changed time.Time     `json:"changed,omitzero"` // of the last correction
	Why     string        `json:"why,omitempty"`    // of it
	Rest    protocol.Rest `json:",unknown"`
}

// Retracted reports whether this is the revision that a withdrawal wrote. Every other one has a diagnosis.
func (n *Note) Retracted() bool { return n.Diagnosis == "" && n.Why == RetractedText }

func (n *Note) BelongsTo(care.ID) care.Owner { return care.Owner{Site: n.Site, Author: n.By} }

// VisitNoteKind declares notes. The record service adds their signing.
var (
	VisitNoteKind = care.Declare[Note](KindVisitNote, protocol.ClassHealth, protocol.RetainClinical,
		care.Kind{Subject: "person", Merge: mergeNotes, Decider: care.Doctor})
	VisitNotesByPerson = VisitNoteKind.Index(protocol.Index{Name: "person", Fields: []string{"person"}, Time: "at"})
	VisitNotesByBy     = VisitNoteKind.Index(protocol.Index{Name: "by", Fields: []string{"by"}, Time: "at"})
	AllVisitNotes      = VisitNoteKind.Index(protocol.Index{Name: "all", Time: "at"})
)

// mergeNotes lets a withdrawal stand over a correction. Two corrections are the doctor's to settle.
func mergeNotes(a, b protocol.Value) (protocol.Value, bool) {
	if bytes.Compare(a, b) > 0 {
		a, b = b, a
	}
	for _, v := range []protocol.Value{a, b} {
		var n Note
		if protocol.Decode(v, &n) == nil && n.Retracted() {
			return v, true
		}
	}
	return nil, false
}

// RetractedText replaces the texts of a withdrawn note, and is the reason of that revision.
const RetractedText = "录入有误，已作废"

package chart

import (
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/internal/merge"
)

// KindNoteProtection is the kind of clinicians' decisions on whether a note is specially protected. They are append-only.
const KindNoteProtection protocol.Kind = "note-protection"

// NoteProtectionKind declares the decisions on protecting a note.
var (
	NoteProtectionKind = care.Declare[NoteProtection](KindNoteProtection, protocol.ClassHealth, protocol.RetainClinical,
		care.Kind{Merge: merge.Latest("at"), Decider: care.Supervisor})
	NoteProtectionsByNote = NoteProtectionKind.Index(protocol.Index{Name: "note", Fields: []string{"note"}, Time: "at"})
	AllNoteProtections    = NoteProtectionKind.Index(protocol.Index{Name: "all", Time: "at"})
)

// NoteProtection is one such decision. One without a Note only announces a protection; see disclosure.AnnouncementRef.
type NoteProtection struct {
	Note      care.ID       `json:"note"`
	Protected bool          `json:"protected"`
	Why       string        `json:"why"`
	By        care.ID       `json:"by"`
	At        time.Time     `json:"at"`
	Rest      protocol.Rest `json:",unknown"`
}

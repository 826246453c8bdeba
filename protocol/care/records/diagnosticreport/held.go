package diagnosticreport

import (
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/helddoc"
)

// KindHeld is the kind of reports that are not filed yet.
const KindHeld protocol.Kind = "report-held"

// HeldKind declares held reports.
var (
	HeldKind = care.Declare[Held](KindHeld, protocol.ClassHealth, protocol.RetainClinical,
		care.Kind{Subject: "person", Decider: care.CountyDoctor})
	HeldRecordsByState  = HeldKind.Index(protocol.Index{Name: "state", Fields: []string{"state"}, Time: "held"})
	HeldRecordsByWanted = HeldKind.Index(protocol.Index{Name: "wanted", Fields: []string{"wanted", "state"}, Time: "held"})
	HeldRecordsByPerson = HeldKind.Index(protocol.Index{Name: "person", Fields: []string{"person"}, Time: "held"})
)

// Held is one version of a report that could not be filed. ID: that of
// the report and the version.
type Held struct {
	State   HeldState     `json:"state"`
	Why     string        `json:"why"`
	Wanted  care.ID       `json:"wanted,omitempty"` // who it is for, once they are registered
	Held    time.Time     `json:"held"`
	Paper   Incoming      `json:"report"`
	Done    time.Time     `json:"done,omitzero"`
	By      care.ID       `json:"by,omitempty"`
	Reason  string        `json:"reason,omitempty"` // why it was sent back
	Alerts  []Alert       `json:"alerts,omitempty"`
	Person  care.ID       `json:"person,omitempty"`  // the one resident whom its identifiers name
	Problem string        `json:"problem,omitempty"` // why the message was refused
	Message string        `json:"message,omitempty"` // its type and control id
	Rest    protocol.Rest `json:",unknown"`

	Disputed care.ID `json:"disputed,omitempty"` // the filed report that it gives to another patient

	Document *helddoc.Document `json:"document,omitempty"` // in place of a report; Paper then only describes it
}

func (*Held) BelongsTo(care.ID) care.Owner { return care.Owner{InCare: true} }

func (h *Held) Report() Report {
	return Report{Person: h.Person, Content: h.Paper.Content, Panels: h.Paper.Panels, Patient: h.Paper.Patient}
}

// HeldState is how far a held report has come.
type HeldState string

// The states.
const (
	Waiting  HeldState = "waiting"
	Attached HeldState = "attached"
	Returned HeldState = "returned" // nobody's here; staff told the hospital by telephone
)

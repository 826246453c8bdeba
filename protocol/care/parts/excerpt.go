package parts

import (
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// Excerpt is a report or reading as its patient may see it, for a service that attaches it to something.
type Excerpt struct {
	care.Told
	Ref             protocol.Ref
	Person          care.ID
	Version         int64
	Device          care.ID // that measured it
	RedFlag         string  // the emergency rule that it met
	Path, StaffPath string
}

// ExcerptSource returns nil for a record that is withdrawn or not released to the patient.
type ExcerptSource func(r protocol.Reader, rec *protocol.Record) (*Excerpt, error)

// ReportAddenda is the Contribution that adds to the page of a report.
type ReportAddenda func(l *care.Look, report care.ID, version int64) (Addenda, error)

func (ReportAddenda) IsContribution() {}

// Addenda are doctors' signed interpretations of a report.
type Addenda struct {
	Signed  []Addendum
	Request string // page on which the viewer asks for one; empty if they cannot
}

// Interpreted reports whether a doctor has signed an interpretation of the version that is shown.
func (a Addenda) Interpreted() bool {
	return slices.ContainsFunc(a.Signed, func(s Addendum) bool { return !s.Outdated })
}

// Addendum is one interpretation.
type Addendum struct {
	Doctor, Text string
	At           time.Time
	Outdated     bool // it is about another version of the report
}

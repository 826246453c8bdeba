package diagnosticreport

import (
	"cmp"
	"slices"
	"time"

	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/clinical"
)

// Content is what a hospital says in one version of a report.
type Content struct {
	Source       string    `json:"source"`  // organisation that sent it: "c1"
	Number       string    `json:"number"`  // its own number of the report
	Version      int64     `json:"version"` // grows with each version
	Category     Category  `json:"category"`
	Service      string    `json:"service,omitempty"` // its code of the examination
	Title        string    `json:"title"`
	Ordered      time.Time `json:"ordered,omitzero"`
	Collected    time.Time `json:"collected,omitzero"`
	Issued       time.Time `json:"issued"`
	Issuer       string    `json:"issuer"`             // name of the hospital
	Reviewer     string    `json:"reviewer,omitempty"` // staff number there; empty: nobody reviewed it yet
	ReviewerName string    `json:"reviewerName,omitempty"`
	Status       Status    `json:"status"`
	Items        []Item    `json:"items,omitempty"`
	Conclusion   string    `json:"conclusion,omitempty"`
	Comment      string    `json:"comment,omitempty"`
}

// AsPanel describes the whole content as one panel.
func (c *Content) AsPanel() Panel {
	return Panel{
		Key: c.Service, Title: c.Title, Status: c.Status, Reviewer: c.Reviewer, ReviewerName: c.ReviewerName,
		Collected: c.Collected, Issued: c.Issued, Items: len(c.Items), Conclusion: c.Conclusion, Comment: c.Comment,
	}
}

// Panel is one of the examinations that share a report number. Hospitals send, correct and cancel each separately.
// Panels stay outside Content, so that the digests of stored reports stay valid.
type Panel struct {
	Key          string       `json:"key"` // the examination's code, qualified where it occurs more than once
	Title        string       `json:"title"`
	Order        string       `json:"order,omitempty"` // placer order number
	Specimen     string       `json:"specimen,omitempty"`
	Status       Status       `json:"status"`
	Reviewer     string       `json:"reviewer,omitempty"`
	ReviewerName string       `json:"reviewerName,omitempty"`
	Collected    time.Time    `json:"collected,omitzero"`
	Issued       time.Time    `json:"issued"`
	Sent         time.Time    `json:"sent,omitzero"` // of the message, which orders corrections
	Items        int          `json:"items"`         // how many of the report's items, in order, are its own
	Kept         int          `json:"kept,omitzero"` // how many at their end an update omitted
	Conclusion   string       `json:"conclusion,omitempty"`
	Comment      string       `json:"comment,omitempty"`
	Attachments  []Attachment `json:"attachments,omitempty"`
	Study        Study        `json:"study,omitzero"`
	Seen         []string     `json:"seen,omitempty"` // fingerprints of its last versions, the current one last

	// The hospital's own times, where they lay in the future. Issued and Sent are then the arrival.
	StatedIssued time.Time `json:"statedIssued,omitzero"`
	StatedSent   time.Time `json:"statedSent,omitzero"`
}

// Taken is when the specimen was collected, or else when it was reported.
func (p *Panel) Taken() time.Time {
	if p.Collected.IsZero() {
		return p.Issued
	}
	return p.Collected
}

// LimitTimes keeps a wrong clock at the hospital from outranking its later messages. Those state whole seconds.
func (p *Panel) LimitTimes(arrival time.Time) {
	if p.Issued.After(arrival) {
		p.StatedIssued, p.Issued = p.Issued, arrival.Truncate(time.Second)
	}
	if p.Sent.After(arrival) {
		p.StatedSent, p.Sent = p.Sent, arrival.Truncate(time.Second)
	}
}

// Item is one line of a report. Values are texts, digit for digit.
type Item struct {
	Code   string `json:"code"`
	Name   string `json:"name"`
	Value  string `json:"value,omitempty"`
	Unit   string `json:"unit,omitempty"`
	Range  string `json:"range,omitempty"` // the laboratory's own interval
	Flag   Flag   `json:"flag,omitempty"`
	Status Status `json:"status,omitempty"` // empty is the report's
}

// Exact reads an item's value in the given unit, unless it is words or has a comparator.
func (i *Item) Exact(unit string) (float64, bool) {
	q, isNumber := clinical.ParseQuantity(i.Value, i.Unit)
	to, _ := clinical.ParseUnit(unit)
	q, converted := q.In(to)
	return q.Value, isNumber && converted && q.Comparator == clinical.Exactly
}

// Unstated reports whether a note has dropped an item's value, or its test altogether. A value that the doctor changed or
// added when confirming was never the note's.
func (i *Item) Unstated(ever, now []summary.Statement) bool {
	at := slices.IndexFunc(clinical.Analytes(), func(a summary.Analyte) bool { return a.LOINC == i.Code })
	if at < 0 {
		return false
	}
	sameTest := func(s summary.Statement) bool { return s.Key == clinical.Analytes()[at].Key }
	sameValue := func(s summary.Statement) bool { return sameTest(s) && s.Sample.Text == i.Value }
	dropped := func(match func(summary.Statement) bool) bool {
		return slices.ContainsFunc(ever, match) && !slices.ContainsFunc(now, match)
	}
	return dropped(sameValue) || dropped(sameTest)
}

// Told reports whether an item's value may be shown.
func (i *Item) Told() bool { return i.Status == "" || i.Status.Issued() }

// Category is the kind of examination.
type Category string

// The categories.
const (
	Lab     Category = "lab"
	Imaging Category = "imaging"
	Exam    Category = "exam" // physical examination
)

// Icon is the category's sign.
func (c Category) Icon() string {
	switch c {
	case Lab:
		return "flask-conical"
	case Imaging:
		return "image"
	}
	return "clipboard-list"
}

// Status is how far a report, or an item of it, is done (HL7 table 0085).
type Status string

// The states.
const (
	Preliminary Status = "preliminary"
	Final       Status = "final"
	Amended     Status = "amended"   // more was added
	Corrected   Status = "corrected" // something was wrong
	Cancelled   Status = "cancelled"
)

// Issued reports whether the state is one that people may be told of.
func (s Status) Issued() bool { return s == Final || s == Amended || s == Corrected }

// Changed reports whether an earlier version said something else.
func (s Status) Changed() bool { return s == Amended || s == Corrected }

// Revises reports whether the hospital says that earlier results no longer hold.
func (s Status) Revises() bool { return s == Corrected || s == Cancelled }

// Flag compares a value with its range (HL7 table 0078).
type Flag string

// The flags. An empty Flag says nothing.
const (
	Normal     Flag = "N"
	Low        Flag = "L"
	High       Flag = "H"
	VeryLow    Flag = "LL" // critical
	VeryHigh   Flag = "HH" // critical
	Abnormal   Flag = "A"
	VeryUnlike Flag = "AA" // critical
)

// Out reports whether the value is not as it should be.
func (f Flag) Out() bool { return f != "" && f != Normal }

// Critical reports whether a doctor must hear of it first.
func (f Flag) Critical() bool { return f == VeryLow || f == VeryHigh || f == VeryUnlike }

// Attachment is a PDF that came with a report. Its bytes are records (Chunk), so they are sealed, replicated, backed
// up and erased with the rest of the person's data.
type Attachment struct {
	Code   string `json:"code"` // of the item that stands for it
	Name   string `json:"name"`
	Size   int    `json:"size"`
	Digest string `json:"digest"` // SM3, hex
}

// Study names a panel's images in the hospital's PACS.
type Study struct {
	UID        string   `json:"studyUID,omitempty"`
	Accession  string   `json:"accession,omitempty"`
	PatientIDs []string `json:"patientIDs,omitempty"` // the hospital's own numbers of the patient
}

// Named reports whether there is a study to look for.
func (s Study) Named() bool { return s.Key() != "" }

func (s Study) Key() string { return cmp.Or(s.UID, s.Accession) }

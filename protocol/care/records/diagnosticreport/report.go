// Package diagnosticreport has the records of filed and held reports (FHIR DiagnosticReport). The report service
// receives, grades and writes them.
package diagnosticreport

import (
	"bytes"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/feetype"
	"xiangyi/protocol/clinical"
)

// KindReport is the kind of Report.
const KindReport protocol.Kind = "report"

// ReportKind declares reports.
var (
	ReportKind = care.Declare[Report](KindReport, protocol.ClassHealth, protocol.RetainClinical,
		care.Kind{Subject: "person", Merge: MergeReports, Decider: care.CountyDoctor})
	ReportsByPerson = ReportKind.Index(protocol.Index{Name: "person", Fields: []string{"person"}, Time: "issued"})
	AllReports      = ReportKind.Index(protocol.Index{Name: "all", Time: "issued"})
)

// Report is one report as a hospital issued it, in its newest version. ID: see
// ReportID. Its history holds the earlier versions.
type Report struct {
	Person    care.ID       `json:"person"`
	Content                 // what the hospital says, and what the digest covers
	Critical  []string      `json:"critical,omitempty"` // codes of items that a doctor must hear of first
	Code      string        `json:"code"`               // on paper: 16 characters
	Digest    string        `json:"digest"`             // SM3 over person and content, hex
	Received  time.Time     `json:"received"`
	Attached  care.ID       `json:"attached,omitempty"` // staff who said whose it is, or transcribed it
	Panels    []Panel       `json:"panels,omitempty"`
	Patient   Patient       `json:"patient,omitzero"`
	Alerts    []Alert       `json:"alerts,omitempty"`   // why this version needs a doctor
	Settled   []Alert       `json:"settled,omitempty"`  // what a doctor handled in an earlier version
	SettledIn int64         `json:"settledIn,omitzero"` // the last such version
	Disputes  []care.ID     `json:"disputes,omitempty"` // held versions that name another patient
	Note      care.ID       `json:"note,omitempty"`     // the visit note that ordered it, or proposed a transcribed result
	Entry     Entry         `json:"entry,omitzero"`
	Rest      protocol.Rest `json:",unknown"`
}

// Attachments lists the PDFs of this version.
func (r *Report) Attachments() []Attachment { return Attachments(r.Panels) }

func (r *Report) Entered() bool { return r.Entry.Site != "" }

// LoadPatient supplies age and sex to a report that was stored without them.
func (r *Report) LoadPatient(rd protocol.Reader) error {
	if r.Patient != (Patient{}) {
		return nil
	}
	p, err := care.ReadOrNone(rd, care.ResidentKind, r.Person)
	r.Patient = Patient{Birth: p.Birth, Sex: p.Sex}
	return err
}

// LeftBlank reports an item of the result form that staff did not fill in.
func (r *Report) LeftBlank(i Item) bool { return r.Entered() && i.Value == "" }

// Unmeasured names the blank items. Whatever shows the other results must mention these, or a part of a panel would read
// as a normal whole.
func (r *Report) Unmeasured() (names []string) {
	for _, item := range r.Items {
		if r.LeftBlank(item) {
			names = append(names, item.Name)
		}
	}
	return names
}

// UnmeasuredText is in zh-CN, and empty for a complete report.
func (r *Report) UnmeasuredText() string {
	names := r.Unmeasured()
	if len(names) == 0 {
		return ""
	}
	return "本报告不含：" + strings.Join(names, "、") + "。"
}

func (r *Report) MayAskCounty(site protocol.Site) bool {
	return r.Service == feetype.ECG && r.Entry.Photo != "" && r.Entry.Site == site && site != protocol.County
}

// Reviewed reports whether the hospital let the version go.
func (r *Report) Reviewed() bool { return r.Status.Issued() && r.Reviewer != "" }

// Incoming is the report without what was known of its patient.
func (r *Report) Incoming() Incoming {
	return Incoming{Content: r.Content, Panels: r.Panels, Critical: len(r.Critical) > 0}
}

func (r *Report) Disputed() bool { return len(r.Disputes) > 0 && r.Status != Cancelled }

// NoteState lets a confirmed proposal follow its note at once. The county withdraws the report itself.
func (r *Report) NoteState(rd protocol.Reader) (withdrawn, protected bool, err error) {
	if r.Note == "" {
		return false, false, nil
	}
	if withdrawn, err = care.Retracted(rd, chart.VisitNoteKind.Ref(r.Note)); err != nil {
		return false, false, err
	}
	if !withdrawn {
		protected, err = care.LockedRef(rd, chart.VisitNoteKind.Ref(r.Note))
	}
	return withdrawn, protected, err
}

// MergeReports lets the higher version stand. Two of the same version that
// differ are the hospital's to explain, so a person decides.
func MergeReports(a, b protocol.Value) (protocol.Value, bool) {
	var x, y Report
	if protocol.Decode(a, &x) != nil || protocol.Decode(b, &y) != nil || x.Person != y.Person {
		return nil, false
	}
	switch {
	case x.Entered() && y.Status == Cancelled: // the county's reading crossed a withdrawal; see holdLateVersions
		return b, true
	case y.Entered() && x.Status == Cancelled:
		return a, true
	case x.Version > y.Version:
		return a, true
	case y.Version > x.Version:
		return b, true
	case x.Digest != y.Digest:
		return nil, false
	}
	return Lesser(a, b), true
}

// Alert is a reason why a doctor must read a report.
type Alert struct {
	Level AlertLevel `json:"level"`
	Text  string     `json:"text"` // the value or phrase; for AlertUnassessed a fingerprint of what was not assessed
}

// Patient is what limits depend on, as it was known when a report arrived.
type Patient struct {
	Birth     string                `json:"birth,omitempty"` // yyyy-mm-dd
	Sex       string                `json:"sex,omitempty"`
	Pregnancy chart.PregnancyStatus `json:"pregnancy,omitempty"`

	WithheldPregnancy bool `json:"-"` // see chart.PregnancyForGrading. It decides the alerts, and is not stored
}

func (p Patient) At(t time.Time) clinical.Patient {
	out := clinical.Patient{Age: clinical.AgeAt(p.Birth, t.In(care.Zone)), Sex: clinical.ParseSex(p.Sex)}
	switch p.Pregnancy {
	case chart.PregnancyYes:
		out.Pregnant = clinical.Yes
	case chart.PregnancyNo, chart.PregnancyBreastfeeding:
		out.Pregnant = clinical.No
	}
	if p.WithheldPregnancy {
		out.Pregnant = clinical.Yes
	}
	return out
}

// Entry marks a report that staff entered for a test of their own.
type Entry struct {
	Site   protocol.Site `json:"site"`
	Doctor care.ID       `json:"doctor,omitempty"` // of the visit
	Photo  care.ID       `json:"photo,omitempty"`
}

// Lesser picks the same one of two values in either order.
func Lesser(a, b protocol.Value) protocol.Value {
	if bytes.Compare(a, b) <= 0 {
		return a
	}
	return b
}

// Attachments lists those of all panels.
func Attachments(panels []Panel) (out []Attachment) {
	for _, p := range panels {
		if p.Status != Cancelled {
			out = append(out, p.Attachments...)
		}
	}
	return out
}

// AlertLevel says how soon.
type AlertLevel int

// The levels, least urgent first.
const (
	AlertUnassessed AlertLevel = iota + 1 // narrative, attachments or values that the program cannot judge
	AlertSerious                          // such as a suspected tumour
	AlertCritical
)

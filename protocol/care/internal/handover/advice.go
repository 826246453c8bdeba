// Package handover is what village and county tell each other about a patient. A Request goes up with a teleconsultation
// or a referral. Advice comes down with an opinion, a 回转小结 or a hospital's own message; the county writes its lines with
// the order form, and the village adopts them with the same form.
package handover

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/noteplan"
	"xiangyi/protocol/care/internal/prose"
	"xiangyi/protocol/care/internal/summary"
)

// Action is what a line does with its medicine. It is stored.
type Action string

// The actions.
const (
	Start  Action = "start"
	Change Action = "change" // of a medicine that its author saw in use
	Stop   Action = "stop"
)

// Line is the advice on one medicine.
type Line struct {
	Action Action        `json:"action"`
	Name   string        `json:"name"`
	Key    string        `json:"key"` // in the summary
	Order  summary.Order `json:"order"`
	Until  string        `json:"until,omitempty"`  // yyyy-mm-dd: the last day of its course or supply
	Detail string        `json:"detail,omitempty"` // the instructions of a start, or else the reason
	Words  string        `json:"words"`            // all that, as it was signed

	// Doubt (zh-CN) says why only the doctor can decide a line that a program has read. Such lines are not stored.
	Doubt string `json:"-"`

	Stocked string `json:"stocked,omitempty"` // the hospitals that had it, since a station knows only its own stock
}

// Advice is a handover from the county.
type Advice struct {
	ID       care.ID
	Title    string // zh-CN
	At       time.Time
	Path     string // of the form that adopts it
	Original string // the text from which a program has read the lines
	Note     chart.NoteText
	Lines    []Line

	// Discharge means that the patient takes the medicines already, so adopting them prescribes nothing.
	Discharge bool
}

// Recheck is the sentence that states the advice's recheck, if it has one.
func (a *Advice) Recheck() string {
	for line := range strings.Lines(a.Note.Plan) {
		if chart.WithoutRecheck(line) != line {
			return line
		}
	}
	return ""
}

// PendingFor is how long visits show advice that nobody has adopted.
const PendingFor = 180 * 24 * time.Hour

// SeeHospital stands for the findings of a note that only adopts a discharge.
const SeeHospital = "见上级医院记录"

// VisitPath opens a visit that is filled from a discharge.
func VisitPath(person, advice care.ID) string {
	return "/visit/new/" + string(person) + "?adopt=" + string(advice)
}

// Source is the contribution of a service whose advice a visit shows.
type Source struct {
	care.Contribution // nil; it only marks the type

	// Pending lists a person's advice that the viewer can adopt. It leaves out what is specially protected.
	Pending func(l *care.Look, person care.ID) ([]Advice, error)
	// Find, if set, reads advice that leaves no report in the summary. It gives the zero Advice for another source's ID.
	Find func(r protocol.Reader, person, id care.ID) (Advice, error)
	// Adopted, if set, hears that a note was saved from some source's advice.
	Adopted func(d *care.Deed, person, advice, note care.ID) error
}

// Orders is the contribution that gives the order form to the services that hand over.
type Orders struct {
	care.Contribution // nil; it only marks the type

	// Write and Adopt give the body of the template visit/order: for the county, and for the village.
	Write func(l *care.Look, person care.ID, draft []Line) (any, error)
	Adopt func(l *care.Look, person care.ID, a *Advice) (any, error)
	// Signed lists the unprotected lines that were prescribed since a time, with their note as Source and their usage as Detail.
	Signed func(r protocol.Reader, person care.ID, since time.Time) ([]summary.Statement, error)
}

// Form is Orders.Write; nil in a roster without the order form.
func Form(l *care.Look, person care.ID, draft []Line) (any, error) {
	for _, orders := range care.Contributions[Orders](l.Roster()) {
		return orders.Write(l, person, draft)
	}
	return nil, nil
}

func signed(r protocol.Reader, roster []care.Service, person care.ID, since time.Time) ([]summary.Statement, error) {
	for _, orders := range care.Contributions[Orders](roster) {
		return orders.Signed(r, person, since)
	}
	return nil, nil
}

// Read gives the lines of the order form's input, and states them in a text of the document. So they are signed,
// printed and sent with it.
func Read(d *care.Deed, person care.ID, order any, text *string) ([]Line, error) {
	o, advises := order.(interface {
		Advise(d *care.Deed, person care.ID) (lines []Line, reason string, err error)
	})
	if !advises {
		return nil, nil
	}
	lines, reason, err := o.Advise(d, person)
	for _, l := range lines {
		*text = noteplan.Add(*text, l.Words)
	}
	if reason != "" {
		*text = noteplan.Add(*text, "说明："+reason)
	}
	return lines, err
}

// Reports are the statements with which a discharge counts in the checks until the village adopts it. A reported
// stop only marks its medicine.
func Reports(d *care.Deed, person care.ID, diagnoses string, lines []Line) (out []summary.Statement, _ error) {
	known, err := chart.SummaryOf(d, person, summary.Condition)
	if err != nil {
		return nil, err
	}
	conditions, err := conditionsIn(d, d.Roster(), diagnoses)
	if err != nil {
		return nil, err
	}
	for _, c := range conditions {
		if e, _ := known.Find(summary.Condition, c.Key); e.Status != c.Status || e.Name != c.Name {
			out = append(out, c)
		}
	}
	for _, l := range lines {
		use, err := chart.MedicineUse(d, &chart.MedicationStatement{Dosage: chart.DosageOf(l.Order), Name: l.Name})
		if err != nil {
			return nil, err
		}
		if use.Order, use.Until = l.Order, l.Until; l.Action == Stop {
			use.Status, use.Detail = summary.Stopped, l.Detail
		}
		out = append(out, use)
	}
	return out, nil
}

func conditionsIn(r protocol.Reader, roster []care.Service, diagnoses string) (out []summary.Statement, _ error) {
	index, err := chart.DiagnosisIndex(r, roster)
	if err != nil {
		return nil, fmt.Errorf("code the diagnoses: %w", err)
	}
	for _, d := range index.Code(diagnoses) {
		out = append(out, prose.Condition(d))
	}
	return out, nil
}

// Proposed is the note with which the village adopts advice. If that has a usually long-term medicine, the chronic conditions
// follow its diagnoses, which may name only the reason for a switch.
func (a *Advice) Proposed(l *care.Look, person care.ID) (chart.NoteText, error) {
	note := a.Note
	note.Plan = a.proposedPlan(l.Now())
	chronic, err := a.treatsChronicDisease(l)
	if !chronic {
		return note, err
	}
	named, err := conditionsIn(l, l.Roster(), note.Diagnosis)
	if err != nil {
		return note, err
	}
	s, err := chart.ShownSummary(care.WithoutProtected(l), person, summary.Condition)
	for _, name := range furtherDiagnoses(&s, named) {
		note.Diagnosis = join(note.Diagnosis, name)
	}
	return note, err
}

func (a *Advice) treatsChronicDisease(r protocol.Reader) (bool, error) {
	for _, l := range a.Lines {
		usual, err := chart.MedicineUse(r, &chart.MedicationStatement{Dosage: chart.DosageOf(l.Order), Name: l.Name})
		if err != nil {
			return false, err
		}
		if l.Action != Stop && (l.Order.LongTerm || l.Order.Days > 0 && usual.Order.LongTerm) {
			return true, nil
		}
	}
	return false, nil
}

// furtherDiagnoses names the chronic conditions that a clinician has diagnosed, and that named does not cover. A past
// history is no diagnosis.
func furtherDiagnoses(s *summary.Summary, named []summary.Statement) (names []string) {
	chronic, _ := s.Problems()
	chronic = slices.DeleteFunc(chronic, func(e summary.Entry) bool { return e.Status != summary.Active || e.Reported() || e.History })
	for _, e := range chronic {
		covers := func(c summary.Statement) bool {
			sameCategory := c.Key == e.Key || c.ICD() != "" && strings.HasPrefix(e.ICD(), c.ICD()[:3])
			return sameCategory || specifies(c.Name, e.Name)
		}
		moreSpecific := func(o summary.Entry) bool { return specifies(o.Name, e.Name) }
		if !slices.ContainsFunc(named, covers) && !slices.ContainsFunc(chronic, moreSpecific) {
			names = append(names, e.Name)
		}
	}
	return names
}

// specifies reports whether a diagnosis is a type of a general one, as 2型糖尿病 (E11) is of 糖尿病 (E14).
func specifies(name, general string) bool { return name != general && strings.HasSuffix(name, general) }

// proposedPlan dates the plan of an earlier day, since 一周后复查 in today's note would count from today.
func (a *Advice) proposedPlan(now time.Time) string {
	plan := noteplan.Typed(chart.WithoutRecheck(a.Note.Plan))
	if plan == "" || dayOf(a.At) == dayOf(now) {
		return cmp.Or(plan, "按上级医院意见用药")
	}
	return "上级医院 " + dayOf(a.At) + " 的意见（其中的时间从当时算起）：" + plan
}

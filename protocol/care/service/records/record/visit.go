package record

import (
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/bedside"
	"xiangyi/protocol/care/internal/noteplan"
	"xiangyi/protocol/care/internal/reception"
	"xiangyi/protocol/care/screen"
)

// Vitals are measurements that are typed with a note, and that another service files.
type Vitals interface {
	Text() string // for the note's physical examination
	File(d *care.Deed, note, person care.ID) error
	Void(d *care.Deed, note care.ID, reason string) error
}

// VitalsField is the prefix of their fields in a form.
const VitalsField = "vitals."

type visitInput[V Vitals, Order any] struct {
	writeInput
	Vitals V     `json:"vitals,omitzero"`
	Order  Order `json:"rx,omitzero"`
}

// Check leaves the note to the action, which reports its errors together with those of the other parts.
func (visitInput[V, Order]) Check() error { return nil }

// WithVisit is Service, with a record.write that also takes other services' vital signs and order. All are one Change,
// and the vital signs are corrected, refiled and withdrawn with the note.
func WithVisit[V Vitals, Order any](place func(d *care.Deed, note care.ID, order Order) error) care.Service {
	s, plain := Service(), write()
	plain.ListsErrors = true
	at := slices.IndexFunc(s.Actions, func(a care.Action) bool { return a.Name == plain.Name })
	s.Actions[at] = care.Do(plain, func(d *care.Deed, in visitInput[V, Order]) error {
		in.Findings = in.Vitals.Text() + strings.TrimSpace(in.Findings)
		absent, unknown := in.noteCollector(), in.takeVisitType()
		undated := in.Recheck.AddTo(&in.Plan, d)
		var undecided error
		in.Plan, undecided = noteplan.WithOrder(d, in.Person, in.Plan, in.Order)
		wrong := care.JoinRefusals(absent, unknown, undated, undecided, in.noteErrors())
		if wrong != nil { // the refusal discards this stand-in, which lets the other parts be checked
			in.Words, in.AllergyAnswer = Words{Allergies: "不详", Diagnosis: "-"}, AllergyAnswer{}
		}
		if order, ok := any(in.Order).(interface{ AdoptsAdvice() bool }); ok {
			in.adopts, in.measured = order.AdoptsAdvice(), in.Vitals.Text() != ""
		}
		id := d.NewID()
		if err := in.save(d, id); err != nil {
			return err
		}
		measured := care.InField(VitalsField, in.Vitals.File(d, id, in.Person))
		return care.JoinRefusals(wrong, measured, place(d, id, in.Order), reception.OnNote(d, in.Person))
	})
	s.Contributes = append(s.Contributes, noteplan.Editor{Edit: editPlan, Conclude: conclude})
	var vitals V
	if revisable, ok := any(vitals).(revisableVitals); ok {
		action := correctWithVitals(revisable)
		s.Actions[slices.IndexFunc(s.Actions, func(a care.Action) bool { return a.Name == action.Name })] = action
	}
	return care.WithDerivation(s, typedVitals(vitals))
}

func editPlan(d *care.Deed, id care.ID, change func(plan string) string) error {
	return amend(d, id, "调整在用药品", func(n *chart.NoteText) { n.Plan = change(n.Plan) })
}

func conclude(d *care.Deed, id care.ID, change func(*chart.NoteText)) error {
	return amend(d, id, "补充诊断或医嘱", change)
}

func amend(d *care.Deed, id care.ID, why string, change func(*chart.NoteText)) error {
	n, rec, err := find(d, id)
	if err != nil {
		return err
	}
	if rec.Conflicted() { // a new revision would discard the other site's
		return protocol.Refuse("changed", conflictWords)
	}
	before := Words(n.NoteText)
	change(&n.NoteText)
	n.Why, n.Changed = why, d.Now()
	if len([]rune(n.Plan)) > mostWords {
		return protocol.Refuse("words-long", "医嘱将超过 2000 字，请先更正病历").Offer("/record/note/" + string(id))
	}
	for _, no := range care.Refusals(wordsOf(&n).Check()) {
		if slices.Contains([]string{"diagnosis", "code", "plan"}, no.Field) { // the order form has no other section
			return no
		}
	}
	n.NoteText = chart.NoteText(wordsOf(&n).trimmed())
	if err := wordsOf(&n).recode(d, &before); err != nil {
		return err
	}
	if n.Diagnosis != before.Diagnosis {
		index, err := chart.DiagnosisIndex(d, d.Roster())
		if err != nil {
			return err
		}
		n.AddCodes(index)
	}
	return saveNote(d, id, &n, false)
}

const maxCollector = 50 // characters

// noteCollector states who came in place of the examination, so that it is signed, printed and uploaded with the note.
func (in *writeInput) noteCollector() error {
	if in.Collector = strings.TrimSpace(in.Collector); in.Collector == "" {
		return nil
	}
	if len([]rune(in.Collector)) > maxCollector {
		return protocol.Refuse("too-long", "这一项最多 %d 个字", maxCollector).OnField("collector")
	}
	if in.Findings != "" {
		const words = "患者未到场，请清空体征和体格检查。家属转述的情况写在现病史里"
		return protocol.Refuse("patient-absent", words).OnField("findings")
	}
	in.Findings = absentFindings + in.Collector + "。"
	return nil
}

func (in writeInput) noteErrors() error {
	allergies := in.apply(&in.Words)
	return care.JoinRefusals(allergies, in.Words.Check())
}

// VisitFields are the fields and choices of a new note, with allergies and past history carried over.
func VisitFields(l *care.Look, person care.ID) ([]screen.Field, []screen.Choices, error) {
	known, err := standing(l, person)
	return fields(&known), append(allergyChoices(), firstVisitChoice(), FormPage{}.ProtectionChoice()), err
}

// VisitNote shows a note to its author, and to the other doctors of the station where it was written.
func VisitNote(l *care.Look, id care.ID) (person care.ID, content screen.Summary, err error) {
	n, _, err := openNote(l, id)
	if err != nil {
		return "", content, err
	}
	if !mayContinue(l, &n) {
		return "", content, protocol.Refuse("not-author", "这是其他医生的接诊记录").Offer("/record/note/" + string(id))
	}
	content, err = noteFacts(l, &n)
	return n.Person, content, err
}

const treatmentsLabel = "治疗和检查"

// addTreatments lists the visit's orders and their results, which the note's signature does not cover.
func (p *NotePage) addTreatments(l *care.Look) error {
	_, text, err := bedside.Text(l, p.ID)
	if text != "" {
		p.Facts.Rows = append(p.Facts.Rows, screen.SummaryRow{Key: treatmentsLabel, Value: text})
		p.Printout.Sections = append(p.Printout.Sections, care.Line{Label: treatmentsLabel, Value: text})
	}
	return err
}

// addMedicines lists what became of the visit's prescriptions, which have signatures of their own.
func (p *NotePage) addMedicines(l *care.Look) error {
	const label = "用药"
	given, err := bedside.GivenAt(l, p.Person, p.ID)
	if given.Medicines != "" {
		p.Facts.Rows = append(p.Facts.Rows, screen.SummaryRow{Key: label, Value: given.Medicines, Recorded: true})
		p.Printout.Sections = append(p.Printout.Sections, care.Line{Label: label, Value: given.Medicines})
	}
	return err
}

// NoteWarning is what must be shown beside a note's text, or nil.
func NoteWarning(l *care.Look, id care.ID) (*screen.Notice, error) {
	n, rec, err := find(l, id)
	if err != nil {
		return nil, err
	}
	warning, err := warningOn(l, &rec, &n)
	if err != nil {
		return nil, err
	}
	if warning != nil {
		return warning, nil
	}
	marks, err := problemMarksOf(l, n.Person)
	if err != nil {
		return nil, err
	}
	if _, inError := marks.divide(l, id, &n); inError != "" {
		return &screen.Notice{Kind: screen.Warn, Title: diagnosesInError, Text: inError, Recorded: true}, nil
	}
	return nil, nil
}

const conflictWords = "这份病历在两处都改过，这里只显示其中一份。请到县平台的「记录冲突」里选定"

func warningOn(r protocol.Reader, rec *protocol.Record, n *chart.Note) (*screen.Notice, error) {
	if rec.Conflicted() {
		return &screen.Notice{Kind: screen.Warn, Title: conflictWords}, nil
	}
	warning, _, err := copiedHistory(r, n)
	return warning, err
}

func firstVisitChoice() screen.Choices {
	return screen.Choices{Name: "first", Legend: "初复诊", Many: true, Options: []screen.Option{{Value: "true", Label: "初诊"}}}
}

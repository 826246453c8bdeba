package record

import (
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/prose"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/clinical/diagnosis"
)

// KindProblemStatus is the kind of ProblemStatus records. They are append-only, and the latest counts.
const KindProblemStatus protocol.Kind = "problem-status"

// ProblemStatus says whether a diagnosis of a note belongs on the problem list. The note itself stays as signed.
type ProblemStatus struct {
	Person care.ID       `json:"person"`
	Note   care.ID       `json:"note"`
	Key    care.ID       `json:"key"` // see problemKey
	Status string        `json:"status"`
	By     care.ID       `json:"by"`
	At     time.Time     `json:"at"`
	Rest   protocol.Rest `json:",unknown"`
}

var (
	ProblemStatusKind = care.Declare[ProblemStatus](KindProblemStatus, protocol.ClassHealth, protocol.RetainClinical,
		care.Kind{Subject: "person", Decider: care.Doctor})
	ProblemStatusesByPerson = ProblemStatusKind.Index(protocol.Index{Name: "person", Fields: []string{"person"}, Time: "at"})
)

const (
	problemActive   = "active"
	problemResolved = "resolved"
	problemInError  = "entered-in-error"
)

const diagnosesInError = "录入有误的诊断"

var problemStatuses = []care.Coded{
	{Code: problemActive, Label: "现存问题"},
	{Code: problemResolved, Label: "已治愈或缓解"},
	{Code: problemInError, Label: "录入有误"},
}

func withProblemStatus(s care.Service) care.Service {
	s.Kinds = append(s.Kinds, ProblemStatusKind.Kind())
	s.Actions = append(s.Actions, care.Do(care.Action{
		Name: "record.mark-problem", Title: "更新问题状态", Roles: care.Clinicians, Purpose: care.ForCare,
		Lane: protocol.Clinical,
	}, markProblem))
	s.Contributes = append(s.Contributes, chart.DiagnosisErrors(codesInError))
	return s
}

// problemKey is a keyed digest, so that a status does not disclose the diagnosis of a note that is protected later.
func problemKey(r protocol.Reader, note care.ID, name string) care.ID {
	return r.PersonID("problem", string(note)+" "+name)
}

type problemInput struct {
	Note      care.ID `json:"note"`
	Diagnosis string  `json:"diagnosis"`
	Status    string  `json:"status"`
}

func markProblem(d *care.Deed, in problemInput) error {
	n, rec, err := find(d, in.Note)
	if err != nil {
		return err
	}
	if err := care.NeedConsent(d, d.Actor, n.Person, care.ConsentHealth); err != nil {
		return err
	}
	if err := care.NeedOpening(d, d.Actor, care.StrictestHead(&rec)); err != nil {
		return err
	}
	listed := slices.ContainsFunc(problemsIn(&n), func(e diagnosis.Entry) bool { return e.Name == in.Diagnosis })
	listed = listed || len(problemsIn(&n)) > 1 && slices.Contains(diagnosis.Statements(n.Diagnosis), in.Diagnosis) // a whole list
	if !listed || care.CodedLabel(problemStatuses, in.Status) == "" {
		return protocol.Refuse("no-problem", "没有这个诊断或状态，请重新打开病历").Offer("/record/note/" + string(in.Note))
	}
	s := ProblemStatus{Person: n.Person, Note: in.Note, Status: in.Status, By: d.Actor.ID, At: d.Now()}
	s.Key = problemKey(d, in.Note, in.Diagnosis)
	return care.Put(d, ProblemStatusKind, d.NewID(), &s)
}

func problemsIn(n *chart.Note) []diagnosis.Entry {
	all := prose.Diagnoses(n.Diagnosis, n.Code)
	return slices.DeleteFunc(all, func(e diagnosis.Entry) bool { return summary.ContactOnly(e.Code) })
}

// problemMarks are a person's statuses, newest first.
type problemMarks []care.Found[ProblemStatus]

func problemMarksOf(r protocol.Reader, person care.ID) (problemMarks, error) {
	found, err := care.RecordsOf(r, ProblemStatusKind, person)
	found = slices.Clone(found)
	sorting.SortStableFunc(found, func(a, b care.Found[ProblemStatus]) int { return a.Value.At.Compare(b.Value.At) })
	slices.Reverse(found)
	return found, err
}

// of finds the latest mark on a diagnosis, or on the list that it stands in.
func (m problemMarks) of(r protocol.Reader, id care.ID, n *chart.Note, name string) *care.Found[ProblemStatus] {
	for i := range m {
		if m[i].Value.Note != id || name == "" {
			continue
		}
		marked := func(text string) bool {
			return strings.Contains(text, name) && m[i].Value.Key == problemKey(r, id, text)
		}
		lists := diagnosis.Statements(n.Diagnosis)
		if marked(name) || !slices.Contains(lists, name) && slices.ContainsFunc(lists, marked) {
			return &m[i]
		}
	}
	return nil
}

func (m problemMarks) status(r protocol.Reader, note care.ID, name string) string {
	for i := range m {
		if s := &m[i].Value; s.Note == note && s.Key == problemKey(r, note, name) {
			return s.Status
		}
	}
	return problemActive
}

// divide gives a note's diagnosis without what is marked as entered in error, and the names of what is.
func (m problemMarks) divide(r protocol.Reader, id care.ID, n *chart.Note) (standing, inError string) {
	var kept, marked []string
	for _, d := range prose.Diagnoses(n.Diagnosis, n.Code) {
		if mark := m.of(r, id, n, d.Name); mark != nil && mark.Value.Status == problemInError {
			marked = append(marked, d.Name)
		} else {
			kept = append(kept, d.Name)
		}
	}
	if len(marked) == 0 {
		return n.Diagnosis, ""
	}
	return strings.Join(kept, "；"), strings.Join(marked, "；")
}

package record

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/prose"
	"xiangyi/protocol/clinical/diagnosis"
)

// The values of writeInput.VisitType.
const (
	visitAuto   = "auto"
	visitFirst  = "first"
	visitReturn = "return"
)

// episodeDays is how long after a visit the same illness makes a return visit. A chronic one always does.
var episodeDays = map[diagnosis.Course]int{diagnosis.Acute: 14, "": 90}

// aftercare matches the ICD-10 codes of a follow-up, a dressing change and a repeat prescription.
var aftercare = regexp.MustCompile(`^Z(09|48|76)`)

func (w *Words) visitType() string {
	if w.First {
		return "初诊"
	}
	return "复诊"
}

// takeVisitType applies the doctor's own choice.
func (in *writeInput) takeVisitType() error {
	switch in.VisitType {
	case "", visitAuto:
	case visitFirst, visitReturn:
		in.First = in.VisitType == visitFirst
	default:
		return protocol.Refuse("visit-type", "请选择初诊或复诊").OnField("visitType")
	}
	return nil
}

// complete fills in what the doctor left open: the diagnoses' codes, and whether it is a first visit.
func (in writeInput) complete(d *care.Deed, n *chart.Note) (err error) {
	if in.VisitType == "" {
		return nil
	}
	index, err := chart.DiagnosisIndex(d, d.Roster())
	if err != nil {
		return err
	}
	if err := wordsOf(n).checkCodes(d); err != nil {
		return err
	}
	n.AddCodes(index)
	if in.VisitType != visitAuto || n.First {
		return nil
	}
	n.First, err = hasNewIllness(d, n, index, in.Collector != "" || strings.Contains(n.Complaint, "复诊"))
	return err
}

// codedDiagnoses prefers the note's own codes. Names whose codes are missing or cannot be paired are looked up.
func codedDiagnoses(index *diagnosis.Index, text, code string) (out []diagnosis.Entry) {
	for _, e := range prose.Diagnoses(text, code) {
		if e.Code != "" {
			out = append(out, e)
		} else {
			out = append(out, index.Code(e.Name)...)
		}
	}
	return out
}

// hasNewIllness reports a diagnosis that no earlier note of its episode has. At a refill, a chronic one is known even
// if it was made elsewhere.
func hasNewIllness(r protocol.Reader, n *chart.Note, index *diagnosis.Index, refill bool) (bool, error) {
	lastSeen, err := illnessesOf(r, index, n.Person)
	isNew := func(e diagnosis.Entry) bool {
		last, course := lastSeen[diagnosis.Illness(e)], diagnosis.CourseOf(e)
		if course == diagnosis.Chronic {
			return last.IsZero() && !refill
		}
		return !aftercare.MatchString(e.Code) && last.AddDate(0, 0, episodeDays[course]).Before(n.At)
	}
	return slices.ContainsFunc(codedDiagnoses(index, n.Diagnosis, n.Code), isNew), err
}

// illnessesOf gives the latest visit for each illness. It leaves out what 复诊 would disclose: protected notes, and all
// notes without health consent.
func illnessesOf(r protocol.Reader, index *diagnosis.Index, person care.ID) (map[string]time.Time, error) {
	consented, err := care.Consented(r, person, care.ConsentHealth)
	if !consented {
		return nil, err
	}
	q := chart.VisitNotesByPerson.For(person).NewestFirst()
	notes, err := care.All(r, chart.VisitNoteKind, q)
	if errors.Is(err, protocol.ErrNoIndex) { // it is being built, and the visit can be written meanwhile
		return nil, nil
	}
	if err != nil {
		return nil, fmt.Errorf("read earlier diagnoses: %w", err)
	}
	lastSeen := map[string]time.Time{}
	for _, n := range slices.Backward(notes) {
		if care.Locked(&n.Record) {
			continue
		}
		for _, e := range codedDiagnoses(index, n.Value.Diagnosis, n.Value.Code) {
			lastSeen[diagnosis.Illness(e)] = n.Value.At
		}
	}
	return lastSeen, nil
}

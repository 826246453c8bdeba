package record

import (
	_ "embed"
	"regexp"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/prose"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/clinical/diagnosis"
)

//go:embed past_history.txt
var pastHistoryPattern string

// pastHistory matches a past history that is written among the diagnoses.
var pastHistory = regexp.MustCompile(strings.TrimSpace(pastHistoryPattern))

// conditionsIn reads a note's diagnoses. Codes that cannot be paired with names become a statement without a name.
func conditionsIn(written diagnosis.Entry) (out []summary.Statement) {
	paired := written.Code == ""
	for _, d := range prose.Diagnoses(written.Name, written.Code) {
		s := prose.Condition(d)
		if d.Code == "" && pastHistory.MatchString(d.Name) {
			s.History, s.Passage = true, d.Name
		}
		out, paired = append(out, s), paired || d.Code != ""
	}
	if !paired {
		out = append(out, prose.Condition(diagnosis.Entry{Code: written.Code}))
	}
	return out
}

func noteWritten(n *chart.Note) diagnosis.Entry {
	return diagnosis.Entry{Name: n.Diagnosis, Code: n.Code}
}

func conditionStatements(r protocol.Reader, person care.ID) (out []summary.Statement, _ error) {
	notes, err := noteVersions(r, person)
	if err != nil {
		return nil, err
	}
	marks, err := problemMarksOf(r, person)
	if err != nil {
		return nil, err
	}
	reviews, err := allergyReviewsOf(r, person)
	if err != nil {
		return nil, err
	}
	out = make([]summary.Statement, 0, 2*len(notes))
	diagnosed, past := memoize(conditionsIn), memoize(prose.PastConditions)
	for _, n := range notes {
		diagnoses := diagnosed(noteWritten(n.Note))
		for i, s := range past(reviews.past(n.Note)) {
			s.Copy = slices.Contains(n.Carried, wordingOf(&s))
			out = append(out, n.sign(s, len(diagnoses)+i))
		}
		closed := false
		for i, s := range diagnoses {
			if s.Name == "" && closed { // nobody can tell which of the unpaired codes still holds
				continue
			}
			out = append(out, n.sign(s, i))
			if mark := marks.of(r, n.ref.ID, n.Note, s.Name); mark != nil {
				out, closed = append(out, markStatement(r, mark, out)), closed || mark.Value.Status != problemActive
			}
		}
	}
	for _, v := range reviews {
		from := origin{ref: AllergyReviewKind.Ref(v.Note), person: v.Person, at: v.At, protected: v.Protected}
		for i, s := range past(strings.Join(wordsExcept(v.Past, AllergyRemove), "；")) {
			out = append(out, from.sign(s, i))
		}
	}
	return out, nil
}

// markStatement reads a doctor's mark on the last of some statements. A cure also ends the earlier notes' diagnoses. A
// mistake, or closing a whole list as a duplicate, concerns that note alone.
func markStatement(r protocol.Reader, mark *care.Found[ProblemStatus], earlier []summary.Statement) summary.Statement {
	s := earlier[len(earlier)-1]
	s.Replaces = []care.ID{s.ID}
	s.ID, s.Status, s.By = summary.DerivedID(mark.Ref.ID, s.Name), summary.Status(mark.Value.Status), mark.Value.By
	if s.Status != summary.Resolved || mark.Value.Key != problemKey(r, mark.Value.Note, s.Name) {
		return s
	}
	for i := range earlier {
		if earlier[i].Key == s.Key {
			s.Replaces = append(s.Replaces, earlier[i].ID)
		}
	}
	return s
}

// pregnancyStatements proposes the pregnancy that the latest note on the matter shows.
func pregnancyStatements(r protocol.Reader, person care.ID) ([]summary.Statement, error) {
	who, err := care.ReadOrNone(r, care.ResidentKind, person)
	if err != nil {
		return nil, err
	}
	if !who.MayBePregnant(care.Midnight(r)) {
		return nil, nil
	}
	notes, err := noteVersions(r, person)
	if err != nil {
		return nil, err
	}
	reviews, err := allergyReviewsOf(r, person)
	if err != nil {
		return nil, err
	}
	conditions, err := chart.SummaryOf(r, person, summary.Condition)
	if err != nil {
		return nil, err
	}
	for i, n := range slices.Backward(notes) {
		if !n.At.AddDate(0, 0, 7*prose.TermWeeks).After(care.Midnight(r)) {
			break
		}
		previous := ""
		if i > 0 {
			previous = notes[i-1].Past
		}
		switch s := n.pregnancy(&conditions, prose.NewlyPregnant(reviews.past(n.Note), previous)); s.Status {
		case summary.Active:
			passage := s.Passage
			s.Passage = "" // it is no part of the ID
			s = n.sign(s, 0)
			s.Passage = passage
			return []summary.Statement{s}, nil
		case summary.None:
			return nil, nil
		}
	}
	return nil, nil
}

// pregnancy reads a note without its closed diagnoses. If one of those is the pregnancy, the narrative only repeats it.
// The statement has a Passage if no diagnosis supports it.
func (n noteVersion) pregnancy(conditions *summary.Summary, past string) summary.Statement {
	var codes, names []string
	narrative := strings.Join(append(wordsOf(n.Note).narrative(), past), "。")
	for _, s := range conditionsIn(noteWritten(n.Note)) {
		if n.statusIn(conditions, s) == problemActive {
			codes, names = append(codes, s.Code), append(names, s.Name)
		} else if prose.Pregnancy(s.Code, s.Name, "", n.At).Status == summary.Active {
			narrative = ""
		}
	}
	coded, diagnoses := strings.Join(codes, ","), strings.Join(names, "；")
	s := prose.Pregnancy(coded, diagnoses, narrative, n.At.In(care.Zone))
	if s.Status == summary.Active && prose.Pregnancy(coded, diagnoses, "", n.At).Status != summary.Active {
		s.Passage = prose.PregnancyPassage(narrative)
	}
	return s
}

// statusIn says what has become of one of the note's diagnoses.
func (o origin) statusIn(conditions *summary.Summary, diagnosed summary.Statement) string {
	e, known := conditions.Find(summary.Condition, diagnosed.Key)
	if !known {
		return problemInError
	}
	if s := e.Successor(o.sign(diagnosed, 0).ID); s != nil && !s.Holds() {
		return string(s.Status)
	}
	return problemActive
}

package record

import (
	"cmp"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/noteplan"
	"xiangyi/protocol/care/internal/prose"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/internal/visitmove"
)

var notePart = visitmove.Part{Kind: chart.KindVisitNote, Stage: visitmove.StageNote, Items: noteItems, Move: moveNote}

func noteItems(_ protocol.Reader, v *visitmove.Visit) ([]visitmove.Item, error) {
	return []visitmove.Item{{Ref: chart.VisitNoteKind.Ref(v.Note), Label: "门诊病历", Text: v.Diagnosis}}, nil
}

// moveNote writes the right patient's note, unsigned, with the original's author and time. It demands no section that
// the original lacks.
func moveNote(d *care.Deed, m *visitmove.Move, s visitmove.Step) error {
	if !s.Moves {
		return nil
	}
	w := newWithdrawal(d.Roster(), m.Withdrawal)
	var old chart.Note
	if err := w.Record.Head().Decode(&old); err != nil {
		return err
	}
	if err := unquote(d, m, &old); err != nil {
		return err
	}
	n := chart.Note{Person: m.Person, Site: old.Site, By: old.By, At: old.At, NoteText: old.NoteText, ClockSuspect: old.ClockSuspect}
	n.Ticked, n.Unattended = old.Ticked, old.Unattended
	n.Plan = noteplan.Add(noteplan.Typed(old.Plan), m.Plan...)
	if err := w.carryHistory(d, &n); err != nil {
		return err
	}
	index, err := chart.DiagnosisIndex(d, d.Roster())
	if err != nil {
		return err
	}
	refill := strings.HasPrefix(n.Findings, absentFindings) || strings.Contains(n.Complaint, "复诊")
	if n.First, err = hasNewIllness(d, &n, index, refill); err != nil {
		return err
	}
	if err := markCarried(d, &n); err != nil {
		return err
	}
	marked := care.Locked(w.Record) && !wordsOf(&n).protectedByCode()
	return saveNote(d.As(old.By, d.Now()), m.ID(d), &n, marked)
}

func unquote(d *care.Deed, m *visitmove.Move, n *chart.Note) (err error) {
	for _, part := range care.Contributions[visitmove.Part](d.Roster()) {
		if part.Unquote == nil {
			continue
		}
		if n.Findings, err = part.Unquote(d, m, n); err != nil {
			return err
		}
	}
	return nil
}

// carryHistory replaces what the form had carried over from the wrong chart by the right patient's history. What the
// doctor added at the visit goes with the note, unless they have kept it for the person on the chart.
func (w *withdrawal) carryHistory(d *care.Deed, n *chart.Note) error {
	review, err := w.answered(d)
	if err != nil {
		return err
	}
	earlier := care.Filtered(d, w.independent)
	theirs, err := pastStatements(earlier, w.person)
	if err != nil {
		return err
	}
	for _, s := range prose.PastClauses(n.Past) {
		if prose.StatesIllness(s) && !slices.Contains(wordsExcept(review.Past, AllergyKeep), s) {
			theirs = append(theirs, s)
		}
	}
	own, err := carriedHistory(d, n.Person)
	if err != nil {
		return err
	}
	n.Past = prose.WithPast(own.Past, prose.PastClauses(prose.WithoutPast(n.Past, theirs)))

	prefilled, err := chart.SummaryOf(earlier, w.person, summary.Allergy)
	if err != nil {
		return err
	}
	stated := prose.AllergyClauses(n.Allergies)
	denial := n.Allergies
	if wasPrefilled := allergyText(&prefilled) != ""; wasPrefilled || len(stated) > 0 {
		denial = "不详" // it is no answer of this patient's
	}
	added := slices.DeleteFunc(wordsExcept(review.Items, AllergyKeep), func(a string) bool { return !prose.ContainsWording(stated, a) })
	n.Allergies = withAllergens(cmp.Or(own.Allergies, denial), added)
	return nil
}

// withAllergens adds allergens to a history. They replace one that denies all allergies or knows of none.
func withAllergens(history string, more []string) string {
	known := prose.AllergyClauses(history)
	more = slices.DeleteFunc(slices.Clone(more), func(a string) bool { return prose.ContainsWording(known, a) })
	if len(known) > 0 {
		more = append([]string{history}, more...)
	}
	return cmp.Or(strings.Join(more, "；"), history)
}

// factPart moves the allergies and conditions that were entered from the patient banner or the summary.
var factPart = visitmove.Part{
	Kind:  care.KindStatement,
	Stage: visitmove.StageFacts,
	Items: factItems,
	Move:  moveFact,
	Owns: func(r protocol.Reader, id care.ID) (bool, error) {
		s, err := care.ReadOrNone(r, chart.StatementKind, id)
		return factLabels[s.Fact] != "", err
	},
}

var factLabels = map[summary.Fact]string{summary.Allergy: "过敏史", summary.Condition: "疾病"}

var endedFactLabels = map[summary.Fact]string{summary.Allergy: "排除过敏", summary.Condition: "结束疾病"}

func factItems(r protocol.Reader, v *visitmove.Visit) (out []visitmove.Item, _ error) {
	all, err := visitmove.Statements(r, v.Person, summary.Allergy, summary.Condition)
	if err != nil {
		return nil, err
	}
	for i := range all {
		s := &all[i]
		if !s.Source.IsZero() || s.Reported() || !v.Near(s.By, s.Site, s.At) {
			continue
		}
		item := visitmove.Item{
			Ref:    chart.StatementKind.Ref(s.ID),
			Label:  factLabels[s.Fact],
			Text:   strings.TrimSpace(s.Name + " " + s.Detail),
			Link:   visitmove.Unlinked,
			Likely: v.During(s.By, s.At),
		}
		switch {
		case endsFact(s):
			item.Label, item.Blocked = endedFactLabels[s.Fact], "这是对原档案内容的决定，不能转给别人"
		case len(s.Replaces) > 0 && s.Holds():
			item.Blocked = "这是对原档案内容的决定，不能转给别人"
		}
		out = append(out, item)
	}
	return out, nil
}

func endsFact(s *summary.Statement) bool {
	return !s.Holds() && s.Status != summary.None && s.Status != summary.Unknown
}

// moveFact replaces nothing of the right patient's, so it can only add caution.
func moveFact(d *care.Deed, m *visitmove.Move, step visitmove.Step) error {
	old, _, err := visitmove.Original(d, chart.StatementKind, step.About.ID)
	if err != nil {
		return err
	}
	old.ID = step.About.ID
	if err := m.Undo(d, &old); err != nil {
		return err
	}
	if !step.Moves {
		return nil
	}
	s := old
	s.Replaces = nil
	return m.Restate(d, &old, s)
}

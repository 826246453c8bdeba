package administration

import (
	"slices"
	"strconv"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/bedside"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/internal/visitmove"
	"xiangyi/protocol/care/records/medicationadministration"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
)

// visitParts move what was ordered and done in the treatment room. The note's withdrawal takes all but doses off the
// wrong chart.
var visitParts = []care.Contribution{
	visitmove.Part{Kind: KindTreatmentPlan, Stage: visitmove.StageOrder, Items: planItems, Move: movePlan},
	visitmove.Part{Kind: KindPerformance, Stage: visitmove.StageOrder, Items: performanceItems, Move: movePerformance},
	visitmove.Part{Kind: chart.KindSkinTest, Stage: visitmove.StageTest, Items: skinTestItems, Move: moveSkinTest},
	visitmove.Part{Kind: medicationadministration.KindDose, Stage: visitmove.StageCare, Items: doseItems, Move: moveDose},
}

func writeAgain[T any](d *care.Deed, m *visitmove.Move, c care.Collection[T], old care.ID, record *T) error {
	draft := protocol.Draft{Ref: c.Ref(m.NewID(d, old)), Subject: m.Person}
	if _, err := care.Write(d, c, draft, record); err != nil {
		return err
	}
	return reopenTasks(d, m, old)
}

// reopenTasks gives the prescriber a colleague's result or stop again, unless they have dealt with it.
func reopenTasks(d *care.Deed, m *visitmove.Move, about care.ID) error {
	tasks, err := care.All(d, care.TaskKind, care.TasksByAbout.For(about))
	if err != nil {
		return err
	}
	for _, f := range tasks {
		old := &f.Value
		unanswered := old.State == "open" || old.Result == "entered-in-error"
		for _, tt := range []care.TaskType{stoppedTask, bedside.ResultTask} {
			if old.Reason != tt.Reason || !unanswered {
				continue
			}
			t := care.Task{Site: old.Site, Staff: old.Staff, Person: m.Person, Words: old.Words, Path: "/visit/note/" + string(m.ID(d))}
			t.About = protocol.Ref{Kind: old.About.Kind, ID: m.NewID(d, about)}
			if err := tt.Open(d, m.NewID(d, f.Ref.ID), t); err != nil {
				return err
			}
		}
	}
	return nil
}

func planItems(r protocol.Reader, v *visitmove.Visit) ([]visitmove.Item, error) {
	plan, err := TreatmentPlanOf(r, v.Note)
	if plan.Person == "" {
		return nil, err
	}
	var names []string
	for _, o := range plan.Items {
		names = append(names, o.Name+" ×"+strconv.Itoa(o.Count))
	}
	return []visitmove.Item{{Ref: TreatmentPlanKind.Ref(v.Note), Label: "治疗项目", Text: strings.Join(names, " · "), Writes: 1}}, nil
}

func movePlan(d *care.Deed, m *visitmove.Move, s visitmove.Step) error {
	plan, _, err := visitmove.Original(d, TreatmentPlanKind, s.About.ID)
	if err != nil {
		return err
	}
	plan.Person = m.Person
	return writeAgain(d, m, TreatmentPlanKind, s.About.ID, &plan)
}

// performanceItems lists a test's reading too, which would otherwise be voided with it.
func performanceItems(r protocol.Reader, v *visitmove.Visit) (out []visitmove.Item, _ error) {
	all, err := care.All(r, performanceKind, performancesByNote.For(v.Note))
	for _, f := range all {
		p := &f.Value
		out = append(out, visitmove.Item{Ref: f.Ref, Label: "治疗和检查记录", Text: strings.TrimSpace(p.Name + " " + p.Remark), Writes: 2})
		if p.Reading != "" && p.Reading != p.Note {
			out = append(out, visitmove.Item{Ref: protocol.Ref{Kind: "observation", ID: p.Reading}, Label: "测量记录"})
		}
	}
	return out, err
}

func movePerformance(d *care.Deed, m *visitmove.Move, s visitmove.Step) error {
	p, _, err := visitmove.Original(d, performanceKind, s.About.ID)
	if err != nil {
		return err
	}
	if p.Person, p.Note = m.Person, m.ID(d); p.Reading != "" {
		p.Reading = m.NewID(d, p.Reading)
	}
	return writeAgain(d, m, performanceKind, s.About.ID, &p)
}

func skinTestItems(r protocol.Reader, v *visitmove.Visit) (out []visitmove.Item, _ error) {
	cases, err := rx.OfNote(r, v.Person, v.Note)
	if err != nil {
		return nil, err
	}
	tests, err := chart.SkinTestsOf(r, v.Person)
	for _, f := range tests {
		if t := &f.Value; slices.ContainsFunc(cases, func(c rx.Case) bool { return c.ID == t.Prescription }) {
			label := care.CodedLabel(SkinResults, t.Result)
			out = append(out, visitmove.Item{Ref: f.Ref, Label: label, Text: t.Name, Link: visitmove.Supplied, Writes: 2})
		}
	}
	return out, err
}

// moveSkinTest leaves a test whose prescription does not move to the questions about allergies. So it does with a
// positive one that the doctor has kept for the person on the chart.
func moveSkinTest(d *care.Deed, m *visitmove.Move, s visitmove.Step) error {
	t, _, err := visitmove.Original(d, chart.SkinTestKind, s.About.ID)
	if err != nil {
		return err
	}
	if !s.Moves || !m.Moves(chart.PrescriptionKind.Ref(t.Prescription)) || t.Result == chart.SkinPositive && m.KeptAllergy(t.Name) {
		return nil
	}
	t.Person, t.Prescription = m.Person, m.NewID(d, t.Prescription)
	return writeAgain(d, m, chart.SkinTestKind, s.About.ID, &t)
}

func doseItems(r protocol.Reader, v *visitmove.Visit) (out []visitmove.Item, _ error) {
	cases, err := rx.OfNote(r, v.Person, v.Note)
	if err != nil {
		return nil, err
	}
	for i := range cases {
		doses, err := ReadDoses(r, &cases[i])
		if err != nil {
			return nil, err
		}
		for _, f := range doses {
			text := f.Value.Started.In(care.Zone).Format("01-02 15:04") + " " + f.Value.Name
			out = append(out, visitmove.Item{Ref: f.Ref, Label: "给药记录", Text: text, Link: visitmove.Supplied})
		}
	}
	return out, nil
}

// moveDose takes the allergy that a reaction recorded along. Without a right patient such a dose stays, since
// withdrawing it would drop that allergy unasked.
func moveDose(d *care.Deed, m *visitmove.Move, s visitmove.Step) error {
	dose, _, err := visitmove.Original(d, medicationadministration.DoseKind, s.About.ID)
	if err != nil {
		return err
	}
	allergies, err := visitmove.Statements(d, dose.Person, summary.Allergy)
	if err != nil {
		return err
	}
	reacted := dose.Reaction || slices.ContainsFunc(allergies, func(a summary.Statement) bool { return a.Source == s.About })
	if s.Moves && !m.Moves(chart.PrescriptionKind.Ref(dose.Prescription)) || !s.Moves && reacted {
		return protocol.Refuse("not-moved", "这条记录没有转移成功")
	}
	if err := m.Withdraw(d, care.Retractable{Kind: medicationadministration.KindDose}, s.About.ID); err != nil {
		return err
	}
	if !s.Moves {
		return nil
	}
	dose.Person, dose.Prescription = m.Person, m.NewID(d, dose.Prescription)
	if err := writeAgain(d, m, medicationadministration.DoseKind, s.About.ID, &dose); err != nil {
		return err
	}
	for i := range allergies {
		if allergies[i].Source == s.About {
			if err := m.Restate(d, &allergies[i], allergies[i]); err != nil {
				return err
			}
		}
	}
	return nil
}

package triage

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/internal/wayfinding"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/screening"
)

// stepDays is for how long a care path follows events.
const stepDays = parts.ToDoDays

// Step is a line of the care path or the to-do list.
type Step struct {
	parts.CareStep
	Mark         *screen.Mark
	Route, Notes []string

	Ward     care.ID // whose it is, if not the viewer's
	WardName string
}

// Row is the step for ui/todo-summary. It has no Place, since Route begins with it.
func (s Step) Row() parts.Pending { return parts.Pending{CareStep: s.CareStep} }

// withGuidance adds the route and the preparation notes.
func withGuidance(r protocol.Reader, step parts.CareStep) (Step, error) {
	out, route := Step{CareStep: step}, wayfinding.Route{}
	if step.Address != "" {
		out.Route = []string{step.Address}
		return out, nil
	}
	if step.Org.Valid() && stageOf(step.Stage).hasPlace() {
		org, orgErr := care.ReadOrNone(r, care.OrganisationKind, step.Org)
		directions, directionsErr := wayfinding.To(r, step)
		var err error
		route, err = care.ReadOrNone(r, wayfinding.RouteKind, wayfinding.RouteRef(step.Org, step.Stage).ID)
		if err := errors.Join(orgErr, directionsErr, err); err != nil {
			return out, err
		}
		out.Route = append(nonEmpty(org.Name), directions...)
	}
	general := stageOf(step.Stage).note
	if step.Stage == parts.StagePharmacy && step.Code == "" {
		general = "核对姓名和用法。"
	}
	out.Notes = nonEmpty(append(strings.Split(step.Note, "\n"), step.Answered(cmp.Or(route.Note, general)))...)
	return out, nil
}

func nonEmpty(texts ...string) []string {
	return slices.DeleteFunc(texts, func(s string) bool { return s == "" })
}

// PathPage is the care path of one assessment.
type PathPage struct {
	ID         care.ID
	Department string
	Verdict    screen.Notice
	Steps      []Step
	Today      *screening.Guidance
}

// pathPage derives the path from the records each time, so it cannot disagree with them.
func (s service) pathPage(l *care.Look, in caseInput) (PathPage, error) {
	a, err := findOwn(l, l.Actor, in.ID)
	if err != nil {
		return PathPage{}, err
	}
	other, err := a.AboutAnother(l)
	if err != nil {
		return PathPage{}, err
	}
	if other {
		return PathPage{}, screening.OtherPatientRefusal()
	}
	if a.Department == "" {
		return PathPage{}, protocol.Refuse("no-department", "请先在导诊建议里选一个科室").Offer(casePath + string(in.ID))
	}
	l.Saw(a.Person, 1)
	clinic, clinicErr := readDepartment(l, a.Department)
	events, err := parts.StepsOf(l, a.Person, a.At)
	if err := errors.Join(clinicErr, err); err != nil {
		return PathPage{}, err
	}
	events = slices.DeleteFunc(events, func(e parts.CareStep) bool {
		return e.Department != "" && e.Department != a.Department || e.At.After(a.At.AddDate(0, 0, stepDays))
	})
	out := PathPage{ID: in.ID, Department: clinic.Name, Verdict: a.Verdict()}
	if out.Today, err = assessedToday(l, &a, in.ID); err != nil {
		return out, err
	}
	for _, st := range stages {
		current, mark := st.progress(events, a.Department, clinic.Org)
		if current.Path == "" {
			continue
		}
		step, err := withGuidance(l, current)
		if err != nil {
			return out, err
		}
		step.Label, step.Mark = st.name, &mark
		if st.id == parts.StagePharmacy && step.Address != "" {
			step.Label = "送药上门"
		}
		out.Steps = append(out.Steps, step)
	}
	return out, nil
}

// progress picks the stage's first open step, else its last finished one, else a placeholder.
func (s stage) progress(events []parts.CareStep, department, org care.ID) (parts.CareStep, screen.Mark) {
	step := parts.CareStep{ToDo: care.ToDo{Path: s.path}, Stage: s.id, Org: org, Department: department}
	mark := screen.Mark{Kind: screen.Calm, Text: "需要时再办"}
	switch s.id {
	case parts.StageBooking:
		step.Path, mark = s.path+string(department), screen.Mark{Kind: screen.Info, Text: "先办这一步"}
	case parts.StageClinic:
		mark.Text = "约好再去"
	}
	for _, e := range events {
		if e.Stage == s.id && !e.Done {
			return e, screen.Mark{Kind: screen.Info, Text: e.Label}
		} else if e.Stage == s.id {
			step, mark = e, screen.Mark{Kind: screen.Good, Text: "已办好"}
		}
	}
	return step, mark
}

// ToDoPage is what a resident still has to do, soonest first.
type ToDoPage struct {
	Steps []Step
	Pager screen.Pager
	page  int
}

// Shown cuts the list to one page.
func (p ToDoPage) Shown(size int) ToDoPage {
	p.Steps, p.Pager = screen.Window(p.Steps, size, p.page, func(n int) string { return fmt.Sprint("/triage/todo?page=", n) })
	return p
}

// toDosOf lists a prescription once: its own step names the money due, so the cashier's copy of that step is left out.
func toDosOf(l *care.Look, person care.ID) ([]parts.Pending, error) {
	steps, err := parts.ToDosOf(l, person)
	if err != nil {
		return nil, err
	}
	var out []parts.Pending
	for _, step := range steps {
		namesIt := func(o parts.Pending) bool {
			return o.Stage == parts.StagePharmacy && o.Fen == step.Fen && o.At.Equal(step.At)
		}
		if step.Stage != parts.StageCashier || !slices.ContainsFunc(steps, namesIt) {
			out = append(out, step)
		}
	}
	return out, nil
}

// toDoPage lists the viewer's steps, then the steps of those for whom they act. A relative's emergency comes first.
func (s service) toDoPage(l *care.Look, in pageInput) (out ToDoPage, err error) {
	out.page = in.Page
	if out.Steps, err = guidedSteps(l); err != nil {
		return out, err
	}
	err = l.ForWards("triage.todo", func(ward *care.Look) error {
		steps, err := guidedSteps(ward)
		if err != nil {
			return err
		}
		person, err := care.ReadOrNone(ward, care.ResidentKind, ward.Actor.For)
		if err != nil {
			return err
		}
		for _, step := range steps {
			step.Ward, step.WardName = ward.Actor.For, person.Name
			if step.Urgent {
				out.Steps = slices.Insert(out.Steps, 0, step)
			} else {
				out.Steps = append(out.Steps, step)
			}
		}
		return nil
	})
	return out, err
}

// guidedSteps lists the steps of the person for whom the viewer acts.
func guidedSteps(l *care.Look) (out []Step, _ error) {
	person := care.Self(l.Actor)
	steps, err := toDosOf(l, person)
	if err != nil {
		return nil, err
	}
	l.Saw(person, len(steps))
	for _, e := range steps {
		step, err := withGuidance(l, e.CareStep)
		if err != nil {
			return nil, err
		}
		if e.Clash {
			step.Mark = &screen.Mark{Kind: screen.Warn, Text: "时间冲突"}
		}
		out = append(out, step)
	}
	return out, nil
}

// waiting is the to-do list as the home page shows it: an emergency, a changed booking, medicine, today's bookings,
// what has a doctor's instruction, what is unpaid, tomorrow's bookings, then the rest by date.
func waiting(l *care.Look, _ struct{}) (out parts.Waiting, err error) {
	person := care.Self(l.Actor)
	out.Steps, err = toDosOf(l, person)
	l.Saw(person, len(out.Steps))
	today := l.Now().In(care.Zone).Format(time.DateOnly)
	afterTomorrow := care.Midnight(l).AddDate(0, 0, 2)
	rank := func(p parts.Pending) int {
		switch {
		case p.Urgent:
			return -2
		case p.Changed, p.Reply:
			return -1
		case p.Booked && p.Due.In(care.Zone).Format(time.DateOnly) == today:
			return 1
		case p.Stage == parts.StagePharmacy:
			return 0
		case p.Instruction != "":
			return 2
		case p.Fen > 0 && p.Stage != parts.StageCashier: // a booking's own page offers to pay its fee
			return 3
		case p.Booked && p.Due.Before(afterTomorrow):
			return 4
		case p.Fen > 0:
			return 5
		}
		return 6
	}
	sorting.SortStableFunc(out.Steps, func(a, b parts.Pending) int { return rank(a) - rank(b) })
	return out, err
}

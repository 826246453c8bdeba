package alarm

import (
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/screen"
)

const resultVisited = "已接诊，情况和处理见门诊病历。"

// visitCloser names the types of a resident's own report, and of a critical reading.
var visitCloser = care.TaskCloser{Action: "alarm.visited", Reasons: []string{care.AlarmReason, "triage", "alarm"}}

// visitedAlarms lists a person's alarms that a clinician took, and after which they wrote a visit note. New evidence
// makes an alarm untaken again. A joint task is left to the page that lists its alarms, and a laboratory's critical
// value to the page that records its handling.
func (s service) visitedAlarms(r protocol.Reader, clinician, person care.ID) ([]care.Found[care.Task], error) {
	tasks, err := care.All(r, care.TaskKind, care.TasksByPerson.Where(string(person), "open"))
	if err != nil {
		return nil, err
	}
	var visited []care.Found[care.Task]
	for _, f := range tasks {
		t := f.Value
		closable := slices.Contains(visitCloser.Reasons, t.Reason) && !t.IsJoint()
		if !closable || !s.types.Rings(t) || t.TakenBy != clinician {
			continue
		}
		visits, err := care.All(r, chart.VisitNoteKind, chart.VisitNotesByPerson.For(person).Since(t.LastRaised()))
		if err != nil {
			return nil, err
		}
		answers := func(v care.Found[chart.Note]) bool {
			return v.Value.By == clinician && v.Value.At.After(t.LastRaised())
		}
		if slices.ContainsFunc(visits, answers) {
			visited = append(visited, f)
		}
	}
	return visited, nil
}

// visitQuestion is the chart.SummaryQuestions that offers to close those alarms. It asks, since the visit may have been
// about something else.
func (s service) visitQuestion(l *care.Look, person care.ID, _ *summary.Summary, next string) ([]screen.Prompt, error) {
	tasks, err := s.visitedAlarms(l, l.Actor.ID, person)
	if err != nil {
		return nil, err
	}
	if len(tasks) == 0 {
		return nil, nil
	}
	var signs []string
	fields := []screen.Hidden{{Name: "person", Value: string(person)}, {Name: "next", Value: next}}
	for _, t := range tasks {
		signs = append(signs, t.Value.Sign())
		fields = append(fields, screen.Hidden{Name: "tasks", Value: string(t.Ref.ID)})
	}
	return []screen.Prompt{{
		Question: "您接手的警报，在这次接诊中处理了吗？",
		Source:   "警报未结束，居民可能无法预约挂号",
		Quote:    strings.Join(signs, "；"),
		Answers:  []screen.Button{{Label: "已处理，见病历", Action: "/do/alarm.visited", Fields: fields}},
	}}, nil
}

type visitedInput struct {
	care.AboutPerson
	Tasks []care.ID `json:"tasks"` // those that the question named
}

func (s service) visitedAction() care.Action {
	a := careAction(visitCloser.Action, "接诊后结束警报", care.Clinicians, care.Everywhere)
	a.Consent = care.ConsentHealth
	return care.Do(a, s.closeVisited)
}

func (s service) closeVisited(d *care.Deed, in visitedInput) error {
	tasks, err := s.visitedAlarms(d, d.Actor.ID, in.Person)
	if err != nil {
		return err
	}
	tasks = slices.DeleteFunc(tasks, func(t care.Found[care.Task]) bool { return !slices.Contains(in.Tasks, t.Ref.ID) })
	if len(tasks) == 0 {
		return protocol.Refuse("task-closed", "该事项已办结或已有更新，请刷新页面")
	}
	for _, t := range tasks {
		if err := care.DecideTask(d, t.Ref.ID, resultVisited); err != nil {
			return err
		}
		if !t.Value.IsRedFlag() {
			continue
		}
		for _, hold := range care.Contributions[parts.BookingHold](d.Roster()) {
			if err := hold.Clear(d, in.Person, t.Value.LastRaised(), resultVisited); err != nil {
				return err
			}
		}
	}
	return nil
}

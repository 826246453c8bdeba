package correction

import (
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/visitmove"
)

const chartPath = "/identity/person/"

var unfinishedTask = care.TaskType{
	Reason:     "move-waiting",
	Label:      "就诊转移未完成",
	For:        care.Clinicians,
	Paths:      []string{recordPagePath, chartPath + "{id}"},
	Within:     3 * 24 * time.Hour,
	OpensChart: true,
	OpenWhile: care.RuleOfAbout(visitmove.MoveKind, func(_ care.ID, _ care.Task, m *visitmove.Move) string {
		if slices.ContainsFunc(m.Steps, func(s visitmove.Step) bool { return s.State == "" }) {
			return ""
		}
		return "done"
	}),
}

var followUpTask = care.TaskType{
	Reason:       "move-follow-up",
	Label:        "就诊转移后处理",
	For:          care.Clinicians,
	Paths:        []string{recordPagePath, chartPath + "{id}"},
	Within:       24 * time.Hour,
	OpensChart:   true,
	ClosedByHand: true,
}

// moveTask is for the doctors of the site that made the move.
func moveTask(r protocol.Reader, m *visitmove.Move, words string) care.Task {
	t := care.Task{For: care.Doctor, Site: m.Site, Person: m.Person, About: m.Ref(r), Words: words}
	if t.Path = care.RetractionPath(chart.VisitNoteKind.Ref(m.Note)); m.Site == protocol.County {
		t.For, t.Path = care.CountyDoctor, chartPath+string(m.Person) // the task opens only that patient's chart
	}
	return t
}

func openFollowUp(d *care.Deed, m *visitmove.Move, cause care.ID, words string, urgent bool) error {
	t := moveTask(d, m, words)
	t.Now = urgent
	return followUpTask.Open(d, "move-"+cause+"-"+m.ID(d), t)
}

// openMoveTasks opens what is known when the doctor presses: another site's steps, and medicine in unknown hands.
func openMoveTasks(d *care.Deed, m *visitmove.Move) error {
	if slices.ContainsFunc(m.Steps, func(s visitmove.Step) bool { return s.Site != m.Site }) {
		t := moveTask(d, m, "一次就诊的收费在别处，等那里联网后才能转给正确的居民")
		if err := unfinishedTask.Open(d, "move-waiting-"+m.ID(d), t); err != nil {
			return err
		}
	}
	if !m.Void || m.Holder != visitmove.HeldByPatient {
		return nil
	}
	return openFollowUp(d, m, "holder", "作废的就诊发出的药被别人拿走了。请找到取药的人，核对用药并补写病历", true)
}

// askAboutUnlinked leaves to the visit's doctors what a supervisor's withdrawal of it left on the wrong chart.
func askAboutUnlinked(d *care.Deed, v *visitmove.Visit) error {
	t := care.Task{
		For:    care.Doctor,
		Site:   v.Site,
		Person: v.Person,
		About:  care.ResidentKind.Ref(v.Person),
		Path:   chartPath + string(v.Person),
		Words:  "一次写错了人的就诊已由质控督导处理。就诊时另录的内容（如过敏、体征、用药）还在这份档案里，请核对，不是本人的请作废",
	}
	if v.Site == protocol.County {
		t.For = care.CountyDoctor
	}
	return followUpTask.Open(d, "move-unlinked-"+v.Note, t)
}

// needUrgentTasksHandled guards the void of somebody else's note. A task such as that of a critical value in its text
// would end with the note, while the patient is still in danger.
func needUrgentTasksHandled(r protocol.Reader, note protocol.Ref) error {
	tasks, err := care.All(r, care.TaskKind, care.TasksByAbout.For(note.ID))
	if err != nil {
		return err
	}
	for _, f := range tasks {
		if t := f.Value; t.About == note && t.Now && t.State == "open" {
			return protocol.Refuse(urgentOpen, "这条记录还有紧急待办没有处理，请先处理再作废").Offer(t.Path)
		}
	}
	return nil
}

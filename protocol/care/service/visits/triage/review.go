package triage

import (
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/records/riskassessment"
	"xiangyi/protocol/care/screen"
	rules "xiangyi/protocol/triage"
)

const (
	staffPath  = "/triage/person/"
	taskReason = "triage"
)

// taskID keeps an emergency apart from an earlier task about an unclear description.
func taskID(id care.ID, emergency bool) care.ID {
	if emergency {
		return "triage-emergency-" + id
	}
	return "triage-unclear-" + id
}

// alert opens a task for this site's clinicians. An emergency also stops ordinary booking.
func (s service) alert(d *care.Deed, id care.ID, a *riskassessment.Assessment) error {
	task := care.Task{
		Reason: taskReason,
		For:    care.Doctor,
		Site:   d.Site(),
		About:  riskassessment.AssessmentKind.Ref(id),
		Person: a.Person,
		Path:   staffPath + string(a.Person),
		Now:    a.Urgency == rules.Emergency,
		Words:  "导诊有未能判断的内容，请联系本人核实。",
	}
	if d.Site() == protocol.County {
		task.For = care.CountyDoctor
	}
	if a.Voice != "" {
		task.Words = "居民在导诊留了录音，请收听后联系本人。"
	}
	if task.Now {
		task.Words = "导诊提示可能有急症，请马上联系本人。"
		if err := s.holdBooking(d, a); err != nil {
			return err
		}
		return task.RaiseAlarm(d, taskID(id, true), a.Flag, a.AsComplaint().Account())
	}
	return openCallBack(d, taskID(id, false), task)
}

func (s service) holdBooking(d *care.Deed, a *riskassessment.Assessment) error {
	other, err := a.AboutAnother(d)
	if err != nil {
		return err
	}
	if other {
		return nil
	}
	for _, hold := range care.Contributions[parts.BookingHold](s.others) {
		if err := hold.Set(d, a.Person, a.Flag); err != nil {
			return err
		}
	}
	return nil
}

func (s service) releaseBooking(d *care.Deed, a *riskassessment.Assessment, finding string) error {
	for _, hold := range care.Contributions[parts.BookingHold](s.others) {
		if err := hold.Clear(d, a.Person, a.Alerted, finding); err != nil {
			return err
		}
	}
	return nil
}

func openCallBack(d *care.Deed, id care.ID, task care.Task) error {
	if task.For == care.CountyDoctor {
		p, err := care.ReadOrNone(d, care.ResidentKind, task.Person)
		if err != nil {
			return err
		}
		task.Organisation, err = care.TownshipOf(d, p.Home)
		if err != nil {
			return err
		}
	}
	return task.Open(d, id, protocol.SiteScope(d.Site()))
}

func openTasks(r protocol.Reader, person care.ID) ([]care.Found[care.Task], error) {
	tasks, err := care.All(r, care.TaskKind, care.TasksByPerson.Where(string(person), "open"))
	return slices.DeleteFunc(tasks, func(t care.Found[care.Task]) bool { return t.Value.Reason != taskReason }), err
}

// Review closes the alert of an assessment.
type Review struct {
	ID      care.ID `json:"id"`
	Finding string  `json:"finding"`
}

// Check implements care.Checked.
func (in Review) Check() error {
	if n := utf8.RuneCountInString(strings.TrimSpace(in.Finding)); n < 2 || n > maxComplaint {
		return protocol.Refuse("finding-missing", "请用 2 到 500 字写明情况和处理").OnField("finding")
	}
	return nil
}

func (s service) review(d *care.Deed, in Review) error {
	a, err := find(d, in.ID)
	if err != nil {
		return err
	}
	task, err := assessmentTask(d, &a, in.ID)
	if err != nil {
		return err
	}
	if task.Joined() {
		return protocol.Refuse("new-alarm", "还有您没看到的急症提示，请先看过再处理").Offer(care.AlarmPath(a.Person))
	}
	if task.State != "open" {
		return protocol.Refuse("no-alert", "这条导诊提示已经处理过了").Offer("/")
	}
	if err := care.DecideTask(d, taskID(in.ID, task.Now), in.Finding); err != nil {
		return err
	}
	if !task.Now {
		return nil
	}
	return s.releaseBooking(d, &a, in.Finding)
}

func assessmentTask(r protocol.Reader, a *riskassessment.Assessment, id care.ID) (care.Task, error) {
	return care.ReadOrNone(r, care.TaskKind, taskID(id, a.Urgency == rules.Emergency))
}

// StaffEntry is an assessment as a clinician sees it.
type StaffEntry struct {
	riskassessment.Assessment
	ID      care.ID
	Task    care.Task
	Finding screen.Field
	Other   bool // it is about somebody else, and listed only for its task
}

// staffPage lists the assessments with open alerts, however old, and then the latest.
func staffPage(l *care.Look, in care.AboutPerson) (out []StaffEntry, err error) {
	tasks, err := openTasks(l, in.Person)
	if err != nil {
		return nil, err
	}
	var ids []care.ID
	for i := range tasks {
		ids = append(ids, tasks[i].Value.About.ID)
	}
	// Older ones matter only with an open alert.
	latest, _, err := care.First(l, riskassessment.AssessmentKind, recent(in.Person, time.Time{}), maxDaily)
	for i := range latest {
		if id := latest[i].Ref.ID; !slices.Contains(ids, id) {
			ids = append(ids, id)
		}
	}
	for i := 0; i < len(ids) && err == nil; i++ {
		e := StaffEntry{ID: ids[i], Finding: screen.Field{Name: "finding", Apart: string(ids[i]), Label: "核实情况和处理"}}
		if e.Assessment, err = find(l, e.ID); err != nil {
			return nil, err
		}
		if e.Other, err = e.AboutAnother(l); err != nil {
			return nil, err
		}
		e.Task, err = assessmentTask(l, &e.Assessment, e.ID)
		if !e.Other || e.Task.State != "" {
			out = append(out, e)
		}
	}
	l.Saw(in.Person, max(len(out), 1))
	return out, err
}

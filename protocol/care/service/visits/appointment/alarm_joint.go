package appointment

import (
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/sorting"
)

// raiseReported stores the alarm of a form that was refused or failed. It asks for no consent and has no limit.
var raiseReported = care.Do(care.Action{
	Name: care.RaiseAlarmAction, Title: "记录急症提示", Roles: []care.Role{care.System},
	Purpose: care.ForCare, Lane: protocol.Urgent, Always: true,
}, func(d *care.Deed, in care.AlarmReport) error {
	if !in.Person.Valid() {
		return protocol.Refuse("no-person", "没有找到这位居民")
	}
	if err := care.NeedRegisteredName(d, in.Person); err != nil {
		return err
	}
	task := care.Task{
		Reason: care.AlarmReason,
		About:  care.ResidentKind.Ref(in.Person),
		Person: in.Person,
		Path:   care.AlarmPath(in.Person),
		Words:  "居民写的话提示可能有急症，但没有提交成功，请马上联系本人。",
	}
	return task.RaiseAlarm(d, d.NewID(), in.Flag, in.Text)
})

type alarmsAt struct {
	Person care.ID       `json:"person"`
	Site   protocol.Site `json:"site"`
}

var joinAlarms = care.Do(care.Action{
	Name: "appointment.join-alarms", Title: "合并急症提示", Roles: []care.Role{care.System}, DespiteClockDoubt: true,
	Purpose: care.ForCare, Lane: protocol.Urgent, Place: care.InCounty,
}, func(d *care.Deed, in alarmsAt) error { return care.JoinAlarms(d, in.Person, in.Site) })

// alarmChores finds the people with several open alarm tasks of one grade for one site.
func alarmChores(r protocol.Reader) (out []care.Request, _ error) {
	if r.Site() != protocol.County {
		return nil, nil
	}
	type group struct {
		alarmsAt
		doubts bool
	}
	open := map[group]int{}
	for _, role := range care.Clinicians {
		q := care.TasksByNow.Where(string(role), "true", "open")
		tasks, err := care.All(r, care.TaskKind, q)
		if err != nil {
			return nil, err
		}
		for _, t := range tasks {
			if !t.Value.IsAlarm() {
				continue
			}
			at := group{alarmsAt{t.Value.Person, t.Value.Site}, t.Value.IsDoubt()}
			if open[at]++; open[at] == 2 {
				out = append(out, ask(joinAlarms.Name, at.alarmsAt))
			}
		}
	}
	return out, nil
}

// AlarmList is what a clinician reads before closing a person's alarm task.
type AlarmList struct {
	Seen string     // names the tasks, so that an alarm raised meanwhile is not closed unread
	Rows []AlarmRow // newest first
}

// AlarmRow is an alarm at its latest time, with how often the same was said.
type AlarmRow struct {
	care.Alarm
	Title string
	Times int
}

func seenTasks(tasks []care.Found[care.Task]) string {
	ids := []string{"tasks"} // never empty, which stands for a form that listed no alarms
	for _, t := range tasks {
		ids = append(ids, string(t.Ref.ID))
	}
	sorting.Sort(ids)
	return strings.Join(ids, " ")
}

func alarmList(l *care.Look, person care.ID) (out AlarmList, _ error) {
	tasks, err := alarmTasks(l, person)
	if out.Seen = seenTasks(tasks); err != nil || len(tasks) == 0 {
		return out, err
	}
	// The words of an open alarm need no consent (个人信息保护法 13(4)). The records behind them do.
	consented, err := l.MayShow(person, care.ConsentHealth)
	if err != nil {
		return out, err
	}
	oldest := slices.MinFunc(tasks, func(a, b care.Found[care.Task]) int { return a.Value.Opened.Compare(b.Value.Opened) })
	q := care.AlarmsByPerson.For(person).Since(oldest.Value.Opened.Truncate(time.Second)).NewestFirst()
	alarms, err := care.All(l, care.AlarmKind, q)
	rowOf := map[[3]string]int{}
	for _, found := range alarms {
		a := found.Value
		key := [3]string{a.Source, a.Flag, a.Text}
		if _, listed := rowOf[key]; !listed {
			rowOf[key] = len(out.Rows)
			if !consented || a.Path == care.AlarmPath(person) || !l.MayOpen(a.Path) {
				a.Path = ""
			}
			out.Rows = append(out.Rows, AlarmRow{Alarm: a, Title: emergencyOf(a.Flag).Title})
		}
		out.Rows[rowOf[key]].Times++
	}
	return out, err
}

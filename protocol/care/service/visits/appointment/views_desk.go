package appointment

import (
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/list"
	"xiangyi/protocol/care/screen"
)

// PersonPage is where staff book for a person: what they have, and where to
// look for more.
type PersonPage struct {
	Head        *screen.Person
	Visits      screen.Table
	Departments screen.Table
	Doctors     string // the list of doctors, for this person
	Alarm       *Alarm
	Alarms      AlarmList
	Person      care.ID
	CanClear    bool
	AlarmOnly   bool // the viewer may handle the alarm, but neither sees bookings nor books
}

// PageTitle names an open alarm, which comes first on the page.
func (p PersonPage) PageTitle() string {
	if p.Alarm == nil {
		return ""
	}
	return "处理急症提示"
}

// Frame puts the person on top.
func (p PersonPage) Frame(c *screen.Chrome) { c.Person = p.Head }

var personPage = care.Show(care.View{
	Name: "appointment.person", Roles: []care.Role{care.Doctor, care.CountyDoctor, care.Scheduler}, Purpose: care.ForBooking, Personal: true,
	Reads: 4, // open alarms, only to clinicians; their words need a care relationship
}, func(l *care.Look, in care.AboutPerson) (PersonPage, error) {
	head, err := headOf(l, in.Person)
	if err != nil {
		return PersonPage{}, err
	}
	out := PersonPage{Head: head, Person: in.Person, Doctors: way{Person: in.Person}.to("/appointment/doctors"),
		CanClear: l.Actor.Role != care.Scheduler}
	alarm, there, err := readAlarm(l, in.Person)
	if err != nil {
		return out, err
	}
	if there && alarm.Cleared.Before(alarm.At) && out.CanClear {
		out.Alarm = &alarm
	} else if out.CanClear {
		tasks, err := alarmTasks(l, in.Person)
		if err != nil {
			return out, err
		}
		if len(tasks) > 0 {
			out.Alarm = &Alarm{At: tasks[0].Value.Opened, Site: tasks[0].Value.Site}
		}
	}
	if out.Alarm != nil {
		if out.Alarms, err = alarmList(l, in.Person); err != nil {
			return out, err
		}
	}
	visits, err := visitsOf(l, in.Person)
	l.Saw(in.Person, len(visits)+len(out.Alarms.Rows))
	if _, refused := protocol.AsRefusal(err); refused && out.Alarm != nil {
		out.AlarmOnly = true
		return out, nil
	}
	if err != nil {
		return out, err
	}
	out.Visits = visitTable("已有的预约", visits, false)
	rows, err := departmentRows(l, way{Person: in.Person})
	out.Departments = departmentTable(rows)
	return out, err
})

// visitTable lists visits for staff; names are shown where several people's are
// in one list.
func visitTable(caption string, visits []Visit, named bool) screen.Table {
	t := screen.Table{Caption: caption, Columns: []screen.Column{{Label: "预约号"}, {Label: "就诊时间"}, {Label: "院区"}, {Label: "科室"}, {Label: "医生"}, {Label: "状态"}, {Label: "送达"}},
		Empty: &screen.Empty{Icon: "calendar-days", Title: "没有预约"}}
	if named {
		t.Columns = append([]screen.Column{{Label: "姓名"}}, t.Columns...)
	}
	for _, v := range visits {
		mark, receipt := v.State.Mark(), v.Receipt
		cells := []screen.Cell{{Text: v.Number, Href: v.Href}, {Text: screen.Stamp(v.Start)}, {Text: v.Org}, {Text: v.Department}, {Text: v.Doctor}, {Mark: &mark}, {Receipt: &receipt}}
		if named {
			cells = append([]screen.Cell{{Text: v.Name}}, cells...)
		}
		t.Rows = append(t.Rows, screen.Row{Cells: cells})
	}
	return t
}

// dayList is a day's appointments. It reads a row's names only when they are needed.
func dayList(l *care.Look, title, path string, at time.Time, found []care.Found[Appointment]) list.List[bookedRow] {
	rows := make([]bookedRow, len(found))
	for i := range found {
		rows[i].stored = found[i]
	}
	return list.List[bookedRow]{
		Title: title, Empty: "没有预约", Path: path, File: title + "-" + day(at), Rows: list.Of(rows),
		Filters: []screen.Field{{Name: "date", Label: "日期", Type: "date", Value: day(at), Width: 12}},
		Person:  func(v *bookedRow) care.ID { return v.stored.Value.Person },
		Fill: func(v *bookedRow) error {
			one, err := named(l, []care.Found[Appointment]{v.stored})
			if err != nil {
				return err
			}
			if v.Visit = one[0]; l.Listable(v.Org+" "+v.Department) == care.NotListed {
				v.Org, v.Department, v.Doctor = "", care.NotListed, ""
			}
			return nil
		},
		Columns: []list.Column[bookedRow]{
			{Label: "姓名", Value: func(v *bookedRow) any { return v.Name }},
			{Label: "预约号", Value: func(v *bookedRow) any { return v.Number }, Link: func(v *bookedRow) string { return v.Href }},
			{Label: "就诊时间", Value: func(v *bookedRow) any { return v.Start }},
			{Label: "院区", Value: func(v *bookedRow) any { return list.Word(v.Org) }},
			{Label: "科室", Value: func(v *bookedRow) any { return list.Word(v.Department) }},
			{Label: "医生", Value: func(v *bookedRow) any { return v.Doctor }},
			{Label: "状态", Value: func(v *bookedRow) any { return v.State.Mark() }},
			{Label: "送达", PageOnly: true, Value: func(v *bookedRow) any { return screen.Cell{Receipt: &v.Receipt} }},
		},
	}
}

type bookedRow struct {
	Visit
	stored care.Found[Appointment]
}

type dayListInput struct {
	list.Query
	DayInput
	Number string `json:"number"`
}

func departmentTable(rows []DepartmentRow) screen.Table {
	t := screen.Table{Caption: "选择科室", Columns: []screen.Column{{Label: "科室"}, {Label: "院区"}, {Label: "位置"}, {Label: "最近出诊"}}}
	for _, d := range rows {
		next := screen.Cell{Text: "两周内没有出诊"}
		if !d.Next.IsZero() {
			next.Text = screen.Stamp(d.Next)
		}
		t.Rows = append(t.Rows, screen.Row{Cells: []screen.Cell{{Text: d.Name, Href: d.Href}, {Text: d.Org}, {Text: d.Route}, next}})
	}
	return t
}

func clock(t time.Time) string { return t.In(care.Zone).Format("15:04") }

// TodayPage is a station's day: its own people, and the queues that it can run.
type TodayPage struct {
	Date   string
	Before string
	After  string
	Visits screen.Table
	Queues []SessionRow
	Held   screen.Table // the slots that the station may sell
}

// DayInput names a day; empty is today.
type DayInput struct {
	Date       string  `json:"date"`
	Department care.ID `json:"department"`
}

func (in DayInput) day(r protocol.Reader) (time.Time, error) {
	if in.Date == "" {
		return care.StartOfDay(r.Now()), nil
	}
	at, err := onDay(in.Date, "00:00")
	if err != nil {
		return at, protocol.Refuse("date-wrong", "日期有误").OnField("date")
	}
	return at, nil
}

var todayPage = care.Show(care.View{
	Name: "appointment.today", Roles: []care.Role{care.Doctor}, Purpose: care.ForBooking, Personal: true, Shared: true,
}, func(l *care.Look, in dayListInput) (TodayPage, error) {
	at, err := in.day(l)
	if err != nil {
		return TodayPage{}, err
	}
	out := TodayPage{Date: day(at), Before: "/appointment/today?date=" + day(at.AddDate(0, 0, -1)), After: "/appointment/today?date=" + day(at.AddDate(0, 0, 1))}
	q := AppointmentsBySite.Where(string(l.Site())).Since(at).Before(at.AddDate(0, 0, 1))
	found, err := care.All(l, AppointmentKind, q)
	if err != nil {
		return out, err
	}
	if out.Visits, err = dayList(l, "本站约的就诊", "/appointment/today", at, found).Show(l, in.Query); err != nil {
		return out, err
	}
	all, err := todays(l)
	for _, s := range all {
		row, err := sessionRow(l, &s, "/appointment/queue/"+string(s.Ref.ID))
		if err != nil {
			return out, err
		}
		out.Queues = append(out.Queues, row)
	}
	if err != nil {
		return out, err
	}
	out.Held, err = heldTable(l)
	return out, err
})

// heldTable is what a station holds and has not sold, by session. What it does
// not need it may give back, so that others can book it.
func heldTable(l *care.Look) (screen.Table, error) {
	t := screen.Table{Caption: "本站号源", Columns: []screen.Column{{Label: "出诊"}, {Label: "院区"}, {Label: "科室"}, {Label: "医生"}, {Label: "空号", Numeric: true}, {Label: "截止"}, {Label: "操作", Hidden: true}},
		Empty: &screen.Empty{General: true, Icon: "ticket", Title: "本站手上没有空号", Text: "仍然可以提交申请，由医院确认"}}
	free, err := care.All(l, SlotKind, SlotsByHolder.Where(string(l.Site()), string(SlotFree)).Since(l.Now()))
	if err != nil {
		return t, err
	}
	counted, first := map[care.ID]int{}, []care.Found[Slot]{}
	for _, s := range free {
		if counted[s.Value.Session]++; counted[s.Value.Session] == 1 {
			first = append(first, s)
		}
	}
	for _, s := range first {
		session, err := readSession(l, s.Value.Session)
		if err != nil {
			return t, err
		}
		n, err := lookUp(l, session.Org, session.Department, session.Doctor)
		if err != nil {
			return t, err
		}
		back := screen.Button{Label: "交回", Look: screen.Quiet, Action: "/do/appointment.return",
			Fields: []screen.Hidden{{Name: "session", Value: string(s.Value.Session)}, {Name: "next", Value: "/appointment/today"}}}
		t.Rows = append(t.Rows, screen.Row{Cells: []screen.Cell{{Text: screen.Stamp(session.From), Href: "/appointment/session/" + string(s.Value.Session)}, {Text: n.Org}, {Text: n.Department}, {Text: n.Doctor},
			figure(counted[s.Value.Session]), {Text: screen.Stamp(s.Value.Closes(s.Value.Start))}, {Buttons: []screen.Button{back}}}})
	}
	return t, nil
}

// listed counts whose appointments are shown.
func listed(l *care.Look, all []care.Found[Appointment]) {
	for i := range all {
		l.Listed(all[i].Value.Person)
	}
}

// named makes visits of appointments, with the people's names for staff.
func named(r protocol.Reader, found []care.Found[Appointment]) ([]Visit, error) {
	var out []Visit
	for _, f := range found {
		a := f.Value
		v, err := visitOf(r, f.Ref.ID, &a, &f.Record)
		if err != nil {
			return nil, err
		}
		person, err := care.ReadOrNone(r, care.ResidentKind, a.Person)
		if err != nil {
			return nil, err
		}
		v.Name = person.Name
		out = append(out, v)
	}
	return out, nil
}

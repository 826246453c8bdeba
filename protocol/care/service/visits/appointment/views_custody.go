package appointment

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
)

// SessionPage is one session in the county: whose each slot is, and what can be
// done about it.
type SessionPage struct {
	Session SessionRow
	State   SessionState
	Reason  string
	Table   screen.Table
	Numbers screen.Table // of people who come without a booking
	Links   []screen.Button
	Forms   []FormPart // the one that was chosen

	Bookable time.Time // of a planned session: when residents can book it
	Obstacle string    // why they cannot, such as an expired licence
	Told     *toldList // of a stopped session

	here, back string // this page, and the grid that it was opened from
}

// SessionInput names a session and what is to be done with it: "grant", "stop",
// and so on. Only one form stands on the page at a time.
type SessionInput struct {
	Session care.ID `json:"session"`
	Do      string  `json:"do"`
}

type sessionQuery struct {
	SessionInput
	gridQuery
}

// Frame leads back to the roster as the user left it.
func (p SessionPage) Frame(c *screen.Chrome) { c.Back = p.back }

// PageTitle says whose session it is.
func (p SessionPage) PageTitle() string { return p.Session.Department + " · " + p.Session.Doctor }

var sessionPage = care.Show(care.View{
	Name: "appointment.session", Roles: office, Purpose: care.ForOperations, Personal: true,
}, func(l *care.Look, in sessionQuery) (out SessionPage, err error) {
	s, err := readOrPlanned(l, in.Session)
	if err != nil {
		return out, err
	}
	out.State, out.Reason = s.State, s.Reason
	in.Date = cmp.Or(in.Date, s.Date)
	out.here, out.back = in.onto("/appointment/sessions/"+string(in.Session)), in.onto(rosterPath)
	if out.Session, err = sessionRow(l, &care.Found[Session]{Value: s}, ""); err != nil {
		return out, err
	}
	if err := out.addStatus(l, in.Session, &s); err != nil {
		return out, err
	}
	if s.State != SessionStopped {
		if out.Table, err = custodyTable(l, in.Session); err != nil {
			return out, err
		}
		if out.Numbers, err = numbersTable(l, in.Session); err != nil {
			return out, err
		}
	}
	l.Saw("", len(out.Table.Rows))
	forms, err := out.sessionForms(l, in.Session, &s)
	for _, f := range forms {
		_, name, _ := strings.Cut(f.Action, ".")
		if name == in.Do {
			out.Forms = []FormPart{f}
			continue
		}
		out.Links = append(out.Links, screen.Button{Label: f.Title, Href: addQuery(out.here, "do", name)})
	}
	return out, err
})

func (p *SessionPage) addStatus(l *care.Look, id care.ID, s *Session) (err error) {
	if s.Turns > 0 && s.State != SessionStopped {
		p.Links = []screen.Button{{Label: "候诊", Icon: "ticket", Href: "/appointment/queue/" + string(id)}}
	}
	if s.State == sessionPlanned {
		p.Bookable = later(s.bookableFrom(), l.Now())
	}
	if s.State == sessionPlanned || s.State == SessionOpen {
		p.Obstacle, err = s.obstacle(l)
	}
	if s.State != SessionStopped || !slices.Contains(schedulers, l.Actor.Role) {
		return err
	}
	booked, err := bookedIn(l, id)
	if err != nil {
		return err
	}
	// The page opens before the reaction has displaced everybody.
	displaced, err := toContact(l, booked)
	if err != nil {
		return err
	}
	booked = slices.DeleteFunc(booked, func(a care.Found[Appointment]) bool { return !a.Value.Live() || a.Value.State == Displaced })
	told, err := toldListOf(l, append(displaced, booked...), p.here)
	p.Told = &told
	return err
}

func custodyTable(l *care.Look, session care.ID) (screen.Table, error) {
	t := screen.Table{Caption: "号源", Columns: []screen.Column{{Label: "序号", Numeric: true}, {Label: "时间"}, {Label: "当前持有方"}, {Label: "截止"}, {Label: "状态"}, {Label: "预约号"}, {Label: "操作", Hidden: true}}}
	holder, err := holderNames(l)
	if err != nil {
		return t, err
	}
	all, err := slotsOf(l, session)
	if err != nil {
		return t, err
	}
	for _, s := range all {
		mark := slotWords[s.Value.State]
		cells := []screen.Cell{{Text: turn(s.Value.Turn)}, {Text: clock(s.Value.Start)}, {Text: holder(s.Value.Holder)}, {}, {Mark: &mark, Note: s.Value.Taken}, {}, {}}
		if !s.Value.Cutoff.IsZero() {
			cells[3].Text = clock(s.Value.Cutoff)
		}
		if s.Value.Appointment != "" {
			a, there, err := optional(l, AppointmentKind, s.Value.Appointment)
			if err != nil {
				return t, err
			}
			if there {
				cells[5] = screen.Cell{Text: a.Number, Href: "/appointment/mine/" + string(s.Value.Appointment)}
			}
		}
		cells[6].Buttons = custodyButtons(l, &s)
		t.Rows = append(t.Rows, screen.Row{Cells: cells})
	}
	return t, nil
}

// holderNames gives sites the names that people know.
func holderNames(r protocol.Reader) (func(protocol.Site) string, error) {
	stations, err := stationOptions(r)
	names := map[protocol.Site]string{protocol.County: "县里"}
	for _, o := range stations {
		names[protocol.Site(o.Value)] = o.Label
	}
	return func(s protocol.Site) string { return cmp.Or(names[s], string(s)) }, err
}

// custodyButtons are what can be done with one slot. Taking it by force asks for
// a reason on a page of its own.
func custodyButtons(l *care.Look, s *care.Found[Slot]) []screen.Button {
	if s.Value.Holder == protocol.County || s.Value.State != SlotFree || l.Actor.Role != care.Supervisor {
		return nil
	}
	if !reaches(l, s.Value.Org) {
		return nil
	}
	return []screen.Button{{Label: "强制收回", Look: screen.Danger, Href: "/appointment/repossess/" + string(s.Ref.ID)}}
}

// sessionForms are what a scheduler can do with the session.
func (p *SessionPage) sessionForms(l *care.Look, id care.ID, s *Session) ([]FormPart, error) {
	here := p.here
	if l.Actor.Role != care.Scheduler || !reaches(l, s.Org) {
		return nil, nil
	}
	if s.State == SessionStopped {
		return []FormPart{form("appointment.reopen", here, "恢复出诊").with("session", id)}, nil
	}
	stopForm := form("appointment.stop", here, "停诊", screen.Field{Name: "reason", Label: "停诊原因", Hint: "群众会看到", Width: 20, MaxLength: 60}).with("session", id)
	doctors, err := staffOptions(l)
	if err != nil {
		return nil, err
	}
	doctors = slices.DeleteFunc(doctors, func(o screen.Option) bool { return o.Value == string(s.Doctor) })
	substituteForm := form("appointment.substitute", here, "替诊",
		screen.Field{Name: "doctor", Label: "替诊医生", Type: "select", Options: doctors}).with("session", id)
	if stopForm.Submit.Look = screen.Danger; s.State == sessionPlanned {
		stopForm.Next = p.back // nobody can have booked it, so there is no list to ring
		return []FormPart{substituteForm, stopForm}, nil
	}
	stopForm.Note = "停诊后会列出已预约的患者。未通知到的，请打电话告知"
	if s.State != SessionOpen {
		return nil, nil
	}
	stations, err := stationOptions(l)
	if err != nil {
		return nil, err
	}
	departments, err := departmentOptions(l, s.Org)
	if err != nil {
		return nil, err
	}
	used, err := recentUse(l, s)
	if err != nil {
		return nil, err
	}
	grantForm := form("appointment.grant", here, "分给村站", screen.Field{Name: "site", Label: "村站", Type: "select", Options: stations},
		screen.Field{Name: "count", Label: "号源数量", Type: "number", Value: fmt.Sprint(max(used, 1)), Width: 4},
		screen.Field{Name: "reserve", Label: "县级最少保留号数", Type: "number", Value: "2", Width: 4},
		screen.Field{Name: "before", Label: "开诊前截止（分钟）", Type: "number", Value: fmt.Sprint(usualCutoff), Width: 5}).with("session", id)
	moveForm := form("appointment.move", "/appointment/sessions/{about}", "移到其他院区", screen.Field{Name: "department", Label: "转入科室", Type: "select", Options: departments},
		screen.Field{Name: "count", Label: "号源数量", Type: "number", Value: "2", Width: 4}).with("session", id)
	numbers, err := numbersForms(l, id, s, stations)
	return append([]FormPart{grantForm,
		form("appointment.extra", here, "加号", screen.Field{Name: "at", Label: "加号时间", Value: clock(s.To.Add(-time.Duration(s.Minutes) * time.Minute)), Width: 6},
			screen.Field{Name: "count", Label: "号源数量", Type: "number", Value: "1", Width: 4}).with("session", id),
		substituteForm, moveForm, stopForm}, numbers...), err
}

// recentUse is how many slots of a department a session's stations sold lately:
// the mean of the last four weeks, as a size to grant.
func recentUse(l *care.Look, s *Session) (int, error) {
	stations, err := stationOptions(l)
	if err != nil || len(stations) == 0 {
		return 0, err
	}
	from := l.Now().AddDate(0, 0, -28)
	sold := 0
	for _, o := range stations {
		all, err := care.All(l, AppointmentKind, AppointmentsMadeAtSite.Where(o.Value, string(s.Department)).Since(from))
		if err != nil {
			return 0, err
		}
		sold += len(all)
	}
	sessions, err := sessionsIn(l, SessionsByDepartment.For(s.Department).Since(from).Before(l.Now()))
	if n := len(sessions) * len(stations); n > 0 {
		return (sold + n - 1) / n, err
	}
	return 0, err
}

// RepossessPage asks for the reason before a slot is taken by force.
type RepossessPage struct {
	Facts
	Holder string
	Forms  []FormPart
}

var repossessPage = care.Show(care.View{
	Name: "appointment.repossess-page", Roles: []care.Role{care.Supervisor}, Purpose: care.ForOperations,
}, func(l *care.Look, in BySlot) (RepossessPage, error) {
	s, session, err := slotAndSession(l, in.Slot)
	if err != nil {
		return RepossessPage{}, err
	}
	holder, err := holderNames(l)
	if err != nil {
		return RepossessPage{}, err
	}
	f, err := session.facts(l, s.Start, s.End)
	return repossessPart(f, holder(s.Holder), form("appointment.repossess", "/appointment/sessions/"+string(s.Session), "强制收回").with("slot", in.Slot)), err
})

func repossessPart(f Facts, holder string, part FormPart) RepossessPage {
	part.Fields = []screen.Field{{Name: "reason", Label: "原因", Hint: "写入审计，至少四个字", Width: 30, MaxLength: 120}}
	part.Submit.Look = screen.Danger
	part.Note = "村站可能已经在断网时约出。那样的预约会转为“需要改约”，本人会收到致歉通知，并给排班员开一个任务。"
	return RepossessPage{Facts: f, Holder: holder, Forms: []FormPart{part}}
}

package appointment

import (
	"cmp"
	"maps"
	"net/url"
	"slices"
	"strconv"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/screen"
)

// gridRows is how many doctors one page of the grid shows.
const gridRows = 30

const rosterPath = "/appointment/schedules"

// gridPage is the roster of a week or a month, as doctors by day.
type gridPage struct {
	WeekPage
	Query  gridQuery
	Filter screen.Field
	Days   []gridDay
	Rows   []gridRow
	Pager  screen.Pager
}

type gridDay struct {
	Number, Sessions int // Sessions counts those of every page that are not stopped
	Weekday          string
	Today, Weekend   bool
}

type gridRow struct {
	Doctor, Department, Href string
	Cells                    [][]gridSession
	Problem                  string // why one of the sessions cannot be booked
}

type gridSession struct{ Style, Half, Start, State, Href string }

type gridQuery struct {
	DayInput
	Span string `json:"span"` // "month", or else a week
	Page int    `json:"page"`
}

// Link keeps the department, and leads to the week or month of a date.
func (q gridQuery) Link(span, date string) string {
	return gridQuery{DayInput: DayInput{date, q.Department}, Span: span}.onto(rosterPath)
}

// onto adds the query to a path. A session's page carries it along, in order to lead back to the same grid.
func (q gridQuery) onto(path string) string {
	values := url.Values{"span": {q.Span}, "date": {q.Date}, "department": {string(q.Department)}}
	if q.Page > 1 {
		values.Set("page", strconv.Itoa(q.Page))
	}
	return path + "?" + values.Encode()
}

var week = care.Show(care.View{
	Name: "appointment.week", Roles: office, Purpose: care.ForOperations,
}, func(l *care.Look, in gridQuery) (out gridPage, err error) {
	at, err := in.day(l)
	if err != nil {
		return out, err
	}
	from, months, days := at.AddDate(0, 0, 1-weekday(at)), 0, 7
	if in.Date = day(at); in.Span == "month" {
		from, months, days = monthStart(at), 1, 0
	}
	to := from.AddDate(0, months, days)
	out.Query, out.From, out.To = in, from, to.AddDate(0, 0, -1)
	out.Before, out.After = in.Link(in.Span, day(from.AddDate(0, -months, -days))), in.Link(in.Span, day(to))
	for d := from; d.Before(to); d = d.AddDate(0, 0, 1) {
		name := either(months == 0, weekWords, weekInitials)[weekday(d)-1]
		out.Days = append(out.Days, gridDay{Number: d.Day(), Weekday: name, Today: day(d) == day(l.Now()), Weekend: weekday(d) > 5})
	}
	if err := out.fill(l, to); err != nil {
		return out, err
	}
	departments, err := departmentOptions(l, "")
	if err != nil {
		return out, err
	}
	out.Filter = screen.Field{Name: "department", Label: "科室", Type: "select", Value: string(in.Department),
		Options: append([]screen.Option{{Label: "全部科室"}}, departments...)}
	return out, out.addControls(l)
})

// entriesByDoctor merges the stored sessions of a period with those that are due. It leaves out a session that a
// pattern removed before anybody booked it.
func entriesByDoctor(r protocol.Reader, from, to time.Time) (map[care.ID][]rosterEntry, error) {
	stored, err := sessionsIn(r, AllSessions.Since(from).Before(to))
	if err != nil {
		return nil, err
	}
	out, known := map[care.ID][]rosterEntry{}, map[care.ID]bool{}
	for _, s := range stored {
		known[s.Ref.ID] = true
		if s.Value.removedByPattern() {
			booked, err := bookedIn(r, s.Ref.ID)
			if err != nil {
				return nil, err
			}
			if len(booked) == 0 {
				continue
			}
		}
		out[s.Value.Doctor] = append(out[s.Value.Doctor], rosterEntry{Session: s.Value, id: s.Ref.ID})
	}
	plan, err := readRoster(r)
	for _, doctor := range plan.doctors {
		for at := later(from, care.StartOfDay(r.Now())); at.Before(to); at = at.AddDate(0, 0, 1) {
			for _, e := range plan.due(doctor, at, r.Now()) {
				if !known[e.id] {
					out[e.Doctor] = append(out[e.Doctor], e)
				}
			}
		}
	}
	return out, err
}

// fill orders doctors by department. Without a filter those who have no session follow, so that they can be given one.
func (p *gridPage) fill(l *care.Look, to time.Time) error {
	entries, err := entriesByDoctor(l, p.From, to)
	if err != nil {
		return err
	}
	staff, err := staffOptions(l)
	if err != nil {
		return err
	}
	department, filter := map[care.ID]care.ID{}, p.Query.Department
	for doctor, all := range entries {
		all = slices.DeleteFunc(all, func(e rosterEntry) bool { return filter != "" && e.Department != filter })
		sorting.SortFunc(all, func(a, b rosterEntry) int { return a.From.Compare(b.From) })
		for _, e := range all {
			department[doctor] = cmp.Or(department[doctor], e.Department)
			if e.State != SessionStopped && e.absence == "" {
				p.Days[p.column(&e)].Sessions++
			}
		}
		entries[doctor] = all
	}
	doctors := sorting.SortedFunc(maps.Keys(department), func(a, b care.ID) int {
		return cmp.Or(cmp.Compare(department[a], department[b]), cmp.Compare(a, b))
	})
	for _, o := range staff {
		if filter == "" && department[care.ID(o.Value)] == "" {
			doctors = append(doctors, care.ID(o.Value))
		}
	}
	doctors, p.Pager = screen.Window(doctors, gridRows, p.Query.Page, func(n int) string {
		return gridQuery{p.Query.DayInput, p.Query.Span, n}.onto(rosterPath)
	})
	for _, doctor := range doctors {
		if err := p.addRow(l, doctor, department[doctor], entries[doctor]); err != nil {
			return err
		}
	}
	return nil
}

func (p *gridPage) column(e *rosterEntry) int { return int(e.From.Sub(p.From) / (24 * time.Hour)) }

func (p *gridPage) addRow(l *care.Look, doctor, department care.ID, entries []rosterEntry) error {
	n, err := lookUp(l, "", department, doctor)
	if err != nil {
		return err
	}
	row := gridRow{Doctor: n.Doctor, Department: n.Department, Cells: make([][]gridSession, len(p.Days))}
	if l.Actor.Role == care.Scheduler {
		query := url.Values{"doctor": {string(doctor)}, "department": {string(department)}, "date": {p.Query.Date}}
		query.Set("span", cmp.Or(p.Query.Span, "week"))
		row.Href = "/appointment/templates?" + query.Encode()
	}
	obstacles, err := obstaclesOf(l, entries)
	for _, e := range entries {
		s := gridSession{Style: string(e.State), Half: e.Half, Start: clock(e.From), State: sessionWords[e.State].Text,
			Href: p.Query.onto("/appointment/sessions/" + string(e.id))}
		switch {
		case e.absence != "":
			s.Style, s.State, s.Href = "holiday", e.absence, ""
		case obstacles[e.id] != "":
			s.Style, s.State, row.Problem = "blocked", obstacles[e.id], obstacles[e.id]
		case (e.State == SessionOpen || e.State == sessionPlanned) && e.Instead != "":
			s.State = "替诊"
		}
		row.Cells[p.column(&e)] = append(row.Cells[p.column(&e)], s)
	}
	p.Rows = append(p.Rows, row)
	return err
}

// obstaclesOf checks credentials for one doctor's coming sessions, which are in order of time. A check takes five reads,
// so a department whose first and last session pass is taken to pass in between; booking checks each one.
func obstaclesOf(r protocol.Reader, entries []rosterEntry) (map[care.ID]string, error) {
	coming, out := map[care.ID][]rosterEntry{}, map[care.ID]string{}
	for _, e := range entries {
		if e.State != SessionStopped && e.To.After(r.Now()) {
			coming[e.Department] = append(coming[e.Department], e)
		}
	}
	for _, all := range coming {
		if all[0].qualified(r) == nil && all[len(all)-1].qualified(r) == nil {
			continue
		}
		for _, e := range all {
			words, err := e.obstacle(r)
			if err != nil {
				return nil, err
			}
			out[e.id] = words
		}
	}
	return out, nil
}

package consult

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/records/consultation"
	"xiangyi/protocol/care/screen"
)

// CaseRow is a case in a list, or the heading of its page.
type CaseRow struct {
	*consultation.Case
	Title, ModeName, Patient, DoctorName string

	Status screen.Mark
	Rating string // zh-CN; the urgency engine's, if the case is open and urgent and the viewer is its clinician
	Local  bool   // the county has not taken up the request yet
	Waited time.Duration

	AboutAnother bool // in the asker's list: the patient is somebody else
	Unread       int
	UnreadVoice  bool    // the open case has a resident's voice message, which nothing has screened for an emergency
	Href         string  // empty if the viewer takes no part
	Ward         care.ID // the patient, if the viewer must switch to them to open it
}

func caseRow(l *care.Look, c *consultation.Case) (row CaseRow, err error) {
	row = CaseRow{Case: c, Title: rulesOf(c).Title, ModeName: modeNames[c.Mode]}
	row.Local = l.Site() != protocol.County && c.Due.IsZero() && (c.State == consultation.Unpaid || c.State == consultation.Queued)
	paid := false
	if c.State == consultation.Unpaid {
		if paid, _, err = isPaid(l, c); err != nil {
			return row, err
		}
	}
	row.Status = statusMark(c, row.Local, paid)
	if err := row.markAwaited(l); err != nil {
		return row, err
	}
	if err := row.markCalling(l); err != nil {
		return row, err
	}
	if err := row.markRating(l); err != nil {
		return row, err
	}
	if c.State == consultation.Queued {
		row.Waited = l.Now().Sub(c.Queued).Truncate(time.Minute)
	}
	if admitsActor(l, c, l.Actor) == nil {
		row.Href = c.Path()
	} else if l.Actor.Role == care.Resident && c.Type == consultation.Teleconsult {
		row.Href = c.AdvicePath()
	}
	patient, readErr := care.ReadOrNone(l, care.ResidentKind, c.Person)
	row.Patient = patient.Name
	row.DoctorName, err = staffName(l, c.Doctor)
	return row, cmp.Or(readErr, err)
}

func statusMark(c *consultation.Case, local, paid bool) screen.Mark {
	switch {
	case c.Outcome == consultation.Completed:
		return screen.Mark{Kind: screen.Good, Text: outcomes[c.Outcome].label}
	case c.State == consultation.Closed:
		return screen.Mark{Kind: screen.Warn, Text: outcomes[c.Outcome].label}
	case c.State == consultation.Unpaid && !paid:
		return screen.Mark{Kind: screen.Warn, Text: "缴费后医生才能看到"}
	case local || c.State == consultation.Unpaid:
		return screen.Mark{Kind: screen.Calm, Text: "等待送到县里"}
	case c.Doctor == "":
		return screen.Mark{Kind: screen.Calm, Text: "等待会诊中心安排"}
	case c.State == consultation.Queued:
		return screen.Mark{Kind: screen.Calm, Text: "等待医生接诊"}
	case c.Answered.IsZero():
		return screen.Mark{Kind: screen.Info, Text: "医生已经接诊"}
	}
	return screen.Mark{Kind: screen.Good, Text: "医生已回复"}
}

func caseRows(l *care.Look, cases []*consultation.Case) (out []CaseRow, err error) {
	for _, c := range cases {
		row, err := caseRow(l, c)
		if err == nil && (l.Actor.Role == care.Resident && !rulesOf(c).StaffOnly || c.Includes(l.Actor.ID)) {
			var unread []care.Found[Entry]
			unread, err = unreadOf(l, c, l.Actor)
			row.Unread = len(unread)
			row.UnreadVoice = c.State != consultation.Closed && slices.ContainsFunc(unread, isResidentsVoice)
		}
		if err != nil {
			return nil, err
		}
		out = append(out, row)
	}
	return out, nil
}

func isResidentsVoice(e care.Found[Entry]) bool {
	return e.Value.Voice && e.Value.Role == care.Resident
}

func listedRows(l *care.Look, cases []*consultation.Case) ([]CaseRow, error) {
	for _, c := range cases {
		l.Listed(c.Person)
	}
	return caseRows(l, cases)
}

// Workbench is a county doctor's cases.
type Workbench struct {
	Queue, Active, Closed []CaseRow
	Statuses              []screen.Option
	Phrases               screen.Field
	Ineligible            string // why residents cannot choose this doctor
}

const closedOnWorkbench = 10

func workbenchCases(r protocol.Reader, doctor care.ID, state consultation.State) ([]*consultation.Case, error) {
	if state != consultation.Closed {
		return findCases(r, doctorQuery(doctor, state))
	}
	found, _, err := care.First(r, consultation.CaseKind, doctorQuery(doctor, state), closedOnWorkbench) // the rest are in the charts
	if err != nil {
		return nil, err
	}
	return withStops(r, found)
}

func doctorQuery(doctor care.ID, state consultation.State) protocol.Query {
	return consultation.CasesByDoctor.Where(string(doctor), string(state)).NewestFirst()
}

func workbenchView() care.View {
	v := careView("consult.workbench", care.InCounty, countyDoctor)
	return care.Show(v, func(l *care.Look, _ struct{}) (w Workbench, err error) {
		me := l.Actor.ID
		if err := w.addCases(l, listedRows, consultation.Queued, consultation.Active, consultation.Closed); err != nil {
			return w, err
		}
		_, err = eligibleDoctor(l, me)
		if refusal, ok := protocol.AsRefusal(err); ok {
			w.Ineligible = refusal.Words
		} else if err != nil {
			return w, err
		}
		duty, err := dutyOf(l, me)
		for _, status := range []string{dutyOn, dutyAway, dutyOff} {
			w.Statuses = append(w.Statuses, screen.Option{Value: status, Label: dutyNames[status], Checked: status == duty.Status})
		}
		w.Phrases = screen.Field{
			Name: "phrases", Label: "常用语", Hint: "一行一条，不要写居民的信息；留空用默认的", Type: "textarea",
			Value: strings.Join(duty.Phrases, "\n"), Optional: true,
		}
		return w, err
	})
}

func (w *Workbench) addCases(l *care.Look, rowsOf func(*care.Look, []*consultation.Case) ([]CaseRow, error), states ...consultation.State) error {
	me := l.Actor.ID
	var cases []*consultation.Case
	for _, state := range states {
		found, err := workbenchCases(l, me, state)
		if err != nil {
			return err
		}
		cases = append(cases, slices.DeleteFunc(found, func(c *consultation.Case) bool { return c.State == consultation.Closed && c.Accepted.IsZero() })...)
	}
	joined, err := joinedCases(l, me)
	if err != nil {
		return err
	}
	cases = append(cases, joined...)
	rows, err := rowsOf(l, cases)
	for _, row := range rows {
		switch {
		case row.State == consultation.Closed:
			w.Closed = append(w.Closed, row)
		case row.State == consultation.Queued && row.Doctor == me:
			w.Queue = append(w.Queue, row)
		default:
			w.Active = append(w.Active, row)
		}
	}
	priority := func(a, b CaseRow) int {
		return cmp.Or(
			consultation.TrueFirst(a.Urgent || a.Rating != "", b.Urgent || b.Rating != ""),
			consultation.TrueFirst(a.UnreadVoice, b.UnreadVoice),
			a.Queued.Compare(b.Queued),
		)
	}
	sorting.SortStableFunc(w.Queue, priority)
	sorting.SortStableFunc(w.Active, func(a, b CaseRow) int {
		return cmp.Or(consultation.TrueFirst(a.Unread > 0, b.Unread > 0), priority(a, b))
	})
	return err
}

// joinedCases lists the open cases in which a doctor takes part without being responsible, newest first.
func joinedCases(r protocol.Reader, doctor care.ID) (out []*consultation.Case, _ error) {
	anyState := consultation.CasesByMember.For(doctor)
	for _, state := range []consultation.State{consultation.Unpaid, consultation.Queued, consultation.Active} {
		inState := consultation.CasesByMemberState.Where(string(doctor), string(state))
		q, err := care.IndexedOr(r, inState, anyState)
		if err != nil {
			return nil, err
		}
		cases, err := findCases(r, q)
		if err != nil {
			return nil, err
		}
		out = append(out, slices.DeleteFunc(cases, func(c *consultation.Case) bool { return c.State != state || c.Doctor == doctor })...)
	}
	sorting.SortFunc(out, func(a, b *consultation.Case) int { return cmp.Or(b.At.Compare(a.At), cmp.Compare(b.ID, a.ID)) })
	return out, nil
}

func queueCount(l *care.Look) ([]care.Count, error) {
	if l.Actor.Role != care.CountyDoctor || l.Site() != protocol.County {
		return nil, nil
	}
	n, err := care.Tally(l, doctorQuery(l.Actor.ID, consultation.Queued))
	if n == 0 {
		return nil, err
	}
	return []care.Count{{Label: "待接诊的问诊", Icon: "message-circle", Path: "/consult/workbench", Count: n}}, err
}

const listLength = 30

type listPage struct {
	Rows  []CaseRow
	Older string
}

type listInput struct {
	Before time.Time `json:"before,omitzero"`
	After  string    `json:"after,omitempty"`
}

// listView lists a station's cases for its doctor, and the county's for a supervisor.
func listView() care.View {
	v := careView("consult.list", care.Everywhere, care.Roles(care.Doctor, care.Supervisor))
	return care.Show(v, func(l *care.Look, in listInput) (p listPage, err error) {
		q := consultation.AllCases
		if l.Actor.Role == care.Doctor && l.Site() == protocol.County {
			q = consultation.CasesByMember.For(l.Actor.ID)
		}
		found, next, err := care.List(l, consultation.CaseKind, q.Before(in.Before).NewestFirst(), listLength, in.After)
		if err != nil {
			return p, err
		}
		if next != "" {
			p.Older = "/consult/list?after=" + next
		}
		cases, err := withStops(l, found)
		if err != nil {
			return p, err
		}
		p.Rows, err = listedRows(l, cases)
		return p, err
	})
}

func personView() care.View {
	v := careView("consult.person", care.Everywhere, care.Clinicians)
	v.Consent = care.ConsentHealth
	return care.Show(v, func(l *care.Look, in care.AboutPerson) (p listPage, err error) {
		cases, err := casesOf(l, in.Person)
		if err == nil {
			l.Saw(in.Person, len(cases))
			p.Rows, err = caseRows(l, cases)
		}
		return p, err
	})
}

package visit

import (
	"fmt"
	"net/url"
	"slices"
	"strconv"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/bedside"
	"xiangyi/protocol/care/internal/reception"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/screen"
)

// waiter is somebody who has come and has not been seen. Without a Number they were only measured or registered.
type waiter struct {
	reception.Arrival
	critical bool
}

func (w *waiter) rank() int {
	if w.critical {
		return -1
	}
	return slices.Index([]string{reception.Called, reception.Waiting, reception.Passed, ""}, w.State)
}

// waiting is the one list of who waits: critical readings first, and within each state the earliest arrival.
func (ports Ports) waiting(r protocol.Reader) (out []waiter, capped bool, _ error) {
	numbered, err := reception.Today(r)
	if err != nil {
		return nil, false, err
	}
	seen, err := seenToday(r)
	if err != nil {
		return nil, false, err
	}
	others, capped, err := ports.unnumbered(r, len(numbered), seen)
	if err != nil {
		return nil, false, err
	}
	listed := map[care.ID]bool{}
	for _, a := range slices.Concat(numbered, others) {
		if a.Person, err = care.Main(r, a.Person); err != nil {
			return nil, false, err
		}
		if listed[a.Person] {
			continue
		}
		listed[a.Person] = true
		if last, has := seen[a.Person]; has && !a.Claimed.IsZero() && !last.Before(a.Claimed) {
			continue
		}
		waits, err := stillWaits(r, a)
		if err != nil {
			return nil, false, err
		}
		if waits {
			critical, err := ports.Monitor.Critical(r, a.Person)
			if err != nil {
				return nil, false, err
			}
			out = append(out, waiter{a, critical})
		}
	}
	sorting.SortStableFunc(out, func(a, b waiter) int { return a.rank() - b.rank() })
	first := slices.IndexFunc(out, func(w waiter) bool { return w.Number == 0 && !w.critical })
	if first >= 0 && len(out)-first > maxUnnumbered {
		return slices.Delete(out, first, len(out)-maxUnnumbered), true, nil
	}
	return out, capped, nil
}

// lastNotes has the time of each patient's latest note of today at this station.
type lastNotes map[care.ID]time.Time

type lastNotesKey struct{}

// seenToday spares each desk the reads for most of the day's patients. Whoever it lacks is looked up by stillWaits.
func seenToday(r protocol.Reader) (lastNotes, error) {
	size := func(seen lastNotes) int { return 128 * len(seen) }
	seen, err := care.Derived(r, lastNotesKey{}, size, func(r protocol.Reader) (lastNotes, error) {
		notes, err := care.All(r, chart.VisitNoteKind, care.QueryToday(r, chart.AllVisitNotes))
		seen := lastNotes{}
		for i := range notes {
			if n := &notes[i].Value; n.Site == r.Site() {
				seen[n.Person] = n.At
			}
		}
		return seen, err
	})
	if care.IsRefusal(err) {
		return nil, nil
	}
	return seen, err
}

func stillWaits(r protocol.Reader, a reception.Arrival) (bool, error) {
	if a.State == reception.Left || a.State == reception.Cancelled {
		return false, nil
	}
	if seen, err := a.Seen(r); seen || err != nil {
		return false, err
	}
	if dead, err := care.Deceased(r, a.Person); dead || err != nil {
		return false, err
	}
	if a.Number > 0 {
		return true, nil
	}
	return care.Consented(r, a.Person, care.ConsentHealth)
}

// maxUnnumbered bounds the list on a day of screening or mass registration.
const maxUnnumbered = 50

// unnumbered lists today's readings and latest registrations, the earliest first. capped says that there are more.
func (ports Ports) unnumbered(r protocol.Reader, numbered int, seen lastNotes) (out []reception.Arrival, capped bool, _ error) {
	came, err := ports.Measured(r)
	if err != nil {
		return nil, false, err
	}
	q := care.QueryToday(r, care.ResidentsByHome.Where(string(r.Site())))
	q.Latest = true
	registered, capped, err := registeredInPerson(r, q, numbered+len(seen)+maxUnnumbered)
	if err != nil {
		return nil, false, err
	}
	for _, a := range slices.Backward(registered) {
		if _, has := seen[a.Person]; has {
			continue
		}
		consent, _, err := care.ConsentOf(r, a.Person, care.ConsentHealth)
		if err != nil {
			return nil, false, err
		}
		if consent.Channel != string(care.PhoneTerminal) { // a consent on the phone is no sign that they have come
			came = append(came, a)
		}
	}
	sorting.SortStableFunc(came, func(a, b Arrival) int { return a.At.Compare(b.At) })
	for _, a := range came {
		out = append(out, reception.Arrival{Person: a.Person, Site: r.Site(), At: a.At, Claimed: q.From}) // any note ends the wait
	}
	return out, capped, nil
}

// registeredInPerson lists the first n residents of a query that no import registered. An import's time says nothing of
// an arrival, whoever consents later.
func registeredInPerson(r protocol.Reader, q protocol.Query, n int) (out []Arrival, capped bool, _ error) {
	for rec, err := range care.Every(r, q) {
		if err != nil {
			return nil, false, fmt.Errorf("list today's registrations: %w", err)
		}
		var p care.Person
		if err := rec.Head().Decode(&p); err != nil {
			return nil, false, err
		}
		if p.Imported {
			continue
		}
		if len(out) == n {
			return out, true, nil
		}
		out = append(out, Arrival{rec.Ref.ID, p.Registered})
	}
	return out, false, nil
}

var waitingMarks = map[string]screen.Mark{
	"":                {Kind: screen.Calm, Text: "已到站，未接诊"},
	reception.Waiting: {Kind: screen.Calm, Text: "候诊中"},
	reception.Called:  {Kind: screen.Info, Text: "接诊中"},
	reception.Passed:  {Kind: screen.Warn, Text: "已过号"},
}

// waitingRow has the columns of Entry.row.
func (ports Ports) waitingRow(l *care.Look, w *waiter, desk reception.Desk) (screen.Row, error) {
	e := Entry{Person: w.Person, At: w.At, Status: waitingMarks[w.State]}
	if err := e.identify(l); err != nil {
		return screen.Row{}, err
	}
	consented, err := care.Consented(l, w.Person, care.ConsentHealth)
	if err != nil {
		return screen.Row{}, err
	}
	row := e.row("")
	when, status, next := &row.Cells[0], &row.Cells[2], &row.Cells[5]
	if w.critical && consented && l.Actor.Role != care.Cashier {
		status.More = []screen.Cell{{Mark: &screen.Mark{Kind: screen.Bad, Text: "危急值，优先接诊"}}}
	}
	if !desk.Team {
		return row, nil
	}
	if w.Number > 0 {
		when.More = []screen.Cell{{Label: "候诊号", Text: strconv.Itoa(w.Number)}}
	}
	if w.Doctor != "" {
		status.More = append(status.More, doctorLine(care.StaffLabel(l, w.Doctor)))
	}
	if w.Returned {
		status.More = append(status.More, screen.Cell{Mark: &screen.Mark{Kind: screen.Warn, Text: "叫过号，病历未保存"}})
	}
	next.Buttons = w.buttons(l.Actor)
	if !consented {
		next.Buttons = append(next.Buttons, *consentButton(w.Person, "/"))
	} else if l.Actor.Role == care.Nurse {
		measure := []screen.Button{{Label: "体征录入", Href: "/exam/enter/" + string(w.Person)}}
		if len(desk.Monitors) > 0 {
			measure = append(measure, screen.Button{Label: "仪器测量", Href: roomPath + string(w.Person)})
		}
		next.Buttons, status.NoteRecorded = append(measure, next.Buttons...), true
		status.Note, err = ports.Readings(l, w.Person)
	}
	return row, err
}

// addQueue gives a visit's row its doctor and number, and a button that calls the patient back for a result.
func (e *Entry) addQueue(l *care.Look, row *screen.Row) error {
	when, status, next := &row.Cells[0], &row.Cells[2], &row.Cells[5]
	status.More = append(status.More, doctorLine(e.Doctor))
	a, err := reception.Of(l, e.Person)
	if a.Number == 0 {
		return err
	}
	when.More = []screen.Cell{{Label: "候诊号", Text: strconv.Itoa(a.Number)}}
	if e.Next == bedside.ReadResult && !a.HeldAgainst(l.Actor.ID) {
		w := waiter{Arrival: a}
		next.Buttons = append(next.Buttons, w.post("叫回诊室", "visit.call", "room", "", "back", "true", "next", "/visit/note/"+string(e.Note)))
	}
	return err
}

func doctorLine(name string) screen.Cell {
	return screen.Cell{Label: "医生", Text: name, Recorded: true}
}

func consentButton(person care.ID, back string) *screen.Button {
	href := fmt.Sprintf("/identity/person/%s/consent/health?back=%s", person, url.QueryEscape(back))
	return &screen.Button{Label: "登记同意", Href: href}
}

// post is a button for an action about the patient. fields are further names and values.
func (w *waiter) post(label, action string, fields ...string) screen.Button {
	b := screen.Button{Label: label, Action: "/do/" + action}
	for pair := range slices.Chunk(append(fields, "person", string(w.Person)), 2) {
		b.Fields = append(b.Fields, screen.Hidden{Name: pair[0], Value: pair[1]})
	}
	return b
}

func (w *waiter) releaseButtons(states ...string) (out []screen.Button) {
	for _, state := range states {
		b := w.post(releaseLabels[state], "visit.release", "state", state, "next", "/")
		b.Look = screen.Quiet
		out = append(out, b)
	}
	return out
}

func (w *waiter) buttons(who care.Actor) (out []screen.Button) {
	visit := "/visit/new/" + string(w.Person)
	switch {
	case who.Role != care.Doctor:
	case w.HeldAgainst(who.ID):
		out = append(out, w.post("接手", "visit.call", "room", "", "from", string(w.Doctor), "next", visit))
	case w.State == reception.Called:
		out = append(out, screen.Button{Label: "继续接诊", Look: screen.Primary, Href: visit})
		out = append(out, w.releaseButtons(reception.Passed, reception.Left)...)
	default:
		out = append(out, w.post("接诊", "visit.call", "room", "", "next", visit))
	}
	switch w.State {
	case "":
		out = append(out, w.post("取号||queue", "visit.check-in"))
	case reception.Passed:
		out = append(out, w.post("恢复候诊", "visit.check-in"))
		out = append(out, w.releaseButtons(reception.Left)...)
	case reception.Waiting:
		out = append(out, w.releaseButtons(reception.Left, reception.Cancelled)...)
	}
	return out
}

package visit

import (
	"cmp"
	"errors"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/reception"
	"xiangyi/protocol/care/screen"
)

// roomPanel stands above a visit's form and is the nurse's page for measuring: who has the patient, and the monitors.
type roomPanel struct {
	reception.Desk
	Person    care.ID
	Number    int
	Colleague string // who has the patient
	Seen      bool
	Claim     string          // the arrival's state or "new", if Call claims a patient whom nobody has
	Call      screen.Button   // claims, calls again or takes over
	Release   []screen.Button // these leave the page
	Alarm     care.ID         // the task of a critical reading that nobody has taken
	Turns     map[int]care.ID // by room with a monitor: the patient's open measuring session, or ""
	Readings  string          // today's

	AwaitsHistory bool // the page fills in the histories when this ends
}

func (ports Ports) room(l *care.Look, in care.AboutPerson) (p roomPanel, err error) {
	p.Person, p.Turns = in.Person, map[int]care.ID{}
	l.Saw(in.Person, 0)
	if p.Desk, err = reception.DeskOf(l); err != nil {
		return p, err
	}
	if err := p.watchHistory(l); err != nil {
		return p, err
	}
	if l.Actor.Role == care.Doctor {
		if err := p.addClaim(l); err != nil {
			return p, err
		}
	}
	consented, err := l.MayShow(in.Person, care.ConsentHealth)
	if !consented {
		return p, err
	}
	for _, room := range p.Monitors {
		if p.Turns[room], err = ports.Monitor.Turn(l, reception.Terminal(room), in.Person); err != nil {
			return p, err
		}
	}
	p.Readings, err = ports.Readings(l, in.Person)
	return p, err
}

// watchHistory looks again while the county's record has not arrived, since no Change marks the end of that download.
// Each look is audited, so they grow rarer during an outage.
func (p *roomPanel) watchHistory(l *care.Look) (err error) {
	if p.AwaitsHistory, err = care.HistoryUnknown(l, p.Person); !p.AwaitsHistory {
		return err
	}
	follow, err := care.FollowOf(l, l.Site(), p.Person)
	pause := time.Minute
	for _, basis := range follow.Bases {
		pause = min(pause, l.Now().Sub(basis.At))
	}
	care.RepaintAt(l, l.Now().Add(max(pause, time.Second)))
	return err
}

func (p *roomPanel) addClaim(l *care.Look) error {
	a, err := reception.Of(l, p.Person)
	if err != nil {
		return err
	}
	a.Person, p.Number = p.Person, a.Number
	w := waiter{Arrival: a}
	p.Seen, err = a.Seen(l)
	switch {
	case a.HeldAgainst(l.Actor.ID):
		p.Colleague = care.StaffLabel(l, a.Doctor)
		p.Call = w.post("接手", "visit.call", "room", "", "present", "true", "from", string(a.Doctor))
	case a.State == reception.Called && !p.Seen:
		p.Call = w.post("再叫一次", "visit.call", "room", "")
		p.Release = w.releaseButtons(reception.Passed, reception.Waiting)
		return errors.Join(err, p.addAlarm(l))
	case p.Team:
		p.Claim, p.Call = cmp.Or(a.State, "new"), w.post("接诊", "visit.call", "room", "", "present", "true")
	}
	return err
}

// addAlarm lets the page take the alarm. visit.call must not: its Change would enter the urgent lane, and hold up later
// alarms there while it waits for the check-in.
func (p *roomPanel) addAlarm(r protocol.Reader) error {
	tasks, err := care.All(r, care.TaskKind, care.TasksByPerson.Where(string(p.Person), "open"))
	for _, t := range tasks {
		criticalHere := t.Value.Now && t.Value.About.Kind == "observation" && t.Value.Site == r.Site()
		if criticalHere && t.Value.Untaken() {
			p.Alarm = t.Ref.ID
		}
	}
	return err
}

// Monitor is the measuring service, as the queue and a room use it.
type Monitor interface {
	Critical(r protocol.Reader, person care.ID) (bool, error)
	Turn(r protocol.Reader, terminal, person care.ID) (session care.ID, _ error)
	Clear(d *care.Deed, terminal, next care.ID) error
}

// addCall takes a patient whom a county clinic's queue has called in as present. At a station everybody is.
func (p *Page) addCall(l *care.Look) error {
	queues := care.Contributions[reception.BookedQueue](l.Roster())
	if l.Site() != protocol.County || len(queues) == 0 {
		return nil
	}
	called, triage, err := queues[0].InRoom(l, p.Person)
	if _, refused := protocol.AsRefusal(err); refused { // the note needs no access to the bookings
		return nil
	}
	if orders, asks := p.Orders.(interface{ AssumePresent() }); asks && called {
		orders.AssumePresent()
	}
	p.Triage = triage
	return err
}

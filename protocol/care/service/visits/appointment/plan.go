package appointment

import (
	"cmp"
	"fmt"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// KindPlan is the kind of the one record that says how far ahead the sessions
// are planned. ID: planID.
const KindPlan protocol.Kind = "schedule-plan"

const planID care.ID = "plan"

// ahead is how many days of sessions are open for booking.
const ahead = 14

// Plan is how far the sessions are planned.
type Plan struct {
	Until string        `json:"until"` // last date
	At    time.Time     `json:"at"`
	Rest  protocol.Rest `json:",unknown"`
}

var PlanKind = care.Declare[Plan](KindPlan, protocol.ClassPublic, protocol.RetainOperational,
	care.Kind{Decider: care.Scheduler})

// plan moves the horizon to fourteen days from now. A reaction opens what is
// missing, one session a Change.
var plan = care.Do(care.Action{
	Name: "appointment.plan", Title: "生成两周排班", Roles: planners,
	Purpose: care.ForOperations, Lane: protocol.Administrative, Place: care.InCounty,
}, func(d *care.Deed, _ nobody) error {
	p := Plan{Until: day(d.Now().AddDate(0, 0, ahead)), At: d.Now()}
	_, err := care.Write(d, PlanKind, protocol.Draft{Ref: PlanKind.Ref(planID), Scopes: catalogue}, &p)
	return err
})

// openPlanned asks for every session that the roster foresees up to the
// horizon and that is not there yet.
func openPlanned(r protocol.Reader, _ protocol.Change) ([]care.Request, error) {
	p, there, err := optional(r, PlanKind, planID)
	if err != nil || !there {
		return nil, err
	}
	plan, err := readRoster(r)
	if err != nil {
		return nil, err
	}
	var out []care.Request
	for at := care.StartOfDay(r.Now()); day(at) <= p.Until; at = at.AddDate(0, 0, 1) {
		for _, doctor := range plan.doctors {
			for _, e := range plan.due(doctor, at, r.Now()) {
				_, stored, err := storedSession(r, e.id)
				if err != nil {
					return nil, err
				}
				if !stored && e.absence == "" {
					out = append(out, ask("appointment.open", e.openInput()))
				}
			}
		}
	}
	return out, nil
}

func (e *rosterEntry) openInput() OpenInput {
	in := OpenInput{cmp.Or(e.Instead, e.Doctor), e.Department, e.Date, clock(e.From), clock(e.To), e.Minutes, e.places, "", e.slots}
	if e.Fee != nil {
		in.Fee = protocol.Decimal(e.Fee.Yuan())
	}
	return in
}

// bookableFrom is when the booking horizon reaches a session.
func (s *Session) bookableFrom() time.Time { return s.From.AddDate(0, 0, -ahead) }

// weekday counts from Monday, 1, to Sunday, 7.
func weekday(t time.Time) int { return (int(t.In(care.Zone).Weekday())+6)%7 + 1 }

// ask is a request by the appointment service's own hand.
func ask(name protocol.ActionName, in any) care.Request {
	raw, err := protocol.Encode(in)
	if err != nil {
		panic(fmt.Sprintf("input of %s: %v", name, err)) // inputs are our own structs
	}
	return care.Request{Actor: care.Machine("appointment"), Name: name, Input: raw}
}

// askOnce is ask under an idempotency key.
func askOnce(key string, name protocol.ActionName, in any) care.Request {
	q := ask(name, in)
	q.Key = key
	return q
}

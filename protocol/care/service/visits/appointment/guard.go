package appointment

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/internal/merge"
)

// KindGuard is the kind of records that allow a person one appointment a
// session. ID: person "." session.
const KindGuard protocol.Kind = "booking-guard"

// Claim is whose appointment fills a person's place in a session; none when it
// was given up.
type Claim struct {
	Appointment care.ID       `json:"appointment,omitempty"`
	Rest        protocol.Rest `json:",unknown"`
}

var GuardKind = care.Declare[Claim](KindGuard, protocol.ClassHealth, protocol.RetainOperational,
	care.Kind{Merge: mergeClaim, Decider: care.Scheduler})

func guardID(person, session care.ID) care.ID {
	return person + "." + session
}

// claim takes the person's place in a session for an appointment, or refuses
// because they have one there.
func claim(d *care.Deed, person, session, appointment care.ID) error {
	own, err := claimed(d, person, session)
	if err != nil {
		return err
	}
	if own.Appointment == appointment { // unclaim has passed it on
		return nil
	}
	if err := needUnclaimed(d, person, session); err != nil {
		return err
	}
	own.Appointment = appointment
	_, err = care.Write(d, GuardKind, protocol.Draft{Ref: GuardKind.Ref(guardID(person, session)), Subject: person}, &own)
	return err
}

// needUnclaimed refuses a person who has a place in the session under any of their records.
func needUnclaimed(r protocol.Reader, person, session care.ID) error {
	records, err := care.Names(r, person)
	if err != nil {
		return err
	}
	for _, id := range records {
		held, err := claimed(r, id, session)
		if err != nil {
			return err
		}
		if held.Appointment == "" {
			continue
		}
		other, ok, err := settled(r, held.Appointment)
		if err != nil {
			return err
		}
		if !ok || other.Live() {
			return protocol.Refuse("already-booked", "您在这次出诊已经有一个预约，一次出诊只能约一个号").
				Offer("/appointment/mine/" + string(held.Appointment))
		}
	}
	return nil
}

// unclaim gives the place up, if it is this appointment's. It passes to another that the person has in the session, as
// after bookings at two disconnected sites.
func unclaim(d *care.Deed, a *Appointment, id care.ID) error {
	held, err := claimed(d, a.Person, a.Session)
	if err != nil || held.Appointment != id {
		return err
	}
	held.Appointment = ""
	others, err := care.All(d, AppointmentKind, AppointmentsByPerson.For(a.Person).Since(care.StartOfDay(a.Start)))
	if err != nil {
		return err
	}
	for _, other := range others {
		if o := &other.Value; other.Ref.ID != id && o.Session == a.Session && o.Live() && !o.awaitsMove() {
			held.Appointment = other.Ref.ID
		}
	}
	return care.Put(d, GuardKind, guardID(a.Person, a.Session), &held)
}

// claimed reads who has the person's place, as the merge rule has it.
func claimed(r protocol.Reader, person, session care.ID) (Claim, error) {
	return care.ReadOrNone(r, GuardKind, guardID(person, session))
}

// mergeClaim keeps a claim over none, and one of two: the other appointment
// shows up as a clash (follow.go).
var mergeClaim = merge.Decoded(func(x, y *Claim) (*Claim, bool) {
	if x.Appointment == "" || y.Appointment != "" && y.Appointment < x.Appointment {
		x = y
	}
	return x, true
})

package appointment

import (
	"cmp"
	"path"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
)

// Again offers the next sessions of the doctor whom a resident saw last.
type Again struct {
	Sessions []SessionRow
	Href     string // all of that doctor's sessions
}

const (
	againYears    = 2
	againSessions = 2
)

// bookAgain is nil for a visitor, and if the last doctor has nothing free.
func bookAgain(l *care.Look) (*Again, error) {
	if l.Actor.Role != care.Resident {
		return nil, nil
	}
	person := care.Self(l.Actor)
	if person != l.Actor.ID { // the page is open to all, so the engine has not checked the errand
		if err := care.MayActFor(l, l.Actor.ID, person, care.ErrandBooking); err != nil {
			return nil, unlessRefused(err)
		}
	}
	q := AppointmentsByPerson.For(person).Since(l.Now().AddDate(-againYears, 0, 0)).NewestFirst()
	past, err := care.All(l, AppointmentKind, q)
	i := slices.IndexFunc(past, func(f care.Found[Appointment]) bool { return f.Value.State == Seen })
	if err != nil || i < 0 {
		return nil, unlessRefused(err)
	}
	doctor := cmp.Or(past[i].Value.SeenBy, past[i].Value.Doctor)
	all, err := sessionsAhead(l, SessionsByDoctor.For(doctor))
	if err != nil {
		return nil, err
	}
	rows, err := sessionRows(l, all, way{})
	if len(rows) == 0 {
		return nil, err
	}
	for i := range rows {
		rows[i].Href = addQuery(earliestPath, "session", path.Base(rows[i].Href))
	}
	return &Again{rows[:min(len(rows), againSessions)], "/appointment/doctor/" + string(doctor)}, err
}

func unlessRefused(err error) error {
	if _, refused := protocol.AsRefusal(err); refused {
		return nil
	}
	return err
}

// needNotOwn tells a person who already holds a slot so, instead of that somebody else took it.
func needNotOwn(r protocol.Reader, person care.ID, s *Slot) error {
	if s.State != SlotBooked || !person.Valid() {
		return nil
	}
	held, err := care.All(r, AppointmentKind, AppointmentsByPerson.For(person).Since(care.StartOfDay(s.Start)))
	if slices.ContainsFunc(held, func(f care.Found[Appointment]) bool { return f.Ref.ID == s.Appointment && f.Value.Live() }) {
		return protocol.Refuse(care.AlreadyDone, "这个号已经约好了：%s", screen.Stamp(s.Start)).
			Offer("/appointment/mine/" + string(s.Appointment))
	}
	return unlessRefused(err)
}

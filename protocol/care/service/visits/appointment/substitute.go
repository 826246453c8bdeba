package appointment

import (
	"cmp"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// SubstituteInput lets another doctor see the people of a session.
type SubstituteInput struct {
	Session care.ID `json:"session"`
	Doctor  care.ID `json:"doctor"`
}

// substitute changes who sees people. Bookings stay; everybody is told who it
// is now, and may cancel or move as before.
var substitute = care.Do(care.Action{
	Name: "appointment.substitute", Title: "替诊", Roles: planners,
	Purpose: care.ForOperations, Lane: protocol.Administrative, Place: care.InCounty,
}, func(d *care.Deed, in SubstituteInput) error {
	s, err := readOrPlanned(d, in.Session)
	if err != nil {
		return err
	}
	doctor, there, err := optional(d, care.StaffKind, in.Doctor)
	switch {
	case err != nil:
		return err
	case !there || doctor.Suspended:
		return protocol.Refuse("no-doctor", "没有找到这位医生").OnField("doctor")
	case s.State != SessionOpen && s.State != sessionPlanned:
		return protocol.Refuse("not-open", "这次出诊已经停诊或结束")
	case s.Doctor == in.Doctor:
		return protocol.Refuse("same-doctor", "这次出诊本来就是这位医生").OnField("doctor")
	}
	sameDay, err := entriesByDoctor(d, care.StartOfDay(s.From), care.StartOfDay(s.From).AddDate(0, 0, 1))
	if err != nil {
		return err
	}
	for _, o := range sameDay[in.Doctor] {
		held := o.State == SessionOpen || o.State == sessionPlanned && o.absence == ""
		if o.Half == s.Half && held {
			return protocol.Refuse("doctor-busy", "这位医生这半天另有出诊").OnField("doctor")
		}
	}
	s.handTo(in.Doctor)
	if err := s.needDoctorNotOnLeave(d); err != nil {
		return err
	}
	if err := s.qualified(d); err != nil {
		return err
	}
	if s.State == sessionPlanned {
		return s.planSubstitute(d, in.Session)
	}
	return writeSession(d, in.Session, &s)
})

// handTo names the doctor who sees people. The session's own doctor ends the substitution.
func (s *Session) handTo(doctor care.ID) {
	s.Doctor, s.Instead = doctor, cmp.Or(s.Instead, s.Doctor)
	if s.Doctor == s.Instead {
		s.Instead = ""
	}
}

// plannedSubstitute takes a session that has not opened yet. It is kept with the patterns of the session's own doctor.
type plannedSubstitute struct {
	Session care.ID `json:"session"`
	Date    string  `json:"date"`
	Doctor  care.ID `json:"doctor"`
	Org     care.ID `json:"org"`
}

func (s *Session) planSubstitute(d *care.Deed, id care.ID) error {
	doctor := cmp.Or(s.Instead, s.Doctor)
	all, err := care.ReadOrNone(d, patternsKind, doctor)
	if err != nil {
		return err
	}
	all.Substitutes = slices.DeleteFunc(all.Substitutes, func(p plannedSubstitute) bool {
		return p.Session == id || p.Date < day(d.Now())
	})
	if s.Instead != "" {
		all.Substitutes = append(all.Substitutes, plannedSubstitute{id, s.Date, s.Doctor, s.Org})
	}
	return care.Put(d, patternsKind, doctor, &all)
}

// takePlannedSubstitute applies the substitution to a session that is about to open.
func (s *Session) takePlannedSubstitute(r protocol.Reader, id care.ID) error {
	all, err := care.ReadOrNone(r, patternsKind, s.Doctor)
	if err != nil {
		return err
	}
	for _, p := range all.Substitutes {
		if p.Session == id {
			s.handTo(p.Doctor)
		}
	}
	return nil
}

// tellSubstitute tells everybody who is booked that another doctor will see
// them.
func tellSubstitute(r protocol.Reader, c protocol.Change) ([]care.Request, error) {
	if c.About().Kind != KindSession { // it has not opened, so nobody is booked
		return nil, nil
	}
	session, _, err := care.Read(r, SessionKind, c.About().ID)
	if err != nil {
		return nil, err
	}
	booked, err := bookedIn(r, c.About().ID)
	var out []care.Request
	for _, a := range booked {
		if a.Value.Live() && a.Value.Doctor != session.Doctor {
			out = append(out, ask("appointment.new-doctor", ByAppointment{a.Ref.ID}))
		}
	}
	return out, err
}

// newDoctor writes into one appointment who sees the person now, and tells them.
var newDoctor = care.Do(care.Action{
	Name: "appointment.new-doctor", Title: "告知替诊", Roles: []care.Role{care.System},
	Purpose: care.ForBooking, Lane: protocol.Administrative, Place: care.InCounty,
}, func(d *care.Deed, in ByAppointment) error {
	a, _, err := readAppointment(d, d.Actor, in.Appointment)
	if err != nil {
		return err
	}
	session, err := readSession(d, a.Session)
	if err != nil || a.Doctor == session.Doctor || !a.Live() {
		return err
	}
	a.Doctor, a.Changed = session.Doctor, d.Now()
	if err := writeAppointment(d, in.Appointment, &a); err != nil {
		return err
	}
	return tell(d, in.Appointment, &a, "new-doctor."+string(session.Doctor))
})

package appointment

import (
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
)

// doctorLeft is what residents read about a session whose doctor has left. Only such a session reopens by itself.
const doctorLeft = "医生不再出诊"

func fromToday(byDoctor protocol.Query) func(protocol.Reader, care.Ending) ([]care.ID, error) {
	return func(r protocol.Reader, e care.Ending) ([]care.ID, error) {
		return care.IDs(r, byDoctor.For(e.Subject).Since(care.StartOfDay(r.Now())))
	}
}

var bookingCommitments = care.Commitments{
	Kind: KindAppointment, Label: "预约挂号", Roles: care.Clinicians,
	OfPatient: care.Indexed(AppointmentsByPerson), OfStaff: fromToday(AppointmentsByDoctor),
	Open: func(r protocol.Reader, id care.ID) (*care.Commitment, error) {
		a, ok, err := settled(r, id)
		if err != nil {
			return nil, err
		}
		if ok && a.State == NoShow {
			return a.feeAfterDeath(r, id)
		}
		if !ok || !a.Live() && a.State != Displaced {
			return nil, nil
		}
		session, err := care.ReadOrNone(r, SessionKind, a.Session) // it names a substitute before the booking does
		return &care.Commitment{
			Person: a.Person, Staff: session.Doctor, Path: "/appointment/mine/" + string(id),
			Settle: func(e care.Ending) care.Settlement { return a.settlement(r, id, e) },
		}, err
	},
}

// feeAfterDeath hands finance staff the paid fee of a no-show on or after the day of the patient's death. It is not
// refunded automatically, because the weekly sweep also finds old ones that may have been paid back by hand.
func (a *Appointment) feeAfterDeath(r protocol.Reader, id care.ID) (*care.Commitment, error) {
	records, err := care.StoredRecords(r, a.Person)
	if err != nil {
		return nil, err
	}
	day := a.Start.In(care.Zone).Format(time.DateOnly)
	diedBy := func(f care.Found[care.Person]) bool { return f.Value.Died != "" && f.Value.Died <= day }
	if !slices.ContainsFunc(records, diedBy) {
		return nil, nil
	}
	c, err := charge(r, id)
	if err != nil {
		return nil, err
	}
	v, err := billing.ReadInvoice(r, c)
	if err != nil {
		return nil, err
	}
	if v.Paid == 0 {
		return nil, nil
	}
	settle := func(care.Ending) care.Settlement {
		return care.Settlement{To: care.Finance, Words: "居民去世后的预约记成了未到诊，挂号费还没有退。请核实后退款"}
	}
	return &care.Commitment{Person: a.Person, Path: billing.OrderPath(v.ID), Settle: settle}, nil
}

// settlement frees a slot only where this site holds it. Its custodian frees any other on hearing of the cancellation.
func (a *Appointment) settlement(r protocol.Reader, id care.ID, e care.Ending) care.Settlement {
	switch {
	case e.Cause == care.EndedByDeath, e.OfPatient() && a.Changeable(r.Now()):
		return care.Settlement{Cancel: func(d *care.Deed) error { return a.callOff(d, id, e.Cause.Label()) }}
	case !e.OfPatient() && a.State == Displaced: // the scheduler has its task
		return care.Settlement{}
	case !e.OfPatient() && a.awaitsVisit():
		return care.Settlement{Cancel: func(d *care.Deed) error { return displaceAppointment(d, DisplaceInput{id, CauseStopped}) }}
	}
	return care.Settlement{To: care.Scheduler, Words: "预约的就诊时间已经开始，没有自动取消。请核实是否就诊"}
}

// sessionCommitments stops the session, and with it the sales at every station.
var sessionCommitments = care.Commitments{
	Kind: KindSession, Label: "出诊", Roles: care.Clinicians, OfStaff: fromToday(SessionsByDoctor),
	Open: func(r protocol.Reader, id care.ID) (*care.Commitment, error) {
		s, err := care.ReadOrNone(r, SessionKind, id)
		if s.State != SessionOpen || !r.Now().Before(s.To) || err != nil {
			return nil, err
		}
		stop := func(d *care.Deed) error {
			s.State, s.Reason = SessionStopped, doctorLeft
			return writeSession(d, id, &s)
		}
		return &care.Commitment{
			Staff: s.Doctor, Path: "/appointment/sessions/" + string(id),
			Settle: func(care.Ending) care.Settlement { return care.Settlement{Cancel: stop} },
		}, nil
	},
	Resume: func(d *care.Deed, id care.ID) error {
		s, err := readSession(d, id)
		if s.State != SessionStopped || s.Reason != doctorLeft || !d.Now().Before(s.To) || err != nil {
			return err
		}
		closed, err := holidays(d)
		if _, off := closedOn(closed, s.Org, s.Date); off || err != nil {
			return err
		}
		absent, err := currentLeaves(d)
		if err != nil {
			return err
		}
		s.State, s.Reason = SessionOpen, ""
		if absent.cover(s.Doctor, s.Date) {
			s.State, s.Reason = SessionStopped, doctorOnLeave
		}
		return writeSession(d, id, &s)
	},
}

var templateCommitments = care.Commitments{
	Kind: KindTemplate, Label: "每周排班", Roles: care.Clinicians,
	OfStaff: func(_ protocol.Reader, e care.Ending) (ids []care.ID, _ error) {
		for weekday := 1; weekday <= 7; weekday++ {
			ids = append(ids, TemplateRef(e.Subject, weekday, "08:00").ID, TemplateRef(e.Subject, weekday, "14:00").ID)
		}
		return ids, nil
	},
	Open: func(r protocol.Reader, id care.ID) (*care.Commitment, error) {
		t, there, err := optional(r, TemplateKind, id)
		if !there || t.Ended || err != nil {
			return nil, err
		}
		return &care.Commitment{Staff: t.Doctor, Path: "/appointment/schedules", Settle: func(care.Ending) care.Settlement {
			return care.Settlement{Cancel: func(d *care.Deed) error { return setTemplateEnded(d, id, true) }}
		}}, nil
	},
	Resume: func(d *care.Deed, id care.ID) error { return setTemplateEnded(d, id, false) },
}

// planResumed opens the sessions of a weekly schedule whose doctor has come back.
func planResumed(r protocol.Reader, c protocol.Change) ([]care.Request, error) {
	if c.About().Kind != KindTemplate {
		return nil, nil
	}
	if t, err := care.ReadOrNone(r, TemplateKind, c.About().ID); t.Ended || err != nil {
		return nil, err
	}
	return openPlanned(r, c)
}

// needDoctorInOffice refuses a session that the county would stop at once.
func (s *Session) needDoctorInOffice(r protocol.Reader) error {
	doctor, err := care.ReadOrNone(r, care.StaffKind, s.Doctor)
	if doctor.Departed() {
		return protocol.Refuse("doctor-left", "这位医生已不再出诊，请选择其他医生")
	}
	return err
}

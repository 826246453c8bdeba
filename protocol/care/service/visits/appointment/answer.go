package appointment

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// AcceptInput books a request. Slot may differ from the one wished for.
type AcceptInput struct {
	Appointment care.ID `json:"appointment"`
	Slot        care.ID `json:"slot"`
}

// A request that gets another time or doctor says so in its Reason, and in the reason of its notice.
const (
	changedWords       = "医院另排了时间或医生，请核对"
	acceptedChanged    = "accepted.changed"
	rescheduledChanged = "rescheduled.changed"
)

func (a *Appointment) reassigned() bool { return a.State == Booked && a.Reason == changedWords }

// askedFor reports whether a slot is in the request's session and, if the request names a time, at that time.
func (a *Appointment) askedFor(s *Slot) bool {
	return s.Session == a.Session && (a.Slot == "" || s.Start.Equal(a.Start))
}

var accept = care.Do(care.Action{
	Name: "appointment.accept", Title: "同意预约申请", Roles: []care.Role{care.Scheduler, care.CountyDoctor, care.System},
	Purpose: care.ForBooking, Lane: protocol.Administrative, Place: care.InCounty,
}, func(d *care.Deed, in AcceptInput) error {
	a, err := requested(d, in.Appointment)
	if err != nil {
		return err
	}
	if in.Slot == "" {
		return protocol.Refuse("no-slot", "请选择预约时段").OnField("slot")
	}
	s, session, err := chosen(d, "", in.Slot)
	if err != nil {
		return declineIfGone(d, in.Appointment, &a, err)
	}
	before := a
	a.takes(in.Slot, &s, &session)
	if err := a.priced(d, &session); err != nil {
		return err
	}
	changed := !before.askedFor(&s)
	a.become(d, Booked, either(changed, changedWords, ""))
	if a.Replaces != "" {
		return a.takeOver(d, in.Appointment, &s)
	}
	if err := writeAppointment(d, in.Appointment, &a); err != nil {
		return err
	}
	if before.Session != a.Session {
		if err := unclaim(d, &before, in.Appointment); err != nil {
			return err
		}
		if err := claim(d, a.Person, a.Session, in.Appointment); err != nil {
			return err
		}
	}
	if err := fill(d, in.Slot, &s, in.Appointment); err != nil {
		return err
	}
	if a.Direct && d.Actor.Role == care.System {
		return tell(d, in.Appointment, &a, "booked")
	}
	return tell(d, in.Appointment, &a, either(changed, acceptedChanged, "accepted"))
})

// DeclineInput turns a request down, with what the person should know.
type DeclineInput struct {
	Appointment care.ID `json:"appointment"`
	Reason      string  `json:"reason"`
}

// Check implements care.Checked.
func (in DeclineInput) Check() error {
	if len([]rune(in.Reason)) < 2 {
		return protocol.Refuse("reason-missing", "请写明不能安排的原因，申请人会看到").OnField("reason")
	}
	return nil
}

var decline = care.Do(care.Action{
	Name: "appointment.decline", Title: "不能安排预约申请", Roles: []care.Role{care.Scheduler, care.CountyDoctor, care.System},
	Purpose: care.ForBooking, Lane: protocol.Administrative, Place: care.InCounty,
}, func(d *care.Deed, in DeclineInput) error {
	a, err := requested(d, in.Appointment)
	if err != nil {
		return err
	}
	return turnDown(d, in.Appointment, &a, in.Reason)
})

func turnDown(d *care.Deed, id care.ID, a *Appointment, reason string) error {
	a.become(d, Declined, reason)
	if err := writeAppointment(d, id, a); err != nil {
		return err
	}
	if err := unclaim(d, a, id); err != nil {
		return err
	}
	return tell(d, id, a, "declined")
}

func requested(d *care.Deed, id care.ID) (Appointment, error) {
	a, _, err := readAppointment(d, d.Actor, id)
	if err == nil && a.State != Requested {
		err = protocol.Refuse("not-requested", "这个申请已经处理过了").Offer("/appointment/requests")
	}
	return a, err
}

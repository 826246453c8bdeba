package appointment

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// RescheduleInput moves a visit to another slot.
type RescheduleInput struct {
	Appointment care.ID `json:"appointment"`
	Slot        care.ID `json:"slot"`
}

type rescheduleForm struct {
	RescheduleInput
	Unasked bool `json:"unasked,omitzero"` // a scheduler chose the slot without the person
}

// reschedule books the new slot and frees the old one in one Change: nobody is
// ever left with neither. The new appointment has its own number, since the old
// one may be on paper already.
var reschedule = care.Do(care.Action{
	Name: "appointment.reschedule", Title: "改约", Roles: bookers,
	Purpose: care.ForBooking, Errand: care.ErrandBooking, Lane: protocol.Administrative, Batched: true,
}, func(d *care.Deed, in rescheduleForm) error {
	return in.run(d, in.Unasked)
})

func (in RescheduleInput) run(d *care.Deed, unasked bool) error {
	old, err := toMove(d, in.Appointment)
	if err != nil {
		return err
	}
	if err := dailyBookings.Check(d, old.Person); err != nil {
		return err
	}
	s, session, err := chosen(d, old.Person, in.Slot)
	if err != nil {
		return way{Move: in.Appointment}.stays(err)
	}
	a := newAppointment(d, old.Person, Booked)
	a.takes(in.Slot, &s, &session)
	if err := a.priced(d, &session); err != nil {
		return err
	}
	n, err := nextNumber(d)
	if err != nil {
		return err
	}
	id := d.NewID()
	a.Previous, a.Number = in.Appointment, n.text
	was := old
	if err := replace(d, id, &a, &old); err != nil {
		return err
	}
	if err := oweCall(d, in.Appointment, &was, unasked); err != nil {
		return err
	}
	if err := n.use(d); err != nil {
		return err
	}
	if err := fill(d, in.Slot, &s, id); err != nil {
		return err
	}
	return tell(d, id, &a, "rescheduled")
}

// carry brings along what was answered before the visit: nobody answers ten questions again because the day changed.
func carry(d *care.Deed, id care.ID, a *Appointment) error {
	given, there, err := readPrevisit(d, a.Previous)
	if err != nil || !there {
		return err
	}
	if dep, err := readDepartment(d, a.Department); err != nil || dep.Form != given.Form {
		return err // another department asks other things
	}
	if answered, err := care.Exists(d, PrevisitKind.Ref(id)); err != nil || answered {
		return err
	}
	given.Appointment = id
	_, err = care.Write(d, PrevisitKind, protocol.Draft{Ref: PrevisitKind.Ref(id), Subject: a.Person}, &given)
	return err
}

// replace writes the new appointment first, since the Change is about it, then
// gives up what the old one took. Within one session the person's place passes
// from one to the other.
func replace(d *care.Deed, id care.ID, a, old *Appointment) error {
	if err := writeAppointment(d, id, a); err != nil {
		return err
	}
	if err := leave(d, old, a.Previous); err != nil {
		return err
	}
	if err := claim(d, a.Person, a.Session, id); err != nil {
		return err
	}
	old.become(d, Rescheduled, "")
	old.Next = id
	if err := writeAppointment(d, a.Previous, old); err != nil {
		return err
	}
	return carry(d, id, a)
}

// toMove reads a booking that may be rescheduled.
func toMove(d *care.Deed, id care.ID) (Appointment, error) {
	old, err := changeable(d, d.Actor, id)
	if err == nil && old.State == Requested {
		err = protocol.Refuse("still-requested", "申请还没有答复，请先取消申请再约别的时间").Offer("/appointment/mine/" + string(id))
	}
	return old, err
}

// awaitsMove reports an unanswered request to move a booking. It holds no place yet.
func (a *Appointment) awaitsMove() bool { return a.State == Requested && a.Replaces != "" }

// WithdrawsMove reports a revision that withdraws a request to move a booking, and knows of no grant. It counts only if
// there was none, since a grant has already ended the old booking.
func (a *Appointment) WithdrawsMove() bool {
	return a.State == Cancelled && a.Replaces != "" && a.Previous == ""
}

// mayReplace checks a request to move a booking, when it is made and again when it is granted.
func (a *Appointment) mayReplace(d *care.Deed) error {
	old, err := toMove(d, a.Replaces)
	if err != nil {
		return err
	}
	if err := care.OwnLinked(d, care.Actor{ID: a.Person, Role: care.Resident}, old.Person); err != nil {
		return err
	}
	if old.Session == a.Session {
		return nil
	}
	return needUnclaimed(d, a.Person, a.Session)
}

// takeOver writes a granted request in place of the booking that it moves. Previous is set only now, since the fee
// follows it. The request is declined if that booking has been cancelled, moved or used meanwhile.
func (a *Appointment) takeOver(d *care.Deed, id care.ID, s *Slot) error {
	err := a.mayReplace(d)
	if _, refused := protocol.AsRefusal(err); refused {
		return turnDown(d, id, a, "您的预约已有变动，这次没有改约")
	}
	if err != nil {
		return err
	}
	old, err := toMove(d, a.Replaces)
	if err != nil {
		return err
	}
	a.Previous = a.Replaces
	if err := replace(d, id, a, &old); err != nil {
		return err
	}
	if err := fill(d, a.Slot, s, id); err != nil {
		return err
	}
	return tell(d, id, a, either(a.reassigned(), rescheduledChanged, "rescheduled"))
}

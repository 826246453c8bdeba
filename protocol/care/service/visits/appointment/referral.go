package appointment

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
)

// slotsOffered is how many slots of each session FreeSlots lists.
const slotsOffered = 6

// FreeSlots lists slots of a department that this site can book now, earliest first.
func FreeSlots(r protocol.Reader, department care.ID) (out []screen.Option, err error) {
	sessions, err := sessionsIn(r, SessionsByDepartment.For(department).Since(care.StartOfDay(r.Now())))
	for _, session := range sessions {
		doctor, err := care.ReadOrNone(r, care.StaffKind, session.Value.Doctor)
		if err != nil {
			return nil, err
		}
		slots, err := slotsOf(r, session.Ref.ID)
		if err != nil {
			return nil, err
		}
		for i, limit := 0, len(out)+slotsOffered; i < len(slots) && len(out) < limit; i++ {
			s := &slots[i]
			if err := sellable(r, s.Ref.ID, &s.Value, &session.Value); err == nil {
				out = append(out, screen.Option{Value: string(s.Ref.ID), Label: screen.Stamp(s.Value.Start) + " " + doctor.Name})
			} else if _, refused := protocol.AsRefusal(err); !refused {
				return nil, err
			}
		}
	}
	return out, err
}

// Current reads an appointment, or the one that it was last rescheduled to. The caller checks access.
func Current(r protocol.Reader, id care.ID) (care.ID, Appointment, error) {
	for {
		a, _, err := readAppointment(r, care.Machine("appointment"), id)
		if err != nil || a.State != Rescheduled || a.Next == "" {
			return id, a, err
		}
		id = a.Next
	}
}

// BookReferred books a slot for a referral whose appointment so far is earlier, or "". A displaced one is rescheduled, so
// that its fee carries over. It returns the appointment from which Current finds the booking, also after a merge with a
// reschedule at another site.
func BookReferred(d *care.Deed, person, slot, earlier care.ID) (care.ID, error) {
	if earlier == "" {
		return bookSlot(d, person, slot)
	}
	id, a, err := Current(d, earlier)
	if err != nil {
		return "", err
	}
	if a.State != Displaced {
		return bookSlot(d, person, slot)
	}
	return earlier, RescheduleInput{Appointment: id, Slot: slot}.run(d, false)
}

// Release cancels a referral's appointment, unless its time has begun. The patient is told the reason.
func Release(d *care.Deed, id care.ID, reason string) error {
	id, a, err := Current(d, id)
	if err != nil {
		return err
	}
	if !a.Changeable(d.Now()) {
		return nil
	}
	return a.callOff(d, id, reason)
}

// RecordAttendance ends the appointment of a patient who was seen on a day (yyyy-mm-dd) without checking in. It is kept
// as seen if that was its day, and otherwise cancelled. Somebody who has checked in, or missed it before that day, is
// left to the queue.
func RecordAttendance(d *care.Deed, id care.ID, visited string) error {
	id, a, err := Current(d, id)
	if err != nil {
		return err
	}
	if a.State == Booked && day(a.Start) == visited {
		a.become(d, Seen, "")
		return writeAppointment(d, id, &a)
	}
	cameEarlier := a.State == Booked && visited < day(a.Start)
	if !cameEarlier && !a.Changeable(d.Now()) {
		return nil
	}
	return a.callOff(d, id, "已经看过了，不用再来")
}

// Arrived reports whether the patient has checked in, or was seen.
func (a *Appointment) Arrived() bool { return strength[a.State] >= strength[CheckedIn] }

package appointment

import (
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
)

// slotsOffered is how many slots of each session FreeSlots lists.
const slotsOffered = 6

// FreeSlots lists slots of a department that this site can book now, earliest first.
func FreeSlots(r protocol.Reader, department care.ID) (out []screen.Option, err error) {
	sessions, err := sessionsBy(r, "department", string(department), midnight(r.Now()), time.Time{})
	for _, session := range sessions {
		doctor, err := care.ReadOrNone[care.StaffMember](r, care.StaffRef(session.Value.Doctor))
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

// RecordAttendance marks a patient as seen who came on the appointment's day (yyyy-mm-dd) without checking in. Somebody
// who has checked in is left to the queue.
func RecordAttendance(d *care.Deed, id care.ID, visited string) error {
	id, a, err := Current(d, id)
	if err != nil {
		return err
	}
	if a.State != Booked || day(a.Start) != visited {
		return nil
	}
	a.become(d, Seen, "")
	return writeAppointment(d, id, &a)
}

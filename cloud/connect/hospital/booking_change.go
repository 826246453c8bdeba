package hospital

import (
	"cmp"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/visits/appointment"
	"xiangyi/protocol/codec/hl7"
)

// countyBooking finds the appointment that an SIU is about, or "". Without SCH-1 it looks among the patient's and the
// slot's appointments for the hospital's number, or for this patient in this slot while that number is not yet known.
func countyBooking(r protocol.Reader, m *hl7.Message) (care.ID, error) {
	if ours, err := placedByUs(r, m); ours || err != nil {
		return care.ID(m.First("SCH").Text(1)), err
	}
	key, _ := patientKey(m.First("PID")) // PID is optional
	person, filler := key.Person, m.First("SCH").Text(2)
	if person == "" && key.Document.Number != "" {
		var err error
		if person, err = care.HolderOf(r, key.Document); err != nil {
			return "", err
		}
	}
	published, err := care.ReadOrNone(r, appointment.PublishedKind, appointment.PublishedRef(lines(m.First("AIG").Text(3))).ID)
	if err != nil {
		return "", err
	}
	q := appointment.AppointmentsByPerson.For(person).Since(r.Now().AddDate(0, 0, -1))
	if person == "" {
		if published.Doctor == "" {
			return "", nil
		}
		q = appointment.AppointmentsByDoctor.For(published.Doctor).Since(published.Start).Before(published.End)
	}
	candidates, err := care.All(r, appointment.AppointmentKind, q)
	for _, a := range candidates {
		number, err := fillerNumber(r, a.Ref)
		switch {
		case err != nil:
			return "", err
		case number != "" && number == filler,
			(number == "" || filler == "") && person != "" && a.Value.Live() && slices.Contains(published.Slots, a.Value.Slot):
			return a.Ref.ID, nil
		}
	}
	return "", err
}

// fillerNumber is the hospital's latest number for a record.
func fillerNumber(r protocol.Reader, ref protocol.Ref) (number string, err error) {
	all, err := deliveriesTo(r, care.Hospital, ref)
	for _, d := range all {
		number = cmp.Or(d.Foreign, number)
	}
	return number, err
}

// bookingChanged reads an SIU about a county booking. The resident has agreed to no other time or doctor, so a booking
// that the hospital moves needs rebooking.
func bookingChanged(r protocol.Reader, m *hl7.Message, event string, id care.ID) ([]deed, error) {
	a, _, err := care.Read(r, appointment.AppointmentKind, id)
	start := startOf(m)
	doctor := care.ID(lines(m.First("AIP").Text(3)))
	otherTime := start.IsZero() && event == "S13" || movedTo(start, &a)
	switch {
	case err != nil, event == "S26":
		return nil, err
	case scheduleEvents[event] == appointment.ScheduleReturned:
		return cancelBooking(id, &a), nil
	case event == "S12" && a.State != appointment.Requested: // the echo of our booking
	case otherTime, event != "S12" && doctor != "" && doctor != a.Doctor:
		moved := appointment.DisplaceInput{Appointment: id, Cause: appointment.CauseHospital}
		return []deed{{"appointment.displace", moved, "not-open"}}, nil
	case a.State == appointment.Requested && confirmed(m):
		return []deed{{name: appointment.HospitalAccept, input: appointment.ByAppointment{Appointment: id}}}, nil
	}
	return nil, nil
}

// movedTo reports a time outside the appointment's period.
func movedTo(start time.Time, a *appointment.Appointment) bool {
	return !start.IsZero() && (start.Before(a.Start) || !start.Before(a.End))
}

// cancelBooking tells the resident and takes the slot out of the pool, because the hospital may have cancelled the
// clinic itself.
func cancelBooking(id care.ID, a *appointment.Appointment) []deed {
	if !a.Holding() && !a.Live() && a.Cause != appointment.CauseHospitalCancelled {
		return nil // the echo of our own cancellation
	}
	displace := appointment.DisplaceInput{Appointment: id, Cause: appointment.CauseHospitalCancelled}
	out := []deed{{"appointment.displace", displace, "not-open"}}
	if a.Slot != "" && a.Turn > 0 { // a request has no turn, and its slot may be somebody else's
		out = append(out, deed{hospitalSold, appointment.BySlot{Slot: a.Slot}, noSlot})
	}
	return out
}

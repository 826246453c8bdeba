package workday

import (
	"context"
	"fmt"
	"time"

	"xiangyi/cmd/sandbox/clinic"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/visits/appointment"
)

const (
	// visitsPerBooking is how many visits go with one booking at the county hospital.
	visitsPerBooking = 20
	// plannedDays have a clinic session. Sessions open at most two weeks ahead.
	plannedDays = 12
	// bookedDoctor is the county doctor whose pages are timed.
	bookedDoctor care.ID = "d01"
)

// bookedDepartment accepts requests for a free slot by itself.
var bookedDepartment = appointment.DepartmentInput{Org: "c1", Code: "03.01", Name: "呼吸内科", Form: "internal", Prompt: true}

// openSessions gives bookedDoctor a session on each afternoon, so that no run depends on the day of the week.
func (f *founder) openSessions(founded time.Time) error {
	scheduler := actor("s01", care.Scheduler)
	if _, err := f.do(scheduler, "appointment.set-department", bookedDepartment); err != nil {
		return err
	}
	for day := 1; day <= plannedDays; day++ {
		_, err := f.do(scheduler, "appointment.open", appointment.OpenInput{
			Doctor:     bookedDoctor,
			Department: appointment.DepartmentID(bookedDepartment.Org, bookedDepartment.Code),
			Date:       founded.AddDate(0, 0, day).Format(time.DateOnly),
			From:       "14:00",
			To:         "17:00",
			Minutes:    10,
			Places:     2,
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// sessionOn is bookedDoctor's on the day of a time.
func sessionOn(t time.Time) care.ID {
	year, month, day := t.In(care.Zone).Date()
	return appointment.SessionID(bookedDoctor, time.Date(year, month, day, 14, 0, 0, 0, care.Zone), bookedDepartment.Org)
}

// book requests the next slot of today's session. Once that is full, the request waits for the scheduler.
func (c *County) book(ctx context.Context, s *station, p clinic.Patient) error {
	in := appointment.RequestInput{Person: p.ID, Session: sessionOn(c.now())}
	var slots []care.Found[appointment.Slot]
	err := s.db.View(ctx, func(r protocol.Reader) (err error) {
		q := appointment.SlotsBySession.For(in.Session)
		slots, err = care.All(r, appointment.SlotKind, q)
		return err
	})
	if err != nil {
		return fmt.Errorf("read the slots at %s: %w", s.Site, err)
	}
	if n := int(c.bookedToday.Add(1)) - 1; n < len(slots) {
		in.Slot = slots[n].Ref.ID
	}
	return s.request(ctx, in)
}

// request has the village doctor ask for an appointment. A patient who comes twice in a day keeps the first.
func (s *station) request(ctx context.Context, in appointment.RequestInput) error {
	raw, err := protocol.Encode(in)
	if err != nil {
		return fmt.Errorf("encode a booking: %w", err)
	}
	_, err = s.Engine.Do(ctx, care.Request{Actor: s.Doctor, Name: "appointment.request", Input: raw})
	if refusal, refused := protocol.AsRefusal(err); refused && refusal.Code == "already-booked" {
		return nil
	}
	if err != nil {
		return fmt.Errorf("request an appointment at %s: %w", s.Site, err)
	}
	return nil
}

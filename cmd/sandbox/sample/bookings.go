package sample

import (
	"slices"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/visits/appointment"
)

// pastClinic opens tomorrow's clinic at the township centre, fills it, and has the doctor see those who come.
func (h *history) pastClinic(n int) {
	county, date := h.county.site, h.now.Add(day).Format(time.DateOnly)
	session := h.do(county, scheduler, "appointment.open", appointment.OpenInput{
		Doctor: township.ID, Department: "c2-02", Date: date, From: "09:00", To: "10:20", Minutes: 20, Places: 1,
	})
	call := func() {
		h.do(county, verified(township), "appointment.call", form{"session": session, "previous": "seen"})
	}
	for i, slot := range find(h, county, appointment.SlotKind, appointment.SlotsBySession.Where(string(session))) {
		p, start := h.residents[(n+i*47)%population], slot.Value.Start.In(care.Zone)
		id := h.do(county, p.Actor, "appointment.book", appointment.Booking{Person: p.ID, Slot: slot.Ref.ID})
		if i == 0 {
			h.at(start.Add(2*time.Hour), func() { h.do(county, township, "appointment.end", form{"session": session}) })
		}
		if i == 0 || h.chance(90) {
			h.at(start.Add(-8*time.Minute), func() {
				h.do(county, p.Actor, "appointment.checkin", form{"appointment": id})
				h.after(8, 22, call)
			})
		}
	}
}

// upcomingBookings sells some of the slots that each station holds in the weekly timetable.
func (h *history) upcomingBookings() {
	for n, s := range h.stations {
		patients := append(h.others(func(p *resident) bool { return p.home == s })[:5], h.residents[n*(featured-1)])
		free := find(h, s.site, appointment.SlotKind, appointment.SlotsByHolder.Where(string(s.name), string(appointment.SlotFree)))
		// The patients are adults without a complaint that would suit those departments.
		free = slices.DeleteFunc(free, func(f care.Found[appointment.Slot]) bool { return isSpecialty(f.Value.Department) })
		for i, slot := range free {
			if len(patients) > 0 && i%2 == 0 && slot.Value.Start.After(h.end.Add(2*time.Hour)) {
				h.do(s.site, patients[0].Actor, "appointment.book", appointment.Booking{Person: patients[0].ID, Slot: slot.Ref.ID})
				patients = patients[1:]
			}
		}
	}
}

package scripted

import (
	"path"
	"slices"
	"strings"
	"time"

	"xiangyi/cmd/internal/democlock"
	"xiangyi/cmd/sandbox/formclient"
	"xiangyi/cmd/sandbox/peer/hospital"
)

// Pages of the booking service.
const (
	SlotPath    = "/appointment/slot/"
	RequestPath = "/appointment/request/"
	SessionPath = "/appointment/session/"
)

// RequestWords is how pages and slips speak of what is not booked but asked for.
const RequestWords = "申请"

// TellHospital steers the simulated hospital.
func (s *Script) TellHospital(route string, body any) {
	s.Tell(s.County.Plan.Hospital.Admin, route, body)
}

// KeptSlots are those that the hospital keeps for the county. It leaves out the next three hours, since stations stop
// selling a session before it begins.
func (s *Script) KeptSlots() map[string]bool {
	kept := map[string]bool{}
	for _, slot := range Ask[[]hospital.Slot](s, s.County.Plan.Hospital.Admin, "/slots") {
		if slot.Kept && slot.Start.After(democlock.Now().Add(3*time.Hour)) {
			kept[string(slot.ID)] = true
		}
	}
	return kept
}

// Booked waits until the hospital holds each booking exactly once.
func (s *Script) Booked(ids ...string) {
	s.Eventually(func() {
		count := map[string]int{}
		for _, b := range Ask[[]hospital.Booking](s, s.County.Plan.Hospital.Admin, "/bookings") {
			if !b.Cancelled {
				count[string(b.Placer)]++
			}
		}
		for _, id := range ids {
			Expect("times that the hospital holds "+id, count[id], 1)
		}
	})
}

// Sessions lists those on a department's page, the last day first. A day with several has a page of its own.
func (u *User) Sessions(department string) (ids []string) {
	for _, day := range u.All(department, "/appointment/") {
		links := []formclient.Link{day}
		if strings.HasPrefix(day.Href, department+"/") {
			links = u.All(day.Href, SessionPath)
		}
		for _, l := range links {
			if id, ok := strings.CutPrefix(l.Href, SessionPath); ok {
				ids = append(ids, id)
			}
		}
	}
	slices.Reverse(ids)
	return ids
}

// Slots lists those on a session's page, by whether this site sells them itself.
func (u *User) Slots(page string) (here, elsewhere []string) {
	for _, l := range u.All(page, "/appointment/") {
		address, _, _ := strings.Cut(l.Href, "?")
		switch dir, id := path.Split(address); {
		case dir == RequestPath, dir == SlotPath && strings.Contains(l.Text, RequestWords):
			elsewhere = append(elsewhere, id)
		case dir == SlotPath:
			here = append(here, id)
		}
	}
	return here, elsewhere
}

package appointment

import (
	"fmt"
	"testing"
	"time"

	"xiangyi/protocol/care"
)

func TestOpenBookingsAreLimitedForEachPatient(t *testing.T) {
	c := newCounty(t)
	var sessions []care.ID
	for i := range openBookings.Most + 1 {
		in := clinic()
		in.Date = fmt.Sprintf("2030-01-%02d", 8+i/2)
		if i%2 == 1 {
			in.From, in.To = "14:30", "15:10"
		}
		sessions = append(sessions, c.office.Do(planner, "appointment.open", in).About.ID)
	}
	var first care.ID
	for i, session := range sessions[1:] {
		clock := []string{"1430", "0830"}[i%2]
		first = c.office.Do(resident(1), "appointment.book", Booking{Slot: slotAt(session, clock)}).About.ID
	}
	more := Booking{Slot: slotAt(sessions[0], "0830")}
	c.office.Refused("too-many", resident(1), "appointment.book", more)
	c.office.Refused("too-many", resident(1), "appointment.request", RequestInput{Slot: more.Slot})

	relative := c.office.MayActFor("p01", "p02", care.ErrandBooking)
	c.office.Do(relative, "appointment.book", Booking{Slot: slotAt(sessions[0], "0840")})
	byStaff := c.office.Do(planner, "appointment.book", Booking{Person: "p01", Slot: more.Slot}).About.ID
	for _, id := range []care.ID{first, byStaff} {
		c.office.Do(resident(1), "appointment.cancel", map[string]any{"appointment": id, "reason": "家里有事"})
	}
	c.office.Do(resident(1), "appointment.book", more)
}

func TestBookingAndCancellingIsLimitedADay(t *testing.T) {
	c, session := opened(t, clinic())
	booking := Booking{Slot: slotAt(session, "0830")}
	for range dailyBookings.Most {
		id := c.office.Do(resident(1), "appointment.book", booking).About.ID
		c.office.Do(resident(1), "appointment.cancel", map[string]any{"appointment": id, "reason": "家里有事"})
	}
	c.office.Refused("too-many", resident(1), "appointment.book", booking)
	c.Advance(24*time.Hour + time.Second)
	c.office.Do(resident(1), "appointment.book", booking)
}

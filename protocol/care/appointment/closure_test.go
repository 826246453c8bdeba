package appointment

import (
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

func TestClosingTheAccountCancelsBookings(t *testing.T) {
	c, session := opened(t, clinic())
	leaves := c.office.Do(planner, "appointment.book", Booking{Person: resident(1).ID, Slot: slotAt(session, "0830")}).About.ID
	c.Settle()
	order := protocol.Order{Actor: resident(1), Action: "privacy.leave", Purpose: care.ForRights, Subject: resident(1).ID}
	must(c.office.Model.Do(t.Context(), order, func(protocol.Tx) error { return nil }))
	c.Settle()
	if got := visit(c.office, leaves).State; got != Cancelled {
		t.Errorf("the appointment is %s", got)
	}
}

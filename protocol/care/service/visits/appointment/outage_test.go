package appointment

import (
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

func TestABookingOfAnOfflineStationIsChangedInTheCounty(t *testing.T) {
	for action, want := range map[protocol.ActionName]State{
		"appointment.cancel": Cancelled, "appointment.reschedule": Rescheduled, "appointment.checkin": CheckedIn,
	} {
		c, session, mine := lentOut(t)
		id := c.v01.Do(resident(1), "appointment.book", Booking{Slot: mine}).About.ID
		c.Settle()
		c.v01.Cut()
		c.Advance(hours(7, 30).Sub(c.Now()))
		in := map[string]any{"appointment": id}
		if want == Rescheduled {
			in["slot"] = slotAt(session, "0830")
		}
		c.office.Do(resident(1), action, in)
		c.v01.Restore()
		c.Settle()
		if got, open := visit(c.v01, id).State, tasks(c.office, "open"); got != want || len(open) > 0 {
			t.Errorf("%s: %s with tasks %v", action, got, open)
		}
	}
}

func expectSides(t *testing.T, c *county, reason string) {
	t.Helper()
	c.office.Look(func(r protocol.Reader) error {
		tt := care.TaskTypesOf([]care.Service{Service()})[reason]
		task := must(tt.List(r, ""))[0]
		if sides := must(tt.Sides(care.NewLook(r, care.Actor{}), task.Ref.ID, task.Value)); len(sides) != 2 || sides[0].Site == sides[1].Site {
			t.Errorf("sides %+v, want one of each site", sides)
		}
		return nil
	})
}

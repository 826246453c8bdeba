package appointment

import (
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/operations/conflict"
	"xiangyi/protocol/care/service/operations/stations"
)

func TestAClosedStationGivesBackWhatItHolds(t *testing.T) {
	roster := []care.Service{setup(), Service(), stations.Service()}
	c := countyOf(t, append(roster, conflict.Service(roster)))
	session := c.office.Do(planner, "appointment.open", clinic()).About.ID
	c.office.Do(planner, "appointment.grant", GrantInput{Session: session, Site: "v01", Count: 2})
	c.office.Do(planner, "appointment.open-numbers", NumbersInput{session, 10})
	c.office.Do(planner, "appointment.grant-numbers", GrantInput{Session: session, Site: "v01", Count: 4})
	c.Settle()
	c.v01.Cut()
	c.v01.Do(resident(1), "appointment.book", Booking{Slot: slotAt(session, "0840")})

	operator := care.Actor{ID: "o01", Role: care.Operator, Terminal: "portal"}
	c.office.Do(operator, stations.Retire, stations.Ending{Site: "v01", Reason: "村站合并"})
	c.Settle()
	held := map[protocol.Site]int{}
	for _, clock := range []string{"0830", "0840", "0850", "0900"} {
		held[slot(c.office, slotAt(session, clock)).Holder]++
	}
	c.office.Look(func(r protocol.Reader) error {
		all, err := numbersOf(r, session)
		for _, n := range all {
			held[n.Value.Holder]++
		}
		return err
	})
	if held["v01"] != 0 || held[protocol.County] != 6 {
		t.Errorf("holders of four slots and two ranges: %v", held)
	}
	c.office.Refused("site-closed", planner, "appointment.grant", GrantInput{Session: session, Site: "v01", Count: 1})
	c.office.Refused("site-closed", planner, "appointment.grant-numbers", GrantInput{Session: session, Site: "v01", Count: 1})

	c.office.Do(planner, "appointment.book", Booking{Person: "p02", Slot: slotAt(session, "0840")})
	c.v01.Restore()
	c.Settle() // the sale that it made before it heard comes late, and somebody rebooks
	if open := tasks(c.office, "open"); open["rebook"] != 1 {
		t.Errorf("tasks: %v", open)
	}
}

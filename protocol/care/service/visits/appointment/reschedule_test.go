package appointment

import (
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care/caretest"
)

func TestAMoveToTheCountysSlotKeepsTheOldBookingUntilGranted(t *testing.T) {
	for meanwhile, want := range map[string][2]State{
		"nothing": {Rescheduled, Booked}, "sold": {Booked, Declined}, "cancelled": {Cancelled, Declined},
		"stopped": {Displaced, Declined}, "withdrawn": {Booked, Cancelled},
	} {
		t.Run(meanwhile, func(t *testing.T) {
			c, session, lent := withoutPromptAnswers(t)
			me, wished := resident(1), slotAt(session, "0830")
			old := c.v01.Do(me, book.Name, Booking{Slot: lent}).About.ID
			c.Settle()
			if got := caretest.Show[Times](c.v01, me, chooseSlot.Name, ChooseInput{Session: session, Move: old}); len(got.List.Items) != 3 {
				t.Errorf("offered %+v", got.List.Items)
			}
			c.v01.Cut()
			in := requestInput{RequestInput{Slot: wished, Direct: true}, old}
			c.v01.Refused("not-yours", resident(2), request.Name, in)
			c.v01.Refused("not-yours", village, request.Name, requestInput{RequestInput{Person: "p02", Slot: wished}, old})
			moved := c.v01.Do(me, request.Name, in).About.ID
			if visit(c.v01, old).State != Booked {
				t.Fatal("the old booking ended before the answer")
			}
			switch meanwhile {
			case "sold":
				c.office.Do(resident(2), book.Name, Booking{Slot: wished})
			case "cancelled":
				c.office.Do(me, cancel.Name, CancelInput{Appointment: old})
			case "withdrawn":
				c.v01.Do(me, cancel.Name, CancelInput{Appointment: moved})
			case "stopped":
				c.office.Do(planner, "appointment.stop", map[string]any{"session": session, "reason": "医生外出"})
			}
			c.v01.Restore()
			c.Settle()
			if got := [2]State{visit(c.v01, old).State, visit(c.v01, moved).State}; got != want {
				t.Errorf("old and new are %v, want %v", got, want)
			}
			granted := want[1] == Booked
			if (slot(c.office, wished).Appointment == moved) != granted || granted && slot(c.office, lent).State != SlotFree {
				t.Errorf("slots: %+v, %+v", slot(c.office, wished), slot(c.office, lent))
			}
			c.v01.Look(func(r protocol.Reader) error {
				fee, err := charge(r, moved)
				if (fee.About.ID == old) != granted {
					t.Errorf("the fee is that of %s", fee.About.ID)
				}
				return err
			})
		})
	}
}

func TestAGrantedMoveOutlastsAnOfflineWithdrawal(t *testing.T) {
	c, session, lent := withoutPromptAnswers(t)
	me, given := resident(1), slotAt(session, "0830")
	old := c.v01.Do(me, book.Name, Booking{Slot: lent}).About.ID
	moved := c.v01.Do(me, request.Name, requestInput{RequestInput{Slot: given}, old}).About.ID
	c.Settle()
	c.v01.Cut()
	c.office.Do(planner, accept.Name, AcceptInput{moved, given})
	c.v01.Do(me, cancel.Name, CancelInput{Appointment: moved})
	c.v01.Restore()
	c.Settle()
	for _, site := range []*caretest.Site{c.office, c.v01} {
		if got := visit(site, moved).State; got != Booked || slot(site, given).Appointment != moved {
			t.Errorf("the new booking is %s, and its slot %+v", got, slot(site, given))
		}
		if got := notices(site, "p01"); got["rescheduled"] != 1 || got["cancelled"] != 0 {
			t.Errorf("notices: %v", got)
		}
	}
}

package appointment

import (
	"slices"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/visits/payment"
)

func TestPaymentFollowsARescheduledBooking(t *testing.T) {
	roster := []care.Service{setup(), Service()}
	c := countyOf(t, append(roster, payment.Service(roster)))
	session := c.office.Do(planner, "appointment.open", clinic()).About.ID
	c.Settle()
	prompt := func(id care.ID) *billing.PayPrompt {
		c.Settle()
		return caretest.Show[One](c.v01, resident(1), "appointment.one", ByAppointment{id}).Pay
	}
	first := c.office.Do(resident(1), "appointment.book", Booking{Slot: slotAt(session, "0830")}).About
	if p := prompt(first.ID); p != nil {
		t.Fatalf("payment is offline, but the page says %+v", p)
	}
	c.office.Seed(care.ItemRef(billing.PaymentItem), "", &care.Item{State: care.ItemOnline})
	c.v01.Do(village, "payment.cash", payment.Cash{Order: care.OrderID(first), Shown: prompt(first.ID).Due})
	c.Settle()
	second := first.ID
	for clock, who := range map[string]care.Actor{"0840": resident(1), "0850": planner} {
		c.Advance(time.Minute)
		second = c.office.Do(who, "appointment.reschedule", RescheduleInput{second, slotAt(session, clock)}).About.ID
		notice := caretest.Show[Notices](c.office, resident(1), "appointment.notices", Paged{}).List.Items[0]
		if !strings.Contains(notice.Text, "挂号费5.00 元（已缴）。") {
			t.Errorf("moved by a %s, the notice says %q", who.Role, notice.Text)
		}
	}
	if p := prompt(second); p.State != billing.OrderPaid || p.Paid != 500 {
		t.Errorf("after rescheduling: %+v", p)
	}
	slipSays := func(want string) {
		t.Helper()
		c.v01.Look(func(r protocol.Reader) error {
			slip, err := SlipOf(r, second)
			if !slices.Contains(slip.Facts, [2]string{"缴费", want}) {
				t.Errorf("the slip says %v, want %s", slip.Facts, want)
			}
			return err
		})
	}
	slipSays("已缴 5.00 元")
	c.v01.Do(resident(1), "appointment.cancel", CancelInput{Appointment: second})
	if p := prompt(second); p.State != billing.OrderRefunding {
		t.Errorf("after cancelling: %+v", p)
	}
	slipSays("打印时还在退 5.00 元")
}

func TestConcurrentReschedulesLeaveTheLaterBooking(t *testing.T) {
	for _, stationFirst := range []bool{true, false} {
		roster := []care.Service{setup(), Service()}
		c := countyOf(t, append(roster, payment.Service(roster)))
		nextDay := clinic()
		nextDay.Date = hours(8, 30).AddDate(0, 0, 1).Format(time.DateOnly)
		session := c.office.Do(planner, "appointment.open", clinic()).About.ID
		other := c.office.Do(planner, "appointment.open", nextDay).About.ID
		c.office.Do(planner, "appointment.grant", GrantInput{Session: session, Site: "v01", Count: 2})
		c.office.Seed(care.ItemRef(billing.PaymentItem), "", &care.Item{State: care.ItemOnline})
		booked := c.office.Do(resident(1), "appointment.book", Booking{Slot: slotAt(session, "0830")}).About
		c.Settle()
		c.v01.Do(village, "payment.cash", payment.Cash{Order: care.OrderID(booked), Shown: 500})
		c.Settle()

		c.v01.Cut()
		move := func(atStation bool) care.ID {
			c.Advance(time.Minute)
			site, slot := c.office, slotAt(other, "0830")
			if atStation {
				site, slot = c.v01, slotAt(session, "0840")
			}
			return site.Do(resident(1), "appointment.reschedule", RescheduleInput{booked.ID, slot}).About.ID
		}
		earlier, later := move(stationFirst), move(!stationFirst)
		c.v01.Restore()
		expect := func(id care.ID, want billing.OrderState) {
			t.Helper()
			c.Settle()
			got := caretest.Show[One](c.v01, resident(1), "appointment.one", ByAppointment{id}).Pay
			if got == nil || got.State != want {
				t.Errorf("station first %v: %+v, want %s", stationFirst, got, want)
			}
		}
		expect(earlier, billing.OrderRefunding)
		expect(later, billing.OrderUnpaid)
		for _, site := range []*caretest.Site{c.office, c.v01} {
			states := map[care.ID]State{}
			for _, v := range caretest.Show[Mine](site, resident(1), "appointment.mine", Paged{}).List.Items {
				states[v.ID] = v.State
			}
			if len(states) != 3 || states[booked.ID] != Rescheduled || states[earlier] != Cancelled || states[later] != Booked {
				t.Errorf("station first %v: %v", stationFirst, states)
			}
		}
	}
}

func TestOneBookingIsRescheduledOnceAtASite(t *testing.T) {
	c := countyOf(t, []care.Service{setup(), Service()})
	session := c.office.Do(planner, "appointment.open", clinic()).About.ID
	booked := c.office.Do(resident(1), "appointment.book", Booking{Slot: slotAt(session, "0830")}).About.ID
	c.office.Do(resident(2), "appointment.book", Booking{Slot: slotAt(session, "0840")})

	// Without move= in its address, the other times would be offered as a second booking.
	lost := c.office.Refused("slot-gone", resident(1), "appointment.reschedule", RescheduleInput{booked, slotAt(session, "0840")})
	if want := "/appointment/session/" + string(session) + "?move=" + string(booked); lost.Next != want {
		t.Errorf("a taken slot leads to %q, want %q", lost.Next, want)
	}

	c.office.Do(resident(1), "appointment.reschedule", RescheduleInput{booked, slotAt(session, "0850")})
	c.office.Refused("already-moved", resident(1), "appointment.reschedule", RescheduleInput{booked, slotAt(session, "0900")})
	c.office.ShowRefused("already-moved", resident(1), "appointment.offer", OfferInput{Slot: slotAt(session, "0900"), Move: booked})
}

func TestConcurrentReschedulesWithinOneClinicKeepOneSlot(t *testing.T) {
	for _, stationFirst := range []bool{true, false} {
		c := countyOf(t, []care.Service{setup(), Service()})
		session := c.office.Do(planner, "appointment.open", clinic()).About.ID
		c.office.Do(planner, "appointment.grant", GrantInput{Session: session, Site: "v01", Count: 2})
		c.Settle()
		var atStation, inCounty []care.ID
		for _, clock := range []string{"0830", "0840", "0850", "0900"} {
			if id := slotAt(session, clock); slot(c.office, id).Holder == "v01" {
				atStation = append(atStation, id)
			} else {
				inCounty = append(inCounty, id)
			}
		}
		booked := c.office.Do(resident(1), "appointment.book", Booking{Slot: inCounty[0]}).About.ID
		c.Settle()
		c.v01.Cut()
		move := func(station bool) care.ID {
			c.Advance(time.Minute)
			site, to := c.office, inCounty[1]
			if station {
				site, to = c.v01, atStation[0]
			}
			return site.Do(resident(1), "appointment.reschedule", RescheduleInput{booked, to}).About.ID
		}
		earlier, later := move(stationFirst), move(!stationFirst)
		c.v01.Restore()
		c.Settle()
		for _, site := range []*caretest.Site{c.office, c.v01} {
			kept, dropped := visit(site, later), visit(site, earlier)
			if kept.State != Booked || dropped.State != Cancelled {
				t.Errorf("station first %v: the later is %s, the earlier %s", stationFirst, kept.State, dropped.State)
			}
		}
		for _, id := range []care.ID{booked, earlier, later} {
			if holder := slot(c.office, visit(c.office, id).Slot).Appointment; (holder != "") != (id == later) {
				t.Errorf("station first %v: the slot of %s is held by %q", stationFirst, id, holder)
			}
		}
		if open := tasks(c.office, "open"); len(open) > 0 {
			t.Errorf("station first %v: the scheduler has %v", stationFirst, open)
		}
		c.office.Refused("already-booked", resident(1), "appointment.book", Booking{Slot: inCounty[0]})
	}
}

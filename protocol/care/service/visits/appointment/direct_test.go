package appointment

import (
	"strings"
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/screen"
)

// withoutPromptAnswers is a clinic with two slots at v01 whose department leaves requests to a scheduler.
func withoutPromptAnswers(t *testing.T) (c *county, session, lent care.ID) {
	c, session, lent = lentOut(t)
	c.office.Do(planner, "appointment.set-department", DepartmentInput{Org: "c2", Code: "02", Name: "全科医疗科"})
	c.Settle()
	return c, session, lent
}

func TestOnlyAnOnlineStationOffersTheCountysSlotsForBooking(t *testing.T) {
	c, session, lent := withoutPromptAnswers(t)
	for _, tc := range []struct {
		site   *caretest.Site
		state  screen.SyncState
		slot   care.ID
		offer  Offer
		direct bool
	}{
		{c.v01, screen.SyncDelivered, slotAt(session, "0830"), OfferBook, true},
		{c.v01, screen.SyncSending, slotAt(session, "0830"), OfferBook, true},
		{c.v01, screen.SyncWaiting, slotAt(session, "0830"), OfferAsk, false},
		{c.v01, screen.SyncAttention, slotAt(session, "0830"), OfferAsk, false},
		{c.v01, screen.SyncDelivered, lent, OfferBook, false},
		{c.v02, screen.SyncDelivered, lent, OfferNone, false},
		{c.office, screen.SyncDelivered, lent, OfferNone, false},
	} {
		var on screen.Page
		on.Freshness.Sync.State = tc.state
		var listed Offer
		for _, row := range caretest.Show[Times](tc.site, resident(1), chooseSlot.Name, ChooseInput{Session: session}).List.Cut(on).Items {
			if strings.HasSuffix(row.Href, string(tc.slot)) {
				listed = row.Offer
			}
		}
		direct := caretest.Show[OfferPage](tc.site, resident(1), offer.Name, OfferInput{Slot: tc.slot}).Direct(on)
		if listed != tc.offer || direct != tc.direct {
			t.Errorf("%s while %s: listed as %q, direct %v", tc.slot, tc.state, listed, direct)
		}
	}
}

func TestOfTwoDirectRequestsForASlotOneIsBookedAndOneDeclined(t *testing.T) {
	c, session, _ := withoutPromptAnswers(t)
	wished := slotAt(session, "0830")
	c.v01.Cut()
	c.v02.Cut()
	b, done := newBrowser(t), "/appointment/done/{appointment}"
	first := c.v01.Do(resident(1), request.Name, RequestInput{Slot: wished, Direct: true}).About.ID
	second := c.v02.Do(resident(2), request.Name, RequestInput{Slot: wished, Direct: true}).About.ID
	wants(t, "unanswered", b.open(c.v01, care.Kiosk, resident(1), done, ByAppointment{first}), "正在向医院确认", "请不要前往")
	c.v01.Restore()
	c.Settle()
	c.v02.Restore()
	c.Settle()
	if s := slot(c.office, wished); s.Appointment != first || visit(c.v01, first).State != Booked {
		t.Errorf("the slot is %+v", s)
	}
	if got := notices(c.v01, "p01"); got["booked"] != 1 || len(got) != 1 {
		t.Errorf("notices %v", got)
	}
	wants(t, "booked", b.open(c.v01, care.Kiosk, resident(1), done, ByAppointment{first}), "已预约", "提前 15 分钟")
	wants(t, "declined", b.open(c.v02, care.Kiosk, resident(2), done, ByAppointment{second}),
		"这个号没有约上", "/appointment/session/"+string(session))
}

func TestOtherRequestsStillWaitForAScheduler(t *testing.T) {
	c, session, lent := withoutPromptAnswers(t)
	released := c.v01.Do(resident(1), request.Name, RequestInput{Slot: slotAt(session, "0830")}).About.ID
	atStation := c.v02.Do(resident(2), request.Name, RequestInput{Slot: lent, Direct: true}).About.ID
	c.Settle()
	for _, id := range []care.ID{released, atStation} {
		if a := visit(c.office, id); a.State != Requested || a.Direct {
			t.Errorf("%+v", a)
		}
	}
}

func TestAnEmptyOutboxDoesNotMakeACutOffStationOnline(t *testing.T) {
	c, session, _ := withoutPromptAnswers(t)
	var on screen.Page
	on.Freshness.Sync = screen.Sync{State: screen.SyncDelivered, Network: screen.NetworkAdvice("silent")}
	if caretest.Show[OfferPage](c.v01, resident(1), offer.Name, OfferInput{Slot: slotAt(session, "0830")}).Direct(on) {
		t.Error("the county's slot is offered as a booking")
	}
}

func TestResultPageGivesNoDirectionsForAVisitThatIsOff(t *testing.T) {
	c, session, _ := withoutPromptAnswers(t)
	cancelled := c.v01.Do(resident(1), request.Name, RequestInput{Slot: slotAt(session, "0830"), Direct: true}).About.ID
	declined := c.v01.Do(resident(2), request.Name, RequestInput{Session: session}).About.ID
	c.Settle()
	c.v01.Do(resident(1), "appointment.cancel", CancelInput{Appointment: cancelled})
	c.office.Do(planner, decline.Name, DeclineInput{declined, "号已约满"})
	c.Settle()
	b := newBrowser(t)
	for who, id := range map[int]care.ID{1: cancelled, 2: declined} {
		page := b.open(c.v01, care.Kiosk, resident(who), "/appointment/done/{appointment}", ByAppointment{id})
		if strings.Contains(page, "提前 15 分钟") {
			t.Errorf("a %s appointment says when to check in", visit(c.v01, id).State)
		}
	}
}

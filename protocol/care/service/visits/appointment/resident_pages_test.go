package appointment

import (
	"strings"
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/screen"
)

func TestLiveRegionNamesACancellation(t *testing.T) {
	c, _, free := lentOut(t)
	b, me := newBrowser(t), resident(1)
	id := c.v01.Do(me, "appointment.book", Booking{Slot: free}).About.ID
	c.v01.Do(me, "appointment.cancel", map[string]any{"appointment": id})
	for _, path := range []string{"/appointment/mine/{appointment}", "/appointment/done/{appointment}"} {
		_, live, _ := strings.Cut(b.open(c.v01, care.Kiosk, me, path, ByAppointment{id}), `<div id="live"`)
		live, _, _ = strings.Cut(live, "</div>")
		wants(t, path, live, "已取消")
	}
}

func TestDelegateCannotMarkANoticeRead(t *testing.T) {
	c, _, free := lentOut(t)
	b, mother := newBrowser(t), resident(1)
	c.v01.Do(mother, "appointment.book", Booking{Slot: free})
	son := c.v01.MayActFor(resident(2).ID, mother.ID, care.ErrandBooking)
	guardian := c.v01.MayActFor(resident(3).ID, mother.ID, care.ErrandWhole)
	for who, want := range map[*care.Actor]bool{&mother: true, &guardian: true, &son: false} {
		page := b.open(c.v01, care.Kiosk, *who, "/appointment/notices", Paged{})
		if got := strings.Contains(page, "/do/appointment.read"); got != want {
			t.Errorf("%s is offered the button: %v, want %v", who.ID, got, want)
		}
	}
	notice := ReadInput{caretest.Show[Notices](c.v01, son, "appointment.notices", Paged{}).List.Items[0].ID}
	c.v01.Refused("not-asked", son, "appointment.read", notice)
	c.v01.Do(guardian, "appointment.read", notice)
}

func TestACancelledBookingDoesNotReadAsConfirmed(t *testing.T) {
	c, _, free := lentOut(t)
	id := c.v01.Do(resident(1), book.Name, Booking{Slot: free}).About.ID
	c.v01.Do(resident(1), cancel.Name, CancelInput{Appointment: id})
	c.Settle()
	c.office.Do(machine, "setup.delivery", ByAppointment{id})
	if page := caretest.Show[One](c.office, resident(1), one.Name, ByAppointment{id}); page.Level != "医院已知道这个号不用了" {
		t.Error(page.Level)
	}
}

func TestTheProposalIsTheEarliestSureTime(t *testing.T) {
	c, session, _ := withoutPromptAnswers(t)
	page := caretest.Show[OfferPage](c.v01, resident(1), offer.Name, proposalInput{Department: medicine})
	var on screen.Chrome
	on.Freshness.Sync.State = screen.SyncWaiting
	if got := page.On(on); got.Offer != OfferBook {
		t.Errorf("offline: %+v", got)
	}
	on.Freshness.Sync.State = screen.SyncDelivered
	if got := page.On(on).Slot; got != slotAt(session, "0830") {
		t.Errorf("online: %s", got)
	}
	c.v01.ShowRefused("no-proposal", resident(1), offer.Name, proposalInput{Doctor: "d01"})
}

func TestNoneOfTheseKeepsAnEarlierYesAndSkipsNothingRequired(t *testing.T) {
	c, _, free := lentOut(t)
	id := c.v01.Do(resident(1), book.Name, Booking{Slot: free}).About.ID
	c.v01.Do(resident(1), answer.Name, AnswerInput{id, "chest", "yes"})
	c.v01.Do(resident(1), answer.Name, answerInput{AnswerInput{Appointment: id}, []string{"chest", "breath"}})
	c.v01.Refused("answer-wrong", resident(1), answer.Name, answerInput{AnswerInput{Appointment: id}, []string{"main"}})
	if caretest.Show[FormPage](c.v01, resident(1), formPage.Name, FormPageInput{Appointment: id}).Emergency == nil {
		t.Error("the emergency is gone")
	}
}

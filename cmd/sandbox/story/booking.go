package story

import (
	"fmt"
	"regexp"
	"slices"
	"time"

	"xiangyi/cmd/sandbox/formclient"
	"xiangyi/cmd/sandbox/scripted"
)

// A session needs so many slots that can be sold at A, and elsewhere.
const (
	enoughHere  = 2
	enoughThere = 4
)

// How pages and slips say how safe a booking is.
const (
	savedWords     = "已保存在本站"
	confirmedWords = "医院已确认"
)

// schedules waits until station A offers a session whose slots the hospital keeps for the county, with slots in A's own
// custody and others.
func (t *tale) schedules() string {
	t.Poll(time.Second, t.chooseSession)
	return fmt.Sprintf("%s: %d slots in A's custody, %d elsewhere", t.session, len(t.offers), len(t.elsewhere))
}

// chooseSession looks through the kiosk's departments and days, as somebody does who wants any doctor.
func (t *tale) chooseSession() {
	const departments = "/appointment/departments"
	kiosk, kept := t.A.Screen(), t.KeptSlots()
	if len(kept) == 0 {
		scripted.Failf("the hospital keeps no slot for the county yet")
	}
	for _, department := range kiosk.All(departments, departments+"/") {
		for _, session := range kiosk.Sessions(department.Href) {
			here, there := kiosk.Slots(scripted.SessionPath + session)
			allKept := !slices.ContainsFunc(slices.Concat(here, there), func(slot string) bool { return !kept[slot] })
			if allKept && len(here) >= enoughHere && len(there) >= enoughThere {
				t.session, t.offers, t.elsewhere = session, here, there
				return
			}
		}
	}
	scripted.Failf("no session has %d slots at A and %d elsewhere that the hospital keeps", enoughHere, enoughThere)
}

// bookOffline books at the kiosk while the line is down, and reads the slip.
func (t *tale) bookOffline() string {
	kiosk, before := t.villager.AtKiosk(), len(t.A.Slips())
	p := kiosk.Press(scripted.SlotPath+t.offers[0], "appointment.book", nil)
	t.booking = p.IDUnder("/appointment/done/")
	p.Expect(savedWords)
	slip := t.A.AwaitSlip(before, savedWords)
	if t.number = bookingNumber(p.Page, slip.Text); t.number == "" {
		scripted.Failf("the slip and the page do not show one and the same number")
	}
	return fmt.Sprintf("number %s; slip %d says %s", t.number, slip.Number, savedWords)
}

var (
	numberOnPage = regexp.MustCompile(`尾号\s*(\d+)`)
	numberOnSlip = regexp.MustCompile(`\w+-\d{6}-(\d+)`)
)

// bookingNumber is the last part of the slip's booking number, or empty if the page shows another.
func bookingNumber(p *formclient.Page, slip string) string {
	shown, printed := numberOnPage.FindStringSubmatch(p.Text), numberOnSlip.FindStringSubmatch(slip)
	if shown == nil || printed == nil || shown[1] != printed[1] {
		return ""
	}
	return shown[1]
}

// sellMeanwhile sells in the portal what the county holds, and finds that what A holds cannot be sold there.
func (t *tale) sellMeanwhile() string {
	scheduler := t.Staff("scheduler")
	// The other station holds some of the other slots; what is left is the county's.
	t.elsewhere, _ = scheduler.Slots(scripted.SessionPath + t.session + "?person=" + t.farOne.ID)
	if len(t.elsewhere) < enoughThere {
		scripted.Failf("the portal has only %d slots of the session to sell", len(t.elsewhere))
	}
	t.sell(t.farOne, t.elsewhere[0])
	t.sell(t.farTwo, t.elsewhere[1])
	for _, taken := range t.offers[:enoughHere] {
		if scheduler.Open(scripted.SlotPath + taken + "?person=" + t.youngster.ID).Accepted().Offers("appointment.book") {
			scripted.Failf("the portal would sell slot %s, which A holds", taken)
		}
	}
	return fmt.Sprintf("sold %d of the same session; A's slots are not for sale in the portal", len(t.sold))
}

// sell books a slot in the portal for somebody.
func (t *tale) sell(who *scripted.Resident, slot string) {
	p := t.Staff("scheduler").Press(t.inPortal(scripted.SlotPath+slot+"?person="+who.ID), "appointment.book", nil)
	t.sold = append(t.sold, p.IDUnder("/appointment/done/"))
}

// refused presses for a slot that A does not hold, as a page would that is older than its slot, and follows the offer to
// request it.
func (t *tale) refused() string {
	kiosk, foreign := t.neighbour.PresentCard(), t.elsewhere[3]
	f := kiosk.Open(scripted.SlotPath + t.offers[1]).Form("appointment.book")
	refusal := kiosk.Submit(f, fields{"slot": foreign}).Refused()
	before := len(t.A.Slips())
	p := kiosk.Press(refusal.Link(scripted.RequestPath+foreign), "appointment.request", nil)
	p.Lacks("预约成功")
	p.Expect(scripted.RequestWords)
	t.A.AwaitSlip(before, scripted.RequestWords)
	return refusal.Short()
}

package story

import (
	"fmt"
	"time"

	"xiangyi/cmd/sandbox/scripted"
)

// The times within which a reading must be seen.
const (
	kioskLimit  = time.Second
	portalLimit = 2 * time.Second
)

// heldWords is how a page says that the county holds something.
const heldWords = "已收到"

// bloodPressure presses start at the kiosk, lets the instrument measure, and looks at both screens.
func (t *tale) bloodPressure() string {
	doctor, kiosk := t.Staff("county1"), t.villager.AtKiosk()
	chart := openReadings(doctor, t.villager)
	wait, began := t.A.StartMeasuring(), time.Now()
	t.A.Measure()
	seenAfter := func(u *scripted.User, address string) time.Duration {
		t.Poll(20*time.Millisecond, func() { u.Open(address).Expect(scripted.Systolic, scripted.Diastolic) })
		return time.Since(began)
	}
	onKiosk := seenAfter(kiosk, wait)
	inPortal := seenAfter(doctor, chart)
	if onKiosk > kioskLimit || inPortal > portalLimit {
		scripted.Failf("too late: on the kiosk after %.2f s, in the portal after %.2f s", onKiosk.Seconds(), inPortal.Seconds())
	}
	kiosk.Sees(wait, heldWords)
	return fmt.Sprintf("kiosk %.2f s, portal %.2f s; the kiosk says: %s", onKiosk.Seconds(), inPortal.Seconds(), heldWords)
}

// openReadings has a county doctor, to whom nobody sent the resident, say why they look. It returns the page's address.
func openReadings(doctor *scripted.User, of *scripted.Resident) string {
	doctor.Press("/privacy/tie/"+of.ID, "privacy.tie", fields{"why": "村医请我看血压"})
	return "/exam/person/" + of.ID
}

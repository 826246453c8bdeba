package appointment

import (
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
)

// What a visit costs is said before somebody agrees to it, on each way there and without a line, and is what the hospital
// publishes, not what was once typed into a schedule.
func TestABookingSaysWhatItCostsBeforeAndAfter(t *testing.T) {
	c := newCounty(t)
	c.office.Do(machine, "setup.prices", charges{"SL-01": 500, "SL-02": 1250})
	session := c.office.Do(planner, "appointment.open", clinic()).About.ID // with a typed fee of 5 yuan
	c.office.Do(planner, "appointment.grant", GrantInput{Session: session, Site: "v01", Count: 2})
	c.Settle()
	c.v01.Cut()
	mine := slotAt(session, "0840")
	b, me := newBrowser(t), resident(1)
	for page, html := range map[string]string{
		"kiosk: doctors": b.open(c.v01, care.Kiosk, me, "/appointment/departments/{department}/{date}", ChooseInput{Department: medicine, Date: monday}),
		"kiosk: times":   b.open(c.v01, care.Kiosk, me, "/appointment/session/{session}", ChooseInput{Session: session}),
		"kiosk: check":   b.open(c.v01, care.Kiosk, me, "/appointment/slot/{slot}", OfferInput{Slot: mine}),
		"desk: check":    b.open(c.v01, care.Desk, village, "/appointment/slot/{slot}", OfferInput{Slot: mine, Person: me.ID}),
		"portal: check":  b.open(c.office, care.Portal, planner, "/appointment/slot/{slot}", OfferInput{Slot: slotAt(session, "0830"), Person: me.ID}),
	} {
		wants(t, page, html, "12.50 元")
	}
	id := c.v01.Do(me, "appointment.book", Booking{Slot: mine}).About.ID
	if got := slipFact(t, c.v01, id, "挂号费"); got != "12.50 元（1月7日标准）" {
		t.Errorf("the slip says %q", got)
	}
	if note := caretest.Show[Notices](c.v01, me, "appointment.notices", Paged{}).List.Items[0].Text; !strings.Contains(note, "挂号费12.50 元") {
		t.Errorf("the message says %q", note)
	}
}

func TestWhereNobodySaidWhatAVisitCostsNoPageSaysANumber(t *testing.T) {
	in := clinic()
	in.Fee = ""
	c, session := opened(t, in)
	b, me := newBrowser(t), resident(1)
	page := b.open(c.office, care.Portal, planner, "/appointment/slot/{slot}", OfferInput{Slot: slotAt(session, "0830"), Person: me.ID})
	wants(t, "check", page, "以医院当日公布为准")
	if strings.Contains(page, "0.00") {
		t.Error("nobody said that the visit is free")
	}
	id := c.office.Do(planner, "appointment.book", Booking{Person: me.ID, Slot: slotAt(session, "0830")}).About.ID
	if got := slipFact(t, c.office, id, "挂号费"); got != "以医院当日公布为准" {
		t.Errorf("the slip says %q", got)
	}
}

// The slip keeps what was said. Who would bring too little hears of it the afternoon before, once; a lower price is no news.
func TestWhoWouldBringTooLittleMoneyIsToldTheAfternoonBefore(t *testing.T) {
	c := newCounty(t)
	c.office.Do(machine, "setup.prices", charges{"SL-02": 1000})
	session := c.office.Do(planner, "appointment.open", clinic()).About.ID
	book := func(who int, clock string) care.ID {
		return c.office.Do(planner, "appointment.book", Booking{Person: resident(who).ID, Slot: slotAt(session, clock)}).About.ID
	}
	early := book(1, "0830")
	c.office.Do(machine, "setup.prices", charges{"SL-02": 2000})
	book(2, "0840")
	c.office.Do(machine, "setup.prices", charges{"SL-02": 1500}) // dearer than the first heard, cheaper than the second did
	at := func(day, hour int) {
		c.At(time.Date(2030, 1, day, hour, 0, 0, 0, care.Zone))
		c.Chores()
		c.Chores()
	}
	at(12, 16)
	at(13, 9)
	if n := notices(c.office, "p01")["dearer"]; n != 0 {
		t.Errorf("told %d times before it matters", n)
	}
	at(13, 16)
	if a, b := notices(c.office, "p01")["dearer"], notices(c.office, "p02")["dearer"]; a != 1 || b != 0 {
		t.Errorf("the first was told %d times, want once; the second %d times, want never", a, b)
	}
	if got := slipFact(t, c.office, early, "挂号费"); got != "10.00 元（1月7日标准）" {
		t.Errorf("the slip now says %q", got)
	}
	wants(t, "one", newBrowser(t).open(c.office, care.Portal, planner, "/appointment/mine/{appointment}", ByAppointment{early}), "10.00 元", "现在是 15.00 元")
}

func TestTheDepartmentsOwnPriceGoesBeforeThatOfTheTitle(t *testing.T) {
	c := newCounty(t)
	c.office.Do(machine, "setup.prices", charges{"SL-01": 500, "SL-02": 1250, "ZY-01": 900})
	dep := DepartmentInput{Org: "c2", Code: "02", Name: "全科医疗科", Charge: "zy-02"}
	c.office.Refused("no-such-price", planner, "appointment.set-department", dep)
	dep.Charge = "zy-01"
	c.office.Do(planner, "appointment.set-department", dep)
	s := Session{Org: "c2", Department: medicine, Doctor: "d05"}
	says := func(want care.Fen) {
		t.Helper()
		c.office.Look(func(r protocol.Reader) error {
			fee, err := s.fee(r)
			if fee == nil || *fee != want {
				t.Errorf("a visit costs %v, want %v", fee, want)
			}
			return err
		})
	}
	says(900)
	c.office.Do(machine, "setup.prices", charges{"ZY-01": -1}) // no longer charged
	says(1250)
	s.Doctor = "d99" // whose title nobody knows
	says(500)
}

func slipFact(t *testing.T, s *caretest.Site, id care.ID, name string) string {
	t.Helper()
	var slip Slip
	s.Look(func(r protocol.Reader) (err error) { slip, err = SlipOf(r, id); return err })
	for _, f := range slip.Facts {
		if f[0] == name {
			return f[1]
		}
	}
	return ""
}

package appointment

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/screen"
)

// rostered is a county in which d05 has an undated schedule for Tuesday and Wednesday mornings, open until 21 January.
func rostered(t *testing.T) *county {
	c := newCounty(t)
	for _, weekday := range []int{2, 3} {
		w := Template{Doctor: "d05", Department: medicine, Org: "c2", Weekday: weekday, From: "08:30", To: "09:10", Minutes: 10, Places: 1}
		c.office.Seed(TemplateRef(w.Doctor, weekday, w.From), "", &w)
	}
	c.office.Do(planner, "appointment.plan", nobody{})
	c.Settle()
	return c
}

// mornings is a pattern of d05, with one digit a weekday.
func mornings(first, last, weekdays string) patternInput {
	return patternInput{
		Doctor: "d05", Department: medicine, First: first, Last: last, Minutes: "10", Places: "1",
		AM: shifts{Weekdays: strings.Split(weekdays, ""), From: "08:30", To: "09:10"},
	}
}

func (c *county) preview(in patternInput) patternPage {
	return caretest.Show[patternPage](c.office, planner, "appointment.templates", patternQuery{patternInput: in, Preview: true})
}

func (c *county) save(in patternInput) {
	diff := c.preview(in).Diff
	in.Affected = diff.Cancels + diff.Bookings
	c.office.Do(planner, "appointment.set-pattern", in)
	c.Settle()
}

func (c *county) goTo(date string) {
	c.At(must(onDay(date, "06:00")))
	c.Chores()
	c.Settle()
}

func (c *county) grid(date string, department care.ID, page int) gridPage {
	return caretest.Show[gridPage](c.office, planner, "appointment.week", gridQuery{DayInput{date, department}, "month", page})
}

// wantMonth compares the first row of a month's grid with entries such as "8am:open".
func (c *county) wantMonth(t *testing.T, date, want string) {
	t.Helper()
	var got []string
	for i, cell := range c.grid(date, "", 1).Rows[0].Cells {
		for _, s := range cell {
			got = append(got, fmt.Sprintf("%d%s:%s", i+1, s.Half, s.Style))
		}
	}
	if got := strings.Join(got, " "); got != want {
		t.Errorf("month of %s:\n got %s\nwant %s", date, got, want)
	}
}

func sessionOn(date string) care.ID { return SessionID("d05", must(onDay(date, "08:30")), "c2") }

const january = "8am:open 9am:open 15am:open 16am:open 22am:planned 23am:planned 29am:planned 30am:planned"

func TestNextMonthsPatternOpensNothingBeforeTheHorizonReachesIt(t *testing.T) {
	c := rostered(t)
	c.office.Do(planner, "appointment.holiday", HolidayInput{From: "2030-02-04", To: "2030-02-05", Name: "春节"})
	in := mornings("2030-02-01", "2030-02-14", "13")
	in.PM = shifts{Weekdays: []string{"1"}, From: "14点", To: "15:00"}
	if diff := c.preview(in).Diff; diff.Opens != 2 || diff.Cancels != 1 || diff.Bookings != 0 {
		t.Errorf("preview: %+v", diff)
	}
	c.save(in)
	c.wantMonth(t, "2030-01-01", january)
	after := " 19am:planned 20am:planned 26am:planned 27am:planned" // the undated schedule again
	c.wantMonth(t, "2030-02-01", "4am:holiday 4pm:holiday 6am:planned 11am:planned 11pm:planned 13am:planned"+after)
	if n := freeSlots(c.office, sessionOn("2030-02-06")); n != 0 {
		t.Errorf("%d slots beyond the horizon", n)
	}
	c.goTo("2030-01-28")
	c.wantMonth(t, "2030-02-01", "4am:holiday 4pm:holiday 6am:open 11am:open 11pm:open 13am:planned"+after)
}

func TestPatternDoesWhatItsPreviewSays(t *testing.T) {
	c := rostered(t)
	extra := clinic() // Monday the 14th, outside the roster
	c.office.Do(planner, "appointment.open", extra)
	c.office.Do(planner, "appointment.substitute", SubstituteInput{sessionOn("2030-01-08"), "d06"})
	book := func(person care.ID, clock string) care.ID {
		return c.office.Do(planner, "appointment.book", Booking{Person: person, Slot: slotAt(sessionOn("2030-01-15"), clock)}).About.ID
	}
	first, in := book("p01", "0830"), mornings("2030-01-08", "2030-01-22", "34")
	diff := c.preview(in).Diff
	if diff.Opens != 2 || diff.Cancels != 2 || diff.Bookings != 1 {
		t.Errorf("preview: %+v", diff)
	}
	in.Affected = diff.Cancels + diff.Bookings
	second := book("p02", "0840")
	c.office.Refused("preview-outdated", planner, "appointment.set-pattern", in)
	c.save(in)
	const unchanged = " 17am:open 23am:planned 29am:planned 30am:planned"
	c.wantMonth(t, "2030-01-01", "9am:open 10am:open 14am:open 15am:stopped 16am:open"+unchanged)
	for _, id := range []care.ID{first, second} {
		if state := visit(c.office, id).State; state != Displaced {
			t.Errorf("booking is %s", state)
		}
	}
	c.office.Do(planner, "appointment.stop", StopInput{sessionOn("2030-01-16"), "请假"})
	c.save(mornings("2030-01-15", "2030-01-16", "23")) // undoes the cancellation, and not the leave
	c.wantMonth(t, "2030-01-01", "9am:open 10am:open 14am:open 15am:open 16am:stopped"+unchanged)
	if n := freeSlots(c.office, sessionOn("2030-01-15")); n != 4 {
		t.Errorf("%d free slots after reopening", n)
	}
}

func TestNewHoursSpareOpenSessions(t *testing.T) {
	c := rostered(t)
	in := mornings("2030-01-16", "2030-01-22", "23")
	in.AM.To = "09:30"
	changes := c.preview(in).Diff.changes
	if len(changes) != 2 || changes[0].effect != staysOpen || changes[1].effect != alters {
		t.Fatalf("preview: %+v", changes)
	}
	c.save(in)
	c.goTo("2030-01-09")
	if old, changed := freeSlots(c.office, sessionOn("2030-01-16")), freeSlots(c.office, sessionOn("2030-01-22")); old != 4 || changed != 6 {
		t.Errorf("%d and %d slots", old, changed)
	}
}

func TestPatternKeepsAnotherDepartmentsHalfDays(t *testing.T) {
	c := rostered(t)
	in := mornings("2030-02-01", "", "35")
	in.Department = cardio
	c.save(in)
	c.office.Look(func(r protocol.Reader) error {
		plan, err := readRoster(r)
		for weekday, want := range map[int]care.ID{2: medicine, 3: cardio, 4: "", 5: cardio} {
			if got, _ := plan.shift("d05", "2035-01-01", weekday, "am"); got.Department != want {
				t.Errorf("weekday %d: %q, want %q", weekday, got.Department, want)
			}
		}
		return err
	})
}

func TestLeaveBeyondTheHorizon(t *testing.T) {
	c := rostered(t)
	b, leave, undone := newBrowser(t), sessionOn("2030-01-29"), sessionOn("2030-01-30")
	wants(t, "planned", b.open(c.office, care.Portal, planner, "/appointment/sessions/{session}", SessionInput{leave, "stop"}),
		"未放号", "1月15日", `action="/do/appointment.stop"`)
	c.office.Refused("no-session", planner, "appointment.stop", StopInput{sessionOn("2030-01-31"), "请假"})
	for _, id := range []care.ID{leave, undone} {
		c.office.Do(planner, "appointment.stop", StopInput{id, "请假"})
	}
	c.office.Do(planner, "appointment.reopen", BySession{undone})
	c.save(mornings("2030-01-22", "2030-01-31", "23"))
	c.wantMonth(t, "2030-01-01", strings.Replace(january, "29am:planned", "29am:stopped", 1))
	if _, err := c.v01.Try(resident(1), "appointment.request", RequestInput{Session: undone}); err == nil {
		t.Error("a session beyond the horizon takes requests")
	}
	c.goTo("2030-01-20")
	if stopped, opened := freeSlots(c.office, leave), freeSlots(c.office, undone); stopped != 0 || opened != 4 {
		t.Errorf("%d slots during the leave, %d on the day after", stopped, opened)
	}
	c.office.Do(planner, "appointment.reopen", BySession{leave})
	c.Settle()
	if n := freeSlots(c.office, leave); n != 4 {
		t.Errorf("%d slots after the leave was withdrawn", n)
	}
}

func TestRefusedPatternKeepsWhatWasTyped(t *testing.T) {
	c, b := rostered(t), newBrowser(t)
	for _, tc := range []struct {
		field, typed string
		value        func(*patternInput) *string
	}{
		{"first", "下个月", func(in *patternInput) *string { return &in.First }},
		{"first", "2030-01-06", func(in *patternInput) *string { return &in.First }},
		{"last", "2030-01-31", func(in *patternInput) *string { return &in.Last }},
		{"last", "2031-02-02", func(in *patternInput) *string { return &in.Last }},
		{"am.from", "13:00", func(in *patternInput) *string { return &in.AM.From }},
		{"am.to", "08:00", func(in *patternInput) *string { return &in.AM.To }},
		{"minutes", "1", func(in *patternInput) *string { return &in.Minutes }},
		{"places", "x", func(in *patternInput) *string { return &in.Places }},
		{"am.slots", "0", func(in *patternInput) *string { return &in.AM.Slots }},
		{"am.slots", "14", func(in *patternInput) *string { return &in.AM.Slots }}, // under 3 of the 40 minutes each
		{"am.slots", "61", func(in *patternInput) *string { return &in.AM.Slots }},
	} {
		in := mornings("2030-02-01", "2030-02-28", "4")
		*tc.value(&in) = tc.typed
		refusal := c.preview(in).refusal
		if refusal == nil || refusal.Field != tc.field {
			t.Fatalf("%s %q: %v", tc.field, tc.typed, refusal)
		}
		c.office.Refused(refusal.Code, planner, "appointment.set-pattern", in)
		page := b.render(b.page(care.Portal, "/appointment/templates"), care.Portal, c.preview(in), "", false)
		wants(t, tc.field, page, `name="`+tc.field+`" value="`+tc.typed+`"`, `value="4" checked`, `id="e-`+tc.field+`"`)
	}
}

func TestGridListsEveryDoctorOnce(t *testing.T) {
	c := newCounty(t)
	const doctors = 150 // over 1,000 schedules, the size of an unlimited scan
	for n := range doctors {
		for weekday := 1; weekday <= 7; weekday++ {
			w := Template{Doctor: care.ID(fmt.Sprintf("x%03d", n)), Department: either(n < 10, cardio, medicine), Org: "c2",
				Weekday: weekday, From: "08:00", To: "09:00", Minutes: 10, Places: 1}
			c.office.Seed(TemplateRef(w.Doctor, weekday, w.From), "", &w)
		}
	}
	first := c.grid("2030-02-01", "", 1)
	var names []string
	for page := 1; page <= first.Pager.Pages; page++ {
		for _, row := range c.grid("2030-02-01", "", page).Rows {
			names = append(names, row.Doctor)
		}
	}
	const unrostered = 4
	if n := len(slices.Compact(slices.Sorted(slices.Values(names)))); n != doctors+unrostered || n != len(names) {
		t.Errorf("%d rows of %d doctors", len(names), n)
	}
	if len(first.Days) != 28 || first.Days[27].Sessions != doctors {
		t.Errorf("days: %v", first.Days)
	}
	if n := len(c.grid("2030-02-01", cardio, 1).Rows); n != 10 {
		t.Errorf("%d doctors in one department", n)
	}
}

func TestGridMarksSessionsAfterCredentialsExpire(t *testing.T) {
	c := rostered(t)
	c.office.Do(machine, "setup.trained", care.Paper{Until: c.Now().Add(17 * 24 * time.Hour).Format(time.DateOnly)})
	c.wantMonth(t, "2030-01-01", strings.Replace(january, "29am:planned 30am:planned", "29am:blocked 30am:blocked", 1))
}

func TestADepartedDoctorsPatternsRest(t *testing.T) {
	c := newCounty(t)
	c.save(mornings("2030-02-01", "2030-02-07", "1"))
	for _, left := range []bool{true, false} {
		c.office.Seed(care.StaffKind.Ref("d05"), "", &care.StaffMember{Suspended: left, Left: left})
		c.wantMonth(t, "2030-02-01", either(left, "", "4am:planned"))
	}
}

func TestASessionLeadsBackToItsGrid(t *testing.T) {
	c, session := rostered(t), sessionOn("2030-01-15")
	const query = "?date=2030-01-01&department=" + string(medicine) + "&span=month"
	here := "/appointment/sessions/" + string(session) + query
	grid := c.grid("2030-01-01", medicine, 1)
	if got := grid.Rows[0].Cells[14][0].Href; got != here {
		t.Errorf("the grid links to %s", got)
	}
	p := caretest.Show[SessionPage](c.office, planner, "appointment.session", sessionQuery{SessionInput{session, "stop"}, grid.Query})
	if p.back != rosterPath+query || p.Forms[0].Next != here {
		t.Errorf("back to %s, and after stopping to %s", p.back, p.Forms[0].Next)
	}
	p = caretest.Show[SessionPage](c.office, planner, "appointment.session", SessionInput{Session: session})
	if !strings.Contains(p.back, "date=2030-01-15") {
		t.Errorf("without a grid, back to %s", p.back)
	}
}

func TestGridOmitsWhatAPatternRemovedUnbooked(t *testing.T) {
	c := rostered(t)
	c.office.Do(planner, "appointment.book", Booking{Person: "p01", Slot: slotAt(sessionOn("2030-01-15"), "0830")})
	c.office.Do(planner, "appointment.stop", StopInput{sessionOn("2030-01-09"), "请假"})
	c.save(mornings("2030-01-08", "2030-01-31", "4"))
	c.wantMonth(t, "2030-01-01", "9am:stopped 10am:open 15am:stopped 17am:open 24am:planned 31am:planned")
}

func TestStaffPagesOfAStoppedSession(t *testing.T) {
	c, b, session := rostered(t), newBrowser(t), sessionOn("2030-01-15")
	id := c.office.Do(planner, "appointment.book", Booking{Person: "p01", Slot: slotAt(session, "0830")}).About.ID
	c.office.Do(planner, "appointment.stop", StopInput{session, "外出开会"})
	c.Settle()
	for _, page := range []string{
		b.open(c.office, care.Portal, planner, "/appointment/sessions/{session}", SessionInput{Session: session}),
		b.open(c.office, care.Portal, planner, "/appointment/mine/{appointment}", ByAppointment{id}),
	} {
		wants(t, "stopped", page, "外出开会")
		for _, unwanted := range []string{"/appointment/queue/", "空号", "抱歉"} {
			if strings.Contains(page, unwanted) {
				t.Errorf("%q is shown", unwanted)
			}
		}
	}
}

func TestThePreviewCountsEachSessionsSlots(t *testing.T) {
	c := rostered(t)
	in := mornings("2030-03-01", "2030-03-31", "1")
	in.Minutes, in.Places = "15", "3" // two whole slots fit 40 minutes
	sixSlots := func(row screen.Row) bool { return row.Cells[5].Text == "6" }
	if got := c.preview(in).Table.Rows; !slices.ContainsFunc(got, sixSlots) {
		t.Errorf("no session has six slots: %+v", got)
	}
}

func TestThePatternFormStartsFromTheWeekOnScreen(t *testing.T) {
	w := newCounty(t)
	w.At(time.Date(2030, 1, 16, 9, 0, 0, 0, care.Zone)) // a Wednesday
	for shown, want := range map[[2]string]string{
		{"week", "2030-01-23"}:  "2030-01-21 2030-01-27",
		{"week", "2030-01-14"}:  "2030-01-16 2030-01-20",
		{"week", "2030-01-08"}:  "2030-02-01 2030-02-28",
		{"month", "2030-03-05"}: "2030-03-01 2030-03-31",
	} {
		in := patternQuery{Span: shown[0], Date: shown[1]}
		in.Doctor = "d01"
		w.County().Look(in.prefill)
		if got := in.First + " " + in.Last; got != want {
			t.Errorf("%v offers %s, want %s", shown, got, want)
		}
	}
}

func TestOnASundayThePatternFormOffersTheComingWeek(t *testing.T) {
	w := newCounty(t)
	w.At(time.Date(2030, 1, 20, 9, 0, 0, 0, care.Zone))
	in := patternQuery{Span: "week", Date: "2030-01-14"}
	in.Doctor = "d01"
	w.County().Look(in.prefill)
	if in.First != "2030-01-20" || in.Last != "2030-01-27" {
		t.Errorf("offers %s to %s", in.First, in.Last)
	}
}

func TestSavingAPatternReturnsToTheSpanThatItCameFrom(t *testing.T) {
	c := rostered(t)
	for sent, want := range map[string]string{"week": "week", "month": "month", "": "month"} {
		q := patternQuery{patternInput: mornings("2030-02-04", "2030-02-10", "1"), Span: sent, Preview: true}
		p := caretest.Show[patternPage](c.office, planner, "appointment.templates", q)
		if p.Form.Next != rosterPath+"?span="+want+"&date=2030-02-04" || !strings.Contains(p.Edit, "span="+want) {
			t.Errorf("from %q, saving leads to %s and editing to %s", sent, p.Form.Next, p.Edit)
		}
	}
}

func TestAPatternOpensExactlyItsNumberOfSlots(t *testing.T) {
	for _, tc := range []struct {
		slots, places string
		want, minutes int
	}{
		{"20", "1", 20, 9}, // 180 minutes
		{"55", "1", 55, 3},
		{"25", "2", 25, 13}, // 13 periods, the last for one patient
		{"1", "1", 1, 120},
	} {
		c := rostered(t)
		in := mornings("2030-01-10", "", "234")
		in.AM.To, in.AM.Slots, in.Places = "11:30", tc.slots, tc.places
		if got := c.preview(in).Table.Rows[0].Cells[5].Text; got != tc.slots {
			t.Errorf("%s slots are previewed as %s", tc.slots, got)
		}
		c.save(in)
		thursday, again := sessionOn("2030-01-10"), patternQuery{patternInput: patternInput{Doctor: "d05"}}
		var s Session
		c.office.Look(func(r protocol.Reader) (err error) {
			s, err = readSession(r, thursday)
			return err
		})
		if n := freeSlots(c.office, thursday); n != tc.want || s.Turns != tc.want || s.Minutes != tc.minutes {
			t.Errorf("%+v: %d slots and %d turns of %d minutes", tc, n, s.Turns, s.Minutes)
		}
		if c.office.Look(again.prefill); again.AM.Slots != tc.slots {
			t.Errorf("after %s slots, the next pattern starts with %q", tc.slots, again.AM.Slots)
		}
	}
}

func TestAPatternKeepsTheFeeOfTheWeeklyScheduleUnlessOneIsListed(t *testing.T) {
	const unknown = -1
	for name, tc := range map[string]struct {
		typed  []care.Fen // for Tuesday and Wednesday mornings
		ended  bool
		listed charges
		want   []care.Fen // on Tuesday, Wednesday and Thursday, unless adding Thursday is refused
	}{
		"one fee":     {typed: []care.Fen{800, 800}, want: []care.Fen{800, 800, 800}},
		"ended":       {typed: []care.Fen{800, 800}, ended: true, want: []care.Fen{800, 800, 800}},
		"two fees":    {typed: []care.Fen{800, 2000}, want: []care.Fen{800, 2000}},
		"two, listed": {typed: []care.Fen{800, 2000}, listed: charges{"SL-02": 1250}, want: []care.Fen{1250, 1250, 1250}},
		"listed":      {typed: []care.Fen{800, 800}, listed: charges{"SL-02": 1250}, want: []care.Fen{1250, 1250, 1250}},
		"elsewhere":   {want: []care.Fen{unknown, unknown, unknown}},
	} {
		c := newCounty(t)
		seed := func(department care.ID, weekday int, fee care.Fen) {
			w := Template{Doctor: "d05", Department: department, Org: "c2", Weekday: weekday,
				From: "08:30", To: "09:10", Minutes: 10, Places: 1, Fee: &fee, Ended: tc.ended}
			c.office.Seed(TemplateRef(w.Doctor, weekday, w.From), "", &w)
		}
		seed(cardio, 4, 5000)
		for i, fee := range tc.typed {
			seed(medicine, 2+i, fee)
		}
		if tc.listed != nil {
			c.office.Do(machine, "setup.prices", tc.listed)
		}
		in := mornings("2030-01-08", "2030-01-10", "234")
		if len(tc.want) == 2 {
			c.office.Refused("fee-unclear", planner, "appointment.set-pattern", in)
			if page := c.preview(in); page.Diff != nil || page.refusal == nil {
				t.Errorf("%s: the preview shows %+v in place of the refusal", name, page.Diff)
			}
			in.AM.Weekdays = []string{"2", "3"}
		}
		c.save(in)
		c.office.Do(planner, "appointment.plan", nobody{})
		c.Settle()
		for i, want := range tc.want {
			who, session := resident(i+1).ID, sessionOn(fmt.Sprintf("2030-01-%02d", 8+i))
			id := c.office.Do(planner, "appointment.book", Booking{Person: who, Slot: slotAt(session, "0830")}).About.ID
			if got := *cmp.Or(visit(c.office, id).Fee, new(care.Fen(unknown))); got != want {
				t.Errorf("%s: %s costs %d, want %d", name, session, got, want)
			}
		}
	}
}

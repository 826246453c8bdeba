package identity

import (
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
)

const aDay = 24 * time.Hour

// comesIn signs a member of staff in.
func comesIn(t *testing.T, s *caretest.Site, login string) {
	t.Helper()
	if _, err := ByPassword(t.Context(), s.Engine, "desk", login, firstWord(care.ID(login)), ""); err != nil {
		t.Fatalf("%s: %v", login, err)
	}
}

func closed(s *caretest.Site, id care.ID) (is bool) {
	s.Look(func(r protocol.Reader) error {
		m, _, err := care.Read(r, care.StaffKind, id)
		is = m.Suspended
		return err
	})
	return is
}

// told lists for how many accounts the security officers are warned.
func told(s *caretest.Site) (n int) {
	s.Look(func(r protocol.Reader) error {
		all, err := caretest.Collect[care.Task](r, care.TasksByFor.Where(string(care.Security), "open"))
		for _, f := range all {
			if f.Value.Reason == "unused" {
				n++
			}
		}
		return err
	})
	return n
}

// passes lets days go by; some come in at the end of them, before the county looks who does.
func passes(t *testing.T, w *caretest.World, days time.Duration, some ...string) {
	t.Helper()
	w.Advance(days * aDay)
	for _, login := range some {
		comesIn(t, w.County(), login)
	}
	w.Chores()
}

func TestAnAccountThatNobodyUsesIsClosedAfterAWarning(t *testing.T) {
	CheapSecrets(t)
	w, _, _ := countyWith(t)
	c := w.County()
	passes(t, w, 75, "vd01", "o01", "e01")
	if told(c) != 0 {
		t.Errorf("after 75 days %d are told of", told(c))
	}
	passes(t, w, 1, "vd01", "o01", "e01")
	if told(c) != 1 || closed(c, "d01") {
		t.Errorf("after 76 days %d are told of, closed: %v", told(c), closed(c, "d01"))
	}
	comesIn(t, c, "d01")
	w.Chores()
	if told(c) != 0 {
		t.Error("who came back is still told of")
	}
	passes(t, w, 76, "vd01", "o01", "e01")
	passes(t, w, 13, "vd01", "o01", "e01")
	if closed(c, "d01") {
		t.Error("closed after 89 days")
	}
	passes(t, w, 1, "vd01", "o01", "e01")
	if !closed(c, "d01") || closed(c, "vd01") || told(c) != 0 {
		t.Fatalf("after 90 days: closed %v, another %v, told %d", closed(c, "d01"), closed(c, "vd01"), told(c))
	}
	if _, err := ByPassword(t.Context(), c.Engine, "portal", "d01", firstWord("d01"), ""); code(err) != "wrong-password" {
		t.Errorf("a closed account: %v", err)
	}
	departed := func() (e care.Ending) {
		c.Look(func(r protocol.Reader) (err error) { e, err = care.StaffEnding(r, "d01"); return err })
		return e
	}
	if e := departed(); e.Cause != "" {
		t.Errorf("disuse counts as %s, which would cancel the doctor's bookings", e.Cause)
	}
	c.Do(guard, "identity.suspend-staff", Suspension{ID: "d01", Left: true, Reason: "已经离职"})
	if departed().Cause != care.EndedByDeparture {
		t.Error("a recorded departure is no ending")
	}
	c.Do(guard, "identity.suspend-staff", Suspension{ID: "d01", Reason: "进修回来"})
	passes(t, w, 1, "vd01", "o01", "e01")
	if closed(c, "d01") {
		t.Error("who was let in again is closed the next day")
	}
	passes(t, w, 76, "vd01", "o01", "e01")
	c.Refused("role", chief, "identity.keep-staff", LockedStaff{"d01"})
	c.Do(guard, "identity.keep-staff", LockedStaff{"d01"})
	passes(t, w, 60, "vd01", "o01", "e01")
	if closed(c, "d01") || told(c) != 0 {
		t.Error("an account that was kept is closed")
	}
}

func TestAClockThatJumpsAheadClosesNobody(t *testing.T) {
	w, _, _ := countyWith(t)
	w.Advance(400 * aDay)
	for range 3 {
		w.Chores()
		w.Advance(time.Minute)
	}
	if c := w.County(); closed(c, "d01") || told(c) == 0 {
		t.Errorf("closed at once: %v; told of: %d", closed(c, "d01"), told(c))
	}
}

func TestTheLastWhoAdministersStays(t *testing.T) {
	CheapSecrets(t)
	w, _, _ := countyWith(t)
	c := w.County()
	c.Do(chief, "identity.enrol-staff", &Enrolment{ID: "o02", Name: "韦运维", Organisation: "c1", Login: "o02", Secret: secret(firstWord("o02"))})
	c.Do(guard, "identity.assign-roles", Rights{"o02", []string{"operator"}})
	passes(t, w, 80)
	passes(t, w, 40)
	for id, want := range map[care.ID]bool{"o01": false, "o02": false, "e01": false, "d01": true} {
		if closed(c, id) != want {
			t.Errorf("%s is closed: %v", id, closed(c, id))
		}
	}
	passes(t, w, 1, "o01")
	passes(t, w, 14, "o01")
	if closed(c, "o01") || !closed(c, "o02") {
		t.Error("with one operator at work the other's account stays open")
	}
}

func TestAccountsThatNobodyShouldHaveAreListed(t *testing.T) {
	w, v01, v02 := countyWith(t)
	c := w.County()
	for _, login := range []string{"d01", "o01", "e01", "vd01"} {
		comesIn(t, c, login)
	}
	list := func() map[string]string {
		out := map[string]string{}
		for _, row := range caretest.Show[Orphans](c, guard, "identity.orphans", nil).Table.Rows {
			words := ""
			for _, cell := range row.Cells[2:] {
				if cell.Mark != nil {
					words += cell.Mark.Text + "。"
				}
			}
			out[row.Cells[0].Text] = words
		}
		return out
	}
	if got := list(); len(got) != 0 {
		t.Errorf("nothing is wrong, and listed are %v", got)
	}
	c.Do(chief, "identity.enrol-staff", &Enrolment{ID: "d09", Name: "韦小妹", Organisation: "c1", Login: "d09", Secret: secret(firstWord("d09"))})
	e := newcomer()
	e.ID, e.Login, e.Sites = "vd02", "vd02", []string{"v01", "v02"}
	c.Do(chief, "identity.enrol-staff", &e)
	c.Do(guard, "identity.assign-roles", Rights{"vd02", []string{"doctor"}})
	w.Settle()
	for _, s := range []*caretest.Site{v01, v02} { // in two villages within ten minutes
		if _, err := ByPassword(t.Context(), s.Engine, "desk", "vd02", "Begin-here-2030", ""); err != nil {
			t.Fatal(err)
		}
		w.Advance(10 * time.Minute)
	}
	w.Settle()
	got := list()
	if len(got) != 2 || got["d09"] != "从来没有登录过。" || got["vd02"] != "半小时内在两个站点登录过。" {
		t.Errorf("listed are %v", got)
	}
}

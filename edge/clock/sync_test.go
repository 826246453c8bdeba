package clock_test

import (
	"testing"
	"time"

	"xiangyi/edge/clock"
)

func TestStationTime(t *testing.T) {
	const day, year = 24 * time.Hour, 365 * 24 * time.Hour
	// Each step is an hour after the one before. Clocks and results are offsets from the true time.
	type step struct {
		clock   time.Duration
		online  bool
		suspect bool
		uses    time.Duration
	}
	for _, tt := range []struct {
		name        string
		lastTrusted time.Duration
		steps       []step
	}{
		{"off for a week", -7 * day, []step{{0, false, false, 0}, {-day, false, true, 0}}},
		{"a dead battery", -day, []step{{-14 * year, false, true, -day}, {-14 * year, true, true, 0}, {0, false, false, 0}}},
		{"starts a year ahead", -day, []step{{year, false, true, -day}, {year, true, true, 0}, {0, true, false, 0}}},
		{"starts three days ahead", -day, []step{{3 * day, false, false, 3 * day}, {3 * day, true, true, 0}, {3 * day, false, true, 0}}},
		{"wrote or heard a future time", year, []step{{0, false, true, year}, {0, true, false, 0}, {0, false, false, 0}}},
		{"set a year ahead offline", 0, []step{{0, true, false, 0}, {year, false, true, 0}, {0, false, false, 0}}},
		{"suspended overnight offline", 0, []step{{0, true, false, 0}, {12 * time.Hour, false, true, 12 * time.Hour}}},
	} {
		d := desk{off: tt.steps[0].clock}
		w := d.watch()
		w.Was(began.Add(tt.lastTrusted))
		for i, s := range tt.steps {
			d.passed, d.off = d.passed+time.Hour, s.clock
			if s.online {
				w.Sync(d.truth())
			}
			if uses, suspect := w.Now().Sub(d.truth()), w.State().Suspect; uses != s.uses || suspect != s.suspect {
				t.Errorf("%s, step %d: uses %v, suspect %v; want %v, %v", tt.name, i, uses, suspect, s.uses, s.suspect)
			}
		}
	}
}

func TestALongGapWaitsForConfirmation(t *testing.T) {
	const day = 24 * time.Hour
	start := func(off, gap time.Duration) (*desk, *clock.Watch) {
		d := &desk{off: off}
		w := d.watch()
		w.Was(began.Add(-gap))
		return d, w
	}
	if _, w := start(0, 3*day); w.State().Unconfirmed {
		t.Error("a weekend needs a confirmation")
	}
	for name, confirm := range map[string]func(*desk, *clock.Watch){
		"the county": func(d *desk, w *clock.Watch) { w.Sync(d.truth()) },
		"staff":      func(d *desk, w *clock.Watch) { w.Confirm(d.truth()) },
	} {
		for _, off := range []time.Duration{0, 30 * day} {
			d, w := start(off, 4*day)
			if s := w.State(); !s.Unconfirmed || s.Suspect {
				t.Errorf("off by %v: %+v", off, s)
			}
			if w.Confirm(began.Add(-5*day)) || w.Confirm(began.Add(200*day)) {
				t.Error("an impossible date was taken")
			}
			confirm(d, w)
			d.passed += time.Hour
			if s := w.State(); s.Unconfirmed || s.Suspect != (off != 0) || !w.Now().Equal(d.truth()) {
				t.Errorf("off by %v and confirmed by %s: %+v at %v", off, name, s, w.Now())
			}
		}
	}
}

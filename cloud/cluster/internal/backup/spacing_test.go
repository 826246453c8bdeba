package backup

import (
	"testing"
	"time"

	"xiangyi/cloud/ledger"
	"xiangyi/cloud/nodeapi"
)

func TestWhenAFullBackupIsDue(t *testing.T) {
	const gib = 1 << 30
	now := time.Now()
	for name, tt := range map[string]struct {
		every, since, age time.Duration
		size, grown       int64
		want              bool
	}{
		"small, after a day":          {day, time.Minute, day, gib, 0, true},
		"small, earlier":              {day, time.Minute, day - 1, gib, gib, false},
		"large, little growth":        {day, time.Minute, 27 * day, 100 * gib, 9 * gib, false},
		"large, a tenth":              {day, time.Minute, 2 * day, 100 * gib, 10 * gib, true},
		"large, a tenth within hours": {day, time.Minute, day - 1, 100 * gib, 50 * gib, false},
		"large, after 28 days":        {day, time.Minute, 28 * day, 100 * gib, 0, true},
		"large, weekly":               {week, time.Minute, 28 * day, 100 * gib, 0, true},
		"large, quarterly":            {90 * day, time.Minute, 89 * day, 100 * gib, 0, false},
		"large, without increments":   {day, 0, day, 100 * gib, 0, true},
	} {
		m := Manager{Config: Config{Every: tt.every, Since: tt.since, Now: func() time.Time { return now }}}
		if got := m.isDue(chain{Whole: now.Add(-tt.age), Size: tt.size, Grown: tt.grown}); got != tt.want {
			t.Errorf("%s: due is %v", name, got)
		}
	}
}

func TestSpacedBackupsAreKeptForUnderFourMonths(t *testing.T) {
	c := newCounty(t)
	open := func() *Manager {
		m := c.manager(c.place)
		m.Large, m.Keep, m.Weekly, m.Monthly = 1, 7, 4, 3
		return m
	}
	c.writeLarge() // so that the increments stay below a tenth
	fulls := map[string]bool{}
	for range 29 {
		m := open() // the note carries the schedule over a restart
		c.must(m.fullIfDue(t.Context()))
		fulls[m.State().Proven] = true
		chains, err := ledger.Chains(t.Context(), c.place, "")
		c.must(err)
		if len(chains) < min(len(fulls), 2) {
			t.Fatalf("day %d: %d are kept", c.days.Load(), len(chains))
		}
		for _, kept := range chains {
			if age := c.now().Sub((&ledger.Chain{Whole: kept.Whole}).Until()); age > 120*day {
				t.Fatalf("day %d: %s is %v old", c.days.Load(), kept.Whole, age)
			}
		}
		c.days.Add(7)
	}
	if len(fulls) != 8 {
		t.Errorf("%d full backups in 28 weeks", len(fulls))
	}
	m := open()
	c.writeLarge()
	c.increment(m)
	c.must(m.fullIfDue(t.Context()))
	if fulls[m.State().Proven] {
		t.Error("none was made when the increments had grown")
	}
}

func TestAFullBackupThatNeverEndsIsReportedAlthoughIncrementsGoOn(t *testing.T) {
	c := newCounty(t)
	m := c.manager(c.place)
	m.Large = 1
	c.write()
	c.must(m.fullIfDue(t.Context()))
	for days, want := range map[int64]string{41: "", 43: nodeapi.BackupOverdue} {
		c.days.Store(days)
		c.increment(m)
		if got := m.State().Fault; got != want {
			t.Errorf("after %d days: %q", days, got)
		}
	}
}

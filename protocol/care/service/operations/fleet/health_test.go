package fleet

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/people/identity"
)

func report100(now time.Time, free uint64, faults ...Problem) Contact {
	return Contact{At: now, Reported: now, Health: &Health{Clock: now, DiskFree: free, DiskTotal: 100, Faults: faults}}
}

func TestSurveyListsTheWorstFirstAndNeverCallsUnknownNormal(t *testing.T) {
	w := caretest.New(t, identity.Service(), Service())
	now := w.Now()
	ahead, stale := report100(now, 50), report100(now.Add(-time.Hour), 50)
	ahead.Health.Clock, stale.At = now.Add(time.Hour), now
	source := func(protocol.Reader) ([]Machine, error) {
		return []Machine{
			{Name: "well", Contact: report100(now, 50)},
			{Name: "planned", Problems: []Problem{NotInstalled}},
			{Name: "released", Contact: Contact{At: now}},
			{Name: "downgraded", Contact: stale},
			{Name: "unmeasured", Contact: Contact{At: now, Reported: now, Health: &Health{Clock: now}}},
			{Name: "newer", Contact: report100(now, 50, "overheated")},
			{Name: "low", Contact: report100(now, 10)},
			{Name: "offline", Contact: report100(now.Add(-10*time.Minute), 50)},
			{Name: "ahead", Contact: ahead},
			{Name: "silent", Contact: report100(now.Add(-3*time.Hour), 50)},
			{Name: "unheard", Since: now.Add(-3 * time.Hour)},
			{Name: "full", Contact: report100(now, 3, Parked)},
			{Name: "n2", Node: true, Contact: report100(now, 50, BackupFailed)},
			{Name: "n3", Node: true, Contact: report100(now.Add(-10*time.Minute), 50)}, // no leader is left to call it down
		}, nil
	}
	var got []string
	w.County().Look(func(r protocol.Reader) error {
		all, err := Survey(r, source)
		for _, m := range all {
			got = append(got, fmt.Sprint(m.Name, " ", m.Severity(), " ", m.Problems))
		}
		return err
	})
	want := []string{
		"n2 3 [backup-failed]", "full 3 [disk-full parked]", "unheard 3 [silent unreported]", "silent 3 [silent]",
		"ahead 3 [clock]", "offline 2 [offline]", "low 2 [disk-low]", "newer 2 [unrecognised]",
		"n3 1 [unreported]",
		"downgraded 1 [unreported]", "released 1 [unreported]", "unmeasured 1 [unreported]", "planned 1 [not-installed]",
		"well 0 []",
	}
	if !slices.Equal(got, want) {
		t.Errorf("got\n%s", strings.Join(got, "\n"))
	}
}

func TestAFailureOpensOneTaskAndFewMessagesAndEndsByItself(t *testing.T) {
	w := caretest.New(t, identity.Service(), Service())
	c := w.County()
	c.Refused("bad-phones", operator, "fleet.set-alerting", AlertingForm{Phones: "1380000", Minutes: 60})
	c.Refused("bad-minutes", operator, "fleet.set-alerting", AlertingForm{Minutes: 1})
	c.Do(operator, "fleet.set-alerting", AlertingForm{Phones: "13800000001，138 0000 0002", Minutes: 60})
	free, reports, nodeDown := map[string]uint64{"v01": 50, "v02": 50}, true, false
	source := func(r protocol.Reader) ([]Machine, error) {
		all := []Machine{{Name: "n2", Node: true, Contact: report100(r.Now(), 50)}}
		if nodeDown {
			all[0].Problems = []Problem{NodeDown}
		}
		for name, percent := range free {
			m := Machine{Name: name, Contact: report100(r.Now(), percent)}
			if !reports {
				m.Contact.Health = nil
			}
			all = append(all, m)
		}
		return all, nil
	}
	var watch Watch
	expect := func(when string, d time.Duration, changes, tasks, messages int) {
		t.Helper()
		before := c.Model.Last()
		for end := w.Now().Add(d); w.Now().Before(end); w.Advance(10 * time.Second) {
			var due []care.Request
			c.Look(func(r protocol.Reader) error {
				all, err := Survey(r, source)
				if err == nil {
					due, err = watch.Due(r, all)
				}
				return err
			})
			c.Run(due...)
		}
		items, err := c.Model.Next(t.Context(), before-1, 1000, nil)
		sent, written := 0, int(c.Model.Last()-before)
		for _, item := range items[1:] {
			for _, write := range item.Change.Writes {
				sent += bit(write.Ref.Kind == care.KindNotice)
			}
		}
		c.Look(func(r protocol.Reader) error {
			open, failed := openAlerts(r)
			if err != nil || written != changes || len(open) != tasks || sent != messages {
				t.Errorf("%s: %d Changes, %d open tasks, %d messages (%v)", when, written, len(open), sent, err)
			}
			return failed
		})
	}
	expect("a healthy hour", time.Hour, 0, 0, 0)
	free["v01"] = 3
	expect("a full disk at first", 50*time.Second, 0, 0, 0)
	expect("a full disk that lasts", 5*time.Minute, 2, 1, 2)
	free["v02"], nodeDown = 3, true
	expect("a second station waits for its message, a node does not", 5*time.Minute, 3, 3, 2)
	watch = Watch{}
	expect("a new leader sends the delayed one", 2*time.Hour, 1, 3, 2)
	reports, nodeDown = false, false
	expect("no report ends no problem", 10*time.Minute, 1, 2, 0)
	reports, free["v01"] = true, 50
	delete(free, "v02")
	expect("one recovers, one is retired", 10*time.Minute, 2, 0, 0)
}

func TestASilentStationsAlertKeepsItsLastContact(t *testing.T) {
	w := caretest.New(t, identity.Service(), Service())
	c, last := w.County(), w.Now()
	silent := []Machine{{Name: "v01", Contact: Contact{At: last}, Problems: []Problem{Silent}}}
	var watch Watch
	for range 3 {
		w.Advance(time.Hour)
		var due []care.Request
		c.Look(func(r protocol.Reader) (err error) {
			due, err = watch.Due(r, silent)
			return err
		})
		c.Run(due...)
	}
	c.Look(func(r protocol.Reader) error {
		open, err := openAlerts(r)
		if since := open[alert{Machine: "v01", Problem: Silent}].Value.Since; !since.Equal(last) {
			t.Errorf("it is silent since %v, want %v", since, last)
		}
		return err
	})
}

package visit_test

import (
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

func TestARecheckGetsItsTaskAfterAnOutageOfAnyLength(t *testing.T) {
	for _, home := range []protocol.Site{"v01", ""} {
		c := newClinic(t)
		c.review(twoWeekRecheck)
		c.Settle()
		site := c.station
		if home == "" {
			site = c.County()
			site.Seed(care.ResidentKind.Ref("p1"), "p1", &care.Person{Name: "王样例"})
			c.Settle()
		}
		c.At(c.Now().Add(1100 * day).Truncate(time.Hour))
		c.Chores()
		c.Chores()
		site.Look(func(r protocol.Reader) error {
			tasks, err := care.TaskType{Reason: "recheck-due", For: care.Clinicians}.List(r, "")
			if len(tasks) != 1 {
				t.Errorf("at home in %q: %d tasks", home, len(tasks))
			} else if named := tasks[0].Value.Staff; named != "" {
				t.Errorf("at home in %q: the task is only for %s", home, named)
			}
			return err
		})
		c.County().Look(func(r protocol.Reader) error {
			scan, err := care.ReadOrNone(r, care.CursorKind, "recheck-scan")
			if !scan.At.Equal(care.Today(r)) {
				t.Errorf("at home in %q: the county's next scan starts at %v", home, scan.At)
			}
			return err
		})
	}
}

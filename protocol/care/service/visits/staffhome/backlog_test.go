package staffhome

import (
	"fmt"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
)

func TestUrgentTaskIsFirstBehindABacklog(t *testing.T) {
	w := caretest.New(t, works(), Service([]care.Service{works()}))
	v02, county := w.Station("v02"), w.County()
	county.Do(care.Machine("setup"), "works.settle", nil)
	for _, c := range []struct {
		site   *caretest.Site
		who    protocol.Actor
		tasks  int
		capped bool
	}{
		{v02, doctor, 2000, false},
		{county, doctor, 2000, false},
		{county, physician, maxRoutine + 1, true},
	} {
		open := func(id string, now bool) {
			task := care.Task{For: c.who.Role, Site: "v02", Words: id, Now: now}
			c.site.Do(care.Machine("setup"), "works.open", opened{c.who.ID + care.ID(id), task})
		}
		for n := range c.tasks {
			open(fmt.Sprint("routine-", n), false)
		}
		w.Advance(time.Minute)
		open("urgent", true)

		tasks := caretest.Show[*Page](c.site, c.who, "today.waiting", nil).Tasks
		if first := tasks.Rows[0].Cells[0].Text; first != "urgent" || tasks.Capped != c.capped {
			t.Errorf("%s behind %d tasks: first is %q, capped %v", c.who.Role, c.tasks, first, tasks.Capped)
		}
		if listed := min(c.tasks, maxRoutine) + 1; tasks.Pager.Pages != (listed+rowsShown-1)/rowsShown {
			t.Errorf("%s: %d pages for %d tasks", c.who.Role, tasks.Pager.Pages, listed)
		}
	}
}

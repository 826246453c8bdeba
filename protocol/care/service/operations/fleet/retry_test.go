package fleet

import (
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care/caretest"
)

func TestARetryGivesOnlyTheFailedStationANewOrder(t *testing.T) {
	f := newTrial(t, 3)
	f.approve("1.5.0")
	f.pass(f.canary())
	for range 3 {
		f.pass(f.ordered("1.5.0")...)
		f.survey(1, time.Minute)
	}
	f.expect("all waves are open", Running, 4)
	order := func(site protocol.Site) (o Order) {
		f.world.Settle()
		f.stations[site].Look(func(r protocol.Reader) (err error) { o, _, err = OrderFor(r, site); return err })
		return o
	}
	again := Resumption{Rollout: current(f.county).id(), Retry: true}
	f.county.Refused("wrong-state", operator, "fleet.resume", again)
	for attempt := 1; attempt <= 2; attempt++ {
		failed := order("v02")
		f.report(Said{Version: "1.4.0", Wanted: "1.5.0", Step: RolledBack}, "v02")
		f.expect("after the failure", Paused, 4)
		row := caretest.Show[WhoPage](f.county, operator, "fleet.who", nil).Rollouts.Rows[0]
		if row.Cells[1].Text != "1.5.0" || row.Cells[6].Buttons[1].Label != "重试退回的站点" {
			t.Errorf("the page shows %+v", row.Cells)
		}
		f.county.Do(operator, "fleet.resume", again)
		if o := order("v02"); o.Rollout == failed.Rollout || o.Release.Version != "1.5.0" || o.Paused || !o.Approved {
			t.Errorf("attempt %d: the failed station has %+v", attempt, o)
		}
		if o := order("v01"); o.Rollout != again.Rollout || o.Paused {
			t.Errorf("attempt %d: another station has %+v", attempt, o)
		}
		f.county.Refused("wrong-state", operator, "fleet.resume", again)
	}
	if next := current(f.county).untried("v01"); next != nil {
		t.Errorf("a retry counts as another architecture: %+v", next)
	}
}

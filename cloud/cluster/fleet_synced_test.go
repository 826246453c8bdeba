package cluster

import (
	"encoding/json"
	"fmt"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/operations/fleet"
	"xiangyi/protocol/care/service/oversight/subscribers"
)

func TestDeliveredBeforeTakesTheEarliestBound(t *testing.T) {
	now := time.Date(2030, 2, 1, 0, 5, 0, 0, time.UTC)
	earlier, later := now.Add(-time.Hour), now.Add(time.Hour)
	for name, c := range map[string]struct {
		report *fleet.Health
		want   time.Time
	}{
		"no report":       {nil, time.Time{}},
		"nothing waits":   {&fleet.Health{Clock: now}, now},
		"a Change waits":  {&fleet.Health{Clock: now, Waiting: 1, Oldest: earlier}, earlier},
		"clock is behind": {&fleet.Health{Clock: earlier}, earlier},
		"clock is ahead":  {&fleet.Health{Clock: later}, now},
	} {
		m := fleet.Machine{Contact: fleet.Contact{At: now, Reported: now, Health: c.report}}
		if got := m.DeliveredBefore(); !got.Equal(c.want) {
			t.Errorf("%s: got %v, want %v", name, got, c.want)
		}
	}
}

func TestUnsyncedNamesStationsBehindThePeriodsEnd(t *testing.T) {
	c := newAgingCounty(t)
	n, now := bareNode(c), c.now()
	n.Sites, n.board = []protocol.Site{"current", "hour-ago", "week-ago", "never"}, newBoard(now)
	for site, at := range map[string]time.Time{"current": now, "hour-ago": now.Add(-time.Hour), "week-ago": now.AddDate(0, 0, -7)} {
		n.board.put(machineID{Name: site}, boardEntry{Contact: fleet.Contact{At: at, Reported: at, Health: &fleet.Health{Clock: at}}})
	}
	daysAgo := func(days int) subscribers.Wanted {
		day := now.In(care.Zone).AddDate(0, 0, -days).Format(time.DateOnly)
		return subscribers.Wanted{From: day, Until: day}
	}
	for period, want := range map[subscribers.Wanted]string{
		daysAgo(10): "[never]",
		daysAgo(3):  "[never week-ago]",
		daysAgo(-1): "[hour-ago never week-ago]",
		{}:          "[hour-ago never week-ago]",
	} {
		if got, err := n.unsynced(t.Context(), period); err != nil || fmt.Sprint(got) != want {
			t.Errorf("%s: %v, %v; want %s", period.From, got, err, want)
		}
	}
}

func TestLedgerMarksShortenAReportedBacklog(t *testing.T) {
	c := newAgingCounty(t)
	n := bareNode(c)
	first, err := c.ledger.Note(t.Context(), protocol.Order{Action: "test.note"}, protocol.Seen, "")
	c.must(err)
	queue := fleet.Queue{Lane: first.Lane, Count: 10, Oldest: c.now().Add(-time.Hour), Incarnation: first.Incarnation, Held: first.Seq}
	report, err := json.Marshal(fleet.Health{Clock: c.now(), Sync: &fleet.Sync{Queues: []fleet.Queue{queue}}})
	c.must(err)
	n.board.hear(machineID{Name: string(first.Site)}, report, c.now())
	c.write()
	c.write()
	c.must(n.readMarks())
	if s := n.lastHeardOf(first.Site).SyncState(c.now()); s.Changes != 8 || c.now().Sub(s.Complete) > time.Minute {
		t.Errorf("%d Changes wait, and it is complete until %v", s.Changes, s.Complete)
	}
}

package store

import (
	"testing"
	"time"

	"xiangyi/protocol"
)

func TestPositionWithoutNewsIsStoredOnceAMinute(t *testing.T) {
	now, commits := noon, 0
	o := stationOptions("")
	o.Disk, o.Inline, o.Now = NewDisk(), true, func() time.Time { return now }
	d := openDB(t, o)
	o.Disk.Fault = func(Write) Outcome { commits++; return Done }
	hear := func(to protocol.Cursor, changes ...protocol.Change) {
		t.Helper()
		now = now.Add(2 * time.Second)
		must(t, d.Absorb(Arrival{From: must2(d.Position()), Position: to, AsOf: to, Changes: changes, Waits: []protocol.Position{}}))
		if at, asOf := must2(d.Position()), must2(d.AsOf()); at != to || asOf != to {
			t.Fatalf("stands at %d as of %d, want %d", at, asOf, to)
		}
	}
	afterCrash := func() protocol.Cursor {
		crashed := o
		crashed.Disk = o.Disk.Copy()
		return must2(openDB(t, crashed).Position())
	}
	const hour = 1800 // answers
	for at := range protocol.Cursor(hour) {
		hear(at + 1)
	}
	if commits != 60 {
		t.Errorf("%d commits in an hour of a busy county, want 60", commits)
	}
	if at := afterCrash(); at >= hour || at < hour-30 {
		t.Errorf("a crash returns to %d of %d", at, hour)
	}
	commits = 0
	for range hour {
		hear(hour)
	}
	if at := afterCrash(); commits != 1 || at != hour {
		t.Errorf("%d commits in an hour of a quiet county, and a crash returns to %d", commits, at)
	}
	hear(hour + 1)
	hear(hour+2, change("county", 1, write("r1", "east")))
	if at := afterCrash(); at != hour+2 {
		t.Errorf("news is stored with position %d, want %d", at, hour+2)
	}
	own := do(t, d, order, putVisit("r2", "east"))
	must(t, d.Absorb(Arrival{From: hour + 2, Position: hour + 3, Held: []Mark{{own.Incarnation, own.Lane, own.Seq}}}))
	if at := afterCrash(); at != hour+3 {
		t.Errorf("a mark is stored with position %d, want %d", at, hour+3)
	}
	hear(hour + 4)
	must(t, d.BeginAnew(t.Context(), Anew{Epoch: 9000, Position: 5}))
	if at := must2(d.Position()); at != 5 {
		t.Errorf("stands at %d in a restored county, want 5", at)
	}
}

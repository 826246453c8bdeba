package store

import (
	"testing"

	"xiangyi/protocol"
)

func onDisk(disk *Disk) Options {
	o := stationOptions("")
	o.Disk, o.Inline = disk, true
	return o
}

func putNew(tx protocol.Tx) error { return putVisit(tx.NewID(), "east")(tx) }

func TestRestoredDiskMintsNewIDsAndNoticesItsLostChanges(t *testing.T) {
	disk := NewDisk()
	d := openDB(t, onDisk(disk))
	do(t, d, order, putNew)
	must(t, d.Close())
	image := disk.Copy()

	original := openDB(t, onDisk(disk))
	lost := do(t, original, order, putNew)
	restored := openDB(t, onDisk(image))
	offline := do(t, restored, order, putNew)
	if lost.Position == offline.Position || lost.About() == offline.About() || restored.Frozen() {
		t.Fatalf("%s and %s, frozen %v", lost.About(), offline.About(), restored.Frozen())
	}

	changes, _, err := original.Journal(protocol.Clinical, 0, 10, 1<<20)
	must(t, err)
	must(t, restored.Absorb(Arrival{Position: 1, Changes: changes[:1]}))
	mustAlarm(t, restored, original.Incarnation(), alarmForked)
	journal, _, err := restored.Journal(protocol.Clinical, 0, 10, 1<<20)
	if last := journal[len(journal)-1]; err != nil || last.Action != actionCopySeen {
		t.Errorf("the county is told %q, %v", last.Action, err)
	}
	must(t, restored.Thaw(t.Context()))
	must(t, restored.Absorb(Arrival{From: 1, Position: 2, Changes: changes[1:]}))
	if restored.Frozen() {
		t.Error("one incarnation of a copy froze custody twice")
	}
}

func TestReplacementStationTakesItsPredecessorForNoCopy(t *testing.T) {
	o := onDisk(NewDisk())
	o.Refill = true
	d := openDB(t, o)
	must(t, d.Absorb(Arrival{Position: 1, Walked: []protocol.Change{change("v01", 1, write("a", "east"))}}))
	must(t, d.Thaw(t.Context()))
	must(t, d.Absorb(Arrival{From: 1, Position: 2, Changes: []protocol.Change{change("v01", 2, write("b", "east"))}}))
	if d.Frozen() {
		t.Error("a late Change of the replaced station froze custody")
	}
}

// acknowledge has the county hold and count all that a station has to send.
func acknowledge(t *testing.T, d *DB) (held []Mark) {
	t.Helper()
	for _, l := range must2(d.Lines()) {
		must(t, d.Receipt(protocol.Receipt{Site: "v01", Incarnation: l.Incarnation, Lane: l.Lane, HighWater: l.Tail, Hash: l.Hash}))
		held = append(held, Mark{l.Incarnation, l.Lane, l.Tail})
	}
	at := must2(d.Position())
	must(t, d.Absorb(Arrival{From: at, Position: at + 1, Held: held}))
	return held
}

func TestRestartsDoNotGrowThePullAndARestoredCountyGetsRetiredJournals(t *testing.T) {
	const starts = 40
	disk := NewDisk()
	var d *DB
	for n := range starts {
		d = openDB(t, onDisk(disk))
		before := d.Last()
		if lines := must2(d.Lines()); len(lines) > 2 || d.Frozen() || int(before) != 2*n {
			t.Fatalf("start %d: %d lines, frozen %v, %d Changes", n, len(lines), d.Frozen(), before)
		}
		do(t, d, order, putNew)
		acknowledge(t, d)
		must(t, d.Close())
	}
	d = openDB(t, onDisk(disk))
	must(t, d.Verify(t.Context()))

	const backedUp = 30
	var kept []Mark
	for _, l := range must2(d.AllLines())[:backedUp] {
		kept = append(kept, Mark{l.Incarnation, l.Lane, l.Tail})
	}
	must(t, d.BeginAnew(t.Context(), Anew{Epoch: 1000, Position: 1, Lanes: kept}))
	lines := must2(d.Lines())
	if len(lines) != starts+1-backedUp || lines[0].Held != 0 {
		t.Errorf("%d lines are to be sent again, the first from %d; want %d from 0", len(lines), lines[0].Held, starts+1-backedUp)
	}
}

func TestUnsentIncarnationsAreNotRetired(t *testing.T) {
	disk := NewDisk()
	for range 5 {
		d := openDB(t, onDisk(disk))
		do(t, d, inLane(protocol.Media), putNew)
		at := must2(d.Position())
		must(t, d.Absorb(Arrival{From: at, Position: at + 1}))
		must(t, d.Close())
	}
	if w := must2(openDB(t, onDisk(disk)).Waiting()); w.Count[protocol.Media] != 5 {
		t.Errorf("waiting %v, want all 5", w.Count)
	}
}

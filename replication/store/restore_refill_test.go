package store

import (
	"slices"
	"testing"
	"time"

	"xiangyi/protocol"
)

// The county burnt down, and came back from a backup. One station still has what another wrote after it; that
// one lost its disk too, and wrote something else under the same name, which came to the county first. Both stand
// everywhere in the end, and the one who knew of the first says so under a name of its own.
func TestANameThatMeansAnotherChangeAfterTheFireHidesNeither(t *testing.T) {
	dir := t.TempDir()
	d := station(t, "v01", dir)
	before := change("v02", 1, write("before", "east"))
	rests := change("v02", 2, write("before", "west", before.Rev(0)))
	must(t, d.Absorb(Arrival{Position: 2, Changes: []protocol.Change{before, rests}}))
	after := change("v02", 1, write("after", "north"))
	after.HLC = protocol.MakeHLC(noon.Add(time.Hour), 0)
	must(t, d.Absorb(Arrival{From: 2, Position: 3, Changes: []protocol.Change{after}}))
	must(t, d.Absorb(Arrival{From: 3, Position: 3, Walked: []protocol.Change{after}})) // a repeat changes nothing
	must(t, d.Close())
	d = station(t, "v01", dir)
	must(t, d.Verify(t.Context()))
	if d.Frozen() {
		t.Error("what was journaled again is not witnessed")
	}
	must(t, d.Snapshot(t.Context(), func(s *Snapshot) error {
		mustFind(t, s, "north", "after")
		mustFind(t, s, "west", "before")
		mustHeads(t, s, "after", after.Rev(0))
		now, again, err := s.Successor(before.Position)
		if err != nil || !again || now.Site != "v01" || now.Seq != 1 {
			t.Errorf("%s is now %s, %v, %v; want the first of v01's journal", before.Position, now, again, err)
		}
		c, err := s.Change(now)
		if err != nil || c.HLC != before.HLC || len(c.Writes) != 1 || string(c.Writes[0].Value) != string(before.Writes[0].Value) {
			t.Errorf("journaled again: %+v, %v", c, err)
		}
		return err
	}))
	if lines := must2(d.Lines()); len(lines) != 2 || lines[0].Tail != 1 {
		t.Errorf("lanes to send %+v, want one Change, and the restart's", lines)
	}
}

// Who looked at the first of them before sees the other one now.
func TestANameThatMeansAnotherValueIsReadAnew(t *testing.T) {
	d := station(t, "v01", "")
	for i, city := range []string{"east", "north"} {
		c := change("v02", 1, write("visit", city))
		c.HLC = protocol.MakeHLC(noon.Add(time.Duration(i)*time.Hour), 0)
		protocol.CommitAll(d.opts.Keys, &c)
		must(t, d.Absorb(Arrival{From: protocol.Cursor(i), Position: protocol.Cursor(i + 1), Changes: []protocol.Change{c}}))
		must(t, d.Snapshot(t.Context(), func(s *Snapshot) error {
			r, err := s.Get(protocol.Ref{Kind: "visit", ID: "visit"})
			at := slices.IndexFunc(r.Heads, func(h protocol.Head) bool { return h.Rev == c.Rev(0) })
			if err != nil || at < 0 || string(r.Heads[at].Value) != string(c.Writes[0].Value) {
				t.Errorf("%s: %+v, %v", city, r, err)
			}
			return nil
		}))
	}
}

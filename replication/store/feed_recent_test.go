package store

import (
	"fmt"
	"slices"
	"testing"

	"xiangyi/protocol"
)

func TestEachRecentReadsWhatItsSnapshotHolds(t *testing.T) {
	d := openDB(t, stationOptions(""))
	for i := range 3 * maxRound { // more than stay in memory
		do(t, d, keyedOrder("", i), putVisit(protocol.ID(fmt.Sprint("r", i%50)), "east"))
	}
	into := func(items *[]protocol.Item) func(protocol.Cursor, protocol.Change) (bool, error) {
		return func(at protocol.Cursor, c protocol.Change) (bool, error) {
			*items = append(*items, protocol.Item{Cursor: at, Change: c})
			return true, nil
		}
	}
	equal := func(a, b protocol.Item) bool { return a.Cursor == b.Cursor && same(&a.Change, &b.Change) }
	must(t, d.look(func(s *Snapshot) error {
		do(t, d, keyedOrder("later", 0), putVisit("later", "east"))
		for _, after := range []protocol.Cursor{0, maxRound + 5, s.Last() - 1, s.Last(), s.Last() + 1} {
			var disk, recent []protocol.Item
			must(t, s.EachFeed(after, into(&disk)))
			must(t, s.EachRecent(after, into(&recent)))
			if !slices.EqualFunc(recent, disk, equal) {
				t.Errorf("after %d: %d Changes differ from the disk's %d", after, len(recent), len(disk))
			}
		}
		return nil
	}))
}

func TestEachRecentOpeningLeavesOtherValuesSealed(t *testing.T) {
	d := openDB(t, stationOptions(""))
	for i := range 3 * maxRound {
		do(t, d, keyedOrder("", i), putVisit(protocol.ID(fmt.Sprint("r", i%50)), "east"))
	}
	wanted := func(c *protocol.Change) bool { return c.About().ID == "r7" }
	must(t, d.look(func(s *Snapshot) error {
		for _, after := range []protocol.Cursor{0, s.Last() - 100} { // from the disk, and from memory
			seen := after
			must(t, s.EachRecentOpening(after, wanted, func(at protocol.Cursor, c protocol.Change) (bool, error) {
				if opened := c.Writes[0].Value != nil; opened != wanted(&c) {
					t.Errorf("%s at %d: opened %v", c.About(), at, opened)
				}
				seen++
				return true, nil
			}))
			if seen != s.Last() {
				t.Errorf("read up to %d of %d", seen, s.Last())
			}
		}
		return nil
	}))
}

package store

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"xiangyi/protocol"
)

// Snapshots of different ages scan around each commit, which adds and deletes rows as writes, erasure and repair do.
func TestCachedScansEqualTheSnapshotsRows(t *testing.T) {
	c, random := openCore(t, "v01"), rand.New(rand.NewPCG(1, 0))
	someTime := func() time.Time { return noon.Add(time.Duration(random.IntN(8)) * time.Hour) }
	somePlan := func(s *Snapshot) *plan {
		q := protocol.Query{Kind: "visit", Index: "day", Match: []string{fmt.Sprint(random.IntN(3))}, Latest: random.IntN(2) == 0}
		for _, bound := range []*time.Time{&q.From, &q.To} {
			if random.IntN(3) == 0 {
				*bound = someTime()
			}
		}
		p, err := s.plan(q)
		must(t, err)
		return p
	}
	var open [4]*Snapshot
	hits := 0
	scan := func() {
		for i := range open {
			if open[i] == nil || random.IntN(5) == 0 {
				if open[i] != nil {
					open[i].txn.discard()
				}
				var err error
				open[i], err = c.look()
				must(t, err)
			}
			s, p := open[i], somePlan(open[i])
			if _, known := s.cachedIndex(p); known {
				hits++
			}
			for range s.walkIndex(p) {
				break // a scan that stops early must cache nothing
			}
			uncached := *s
			uncached.batch = &Batch{}
			if got, want := slices.Collect(s.walkIndex(p)), slices.Collect(uncached.walkIndex(p)); !slices.Equal(got, want) {
				t.Fatalf("the scan gives %v, the disk %v", got, want)
			}
		}
	}
	c.db = watched{c.db, scan}
	for range 2000 {
		scan()
		must(t, c.Update(func(b *Batch) error {
			key := fmt.Append(append(somePlan(b.Snapshot).prefix, number(sortable(someTime()))...), "r", random.IntN(8))
			if random.IntN(2) == 0 {
				return b.delete(key)
			}
			return b.set(key, nil)
		}))
	}
	for _, s := range open {
		s.txn.discard()
	}
	if hits < 1000 {
		t.Errorf("the cache answered only %d scans", hits)
	}
}

package store

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"xiangyi/protocol"
)

// compareScopedFeed checks EachInScopes against the disk's whole feed, and reports whether it left anything out.
func compareScopedFeed(t *testing.T, s *Snapshot, after protocol.Cursor) (skipped bool) {
	t.Helper()
	scopes := []protocol.Scope{"campus/c1", "campus/c2"}
	var items [2][]protocol.Item
	var visited [2]int
	into := func(n int) func(protocol.Cursor, protocol.Change) (bool, error) {
		return func(at protocol.Cursor, c protocol.Change) (bool, error) {
			visited[n]++
			inScope := func(w protocol.Write) bool { return len(w.Scopes) > 0 && slices.Contains(scopes, w.Scopes[0]) }
			if slices.ContainsFunc(c.Writes, inScope) {
				items[n] = append(items[n], protocol.Item{Cursor: at, Change: c})
			}
			return true, nil
		}
	}
	must(t, s.EachFeed(after, into(0)))
	must(t, s.EachInScopes(after, scopes, protocol.AllValues, into(1)))
	equal := func(a, b protocol.Item) bool { return a.Cursor == b.Cursor && same(&a.Change, &b.Change) }
	if !slices.EqualFunc(items[0], items[1], equal) {
		t.Fatalf("after %d: %d Changes differ from the feed's %d", after, len(items[1]), len(items[0]))
	}
	return visited[1] < visited[0]
}

func TestScopedFeedLosesNothing(t *testing.T) {
	o := coreOptions(protocol.County)
	o.Authority, o.Disk = true, NewDisk()
	c, err := OpenCore(o)
	must(t, err)
	defer func() { must(t, c.Close()) }()
	random, seq := rand.New(rand.NewPCG(1, 0)), protocol.Seq(0)
	next := func(campus int) protocol.Change {
		seq++
		w := write(protocol.ID(fmt.Sprint("r", seq)), "east")
		w.Scopes = []protocol.Scope{protocol.Scope(fmt.Sprint("campus/c", campus))}
		return change("v02", seq, w)
	}
	apply := func(ch protocol.Change) {
		must(t, c.Update(func(b *Batch) error { return b.Apply(&ch, protocol.Cursor(ch.Seq), true) }))
	}
	fill := func(n int) {
		for range n {
			apply(next(random.IntN(4)))
		}
	}
	for _, event := range []struct {
		name   string
		happen func()
	}{
		{"second generation", func() { fill(20); c.scoped.words = indexedWords }},
		{"first generation dropped", func() { c.scoped.words = indexedWords }},
		{"rows deleted", func() {
			must(t, c.Update(func(b *Batch) error { return b.delete(feedKey(protocol.Cursor(seq - 3))) }))
		}},
		{"a Change is completed", func() {
			whole := next(1)
			part := whole
			part.Writes = []protocol.Write{{}}
			apply(part)
			apply(whole)
		}},
		{"restart or restore", func() {
			must(t, c.Close())
			c, err = OpenCore(o)
			must(t, err)
		}},
		{"more than one batch", func() { fill(2200) }},
	} {
		t.Log(event.name)
		event.happen()
		since := protocol.Cursor(seq)
		fill(20)
		must(t, c.View(noon, protocol.ClockState{}, func(s *Snapshot) error {
			fill(5) // which the snapshot must not show
			for after := protocol.Cursor(0); after <= s.Last()+1; after += 1 + s.Last()/200*20 {
				compareScopedFeed(t, s, after)
			}
			if !compareScopedFeed(t, s, since) {
				t.Error("the index was not used")
			}
			return nil
		}))
	}
}

package store

import (
	"slices"
	"testing"

	"xiangyi/protocol"
)

func TestAWalkWithoutACopyCountsOnlyWhileTheDigestHolds(t *testing.T) {
	c := openCounty(t)
	f, d := newFollower(c), station(t, "v01", t.TempDir())
	absorb := func(a Arrival) {
		a.From = must2(d.Position())
		a.Position = a.From + 1
		must(t, d.Absorb(a))
	}
	next := func(again bool) (Walk, bool) {
		walks := must2(d.NextWalks(again, 10, nil))
		if at := slices.IndexFunc(walks, func(w Walk) bool { return w.Scope == lookedUp }); at >= 0 {
			return walks[at], true
		}
		return Walk{}, false
	}
	f.begin(lookedUp)
	absorb(Arrival{Changes: []protocol.Change{f.last[lookedUp], c.write(about("p-9", "theirs", nil))}})
	asked, _ := next(false)
	if asked.Digest == 0 {
		t.Fatal("the walk names no digest of what the feed brought")
	}
	if w, due := next(true); !due || w.Digest != 0 {
		t.Errorf("a walk that is repeated to find lost records: %+v, due %v", w, due)
	}

	// While the answer is under way, the scope is evicted and followed again.
	f.end(lookedUp)
	absorb(Arrival{Changes: []protocol.Change{f.last[lookedUp]}})
	emptied(t, d, lookedUp)
	f.begin(lookedUp)
	absorb(Arrival{Changes: []protocol.Change{f.last[lookedUp]}})
	asked.Done = true
	absorb(Arrival{Walks: []Walk{asked}})
	if w, due := next(false); !due || w.Digest != 0 {
		t.Errorf("the emptied scope: %+v, due %v", w, due)
	}
}

package store

import (
	"errors"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"xiangyi/protocol"
)

func openCounter(t testing.TB) *Core {
	o := coreOptions("county")
	o.Dir = t.TempDir()
	c, err := OpenCore(o)
	must(t, err)
	t.Cleanup(func() { must(t, c.Close()) })
	must(t, setCounter(c, 0))
	return c
}

func setCounter(c *Core, n uint64) error {
	return c.Update(func(b *Batch) error { return b.SetMeta("counter", number(n)) })
}

func viewCounter(c *Core) (n uint64, err error) {
	err = c.View(time.Time{}, protocol.ClockState{}, func(s *Snapshot) (err error) {
		n, err = s.number(MetaKey("counter"))
		return err
	})
	return n, err
}

func TestViewsSeeEveryReturnedCommitAndNeverGoBack(t *testing.T) {
	const commits = 50
	c := openCounter(t)
	var known atomic.Uint64 // committed, or seen by a view
	var readers sync.WaitGroup
	for range 4 {
		readers.Go(func() {
			for least := uint64(0); least < commits; time.Sleep(50 * time.Microsecond) {
				least = known.Load()
				n, err := viewCounter(c)
				if err != nil {
					t.Error(err)
					return
				}
				if n < least {
					t.Errorf("a view saw commit %d after %d was known", n, least)
					return
				}
				known.CompareAndSwap(least, n)
			}
		})
	}
	for n := range uint64(commits) {
		must(t, setCounter(c, n+1))
		known.Store(n + 1)
	}
	readers.Wait()
}

func TestViewKeepsItsSnapshotWhenAnotherEnds(t *testing.T) {
	c := openCounter(t)
	first, second := c.db.begin(false), c.db.begin(false)
	defer second.discard()
	if first.(*badgerRows).txn != second.(*badgerRows).txn {
		t.Error("views between two commits do not share a transaction")
	}
	first.discard()
	first.discard()
	must(t, setCounter(c, 1))
	if _, err := (&Snapshot{core: &Core{}, txn: first}).number(MetaKey("counter")); !errors.Is(err, ErrDisk) {
		t.Errorf("a view that has ended reads: %v", err)
	}
	n, err := (&Snapshot{core: &Core{}, txn: second}).number(MetaKey("counter"))
	must(t, err)
	if n != 0 {
		t.Errorf("an open view sees the later commit %d", n)
	}
}

// BenchmarkEmptyView is what a reaction costs that has nothing to say to a Change.
func BenchmarkEmptyView(b *testing.B) {
	for _, name := range []string{"shared", "own"} {
		b.Run(name, func(b *testing.B) {
			c := openCounter(b)
			if name == "own" {
				c.Badger()
			}
			b.ReportAllocs()
			for b.Loop() {
				must(b, c.View(time.Time{}, protocol.ClockState{}, func(*Snapshot) error { return nil }))
			}
		})
	}
}

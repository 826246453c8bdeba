package replication_test

import (
	"context"
	"log/slog"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"xiangyi/protocol"
	"xiangyi/replication"
	"xiangyi/replication/store"
)

// Another station writes every two seconds, so every answer moves the idle station's position.
func TestIdleStationCommitsOnceAMinute(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ctx, cancel := context.WithCancel(t.Context())
		var run sync.WaitGroup
		c, disk := newCounty(t), store.NewDisk()
		var commits atomic.Int64
		disk.Fault = func(store.Write) store.Outcome { commits.Add(1); return store.Done }
		core := store.CoreOptions{Disk: disk, Site: "v01", Keys: c.keys, Rand: newRand(5), Kinds: kinds}
		db, err := store.Open(store.Options{CoreOptions: core, Now: time.Now, Ballast: -1})
		if err != nil {
			t.Fatal(err)
		}
		defer db.Close()
		busy := c.station(ctx, "v02", &run)
		defer busy.Close()
		defer run.Wait()
		defer cancel()
		down := &replication.Downlink{Site: "v01", Shelf: db, Line: c, Keys: c.keys, Rand: newRand(6), Log: slog.New(slog.DiscardHandler), Budget: 2 << 10}
		pullFor := func(span time.Duration) {
			for end := time.Now().Add(span); time.Now().Before(end); {
				busy.write(t, protocol.Clinical, "p2", "nobody else follows this")
				time.Sleep(2 * time.Second)
				if _, err := down.Step(ctx); err != nil {
					t.Fatal(err)
				}
			}
		}
		pullFor(time.Minute)
		before, from := commits.Load(), down.Fresh().Position
		pullFor(time.Hour)
		if n := commits.Load() - before; n > 60 {
			t.Errorf("%d commits in an idle hour", n)
		}
		if f := down.Fresh(); f.Position <= from || !f.Compared || !f.Equal {
			t.Errorf("from %d it came to %+v", from, f)
		}
	})
}

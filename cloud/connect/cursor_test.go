package connect_test

import (
	"context"
	"fmt"
	"log/slog"
	"testing"
	"testing/synctest"
	"time"

	"xiangyi/cloud/connect"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

type parallelSide struct{ *farSide }

func (parallelSide) Width() int              { return 4 }
func (parallelSide) Alone(connect.Item) bool { return false }

// serve runs a loop as a node does, and returns its shutdown.
func (c *county) serve(l *connect.Loop) (stop func()) {
	ctx, cancel := context.WithCancel(c.t.Context())
	ended := make(chan error, 1)
	go func() { ended <- connect.Run(ctx, slog.New(slog.DiscardHandler), l) }()
	synctest.Wait()
	return func() { cancel(); <-ended }
}

func TestParallelLoopReadsEachChangeOnce(t *testing.T) {
	story(t, func(c *county) {
		for i := range 600 {
			c.book(care.ID(fmt.Sprint("v", i)))
		}
		reads := map[protocol.Cursor]int{}
		c.store.reading = func(items []protocol.Item) {
			time.Sleep(time.Second) // deliveries land meanwhile
			for _, it := range items {
				reads[it.Cursor]++
			}
		}
		l := c.loop()
		l.Connector = parallelSide{c.far}
		stop := c.serve(l)
		c.pass(time.Hour)
		stop()
		c.holds("v599", "booked")
		for at, n := range reads {
			if n > 1 {
				t.Fatalf("the Change at %d was read %d times", at, n)
			}
		}
	})
}

// ledgerCursors numbers a feed as the ledger does.
type ledgerCursors struct{ protocol.Store }

func (s ledgerCursors) Next(ctx context.Context, after protocol.Cursor, most int, open func(*protocol.Change) bool) ([]protocol.Item, error) {
	items, err := s.Store.Next(ctx, after>>16, most, open)
	for i := range items {
		items[i].Cursor <<= 16
	}
	return items, err
}

func TestRareCursorSavesLoseAndRepeatNothing(t *testing.T) {
	for name, crashes := range map[string]bool{"crash": true, "shutdown": false} {
		t.Run(name, func(t *testing.T) {
			story(t, func(c *county) {
				saves, dead := 0, false
				c.store.failing(func(o protocol.Order) error {
					if dead {
						return protocol.ErrNotLeader
					}
					if o.Action == "engine.progress" {
						saves++
					}
					return nil
				})
				lead := func() (stop func()) {
					l := c.loop()
					l.Store = ledgerCursors{c.store}
					return c.serve(l)
				}
				const visits = 1000
				c.far.on("last", diesNow)
				stop := lead()
				for i := range visits {
					c.book(care.ID(fmt.Sprint("v", i)))
					c.pass(100 * time.Millisecond)
				}
				if saves != 2 {
					t.Errorf("%d saves in 100 seconds, want 2", saves)
				}
				c.book("last")
				synctest.Wait()
				dead = crashes
				stop()
				dead, c.far.seen = false, 0
				c.book("later")
				stop = lead()
				c.pass(time.Minute)
				stop()
				if reread := c.far.seen > 100; reread != crashes {
					t.Errorf("the next leader read %d Changes", c.far.seen)
				}
				for i := range visits {
					c.holds(care.ID(fmt.Sprint("v", i)), "booked")
				}
				c.holds("last", "booked")
				c.holds("later", "booked")
				c.expect("last booked", care.DeliveryAcknowledged)
			})
		})
	}
}

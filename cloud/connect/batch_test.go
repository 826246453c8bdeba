package connect_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"xiangyi/cloud/connect"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/operations/delivery"
)

const testBatch = 4

type batchingSide struct {
	*farSide
	width int
}

func (batchingSide) BatchSize(connect.Item) int { return testBatch }
func (s batchingSide) Width() int               { return s.width }
func (batchingSide) Alone(connect.Item) bool    { return false }

// batchStory runs a test with the sequential loop, and with the parallel one.
func batchStory(t *testing.T, tell func(*county)) {
	for name, width := range map[string]int{"sequential": 1, "parallel": testBatch} {
		t.Run(name, func(t *testing.T) {
			story(t, func(c *county) {
				c.connector = batchingSide{c.far, width}
				tell(c)
			})
		})
	}
}

// bookPatients books one visit for each of n patients.
func (c *county) bookPatients(n int) (names []care.ID) {
	for i := range n {
		names = append(names, care.ID(fmt.Sprintf("p%d.a", i)))
		c.book(names[i])
	}
	return names
}

func (c *county) deliveredOnce(names []care.ID) {
	c.t.Helper()
	for _, name := range names {
		c.expect(string(name)+" booked", care.DeliveryAcknowledged)
		c.holds(name, "booked")
	}
}

func (c *county) markChanges() (changes []protocol.Change) {
	items, err := c.store.Next(c.t.Context(), 0, 1000, nil)
	if err != nil {
		c.t.Fatal(err)
	}
	for _, it := range items {
		if it.Change.Action == delivery.Record {
			changes = append(changes, it.Change)
		}
	}
	return changes
}

// atMarks calls f before each Change of marks, with its number from 1. An error fails that Change.
func (c *county) atMarks(f func(n int) error) {
	var n atomic.Int32
	c.store.failing(func(o protocol.Order) error {
		if o.Action != delivery.Record {
			return nil
		}
		return f(int(n.Add(1)))
	})
}

func (c *county) decide(person care.ID, given bool) {
	order := protocol.Order{Actor: care.Machine("test"), Action: "test.plant", Purpose: care.ForOperations}
	consent := care.Consent{Person: person, Purpose: care.ConsentHealth, Given: given, At: time.Now()}
	_, err := c.store.Store.Do(c.t.Context(), order, func(tx protocol.Tx) error {
		return care.Put(tx, care.ConsentKind, care.ConsentRef(person, consent.Purpose).ID, &consent)
	})
	if err != nil {
		c.t.Error(err)
	}
}

func TestBatchTakesTwoChangesThatNameNobody(t *testing.T) {
	batchStory(t, func(c *county) {
		names := c.bookPatients(2 * testBatch)
		defer c.lead()()
		c.deliveredOnce(names)
		changes := c.markChanges()
		if len(changes) != 4 {
			t.Errorf("two batches took %d Changes", len(changes))
		}
		for _, change := range changes {
			if change.Subject != "" {
				t.Errorf("a Change about several people names %s", change.Subject)
			}
			people := map[care.ID]bool{}
			for _, w := range change.Writes[1:] {
				if people[w.Subject] = true; !slices.Equal(w.AllScopes(), []protocol.Scope{protocol.PersonScope(w.Subject)}) {
					t.Errorf("the mark of %s is in %v", w.Subject, w.AllScopes())
				}
			}
			if len(people) != testBatch {
				t.Errorf("a batch has marks of %v", people)
			}
		}
	})
}

func TestCrashBeforeACommitOfABatchRepeatsNoDelivery(t *testing.T) {
	for fatal := 1; fatal <= 4; fatal++ { // the marks and the receipts of two batches
		batchStory(t, func(c *county) {
			names := c.bookPatients(2 * testBatch)
			c.atMarks(func(n int) error {
				if n == fatal {
					return protocol.ErrNotLeader
				}
				return nil
			})
			if err := c.loop().Run(c.t.Context()); !errors.Is(err, protocol.ErrNotLeader) {
				t.Fatalf("the loop ended with %v", err)
			}
			if left, want := len(c.far.held), fatal/2*testBatch; left != want {
				t.Errorf("before commit %d, %d items had left, want %d", fatal, left, want)
			}
			defer c.lead()()
			c.deliveredOnce(names)
		})
	}
}

func TestCrashAtEachSendOfABatchRepeatsNoDelivery(t *testing.T) {
	for at := range testBatch {
		for _, death := range []step{dies, diesNow} {
			batchStory(t, func(c *county) {
				names := c.bookPatients(testBatch)
				c.far.on(names[at], death)
				crash := c.lead()
				crash()
				for _, name := range names {
					c.expect(string(name)+" booked", care.DeliverySent)
				}
				defer c.lead()()
				c.deliveredOnce(names)
			})
		}
	}
}

func TestFailedCommitOfABatchIsRetriedItemByItem(t *testing.T) {
	for failing := 1; failing <= 2; failing++ {
		batchStory(t, func(c *county) {
			names := c.bookPatients(testBatch)
			c.atMarks(func(n int) error {
				if n == failing {
					return protocol.ErrUnknown
				}
				return nil
			})
			defer c.lead()()
			c.pass(time.Second)
			c.deliveredOnce(names)
		})
	}
}

func TestConsentWithdrawnAfterTheBatchsMarksStopsTheItem(t *testing.T) {
	batchStory(t, func(c *county) {
		names := c.bookPatients(testBatch)
		c.atMarks(func(n int) error {
			if n == 1 {
				c.decide("p0", false)
			}
			return nil
		})
		defer c.lead()()
		c.holds(names[0])
		if d := c.expect("p0.a booked", delivery.Withheld); d.Tries != 0 {
			t.Errorf("an item that never left counts %d tries", d.Tries)
		}
		c.deliveredOnce(names[1:])
		c.pass(time.Second)
		c.decide("p0", true)
		synctest.Wait()
		c.deliveredOnce(names)
	})
}

func TestBatchKeepsAPatientsOrderAndOutlastsOneFailure(t *testing.T) {
	batchStory(t, func(c *county) {
		names := c.bookPatients(testBatch)
		c.cancel(names[0])
		c.cancel(names[1])
		c.far.on(names[0], deaf)
		c.far.on(names[2], refuses)
		defer c.lead()()
		c.holds(names[0])
		c.holds(names[1], "booked", "cancelled")
		c.expect("p2.a booked", care.DeliveryParked)
		c.deliveredOnce(names[3:])
		c.pass(time.Second)
		c.holds(names[0], "booked", "cancelled")
	})
}

func TestSlowItemDelaysTheReceiptsOfItsBatchOnlyBriefly(t *testing.T) {
	story(t, func(c *county) {
		c.connector = batchingSide{c.far, testBatch}
		names := c.bookPatients(testBatch)
		c.far.on(names[1], dawdles)
		defer c.lead()()
		c.pass(time.Second)
		c.deliveredOnce([]care.ID{names[0], names[2], names[3]})
		c.pass(5 * time.Second)
		c.deliveredOnce(names)
	})
}

func TestItemAboutNobodyWaitsForTheBatchBeforeIt(t *testing.T) {
	batchStory(t, func(c *county) {
		c.bookPatients(2)
		c.book("shared")
		c.book("p9.a")
		defer c.lead()()
		sent := slices.DeleteFunc(c.far.heard, func(s string) bool { return strings.HasPrefix(s, "ask") })
		if len(sent) != 4 || !slices.Contains(sent[:2], "send p0.a booked") || !slices.Contains(sent[:2], "send p1.a booked") {
			t.Errorf("the receiver heard %v", sent)
		}
	})
}

func TestReceiverThatAnswersNoQueryIsNotBatched(t *testing.T) {
	story(t, func(c *county) {
		c.connector, c.far.mute = batchingSide{c.far, 1}, true
		names := c.bookPatients(2 * testBatch)
		defer c.lead()()
		c.deliveredOnce(names)
		if changes := c.markChanges(); len(changes) != 2*len(names) {
			t.Errorf("%d items took %d Changes", len(names), len(changes))
		}
	})
}

func TestItemsGatherOnlyAfterOneHasLeft(t *testing.T) {
	batchStory(t, func(c *county) {
		l := c.loop()
		l.Gather = 3 * time.Second
		defer c.serve(l)()
		c.book("first.a")
		synctest.Wait()
		c.deliveredOnce([]care.ID{"first.a"})
		var names []care.ID
		for i := range testBatch {
			names = append(names, care.ID(fmt.Sprintf("p%d.a", i)))
			c.book(names[i])
			c.pass(l.Gather / testBatch)
		}
		c.deliveredOnce(names)
		if changes := c.markChanges(); len(changes) != 4 {
			t.Errorf("one item and a batch took %d Changes", len(changes))
		}
	})
}

func TestAwaitEndsAtAChangeOrTheDueTime(t *testing.T) {
	story(t, func(c *county) {
		for _, tc := range []struct{ change, due, want time.Duration }{
			{change: 10 * time.Second, due: connect.MaxWait, want: 10 * time.Second},
			{change: time.Millisecond, due: connect.MaxWait, want: time.Second},
			{change: time.Hour, due: 20 * time.Second, want: 20 * time.Second},
			{change: time.Hour, due: 0, want: time.Second},
			{change: time.Hour, due: time.Hour, want: connect.MaxWait},
		} {
			began, last := time.Now(), c.store.Last()
			change := time.AfterFunc(tc.change, func() { c.book("a") })
			if err := connect.Await(context.Background(), c.store, last, time.Second, tc.due); err != nil {
				t.Fatal(err)
			}
			change.Stop()
			synctest.Wait() // the booking has ended before the next begins
			if took := time.Since(began); took != tc.want {
				t.Errorf("%+v: waited %v", tc, took)
			}
		}
	})
}

package cluster

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	"xiangyi/protocol"
)

type endlessFeed struct{ protocol.Store }

func (endlessFeed) Next(_ context.Context, after protocol.Cursor, _ int, _ func(*protocol.Change) bool) ([]protocol.Item, error) {
	return []protocol.Item{{Cursor: after + 1}}, nil
}

func TestUploadsYieldToReactionsForALimitedTime(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var b backlog
		waits := func(want time.Duration) {
			t.Helper()
			began := time.Now()
			items, err := yieldingStore{endlessFeed{}, &b}.Next(t.Context(), 7, 1, nil)
			if err != nil {
				t.Fatal(err)
			}
			if took := time.Since(began); took != want || items[0].Cursor != 8 {
				t.Errorf("item %d came after %v, want 8 after %v", items[0].Cursor, took, want)
			}
		}
		waits(0)
		b.set(true)
		time.AfterFunc(time.Minute-time.Millisecond, func() { b.set(false) })
		waits(time.Minute)
		b.set(true)
		time.AfterFunc(time.Minute-2*time.Millisecond, func() { b.set(false) })
		time.AfterFunc(time.Minute-time.Millisecond, func() { b.set(true) })
		waits(time.Minute)
		b.set(false)
		b.set(true)
		waits(maxYield)
		b.set(true)
		waits(0)
	})
}

func TestAlarmsAreCheckedSoonerWhileReactionsAreBehind(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		for behind, want := range map[bool]time.Duration{false: escalationInterval, true: backlogPoll} {
			var b backlog
			b.set(behind)
			began := time.Now()
			if err := b.pauseUnlessBehind(t.Context(), escalationInterval); err != nil {
				t.Fatal(err)
			}
			if took := time.Since(began); took != want {
				t.Errorf("behind %t: paused %v, want %v", behind, took, want)
			}
		}
	})
}

func TestAlarmsAreCheckedAsSoonAsReactionsFallBehind(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const after = 1100 * time.Millisecond
		var b backlog
		time.AfterFunc(after, func() { b.set(true) })
		began := time.Now()
		if err := b.pauseUnlessBehind(t.Context(), escalationInterval); err != nil {
			t.Fatal(err)
		}
		if took := time.Since(began); took != after {
			t.Errorf("paused %v, want %v", took, after)
		}
	})
}

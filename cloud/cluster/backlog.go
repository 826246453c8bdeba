package cluster

import (
	"context"
	"sync/atomic"
	"time"

	"xiangyi/protocol"
)

const (
	// maxYield bounds how long uploads and statistics wait, so that reactions that are stuck do not stop them.
	maxYield    = 5 * time.Minute
	backlogPoll = 250 * time.Millisecond
)

// backlog tells whether the reactions, which open the safety tasks, are behind the feed. The zero value says no.
type backlog struct {
	since    atomic.Pointer[time.Time]
	endPause atomic.Pointer[context.CancelFunc] // of the latest pauseUnlessBehind
}

// set is care.Reactor.Behind.
func (b *backlog) set(behind bool) {
	if !behind {
		b.since.Store(nil)
		return
	}
	now := time.Now()
	b.since.CompareAndSwap(nil, &now)
	if end := b.endPause.Load(); end != nil {
		(*end)()
	}
}

// pauseUnlessBehind waits for a time, or only briefly while reactions are behind. It serves one goroutine.
func (b *backlog) pauseUnlessBehind(ctx context.Context, length time.Duration) error {
	waiting, end := context.WithTimeout(ctx, length)
	defer end()
	b.endPause.Store(&end)
	if b.since.Load() != nil {
		end()
	}
	protocol.Pause(ctx, backlogPoll)
	<-waiting.Done()
	return ctx.Err()
}

// yieldingStore is a store whose feed waits while reactions are behind.
type yieldingStore struct {
	protocol.Store
	to *backlog
}

// Next implements protocol.Feed.
func (s yieldingStore) Next(
	ctx context.Context, after protocol.Cursor, most int, open func(*protocol.Change) bool,
) ([]protocol.Item, error) {
	// Only the present backlog is waited for: reactions can catch up and fall behind again between two polls.
	since := s.to.since.Load()
	for since != nil && s.to.since.Load() == since && time.Since(*since) < maxYield {
		if err := protocol.Pause(ctx, backlogPoll); err != nil {
			return nil, err
		}
	}
	return s.Store.Next(ctx, after, most, open)
}

package protocol

import (
	"context"
	"errors"
)

// Watcher waits for records to change, by a Change in the feed or by a scope walk, whose records enter no feed.
// Create it before reading, so that nothing falls between the read and the wait. A copy waits independently.
type Watcher struct {
	feed   Feed
	cursor Cursor
	walked <-chan struct{} // nil where nothing arrives by a walk
}

// walker is a Feed whose store also takes scope walks: a station's.
type walker interface{ Walked() <-chan struct{} }

// NewWatcher watches a feed from now.
func NewWatcher(f Feed) Watcher { return WatcherAfter(f, f.Last()) }

// WatcherAfter watches a feed after a cursor, and walks from now.
func WatcherAfter(f Feed, after Cursor) Watcher {
	w := Watcher{feed: f, cursor: after}
	if store, ok := f.(walker); ok {
		w.walked = store.Walked()
	}
	return w
}

// Cursor is the newest item that the watcher no longer waits for.
func (w *Watcher) Cursor() Cursor { return w.cursor }

// Wait returns after a Change that matters or a scope walk, and then watches from that moment: the caller reads
// again. Values are not opened for matters. It returns early with the error of the context or the feed.
func (w *Watcher) Wait(ctx context.Context, matters func(*Change) bool) error {
	return w.WaitOpening(ctx, nil, matters)
}

// WaitOpening is Wait with values in the Changes that open selects.
func (w *Watcher) WaitOpening(ctx context.Context, open, matters func(*Change) bool) error {
	waiting, cancel := context.WithCancel(ctx)
	defer cancel()
	if walked := w.walked; walked != nil {
		go func() {
			select {
			case <-walked:
				cancel()
			case <-waiting.Done():
			}
		}()
	}
	var err error
	w.cursor, err = news(waiting, w.feed, w.cursor, open, matters)
	if waiting.Err() != nil && errors.Is(err, context.Canceled) {
		err = ctx.Err()
	}
	if err == nil {
		*w = NewWatcher(w.feed)
	}
	return err
}

// Quiet reports, without waiting, that there was no walk and no Change that matters up to a cursor. It reports false
// if the feed fails, or is so far ahead that reading again is cheaper than looking through it.
func (w *Watcher) Quiet(ctx context.Context, until Cursor, open, matters func(*Change) bool) bool {
	select {
	case <-w.walked:
		return false
	default:
	}
	if until <= w.cursor {
		return w.cursor <= w.feed.Last() // a restored feed may be shorter
	}
	items, err := w.feed.Next(ctx, w.cursor, newsBatch, open)
	if err != nil {
		return false
	}
	for i := range items {
		if matters(&items[i].Change) {
			return false
		}
		if items[i].Cursor >= until {
			return true
		}
	}
	return false
}

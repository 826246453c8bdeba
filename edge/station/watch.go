package station

import (
	"context"
	"errors"
	"slices"

	"xiangyi/protocol"
)

// watch calls look now, after each write to a kind of record, and after each scope walk. A new station gets the county's
// existing records by walks, which enter no feed.
func (s *Station) watch(ctx context.Context, kind protocol.Kind, look func(context.Context) error) error {
	cursor := s.store.Last()
	for {
		walked := s.store.Walked()
		err := look(ctx)
		if err == nil {
			cursor, err = s.awaitWrite(ctx, kind, cursor, walked)
		}
		if err != nil {
			return err
		}
	}
}

// awaitWrite waits for a write to a kind after the cursor, or for walked to close, and returns how far it read the feed.
func (s *Station) awaitWrite(ctx context.Context, kind protocol.Kind, after protocol.Cursor, walked <-chan struct{}) (protocol.Cursor, error) {
	waiting, cancel := context.WithCancel(ctx)
	defer cancel()
	go func() {
		select {
		case <-walked:
			cancel()
		case <-waiting.Done():
		}
	}()
	cursor, err := protocol.News(waiting, s.store, after, func(c *protocol.Change) bool {
		return slices.ContainsFunc(c.Writes, func(w protocol.Write) bool { return w.Ref.Kind == kind })
	})
	if errors.Is(err, context.Canceled) {
		err = ctx.Err()
	}
	return cursor, err
}

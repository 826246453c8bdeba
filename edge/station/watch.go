package station

import (
	"context"
	"slices"

	"xiangyi/protocol"
)

// watch calls look now, after each write to a kind of record, and after each scope walk. A new station gets the county's
// existing records by walks, which enter no feed.
func (s *Station) watch(ctx context.Context, kind protocol.Kind, look func(context.Context) error) error {
	watcher := protocol.NewWatcher(s.store)
	writesKind := func(c *protocol.Change) bool {
		return slices.ContainsFunc(c.Writes, func(w protocol.Write) bool { return w.Ref.Kind == kind })
	}
	for {
		if err := look(ctx); err != nil {
			return err
		}
		if err := watcher.Wait(ctx, writesKind); err != nil {
			return err
		}
	}
}

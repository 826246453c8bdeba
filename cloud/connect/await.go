package connect

import (
	"context"
	"time"

	"xiangyi/protocol"
)

// MaxWait bounds every wait for a due time, which moves when the clock is set.
const MaxWait = time.Minute

// Await returns once the feed has grown beyond a cursor, or when the next work is due. It always waits for rest, so a
// busy ledger wakes its caller no more often than that. Its only error is the context's.
func Await(ctx context.Context, feed protocol.Feed, after protocol.Cursor, rest, due time.Duration) error {
	if err := protocol.Pause(ctx, rest); err != nil {
		return err
	}
	if due <= rest || feed.Last() != after {
		return nil
	}
	waiting, cancel := context.WithTimeout(ctx, min(due, MaxWait)-rest)
	defer cancel()
	_, _ = feed.Next(waiting, after, 1, nil) // the caller's next read reports a store that fails
	return ctx.Err()
}

package protocol

import (
	"context"
	"time"
)

// Pause waits for a while, or until the context ends, which is its error.
func Pause(ctx context.Context, d time.Duration) error {
	if d <= 0 {
		return ctx.Err()
	}
	t := time.NewTimer(d)
	defer t.Stop()
	select {
	case <-ctx.Done():
		return ctx.Err()
	case <-t.C:
		return nil
	}
}

// UntilTick is the time to the next multiple of interval on the machine's clock. Loops that wait for it wake the process
// together, and waking costs an idle process more than what they do.
func UntilTick(interval time.Duration) time.Duration {
	now := time.Now()
	return now.Truncate(interval).Add(interval).Sub(now)
}

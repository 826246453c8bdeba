package uplink

import (
	"context"
	"sync/atomic"
	"time"

	"xiangyi/protocol"
	"xiangyi/replication/store"
)

// resend follows a damaged store that sends its journal again to a county that was restored from a backup.
type resend struct {
	journal interface {
		Epoch() (protocol.Cursor, error)
		Waiting() (store.Waiting, error)
	}
	online  func() bool
	stalled atomic.Bool // the rest of the journal is unreadable, or stands behind an unreadable Change
}

// stallTime is how long a damaged store may be online without progress. It covers the county's longest pull.
const stallTime = 30 * time.Second

// await reports true once the damaged store has resynchronised with an epoch and has sent everything, and false when
// it has stalled. The county sells no slots until one of the two, since the journal may hold sales.
func (r *resend) await(ctx context.Context, epoch protocol.Cursor) (bool, error) {
	const step = 250 * time.Millisecond
	var before store.Waiting
	for idle := time.Duration(0); idle < stallTime; {
		at, err := r.journal.Epoch()
		if err == nil && at == epoch {
			waiting, err := r.journal.Waiting()
			if err == nil && waiting == (store.Waiting{}) && !r.stalled.Load() {
				return true, nil
			}
			if err == nil && advanced(before, waiting) {
				idle = 0
			}
			before = waiting
		}
		if err := protocol.Pause(ctx, step); err != nil {
			return false, err
		}
		if r.online() {
			idle += step
		}
	}
	r.stalled.Store(true)
	return false, nil
}

// advanced reports whether a lane's backlog has a new head. New Changes alone, in another lane, are no progress.
func advanced(before, now store.Waiting) bool {
	for lane := range now.Oldest {
		if before.Oldest[lane] != 0 && now.Oldest[lane] > before.Oldest[lane] {
			return true
		}
	}
	return false
}

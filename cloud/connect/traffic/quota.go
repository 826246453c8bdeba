package traffic

import (
	"context"
	"slices"
	"sync"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/operations/delivery"
)

// The quota for refused messages is a rate, because the ledger keeps whatever it stores for three years.
const (
	quotaWindow     = 24 * time.Hour
	maxRefused      = 10_000
	maxRefusedBytes = 64 << 20 // of messages over excerptBytes, so that large ones cannot displace ordinary ones
	maxCopies       = 100      // counted of one message, so that a sender's retry loop cannot use up the quota

	overQuota = "拒收的消息超过每日限额，不再保存。请修正映射后请医院重新发送"
)

// quota is what refused messages have stored through this node in the current window.
type quota struct {
	sync.Mutex
	since          time.Time
	entries, bytes int
}

// take reserves an entry if one is left, and then either all of size or nothing.
func (q *quota) take(now time.Time, size int) (granted int, ok bool) {
	q.Lock()
	defer q.Unlock()
	if now.Sub(q.since).Abs() >= quotaWindow {
		q.since, q.entries, q.bytes = now, 0, 0
	}
	if q.entries >= maxRefused {
		return 0, false
	}
	if q.bytes+size > maxRefusedBytes {
		size = 0
	}
	q.entries, q.bytes = q.entries+1, q.bytes+size
	return size, true
}

func (q *quota) refund(size int) {
	q.Lock()
	defer q.Unlock()
	q.entries, q.bytes = max(q.entries-1, 0), max(q.bytes-size, 0)
}

// saveRefused stores what the quota allows. Exceeding it is no error: the sender would be told to retry, and its good
// messages would wait behind this one.
func (r *Recorder) saveRefused(ctx context.Context, id care.ID, e *Entry, old *delivery.Message) error {
	size := 0
	if e.Kept > max(old.Kept, excerptBytes) {
		size = e.Kept
	}
	granted, ok := r.refused.take(r.now(), size)
	if !ok {
		Note(With(ctx, r), Entry{Message: delivery.Message{
			System: e.System, Direction: e.Direction, Outcome: delivery.Failed, Reason: overQuota,
		}})
		return nil
	}
	if granted < size {
		e.Kept = excerptBytes
	}
	if old.Copies >= maxCopies && e.addsNothingTo(old) {
		r.refused.refund(granted)
		return nil
	}
	err := r.save(ctx, id, e, old)
	if err != nil { // the sender retries, for as long as the county has no leader
		r.refused.refund(granted)
	}
	return err
}

func (e *Entry) addsNothingTo(old *delivery.Message) bool {
	newlyHeld := slices.ContainsFunc(e.Held, func(id care.ID) bool { return !slices.Contains(old.Held, id) })
	return e.Outcome == old.Outcome && e.Reason == old.Reason && e.Kept <= old.Kept && !newlyHeld
}

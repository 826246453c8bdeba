package web

import (
	"context"
	"time"

	"xiangyi/protocol/cache"
	"xiangyi/protocol/care"
)

const maxCountBytes = 4 << 20

// keptCount is a count of the staff frame.
type keptCount[T any] struct {
	stamp countStamp
	value T
}

// newCounts makes a cache of counts by member of staff.
func newCounts[T any](validity time.Duration) *cache.Cache[care.ID, keptCount[T]] {
	const overhead = 1 << 10 // of a count with an empty watch
	return cache.New(maxCountBytes, validity, func(_ care.ID, c keptCount[T]) int { return overhead + c.stamp.watch.bytes() })
}

// countStamp says for whom and when a count of the staff frame was taken.
type countStamp struct {
	role  care.Role
	at    time.Time
	watch pageWatch // of a desk only
}

// stampCount must be called before counting, so that no write falls between the two. The count's view must run under
// the returned context.
func (h *Host) stampCount(ctx context.Context, who Session) (context.Context, countStamp) {
	s := countStamp{role: who.Actor.Role, at: h.Now()}
	if h.Channel == care.Portal {
		return ctx, s
	}
	_, s.watch = h.watchPage(h.pages["/"]) // the home page lists the kinds that the counts follow
	if s.watch.reads != nil {
		ctx = care.WithReads(ctx, s.watch.reads)
	}
	return ctx, s
}

// countIsValid reports whether a count may be shown again. The portal accepts one that is up to validity old. A desk
// also requires that no write has touched what the count read.
func (h *Host) countIsValid(ctx context.Context, who Session, s countStamp, validity time.Duration) bool {
	if s.role != who.Actor.Role || h.Now().Sub(s.at).Abs() >= validity {
		return false
	}
	return h.Channel == care.Portal || s.watch.holds(ctx, h.Store.Last())
}

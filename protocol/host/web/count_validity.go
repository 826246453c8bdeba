package web

import (
	"context"
	"slices"
	"sync/atomic"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// maxSinceCount bounds the Changes that are examined to reuse a count. With more, counting again is cheaper.
const maxSinceCount = 256

// countStamp says for whom and when a count of the staff frame was taken.
type countStamp struct {
	role   care.Role
	at     time.Time
	cursor *atomic.Uint64  // no record was written between the count and here
	walked <-chan struct{} // closed by a scope walk, whose records enter no feed; nil in the county
}

// stampCount must be called before counting, so that no write falls between the two.
func (h *Host) stampCount(who Session) countStamp {
	s := countStamp{role: who.Actor.Role, at: h.Now(), cursor: new(atomic.Uint64)}
	s.cursor.Store(uint64(h.Store.Last()))
	if store, ok := h.Store.(interface{ Walked() <-chan struct{} }); ok {
		s.walked = store.Walked()
	}
	return s
}

// countIsValid reports whether a count may be shown again. The portal accepts one that is up to validity old. A desk
// also requires that no record was written since; the audit entries of page views write none.
func (h *Host) countIsValid(ctx context.Context, who Session, s countStamp, validity time.Duration) bool {
	if s.role != who.Actor.Role || h.Now().Sub(s.at).Abs() >= validity {
		return false
	}
	return h.Channel == care.Portal || h.nothingWrittenSince(ctx, s)
}

func (h *Host) nothingWrittenSince(ctx context.Context, s countStamp) bool {
	select {
	case <-s.walked:
		return false
	default:
	}
	checked, last := protocol.Cursor(s.cursor.Load()), h.Store.Last()
	if last <= checked {
		return last == checked
	}
	items, err := h.Store.Next(ctx, checked, maxSinceCount, func(*protocol.Change) bool { return false })
	if err != nil {
		return false // counting again reports it
	}
	complete := len(items) > 0 && items[len(items)-1].Cursor >= last
	if !complete || slices.ContainsFunc(items, func(it protocol.Item) bool { return len(it.Change.Writes) > 0 }) {
		return false
	}
	s.cursor.Store(uint64(last))
	return true
}

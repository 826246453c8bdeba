package web

import (
	"context"
	"slices"
	"sync"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

const (
	// boardValidity covers what no watched Change announces: the passing of time, a scope walk, a new locum.
	boardValidity = 5 * time.Second
	boardBatch    = 256 // Changes looked through before the board is simply read again
)

// alarmBoard holds the site's alarms, so that all open pages together cost one read for each change.
type alarmBoard struct {
	care.AlarmChannel

	mu     sync.Mutex
	items  []care.AlarmItem
	failed bool
	cursor protocol.Cursor
	read   time.Time
}

// currentAlarms returns the last list that could be read, and whether that is out of date. The list is shared.
func (h *Host) currentAlarms() (items []care.AlarmItem, failed bool) {
	b := h.alarms
	b.mu.Lock()
	defer b.mu.Unlock()
	ctx, cancel := context.WithTimeout(context.Background(), emergencyWait) // no one request may fail it for all
	defer cancel()
	if h.Now().Sub(b.read).Abs() < boardValidity && !b.outdated(ctx, h.Store) {
		return b.items, b.failed
	}
	b.cursor, b.read = h.Store.Last(), h.Now()
	shown, err := h.Engine.Show(ctx, care.Request{Actor: care.Machine("alarm"), Name: b.View})
	if err != nil {
		if !b.failed {
			h.Log.Warn("alarms cannot be read", "err", err)
		}
		b.failed = true
		return b.items, true
	}
	b.items, b.failed = shown.([]care.AlarmItem), false
	return b.items, false
}

// outdated moves the cursor over the Changes that do not concern the board, and reports whether others may remain.
func (b *alarmBoard) outdated(ctx context.Context, feed protocol.Feed) bool {
	last := feed.Last()
	if last <= b.cursor {
		return false
	}
	changes, err := feed.Next(ctx, b.cursor, boardBatch, nil)
	if err != nil {
		return true
	}
	concerns := func(w protocol.Write) bool { return slices.Contains(b.Kinds, w.Ref.Kind) }
	for i := range changes {
		if slices.ContainsFunc(changes[i].Change.Writes, concerns) {
			return true
		}
		b.cursor = changes[i].Cursor
	}
	return b.cursor < last
}

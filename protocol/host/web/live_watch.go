package web

import (
	"context"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/cache"
	"xiangyi/protocol/care"
)

// pageWatch is the moment at which a live page was read, and what it read. It is not changed after that read.
type pageWatch struct {
	watcher protocol.Watcher
	reads   *care.Reads // nil: unknown, so any write may matter
	queue   *queueWatch
	at      time.Time
	settled bool // the page showed no pending receipt

	live     []protocol.Kind // see care.Page
	liveOnly bool
}

// watchPage starts a watch, and returns a copy of the page whose view records its reads there. A page that
// continues a watch is audited as a repaint.
func (h *Host) watchPage(p servedPage) (servedPage, pageWatch) {
	if len(p.Live) > 0 || h.mayHaveBanner(&p) {
		p.reads = p.reads.Repaint()
	}
	p.queue = p.queue.next()
	return p, pageWatch{
		watcher:  protocol.NewWatcher(h.Store),
		reads:    p.reads,
		queue:    p.queue,
		at:       time.Now(),
		live:     p.Live,
		liveOnly: p.LiveOnly,
	}
}

// continued returns a copy of the page for the run of its view that follows this watch.
func (w pageWatch) continued(p servedPage) *servedPage {
	p.reads, p.queue = w.reads, w.queue
	return &p
}

// wait returns when the page may look different, which includes a feed that cannot be read.
func (w pageWatch) wait(ctx context.Context) {
	timed := ctx
	if end, ok := w.end(); ok {
		var cancel context.CancelFunc
		timed, cancel = context.WithDeadline(ctx, end)
		defer cancel()
	}
	_ = w.watcher.WaitOpening(timed, w.needsValues, w.concernedBy) // the repaint reports what is wrong with the store
}

// holds reports whether the view would have read the same, its access checks included, up to a cursor.
func (w pageWatch) holds(ctx context.Context, until protocol.Cursor) bool {
	if end, ok := w.end(); ok && !time.Now().Before(end) {
		return false
	}
	return w.watcher.Quiet(ctx, until, w.needsValues, w.touchedBy)
}

// end is when the clock alone changes the page.
func (w pageWatch) end() (time.Time, bool) {
	if w.reads == nil || w.reads.ValidFor() == 0 {
		return time.Time{}, false
	}
	return w.at.Add(w.reads.ValidFor()), true
}

func (w pageWatch) needsValues(c *protocol.Change) bool {
	return w.reads != nil && w.reads.NeedsValues(c) || w.queue != nil && !w.queue.liveOnly && w.queue.reads.NeedsValues(c)
}

func (w pageWatch) touchedBy(c *protocol.Change) bool {
	if w.reads == nil {
		return len(c.Writes) > 0
	}
	return w.reads.Touched(c, w.live) || w.queue.touched(c)
}

// concernedBy is touchedBy, but for a LiveOnly page only with the writes to its listed kinds, and for a page
// without a live region only with those that may change its banner.
func (w pageWatch) concernedBy(c *protocol.Change) bool {
	if bannerOnly := w.reads != nil && len(w.live) == 0; bannerOnly && len(c.Writes) > 0 {
		return touchesPatient(w.reads, c)
	}
	if !w.liveOnly || len(c.Writes) == 0 {
		return w.touchedBy(c)
	}
	listed := *c
	listed.Writes = slices.DeleteFunc(slices.Clone(c.Writes), func(write protocol.Write) bool {
		return !slices.Contains(w.live, write.Ref.Kind)
	})
	return w.reads.Touched(&listed, w.live) || w.queue.touched(c)
}

func (w pageWatch) bytes() (n int) {
	if w.reads != nil {
		n += w.reads.Bytes()
	}
	if w.queue != nil {
		n += w.queue.reads.Bytes()
	}
	return n
}

// watchKey identifies one rendering of a page for the stream that its browser opens next.
type watchKey struct {
	actor, ward care.ID
	uri         string
	cursor      protocol.Cursor
}

func watchKeyOf(who Session, uri string, cursor protocol.Cursor) watchKey {
	return watchKey{who.Actor.ID, who.Actor.For, uri, cursor}
}

// A stream that finds no watch repaints once at the next write.
const (
	maxWatchBytes = 4 << 20
	watchAge      = 10 * time.Minute
)

// newWatches makes the cache that hands a page's watch to its stream.
func newWatches() *cache.Cache[watchKey, pageWatch] {
	const overhead = 1 << 10 // of a watch with empty maps
	return cache.New(maxWatchBytes, watchAge, func(k watchKey, w pageWatch) int { return overhead + len(k.uri) + w.bytes() })
}

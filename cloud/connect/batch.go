package connect

import (
	"context"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/operations/delivery"
)

// Batching is a Connector whose items may share the Changes that hold their marks. A batch's "sent" marks commit in one
// Change, its letters then leave one by one, and their receipts commit in another. It has one item of each patient, so
// a letter still sees the receipts of that patient's earlier ones.
type Batching interface {
	// BatchSize bounds the batch that an item may join, and so what a crash leaves to be asked about. It is below two
	// for an item that is urgent, or that Letter.Ask cannot resolve.
	BatchSize(Item) int
}

const (
	// commitDelay is how long a staged mark waits for a slow item of its batch.
	commitDelay = 250 * time.Millisecond
	// startSpread is how far apart flights may begin and still count as begun together.
	startSpread = 50 * time.Millisecond
	// letterAge is how long an announced letter is sent without being rendered again.
	letterAge = time.Second
)

// Whether the receiver answers queries. Loop.queries holds one of these.
const (
	queriesUntested int32 = iota
	queriesAnswered
	queriesFail
)

// batchState is an item's part in a batch.
type batchState struct {
	batched     bool // the current attempt may stage its marks
	accompanied bool // other items were in the batch when that attempt began

	staged   *delivery.Mark // it waits for Loop.commit
	stagedAt time.Time
	began    time.Time // its latest flight

	announced bool // its "sent" mark has committed, and it has not left yet
	letter    Letter
	rendered  time.Time
}

// inBatch is false for an item that has failed, which goes on alone.
func (w *work) inBatch() bool { return w.staged != nil || w.announced && w.fails == 0 }

func (l *Loop) batchSize(w *work) int {
	c, ok := l.Connector.(Batching)
	if !ok {
		return 0
	}
	return c.BatchSize(w.Item)
}

// spansPatients reports whether an item depends on other patients' items, or they on it.
func (l *Loop) spansPatients(w *work) bool {
	if p, ok := l.Connector.(Parallel); ok && p.Alone(w.Item) {
		return true
	}
	separates := w.cause != nil && delivery.Separated(w.cause, l.Connector.Name()) != ""
	return w.Subject == "" || w.Ref.Kind == care.KindSame || separates
}

// mayBatch leaves out linked records, whose items are in several queues.
func (l *Loop) mayBatch(r protocol.Reader, w *work) (bool, error) {
	if w.fails > 0 || l.batchSize(w) < 2 || l.spansPatients(w) || l.queries.Load() == queriesFail {
		return false, nil
	}
	names, err := care.Names(r, w.Subject)
	return len(names) < 2, err
}

// mayAnnounce reports whether a letter's "sent" mark may be staged. The first letter to join others is looked up at the
// receiver: one that answers no query would have a whole batch in doubt after a crash.
func (l *Loop) mayAnnounce(ctx context.Context, w *work, letter Letter) bool {
	if c, ok := letter.(Cancelling); !w.batched || w.announced || ok && c.Cancels() {
		return false
	}
	if w.accompanied && l.queries.Load() == queriesUntested {
		verdict := queriesAnswered
		if _, _, err := l.ask(ctx, w, letter); err != nil {
			l.Log.Info("deliveries are not batched: a query failed", "to", l.Connector.Name(), "err", err)
			verdict = queriesFail
		}
		l.queries.Store(verdict)
	}
	return l.queries.Load() != queriesFail
}

// oldestStaged is the item whose mark has waited longest; nil if none is staged.
func (l *Loop) oldestStaged() (oldest *work) {
	for _, w := range l.waiting {
		if w.staged != nil && (oldest == nil || w.stagedAt.Before(oldest.stagedAt)) {
			oldest = w
		}
	}
	return oldest
}

// commitIn is how much longer a staged mark waits. It waits only for flights that began the same step with it, so that
// neither a hanging request nor a later one keeps the window idle.
func (win *window) commitIn(staged *work) time.Duration {
	receipt := staged.staged.State == care.DeliveryAcknowledged
	for w := range win.flying {
		if w.announced == receipt && w.began.Sub(staged.began).Abs() <= startSpread {
			return commitDelay - time.Since(staged.stagedAt)
		}
	}
	return 0
}

// commit writes all staged marks, and moves their items on. If it fails, each is tried again on its own.
func (l *Loop) commit(ctx context.Context) error {
	var marks []delivery.Mark
	for _, w := range l.waiting {
		if w.staged != nil {
			marks = append(marks, *w.staged)
		}
	}
	var err error
	for part := range slices.Chunk(marks, delivery.MaxMarks) {
		in := delivery.Marks{Mark: part[0], More: part[1:], Cursor: l.settledThrough()}
		if err = l.do(ctx, delivery.Record, in); err != nil {
			break
		}
	}
	if fatal := endsLoop(ctx, err); fatal != nil {
		return fatal
	}
	if err != nil {
		l.Log.Info("a batch will be tried again", "to", l.Connector.Name(), "marks", len(marks), "err", err)
	}
	l.waiting = slices.DeleteFunc(l.waiting, func(w *work) bool { return w.staged != nil && l.committed(w, err) })
	return nil
}

// committed applies the outcome of a commit to an item, and reports whether the item is done.
func (l *Loop) committed(w *work, failure error) (done bool) {
	m := w.staged
	w.staged = nil
	if failure != nil {
		w.problem = failure
		w.fail(l.Now())
		return false
	}
	switch m.State {
	case care.DeliverySent:
		w.announced, w.spared, w.sentAs, w.digest = true, true, m.SentAs, m.Digest
		return false
	case delivery.Withheld: // a consent or signature may have passed meanwhile
		*w = work{Item: w.Item, cause: &protocol.Write{Subject: w.Subject}, by: w.by}
		return false
	}
	return true
}

// turns decides which items may be attended now, in one pass over the waiting ones in their order.
type turns struct {
	loop   *Loop
	behind map[protocol.Ref]bool // queues and records that have an unfinished item
	open   int                   // items in the batch
	closed bool                  // an earlier item waits for the batch to end
}

func (l *Loop) newTurns(flying map[*work]bool) *turns {
	t := &turns{loop: l, behind: map[protocol.Ref]bool{}}
	for _, w := range l.waiting {
		t.count(w, flying[w])
	}
	return t
}

// count adds an item that is in the batch, or in flight and may join it.
func (t *turns) count(w *work, flying bool) {
	if w.inBatch() || flying && t.loop.batchSize(w) > 1 {
		t.open++
	}
}

// admits reports whether nothing holds an item back.
func (t *turns) admits(w *work) bool {
	if w.inBatch() {
		return w.staged == nil
	}
	if t.open > 0 && !t.closed && !t.loop.Now().Before(w.next) {
		size := t.loop.batchSize(w)
		t.closed = t.loop.spansPatients(w) || size > 1 && t.open >= size
	}
	// A record's revisions stay in order too, should its patient change.
	return !t.closed && !t.behind[t.loop.queue(w)] && !t.behind[w.Ref]
}

// hold has later items wait for an unfinished one.
func (t *turns) hold(w *work) { t.behind[t.loop.queue(w)], t.behind[w.Ref] = true, true }

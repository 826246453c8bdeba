package connect

import (
	"context"
	"errors"
	"log/slog"
	"slices"
	"sync/atomic"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/service/operations/delivery"
	"xiangyi/protocol/retry"
	"xiangyi/replication/store"
)

// Loop runs one connector on the leader.
type Loop struct {
	Connector Connector
	// Engine must refuse where this node does not lead, and never pass on: a
	// leader that was voted out has to stop sending, not to go on through the
	// next one.
	Engine *care.Engine
	Store  protocol.Store
	Now    func() time.Time
	Log    *slog.Logger
	// Doubt says whether a county that was lost may have acted on a Change: then the far side
	// is asked before anything is sent. ErrLater: more about the matter is on its way here. Nil:
	// there is no such doubt.
	Doubt func(context.Context, protocol.Position) (bool, error)
	// Partner is the register's entry on whom people's data go to here: while it does not hold, everything
	// waits as if the far side were away. Empty: the connector has several, and asks for each.
	Partner care.ID
	// SaveEvery is how far the cursor moves between two saves; zero is about
	// 200 entries of the ledger, at most once a minute. A save is an entry
	// itself: never as little as one.
	SaveEvery protocol.Cursor
	// Gather is how long the feed rests after it gave items that can be batched, so that the next batch fills. A loop
	// that is behind does not wait.
	Gather time.Duration

	only    Urgent          // nil: all items are sent
	cursor  protocol.Cursor // read up to here
	saved   protocol.Cursor
	savedAt time.Time
	waiting []*work
	away    pause

	nextRead time.Time     // see Gather
	queries  *atomic.Int32 // whether the receiver answers them; shared with the flights

	withheld *withheldIndex

	answered int // items that the external system has accepted or refused
}

// work is an item under way.
type work struct {
	Item
	pause
	attempts
	batchState
	by     protocol.Position // the Change that brought it up
	asked  bool
	spared bool // it was marked as sent, and the far side said that it did nothing
	unfit  int  // how often no letter could be made of it

	released bool // its stored state is withheld, and the reason has gone

	withheld parts.Withholding // why its letter must not leave, as of the last attempt

	cause *protocol.Write      // if set, nothing is sent: what this write affects is compared or released
	class *parts.DocumentClass // of the documents to compare; nil releases withheld items

	since   time.Time         // of that Change
	sentAs  care.SentIdentity // as it was last marked
	digest  string            // the same
	control string            // the log's ID of the message that was last sent
	problem error             // of the last attempt
}

// pause is when to try again.
type pause struct {
	next  time.Time
	fails int
}

const (
	// mostWaiting bounds the items under way; the feed waits beyond it.
	mostWaiting = 1000
	batch       = 256
	reportEvery = 100 * time.Millisecond
	// minRead lets new items in even while slow ones are always overdue.
	minRead = 20 * time.Millisecond
	// ledgerSaves is in cursors of the ledger, which counts each raft entry as
	// 1<<16.
	ledgerSaves = 200 << 16
)

// fail moves the next try away: ¼ s, ½ s, … 30 s.
func (p *pause) fail(now time.Time) {
	p.next = now.Add(retry.Delay(250*time.Millisecond, 30*time.Second, p.fails))
	p.fails++
}

// Run follows until the context ends, this node no longer leads, or its store
// is closed. It may be called again.
func (l *Loop) Run(ctx context.Context) error {
	defer l.Connector.Close()
	at, err := loadCursor(ctx, l.Store, l.cursorID())
	if err != nil {
		return err
	}
	l.cursor, l.saved, l.waiting, l.away = at, at, nil, pause{}
	l.queries = new(atomic.Int32)
	l.withheld = &withheldIndex{byPerson: map[care.ID]map[protocol.Ref]bool{}}
	if l.only == nil {
		if err := l.release(ctx, nil); err != nil {
			return err
		}
	}
	if p, ok := l.Connector.(Parallel); ok && p.Width() > 1 {
		return l.runParallel(ctx, p)
	}
	for {
		due, err := l.round(ctx)
		if err != nil {
			return err
		}
		if l.oldestStaged() != nil {
			if err := l.commit(ctx); err != nil {
				return err
			}
			continue
		}
		if err := l.save(ctx); err != nil {
			return err
		}
		if err := l.read(ctx, due); err != nil {
			return err
		}
	}
}

// round attends to everything that is due, and says when the next thing is;
// zero when nothing waits. It ends early once staged marks have waited long enough.
func (l *Loop) round(ctx context.Context) (due time.Time, err error) {
	turns := l.newTurns(nil)
	kept := l.waiting[:0]
	var reported, staged time.Time
	for i, w := range l.waiting {
		if time.Since(reported) > reportEvery { // a round with a slow system is long
			reported = time.Now()
			l.report(ctx, kept, l.waiting[i:])
		}
		overdue := !staged.IsZero() && time.Since(staged) >= commitDelay
		if !overdue && turns.admits(w) {
			if w.inBatch() {
				turns.open--
			}
			w.accompanied = turns.open > 0
			done, err := l.try(ctx, w)
			if err != nil {
				return due, err
			}
			if done {
				continue
			}
			turns.count(w, false)
			if staged.IsZero() && w.staged != nil {
				staged = w.stagedAt
			}
			if next := later(w.next, l.away.next); due.IsZero() || next.Before(due) {
				due = next
			}
		}
		turns.hold(w)
		kept = append(kept, w)
	}
	clear(l.waiting[len(kept):])
	l.waiting = kept
	l.report(ctx, kept)
	return due, nil
}

func later(a, b time.Time) time.Time {
	if a.After(b) {
		return a
	}
	return b
}

// try attends to one item if it is due. Only what ends the loop is an error;
// everything else is the item's own trouble, or the far side's.
func (l *Loop) try(ctx context.Context, w *work) (done bool, err error) {
	now := l.Now()
	if now.Before(w.next) || now.Before(l.away.next) {
		return false, nil
	}
	w.reached, w.batched = false, false
	done, err = l.attend(ctx, w)
	w.problem = err
	if fatal := endsLoop(ctx, err); fatal != nil {
		return false, fatal
	}
	switch {
	case err == nil:
		return done && w.staged == nil, nil
	case errors.Is(err, ErrAway):
		l.away.fail(l.Now())
		if w.reached { // it may be unavailable for this item only, so let another go first
			w.fail(l.away.next)
		}
		l.Log.Info("delivery is waiting", "to", l.Connector.Name(), "fails", l.away.fails, "err", err)
	default:
		w.fail(l.Now())
		l.Log.Info("delivery will be tried again", "to", l.Connector.Name(), "rev", w.Rev.String(), "fails", w.fails, "err", err)
	}
	return false, nil
}

// endsLoop gives the error with which the loop must end after a failure, if any.
func endsLoop(ctx context.Context, err error) error {
	if err != nil && ctx.Err() != nil {
		return ctx.Err()
	}
	if errors.Is(err, protocol.ErrNotLeader) || errors.Is(err, protocol.ErrClosed) {
		return err
	}
	return nil
}

// read takes new items from the feed. It waits when there is nothing to do,
// and no longer than until the next try is due.
func (l *Loop) read(ctx context.Context, due time.Time) error {
	until, cancel := ctx, context.CancelFunc(func() {})
	if !due.IsZero() {
		until, cancel = context.WithTimeout(ctx, max(due.Sub(l.Now()), minRead))
	}
	defer cancel()
	if len(l.waiting) >= mostWaiting {
		<-until.Done()
		return ctx.Err()
	}
	if rest := time.Until(l.nextRead); rest > 0 && protocol.Pause(until, rest) != nil {
		return ctx.Err()
	}
	last, known := l.Store.Last(), len(l.waiting)
	items, err := l.Store.Next(until, l.cursor, batch, protocol.AllValues)
	// A landing delivery ends the context at any moment. Dropping the batch then would decrypt it again and again.
	for i := range items {
		l.cursor = items[i].Cursor
		l.take(&items[i])
	}
	batchable := slices.ContainsFunc(l.waiting[known:], func(w *work) bool { return l.batchSize(w) > 1 })
	if batchable && l.cursor >= last {
		l.nextRead = time.Now().Add(l.Gather)
	}
	if until.Err() != nil {
		return ctx.Err()
	}
	return err
}

func (l *Loop) take(it *protocol.Item) {
	c := &it.Change
	if c.Outcome != protocol.Done {
		return
	}
	for _, n := range l.Connector.Wants(c) {
		w := &c.Writes[n]
		if string(w.Value) == store.Moved { // the record is sent under its new ID
			continue
		}
		if l.only != nil && !l.only.Urgent(w) {
			continue
		}
		l.enqueue(c, Item{Cursor: it.Cursor, Rev: c.Rev(n), Ref: w.Ref, Subject: w.Subject})
	}
	if l.only != nil {
		return
	}
	l.takeReleases(it)
	l.takeCauses(it)
	switch c.Action {
	case delivery.Record, delivery.Retry, delivery.RetryAll, delivery.Refile, delivery.QueueVersion:
		l.again(it)
	}
}

func (l *Loop) enqueue(c *protocol.Change, it Item) {
	l.waiting = append(l.waiting, &work{Item: it, by: c.Position, since: c.HLC.Time()})
}

// again takes up the deliveries that an action has queued.
func (l *Loop) again(it *protocol.Item) {
	for i := range it.Change.Writes {
		w := &it.Change.Writes[i]
		var d care.Delivery
		if w.Ref.Kind != care.KindDelivery || w.Decode(&d) != nil || d.To != l.Connector.Name() {
			continue
		}
		if it.Change.Action == delivery.Record && d.State != care.DeliveryPending { // a receipt
			continue
		}
		if rev, err := protocol.ParseRev(d.Source); err == nil {
			l.enqueue(&it.Change, Item{Cursor: it.Cursor, Rev: rev, Ref: d.About, Subject: w.Subject})
		}
	}
}

package replication

import (
	"context"
	"errors"
	"io"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/seal"
	"xiangyi/replication/store"
)

// Shelf is what a Downlink needs of a station's store. store.DB is one.
type Shelf interface {
	Lines() ([]store.Line, error)
	Incarnation() protocol.Incarnation
	Position() (protocol.Cursor, error)
	AsOf() (protocol.Cursor, error)
	Scopes() []protocol.Scope
	NextWalks(again bool, most int, under []store.Walk) ([]store.Walk, error)
	Unwalked() (int, error)
	Digest() (sum protocol.Digest, whole bool, err error)
	Absorb(store.Arrival) error
	Frozen() bool
	Thaw(context.Context) error
	Disown(context.Context, protocol.Incarnation, map[protocol.Incarnation]store.Common) error
	Since(protocol.Incarnation) ([]protocol.Incarnation, error)
	Disputed() []protocol.Incarnation
	Leaves(inc protocol.Incarnation, lane protocol.Lane, after protocol.Seq, most int) ([]protocol.Digest, error)
	Changed() <-chan struct{}
	Ledgers
	Returns
}

// Downlink pulls what is new in a station's scopes.
type Downlink struct {
	Site   protocol.Site
	Shelf  Shelf
	Line   Puller
	Keys   seal.Keyring
	Log    *slog.Logger
	Rand   io.Reader
	Budget uint32 // bytes of one answer
	// Alarm hears of each difference that was found; nil: nobody does.
	Alarm func(context.Context, Difference)
	Now   func() time.Time // nil: time.Now
	// Health gives the report that goes with a pull, or nil when none is due; lost: the last one went unanswered. It may
	// be nil.
	Health func(lost bool) []byte
	// Clock is sent with each pull and learns the county's time from each answer. It may be nil.
	Clock Clock
	// MostWalks is how many scopes one pull names; 0: as many as the line carries soon, at least 64.
	MostWalks int
	// AlreadyReturned is for a store that is filled beside the one that sends the station's journal. It reports
	// whether that one has answered the restored county of an epoch, so that this one need not. Nil: it has not.
	AlreadyReturned func(ctx context.Context, epoch protocol.Cursor) (bool, error)
	// Receipts and Head give what the county has signed, for Evidence: store.DB.SignedReceipts, and the newest head as
	// JSON. Either may be nil.
	Receipts func() ([]protocol.Receipt, error)
	Head     func() []byte

	healthLost bool        // a pull with a report went unanswered
	ahead      []*question // pulls that left before the answer of now came
	mu         sync.Mutex
	state      Fresh
	dictionary uint32
	walk       uint32           // bytes that an answer to a walk may have
	feed       uint32           // and one from the feed, if more than Budget
	scopes     int              // that the next pull may name, if more than minWalks
	again      bool             // every scope is walked again, after a tail was lost
	differs    *protocol.Cursor // digests differed there, and nobody looked for it yet
	apart      time.Time        // since when the county sees another following; zero: it does not
	patience   time.Duration    // before that has every scope walked again
	looked     time.Time        // when a difference was last looked for; zero since digests were equal
	named      []protocol.Scope // what follows last saw
	name       [8]byte          // and its SumScopes

	suspicion   suspicion
	unconfirmed [protocol.Lanes]bool // under mu
	unanswered  atomic.Bool
}

// Fresh is what the station knows of its own freshness.
type Fresh struct {
	Heard    time.Time // of the last answer; zero: none since the start
	Level    bool      // the last answer had nothing more
	Compared bool      // digests were compared at Position
	Equal    bool      // and were equal
	Position protocol.Cursor
	Unwalked int // followed scopes whose first copy is incomplete
}

// Fresh gives a copy.
func (d *Downlink) Fresh() Fresh {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.state
}

// Unanswered reports whether the last pull failed.
func (d *Downlink) Unanswered() bool { return d.unanswered.Load() }

// overdue reports whether the county has named another following for a while,
// though nothing else is to come: a Follow that the one side knows may never have
// reached the other. The walks that answer it become rarer.
func (d *Downlink) overdue() bool {
	now := d.now()
	if d.apart.IsZero() {
		d.apart, d.patience = now, max(d.patience, lookPause)
	}
	if now.Sub(d.apart) < d.patience {
		return false
	}
	d.apart, d.patience = now, min(2*d.patience, 24*time.Hour)
	return true
}

// lookPause is how long a difference that looking for it did not end is left
// alone: what another site alone can heal is not asked for all day.
const lookPause = 10 * time.Minute

// Dictionary is the newest that the county said it knows; 0 before it spoke.
func (d *Downlink) Dictionary() uint32 {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.dictionary
}

// pullTime is how long an answer may take: the county holds a pull until there
// is news.
const pullTime = 32 * time.Second

// Run pulls until the context ends. The network is never fatal, the disk is.
func (d *Downlink) Run(ctx context.Context) error {
	d.Begin()
	for fails := 0; ; {
		if stands := d.Line.Stands(); !closed(stands) {
			if err := wait(ctx, stands, time.Minute); err != nil {
				return err
			}
			continue
		}
		renewed := renewal(d.Line)
		more, err := d.Step(ctx)
		var disk *DiskError
		switch {
		case ctx.Err() != nil:
			return ctx.Err()
		case errors.As(err, &disk):
			return err
		case err != nil:
			d.Log.Debug("pull not answered", "err", err)
			if !closed(d.Line.Stands()) {
				continue
			}
			if err := wait(ctx, renewed, patience(fails, d.Rand)); err != nil {
				return err
			}
			fails++
			continue
		}
		fails = 0
		if !more {
			// The county answers when there is news or its patience ends; a
			// breath keeps a fault there from becoming a storm here.
			if err := wait(ctx, nil, 20*time.Millisecond); err != nil {
				return err
			}
		}
	}
}

// Begin and Step are Run's steps, for a host whose time is not that of this
// process. Begin decides whether scopes are walked again.
func (d *Downlink) Begin() { d.again = d.Shelf.Frozen() }

// Step is one answer and what it brings. more: there is more to ask for at once.
func (d *Downlink) Step(ctx context.Context) (more bool, err error) {
	if disputed := d.Shelf.Disputed(); len(disputed) > 0 {
		d.drop()
		return true, d.fork(ctx, disputed[0])
	}
	if at := d.differs; at != nil {
		d.drop()
		err := d.narrow(ctx, *at)
		if err == nil || errors.Is(err, errOther) {
			d.differs = nil // the next answers compare again
		}
		return true, err
	}
	f, err := d.depart(ctx)
	if err != nil {
		return false, &DiskError{err}
	}
	if more, err = d.land(ctx, f); err != nil {
		d.drop()
	}
	return more || len(d.ahead) > 0, err
}

// land waits for an answer and takes it in.
func (d *Downlink) land(ctx context.Context, q *question) (more bool, err error) {
	a := q.early
	if a == nil {
		if a, err = d.hear(q); err != nil {
			return false, err
		}
	}
	if a.Anew != 0 {
		d.drop()
		d.suspicion = suspicion{}
		return true, d.beginAnew(ctx, a)
	}
	d.noteMarks(&q.pull, a)
	if q.pull.blind() {
		if fits, err := d.place(q, a); err != nil {
			return false, &DiskError{err}
		} else if !fits {
			return true, nil
		}
	} else if len(a.Walks) == 0 {
		d.drop() // the position moves
		if err := d.readAhead(ctx, a); err != nil {
			return false, &DiskError{err}
		}
	}
	return a.More, d.take(ctx, &q.pull, a)
}

func (d *Downlink) hear(q *question) (*Answer, error) {
	defer q.end()
	b, err := q.answer()
	d.learn(q, err)
	d.unanswered.Store(err != nil)
	if err != nil {
		return nil, err
	}
	a, err := UnpackAnswer(d.Keys, d.Site, b)
	if err != nil {
		return nil, err
	}
	d.syncClock(q, &a)
	d.widen(q, &a)
	d.mu.Lock()
	defer d.mu.Unlock()
	d.dictionary = a.Dictionary
	return &a, nil
}

// day is that of the line key.
func (d *Downlink) day() uint32 { return lineDay(d.Keys.Box(), d.now()) }

func (d *Downlink) now() time.Time { return clock(d.Now) }

// take applies an answer.
func (d *Downlink) take(ctx context.Context, p *Pull, a *Answer) error {
	arrival := store.Arrival{From: p.Position, Position: a.Position, AsOf: a.AsOf, Held: a.Held, Waits: a.Waits}
	if len(a.Walks) > 0 {
		arrival.Walked = a.Changes
		arrival.Walks = append(d.restart(), p.withDigests(a.Walks)...)
	} else {
		arrival.Changes = a.Changes
	}
	frozen := d.Shelf.Frozen()
	err := d.Shelf.Absorb(arrival)
	var forked *store.Forked
	switch {
	case errors.As(err, &forked):
		d.drop()
		return d.fork(ctx, forked.Incarnation)
	case errors.Is(err, store.ErrDisk):
		return &DiskError{err}
	case err != nil:
		return err
	case !frozen && d.Shelf.Frozen():
		// Another copy of this disk has written. It may have ended Follows meanwhile, which leaves gaps in the feed.
		d.drop()
		d.again = true
		return nil
	}
	return d.compare(ctx, p, a)
}

// withDigests gives the walks of an answer the digests with which the pull asked for them.
func (p *Pull) withDigests(answered []store.Walk) []store.Walk {
	digests := map[protocol.Scope]protocol.Digest{}
	for _, w := range p.Walks {
		digests[w.Scope] = w.Digest
	}
	for i := range answered {
		answered[i].Digest = digests[answered[i].Scope]
	}
	return answered
}

// restart begins every walk anew, once, when the journal could not prove its
// tail: what the county has and this disk lost comes back that way.
func (d *Downlink) restart() []store.Walk {
	if !d.again {
		return nil
	}
	d.again = false
	var out []store.Walk
	for _, s := range d.Shelf.Scopes() {
		out = append(out, store.Walk{Scope: s})
	}
	return out
}

// compare sets the digests side by side when both speak of the same scopes at
// the same position. A difference is an alarm, and narrowed down; healing is a
// union, never a deletion.
func (d *Downlink) compare(ctx context.Context, p *Pull, a *Answer) error {
	fresh := Fresh{Heard: d.now(), Level: !a.More, Position: a.Position}
	sum, whole, err := d.Shelf.Digest()
	if err != nil {
		return &DiskError{err}
	}
	if !whole {
		if fresh.Unwalked, err = d.Shelf.Unwalked(); err != nil {
			return &DiskError{err}
		}
	}
	whole = whole && d.follows() == p.Follows // a following may end while the answer is under way
	if a.Compared && whole {
		fresh.Compared, fresh.Equal = true, sum == a.Digest
	}
	d.mu.Lock()
	if !fresh.Compared {
		fresh.Compared, fresh.Equal = d.state.Compared && fresh.Position == d.state.Position, d.state.Equal
	}
	d.state = fresh
	d.mu.Unlock()
	if a.More || a.Compared || !whole || a.AsOf > a.Position {
		d.apart = time.Time{}
	} else if d.overdue() {
		d.again = true
	}
	switch {
	case !fresh.Compared || !a.Compared:
		return nil
	case !fresh.Equal:
		if d.now().Sub(d.looked) >= lookPause {
			d.differs, d.looked = &a.Position, d.now()
		}
		return nil
	}
	d.looked, d.patience = time.Time{}, 0
	if d.Shelf.Frozen() {
		if err := d.Shelf.Thaw(ctx); err != nil {
			return &DiskError{err}
		}
	}
	return nil
}

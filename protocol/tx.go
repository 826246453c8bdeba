package protocol

import (
	"context"
	"iter"
	"time"
)

// Record is a document as a store shows it: its revisions without children.
// One head is the normal case; more are a conflict, all of them kept.
type Record struct {
	Ref   Ref
	Heads []Head // newest HLC first; never empty

	Indexed time.Time // from a Scan: the record's time in that index, to the microsecond
}

// Head is one current revision.
type Head struct {
	Rev
	Write
	HLC   HLC
	Level Level // how safe it is
}

// Head is the revision to read when one must be chosen: the newest.
func (r *Record) Head() *Head { return &r.Heads[0] }

// Custodian is the head that says who may write: the one of the highest
// fence, the newest of equals. Like Revs, it is not inlined.
//
//go:noinline
func (r *Record) Custodian() *Head {
	best := &r.Heads[0]
	for i := range r.Heads {
		if r.Heads[i].Fence > best.Fence {
			best = &r.Heads[i]
		}
	}
	return best
}

// Revs names the heads. It is not inlined, since hundreds of types embed a Record and each would get a copy of the loop.
//
//go:noinline
func (r *Record) Revs() []Rev {
	out := make([]Rev, len(r.Heads))
	for i := range r.Heads {
		out[i] = r.Heads[i].Rev
	}
	return out
}

// Conflicted reports whether places wrote apart and nobody decided yet.
func (r *Record) Conflicted() bool { return len(r.Heads) > 1 }

// Level is the receipt that is held for a revision.
type Level uint8

// The levels. Nothing else may be called "saved" or "sent".
const (
	SavedHere Level = 0 // A0: on this disk, fsynced
	HeldBy    Level = 1 // A1: on the disks of a quorum of the county
	Delivered Level = 2 // A2: the far side said yes
)

// Reader is one consistent look at the records. It is valid only inside the
// function that it was handed to, and must not be used by several goroutines.
type Reader interface {
	// Get gives a record, or an error that is ErrNotFound.
	Get(Ref) (Record, error)
	// Heads names the heads of a record, or gives an error that is ErrNotFound. It opens nothing.
	Heads(Ref) ([]Rev, error)
	// Scan walks an index in order of time. An error ends it.
	Scan(Query) iter.Seq2[Record, error]
	// History lists all revisions of a record: parents first, otherwise oldest HLC first.
	History(Ref) ([]Head, error)
	// AllAbout lists every revision that is about a person, whatever its indexes and without
	// its value: for who asks what is held of them. A record's stand together.
	AllAbout(person ID) ([]Head, error)
	// Now is the time of this look or action, the same at every call.
	Now() time.Time
	// Site is where this runs.
	Site() Site
	// PersonID is the identifier that every site gives to the holder of a
	// document: HMAC-SM3 of type and number under the county's identity key.
	PersonID(documentType, number string) ID
	// Clock says how far the site's clock may be trusted.
	Clock() ClockState
}

// ClockState is what a site knows of its own clock.
type ClockState struct {
	Suspect bool          // no time-critical act may rest on it
	Error   time.Duration // bound of its error when not suspect
	// Frozen says that the county came back from a backup and does not know yet what it had
	// lent: nothing that it holds may be used or lent.
	Frozen bool
	// Unconfirmed says that a station started long after its last trusted time, and that neither the county nor staff
	// have confirmed the date. Only chores wait for that.
	Unconfirmed bool
	// Connected says that a station's uplink is up, so a Change that has no receipt yet is on its way.
	Connected bool
}

// Draft is a revision that an action wants to write.
type Draft struct {
	Ref       Ref
	Value     Value
	Subject   ID      // empty: nobody's
	Scopes    []Scope // beside the subject's own; nil keeps those of the head
	Custodian Site    // for kinds with custody; empty keeps that of the head
	Fence     uint64  // 0 keeps that of the head
	Parents   []Rev   // nil: the heads as this action reads them
	Class     Class   // 0: that of the kind
}

// Tx is what an action may do. All of it is stored as one Change, or none.
type Tx interface {
	Reader
	// NewID mints the identifier of the record that the next Put creates.
	NewID() ID
	// Put adds a revision. Writing a record of a kind with custody that is in
	// another site's custody is an error that is ErrNotAllowed, unless the
	// draft's Fence is above the record's: that takes custody by force.
	Put(Draft) (Rev, error)
	// Hurry has the Change leave in the urgent lane, whatever the order says: what is
	// urgent would mean little without it. It waits for its parents all the same.
	Hurry()
}

// Order is an action that is about to run: the part of its Change that is
// known before.
type Order struct {
	Actor   Actor
	Action  ActionName
	Purpose Purpose
	Consent ID
	Subject ID
	Key     string // idempotency key; empty: every run is a new one
	Lane    Lane   // unless the action hurries; a Change never overtakes the parents that it builds on
	Count   uint32
	Always  bool // taken on a full disk too, as views are
}

// Store keeps records and the journal of what was done to them. The station's
// is a file, the county's a raft group; actions cannot tell.
type Store interface {
	// View runs look against one snapshot. It never waits for the network.
	View(ctx context.Context, look func(Reader) error) error

	// Do runs act and commits what it wrote as one Change, durable when Do
	// returns (A0 at a station, A1 in the county). act may run several times
	// and must have no effect but through Tx. The Change's Subject is the
	// order's, or that of its first write.
	//
	// When act gives a Refusal, a Change without writes is stored with its
	// code, and Do returns that Change and the refusal. Any other error stores
	// nothing. When the order's Key was used before, act does not run: Do
	// returns the first Change, with the refusal if it was one (its Words are
	// then empty).
	//
	// ErrNotLeader: nothing happened, ask elsewhere. ErrUnknown: repeat with
	// the same key.
	Do(ctx context.Context, order Order, act func(Tx) error) (Change, error)

	// Note stores a Change without writes: a view, or a refusal at the door.
	// The Change's outcome and code are the given ones.
	Note(ctx context.Context, order Order, outcome Outcome, code Code) (Change, error)

	Feed
}

// Feed is the order in which a site learned of Changes, its own and others'.
type Feed interface {
	// Next gives up to most items after the cursor, and waits for the first.
	// The values of writes are opened where open says so of a Change, nil: of
	// none; the others' are nil. It returns the context's error when the context
	// ends first.
	Next(ctx context.Context, after Cursor, most int, open func(*Change) bool) ([]Item, error)
	// Last is the cursor of the newest item.
	Last() Cursor
}

// AllValues has Feed.Next open every value.
func AllValues(*Change) bool { return true }

// News waits for a Change that matters, and gives the cursor of what was looked at. It
// returns early with the feed's error.
func News(ctx context.Context, f Feed, after Cursor, matters func(*Change) bool) (Cursor, error) {
	return news(ctx, f, after, nil, matters)
}

// newsBatch is how many Changes are looked at in one read of the feed.
const newsBatch = 256

func news(ctx context.Context, f Feed, after Cursor, open, matters func(*Change) bool) (Cursor, error) {
	for {
		items, err := f.Next(ctx, after, newsBatch, open)
		if err != nil {
			return after, err
		}
		found := false
		for i := range items {
			after = items[i].Cursor
			found = found || matters(&items[i].Change)
		}
		if found {
			return after, nil
		}
	}
}

// Item is one entry of a feed.
type Item struct {
	Cursor Cursor
	Change Change
}

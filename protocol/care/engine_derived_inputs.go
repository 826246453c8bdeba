package care

import (
	"errors"
	"iter"
	"maps"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/stamp"
)

// derivedInputs is what the computation of a Derived value has read.
type derivedInputs struct {
	// Beneath the engine's readers, so with links, withdrawals and provenance.
	stamps map[stamp.Key]bool // true for the rows of recipe.lists
	refs   map[protocol.Ref]bool
	scans  map[*trackedScan]bool

	// Above them, where a request's access checks apply.
	envelopes map[envelope]bool
	named     map[protocol.Ref]bool // read by name; true if it was found

	day         time.Time // zero if the value holds on any day
	withdrawals bool      // it met one
	notReusable bool      // it asked for the time, or for something else that has no stamp, or met concurrent edits
	failed      bool      // a read did, even if the computation went on
}

// envelope is what access to a revision is decided on. With scanned it is a query, of one person's records or of anybody's.
type envelope struct {
	kind    protocol.Kind
	subject ID
	class   protocol.Class
	scanned bool
}

type trackedScan struct {
	query protocol.Query
	found []foundRecord
}

type foundRecord struct{ id, subject ID }

func newDerivedInputs() *derivedInputs {
	return &derivedInputs{
		stamps:    map[stamp.Key]bool{},
		refs:      map[protocol.Ref]bool{},
		scans:     map[*trackedScan]bool{},
		envelopes: map[envelope]bool{},
		named:     map[protocol.Ref]bool{},
	}
}

func (in *derivedInputs) add(other *derivedInputs) {
	maps.Copy(in.stamps, other.stamps)
	maps.Copy(in.refs, other.refs)
	maps.Copy(in.scans, other.scans)
	maps.Copy(in.envelopes, other.envelopes)
	maps.Copy(in.named, other.named)
	if !other.day.IsZero() {
		in.day = other.day
	}
	in.withdrawals = in.withdrawals || other.withdrawals
	in.notReusable = in.notReusable || other.notReusable
}

func (in *derivedInputs) bytes() int {
	n := 1024 + 32*len(in.stamps) + 128*(len(in.refs)+len(in.envelopes)+len(in.named))
	for scan := range in.scans {
		n += 256 + 64*len(scan.found)
	}
	return n
}

// changedFrom is stamp.Never if no input has changed. It is an index time if only listed rows from then on have.
func (in *derivedInputs) changedFrom(today time.Time, changed func(stamp.Key) int64) int64 {
	if !in.day.IsZero() && !in.day.Equal(today) {
		return stamp.Always
	}
	earliest := stamp.Never
	for key, listed := range in.stamps {
		at := changed(key)
		if at != stamp.Never && !listed {
			return stamp.Always
		}
		earliest = min(earliest, at)
	}
	return earliest
}

// computation is one run of a recipe. Outside one it is nil, and notes no read by name.
type computation struct {
	request *derivingRequest
	inputs  *derivedInputs
	hiding  hiding
	recipe  *recipe
}

// track makes the scope of one computation. No viewer's rights apply to it, and it knows no link or lineage yet.
func (q *derivingRequest) track(in *derivedInputs, h hiding, rc *recipe) RequestScope {
	s := q.scope.rehearsing(q.scope.rehearsal)
	s.computing = &computation{request: q, inputs: in, hiding: h, recipe: rc}
	return s.withRetractions(h, nil).withLinks(s.engine.indexes).with(tracked | summarising)
}

// The tracked stage notes what a request's guard would have checked.

func (c *computation) noteEnvelopes(heads []protocol.Head) {
	for i := range heads {
		c.inputs.envelopes[envelope{kind: heads[i].Ref.Kind, subject: heads[i].Subject, class: heads[i].Class}] = true
	}
}

func (s RequestScope) getTracked(ref protocol.Ref) (protocol.Record, error) {
	rec, err := s.getGuarded(ref)
	if s.has(tracked) {
		s.computing.inputs.named[ref] = err == nil
		s.computing.noteEnvelopes(rec.Heads)
	}
	return rec, err
}

func (s RequestScope) historyTracked(ref protocol.Ref) ([]protocol.Head, error) {
	history, err := s.historyGuarded(ref)
	if s.has(tracked) {
		s.computing.noteEnvelopes(history)
	}
	return history, err
}

func (s RequestScope) scanTracked(q protocol.Query) iter.Seq2[protocol.Record, error] {
	rows, shut := s.scanGuarded(q), q.Shut
	if !s.has(tracked) {
		return rows
	}
	c, policy := s.computing, s.engine.policy
	c.inputs.envelopes[envelope{kind: q.Kind, subject: policy.personOf(&q), scanned: true}] = true
	if policy.isTimeline(&q) { // what it finds depends on the site's kind
		c.inputs.notReusable = true
	}
	return func(yield func(protocol.Record, error) bool) {
		for rec, err := range rows {
			if !shut {
				c.noteEnvelopes(rec.Heads)
			}
			if !yield(rec, err) {
				return
			}
		}
	}
}

// timeForDate is r.Now for a caller that takes only the date from it.
func timeForDate(r protocol.Reader) time.Time {
	s := scopeOf(r)
	if !s.has(tracked) {
		return r.Now()
	}
	s.computing.inputs.day = s.computing.request.today
	return s.computing.request.scope.Now()
}

// The stored stage notes the stamps of what is read. It ends a computation as soon as that proves not to be reusable.

var errNotReusable = errors.New("the derived value cannot be reused")

// anyRetraction stands for the withdrawals that were looked for, one for each record that was read. A compact
// value names each, or any withdrawal in the county would have thousands of values computed again.
var anyRetraction = &trackedScan{query: protocol.Query{Kind: KindRetraction}}

// noteRef notes a read by name, and returns its outcome.
func (c *computation) noteRef(ref protocol.Ref, heads int, err error) error {
	switch {
	case c == nil:
		return err
	case ref.Kind == KindRetraction && !c.recipe.compact:
		c.inputs.stamps[stamp.Kind(ref.Kind)], c.inputs.scans[anyRetraction] = false, true
	default:
		c.inputs.stamps[stamp.Record(ref)], c.inputs.refs[ref] = false, true
	}
	return c.outcome(ref.Kind, heads, err)
}

// noteHeads also notes a retraction by name. Retracted may ask about a record of a separated person, and on a live page
// the scan of retractions covers only the page's own people.
func (c *computation) noteHeads(ref protocol.Ref, heads int, err error) error {
	if c != nil {
		c.inputs.refs[ref] = true
	}
	return c.noteRef(ref, heads, err)
}

// outcome judges a read that gave so many heads. Concurrent edits are read differently by actions and views.
func (c *computation) outcome(kind protocol.Kind, heads int, err error) error {
	switch {
	case errors.Is(err, protocol.ErrNotFound):
	case err != nil:
		c.inputs.failed = true
	case kind == KindRetraction:
		c.inputs.withdrawals = true
	}
	if c.inputs.notReusable = c.inputs.notReusable || heads > 1; c.inputs.notReusable {
		return errNotReusable
	}
	return err
}

func (c *computation) noteScan(q protocol.Query, rows iter.Seq2[protocol.Record, error]) iter.Seq2[protocol.Record, error] {
	return func(yield func(protocol.Record, error) bool) {
		key, err := c.request.source.IndexStamp(q)
		if err != nil {
			yield(protocol.Record{}, c.outcome(q.Kind, 0, err))
			return
		}
		scan := &trackedScan{query: q}
		scan.query.Match = slices.Clone(q.Match)
		c.inputs.stamps[key], c.inputs.scans[scan] = q.Kind == c.recipe.lists && q.Index == personIndex, true
		for rec, err := range rows {
			if err = c.outcome(q.Kind, len(rec.Heads), err); err != nil {
				yield(protocol.Record{}, err)
				return
			}
			scan.found = append(scan.found, foundRecord{rec.Ref.ID, rec.Head().Subject})
			if !yield(rec, nil) {
				return
			}
		}
	}
}

// noteUnstamped is for a read of what has no stamp, such as the time. It reports whether that has spoilt a computation.
func (c *computation) noteUnstamped() bool {
	if c != nil {
		c.inputs.notReusable = true
	}
	return c != nil
}

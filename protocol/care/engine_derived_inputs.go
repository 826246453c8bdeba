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

// hiding is which withdrawn records a request does not see. See retractionFilter.
type hiding struct{ any, byName, workflow bool }

var hidingOfViews = hiding{any: true, byName: true, workflow: true}

// track makes the reader of one computation. No viewer's rights apply to it.
func (q *derivingRequest) track(in *derivedInputs, h hiding, lists protocol.Kind) *trackedReader {
	store := &trackedStore{Reader: q.store, request: q, inputs: in, lists: lists}
	filter := &retractionFilter{
		Reader:   &established{Reader: store, store: store, kinds: q.engine.kinds},
		clinical: h.byName,
		view:     h.workflow,
	}
	if h.any {
		filter.kinds = q.engine.retractable
	}
	return &trackedReader{Reader: &people{Reader: filter, indexes: q.engine.indexes}, request: q, inputs: in, hiding: h}
}

// trackedReader notes what a request's guard would have checked.
type trackedReader struct {
	protocol.Reader
	request *derivingRequest
	inputs  *derivedInputs
	hiding  hiding
}

func (t *trackedReader) names(id ID) ([]ID, error) { return Names(t.Reader, id) }

func (t *trackedReader) note(heads []protocol.Head) {
	for i := range heads {
		t.inputs.envelopes[envelope{kind: heads[i].Ref.Kind, subject: heads[i].Subject, class: heads[i].Class}] = true
	}
}

func (t *trackedReader) Get(ref protocol.Ref) (protocol.Record, error) {
	rec, err := t.Reader.Get(ref)
	t.inputs.named[ref] = err == nil
	t.note(rec.Heads)
	return rec, err
}

func (t *trackedReader) History(ref protocol.Ref) ([]protocol.Head, error) {
	history, err := t.Reader.History(ref)
	t.note(history)
	return history, err
}

func (t *trackedReader) Scan(q protocol.Query) iter.Seq2[protocol.Record, error] {
	policy := t.request.engine.policy
	t.inputs.envelopes[envelope{kind: q.Kind, subject: policy.personOf(&q), scanned: true}] = true
	if policy.isTimeline(&q) { // what it finds depends on the site's kind
		t.inputs.notReusable = true
	}
	return func(yield func(protocol.Record, error) bool) {
		for rec, err := range t.Reader.Scan(q) {
			if !q.Shut {
				t.note(rec.Heads)
			}
			if !yield(rec, err) {
				return
			}
		}
	}
}

// timeForDate is r.Now for a caller that takes only the date from it.
func timeForDate(r protocol.Reader) time.Time {
	switch outer := r.(type) {
	case SummaryReader:
		return timeForDate(outer.Reader)
	case unprotectedOnly:
		return timeForDate(outer.Reader)
	case *trackedReader:
		outer.inputs.day = outer.request.today
		return outer.request.reader.Now()
	}
	return r.Now()
}

var errNotReusable = errors.New("the derived value cannot be reused")

// trackedStore notes the stamps of what is read. It ends a computation as soon as that proves not to be reusable.
type trackedStore struct {
	protocol.Reader
	request *derivingRequest
	inputs  *derivedInputs
	lists   protocol.Kind
}

// retractions stands for the withdrawals that were looked for, one for each record that was read.
var retractions = &trackedScan{query: protocol.Query{Kind: KindRetraction}}

func (t *trackedStore) noteRef(ref protocol.Ref) {
	if ref.Kind == KindRetraction {
		t.inputs.stamps[stamp.Kind(ref.Kind)], t.inputs.scans[retractions] = false, true
		return
	}
	t.inputs.stamps[stamp.Record(ref)], t.inputs.refs[ref] = false, true
}

// outcome judges a read that gave so many heads. Concurrent edits are read differently by actions and views.
func (t *trackedStore) outcome(kind protocol.Kind, heads int, err error) error {
	switch {
	case errors.Is(err, protocol.ErrNotFound):
	case err != nil:
		t.inputs.failed = true
	case kind == KindRetraction:
		t.inputs.withdrawals = true
	}
	if t.inputs.notReusable = t.inputs.notReusable || heads > 1; t.inputs.notReusable {
		return errNotReusable
	}
	return err
}

func (t *trackedStore) Get(ref protocol.Ref) (protocol.Record, error) {
	t.noteRef(ref)
	rec, err := unnoted{t.Reader}.Get(ref)
	return rec, t.outcome(ref.Kind, len(rec.Heads), err)
}

// Heads also notes a retraction by name. Retracted may ask about a record of a separated person, and on a live page the
// scan of retractions covers only the page's own people.
func (t *trackedStore) Heads(ref protocol.Ref) ([]protocol.Rev, error) {
	t.noteRef(ref)
	t.inputs.refs[ref] = true
	heads, err := t.Reader.Heads(ref)
	return heads, t.outcome(ref.Kind, len(heads), err)
}

func (t *trackedStore) History(ref protocol.Ref) ([]protocol.Head, error) {
	t.noteRef(ref)
	history, err := t.Reader.History(ref)
	return history, t.outcome(ref.Kind, 0, err)
}

func (t *trackedStore) Scan(q protocol.Query) iter.Seq2[protocol.Record, error] {
	return func(yield func(protocol.Record, error) bool) {
		key, err := t.request.source.IndexStamp(q)
		if err != nil {
			yield(protocol.Record{}, t.outcome(q.Kind, 0, err))
			return
		}
		scan := &trackedScan{query: q}
		scan.query.Match = slices.Clone(q.Match)
		t.inputs.stamps[key], t.inputs.scans[scan] = q.Kind == t.lists && q.Index == personIndex, true
		for rec, err := range t.Reader.Scan(q) {
			if err = t.outcome(q.Kind, len(rec.Heads), err); err != nil {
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

// Kind is for established.inForce. A store stamps everything when its kinds change.
func (t *trackedStore) Kind(kind protocol.Kind) (protocol.KindSpec, bool) {
	return protocol.KindSpec{Kind: kind}, kind == KindProvenance && t.request.established.inForce()
}

// What follows has no stamp.

func (t *trackedStore) Now() time.Time {
	t.inputs.notReusable = true
	return t.Reader.Now()
}

func (t *trackedStore) Clock() protocol.ClockState {
	t.inputs.notReusable = true
	return t.Reader.Clock()
}

func (t *trackedStore) RecordsMissing() bool {
	t.inputs.notReusable = true
	return true
}

func (t *trackedStore) AllAbout(ID) ([]protocol.Head, error) {
	t.inputs.notReusable = true
	return nil, errNotReusable
}

func (t *trackedStore) CursorOf(protocol.Position) (protocol.Cursor, error) {
	t.inputs.notReusable = true
	return 0, errNotReusable
}

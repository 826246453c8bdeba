package care

import (
	"errors"
	"fmt"
	"reflect"
	"sync/atomic"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/cache"
	"xiangyi/protocol/stamp"
)

// Derived returns what compute gives, and reuses it in later requests until something changes that compute has read.
// See "Derived values" in DESIGN.md.
//
// key is comparable, of a type of the caller's own, and holds all that compute takes from its closure. compute reads
// unmasked, through its argument only, and must not use Head.Level. It may ask for Today or Midnight; if it asks for the
// time, it runs in every request. The value is shared, so nobody may change it. size estimates its bytes.
func Derived[T any](r protocol.Reader, key any, size func(T) int, compute func(protocol.Reader) (T, error)) (T, error) {
	r = NewSummaryReader(r)
	value, reused := reuse(r, &recipe{key: key, compute: func(r protocol.Reader) (any, int, error) {
		v, err := compute(r)
		return v, size(v), err
	}})
	if !reused {
		return compute(r)
	}
	return value.(T), nil
}

// recipe says how a value is derived.
type recipe struct {
	key     any
	compute func(protocol.Reader) (value any, bytes int, err error)
	compact bool // see DerivedCompact

	// A list of records of one kind can be updated from the index time of its first changed row.
	lists  protocol.Kind
	update func(r protocol.Reader, stale any, from time.Time) (value any, bytes int, err error)
}

// derived is a value with what it was computed from. It is immutable.
type derived struct {
	value   any // nil if inputs.notReusable
	bytes   int
	inputs  *derivedInputs
	version stamp.Version
}

type derivedKey struct {
	engine uint64
	recipe any
	hiding hiding
}

// The bounds of all derived values of a process. A patient with ten years of monthly refills takes about 4 MB, and the
// age covers a visit.
const (
	derivedBytes = 24 << 20
	derivedAge   = 20 * time.Minute
)

var (
	derivedValues = cache.New(derivedBytes, derivedAge, func(_ derivedKey, d *derived) int { return d.bytes + d.inputs.bytes() })
	engineSerials atomic.Uint64
)

// reuse gives a recipe's value, from the cache or newly computed. If ok is false the caller computes it through r, and so
// gets the refusal or the error that stood in the way.
func reuse(r protocol.Reader, rc *recipe) (value any, ok bool) {
	s := scopeOf(r)
	if s.has(tracked) && !s.has(withoutProtected) {
		outer := s.computing
		d, err := outer.request.find(rc, outer.hiding)
		if err != nil {
			outer.inputs.failed = true
			return nil, false
		}
		outer.inputs.add(d.inputs)
		return d.value, !d.inputs.notReusable
	}
	q, ok := s.without(summarising).deriving()
	if !ok {
		return nil, false
	}
	d, err := q.find(rc, q.hiding)
	if err != nil || d.inputs.notReusable || !q.admits(d.inputs) {
		return nil, false
	}
	q.recordReads(d.inputs)
	q.verify(rc, d)
	return d.value, true
}

// derivedMemo is what one request has derived, also from its own uncommitted writes.
type derivedMemo struct {
	values   map[derivedKey]memoEntry
	recorded map[*trackedScan]bool // see recordReads
	verified map[*derived]bool
	off      bool // while verify runs
}

type memoEntry struct {
	*derived
	pending int // how many of the request's pending writes it includes
}

// maxMemoEntries bounds a request that goes through many patients.
const maxMemoEntries = 512

// find derives a value as a clinical view sees the records, which is how everybody does unless one was withdrawn.
func (q *derivingRequest) find(rc *recipe, h hiding) (*derived, error) {
	d, err := q.findAs(rc, hidingOfViews)
	if err != nil {
		return nil, err
	}
	if h == hidingOfViews || !d.inputs.withdrawals {
		return d, nil
	}
	return q.findAs(rc, h)
}

func (q *derivingRequest) findAs(rc *recipe, h hiding) (d *derived, err error) {
	key := derivedKey{q.scope.engine.serial, rc.key, h}
	d, changedFrom := q.latest(key)
	if changedFrom != stamp.Never {
		if d, err = q.compute(rc, h, d, changedFrom); err != nil {
			return nil, err
		}
		if committed := d.inputs.changedFrom(q.today, q.pendingSince(0)) == stamp.Never; committed {
			derivedValues.Set(key, d)
		}
	}
	memo := q.scope.derived
	if memo.values == nil || len(memo.values) >= maxMemoEntries {
		*memo = derivedMemo{values: map[derivedKey]memoEntry{}}
	}
	memo.values[key] = memoEntry{d, len(q.stamps.Pending)}
	return d, nil
}

// latest gives the last value that was derived under a key, if any, and from when on its inputs have changed.
func (q *derivingRequest) latest(key derivedKey) (*derived, int64) {
	if own, ok := q.scope.derived.values[key]; ok {
		return own.derived, own.inputs.changedFrom(q.today, q.pendingSince(own.pending))
	}
	d, ok := derivedValues.Get(key)
	if !ok {
		return nil, stamp.Always
	}
	return d, d.inputs.changedFrom(q.today, func(k stamp.Key) int64 {
		return min(q.stamps.ChangedFrom(d.version, k), stamp.Earliest(q.stamps.Pending, k))
	})
}

func (q *derivingRequest) pendingSince(n int) func(stamp.Key) int64 {
	return func(k stamp.Key) int64 { return stamp.Earliest(q.stamps.Pending[n:], k) }
}

var errReadFailed = errors.New("a read of a derived value failed")

// compute reads through a scope of its own, which notes every input.
func (q *derivingRequest) compute(rc *recipe, h hiding, stale *derived, changedFrom int64) (*derived, error) {
	d := &derived{inputs: newDerivedInputs(), version: q.stamps.Version}
	r := q.track(d.inputs, h, rc)
	var err error
	if rc.update != nil && changedFrom != stamp.Always && !stale.inputs.notReusable {
		d.inputs.add(stale.inputs)
		d.value, d.bytes, err = rc.update(r, stale.value, time.UnixMicro(changedFrom))
	} else {
		d.value, d.bytes, err = rc.compute(r)
	}
	_, undamaged := q.source.Stamps()
	switch {
	case d.inputs.failed || !undamaged:
		return nil, errReadFailed
	case d.inputs.notReusable:
		d.value, d.bytes = nil, 0
	case err != nil:
		return nil, err
	}
	return d, nil
}

// VerifyDerived has each request also compute the Derived values that it uses through its own reader, and report a
// difference. It is for tests, and must be called before the Engine is used.
func (e *Engine) VerifyDerived(report func(error)) { e.reportDerived = report }

func (q *derivingRequest) verify(rc *recipe, d *derived) {
	memo, report := q.scope.derived, q.scope.engine.reportDerived
	if report == nil || memo.verified[d] {
		return
	}
	if memo.verified == nil {
		memo.verified = map[*derived]bool{}
	}
	memo.verified[d], memo.off = true, true
	fresh, _, err := rc.compute(q.scope.withNewSummaries())
	memo.off = false
	if err != nil {
		report(fmt.Errorf("%#v is reused, but computing it fails: %w", rc.key, err))
	} else if !reflect.DeepEqual(fresh, d.value) {
		report(fmt.Errorf("%#v is reused as\n%+v\nbut computed as\n%+v", rc.key, d.value, fresh))
	}
}

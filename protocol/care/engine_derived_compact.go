package care

import (
	"maps"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/cache"
	"xiangyi/protocol/stamp"
)

// DerivedCompact is Derived for a view that derives thousands of small values, such as one for each document of a day.
// It keeps only the stamps and envelopes of the inputs, in a cache of its own, so that it displaces no patient's summary.
// Live pages and views for care or print need the inputs' names, and so compute the value in each request.
func DerivedCompact[T any](l *Look, key any, size func(T) int, compute func(protocol.Reader) (T, error)) (T, error) {
	r := Unmasked(l)
	value, reused := reuseCompact(r, &recipe{key: key, compact: true, compute: func(r protocol.Reader) (any, int, error) {
		v, err := compute(r)
		return v, size(v), err
	}})
	if !reused {
		return compute(r)
	}
	return value.(T), nil
}

// compactValue is a derived value without the names of its inputs. It is immutable.
type compactValue struct {
	value     any // nil unless reusable
	reusable  bool
	bytes     int
	stamps    []stamp.Key
	envelopes []envelope
	day       time.Time // zero if the value holds on any day
	version   stamp.Version
}

// compactBytes holds about 12,000 values of 2 KB, which are the documents of 6,000 visits.
const compactBytes = 24 << 20

var compactValues = cache.New(compactBytes, derivedAge, func(_ derivedKey, v *compactValue) int {
	return 256 + v.bytes + 8*cap(v.stamps) + 80*cap(v.envelopes)
})

// reuseCompact is reuse of a compactValue.
func reuseCompact(r protocol.Reader, rc *recipe) (value any, ok bool) {
	q, ok := scopeOf(r).deriving()
	if !ok {
		return nil, false
	}
	if needsNames := q.scope.live != nil || q.hiding.byName; needsNames {
		return nil, false
	}
	v, err := q.findCompact(rc)
	if err != nil || !v.reusable {
		return nil, false
	}
	for _, e := range v.envelopes {
		if q.check(e) != nil {
			return nil, false
		}
	}
	q.verify(rc, &derived{value: v.value})
	return v.value, true
}

func (q *derivingRequest) findCompact(rc *recipe) (*compactValue, error) {
	key := derivedKey{q.scope.engine.serial, rc.key, q.hiding}
	if v, ok := compactValues.Get(key); ok && q.stillHolds(v) {
		// The store forgets old stamps, so a value in use moves on to the version at which it was last found to hold.
		renewed := *v
		renewed.version = q.stamps.Version
		compactValues.Set(key, &renewed)
		return v, nil
	}
	d, err := q.compute(rc, q.hiding, nil, stamp.Always)
	if err != nil {
		return nil, err
	}
	v := &compactValue{
		value:     d.value,
		reusable:  !d.inputs.notReusable,
		bytes:     d.bytes,
		stamps:    keysOf(d.inputs.stamps),
		envelopes: keysOf(d.inputs.envelopes),
		day:       d.inputs.day,
		version:   d.version,
	}
	compactValues.Set(key, v)
	return v, nil
}

// stillHolds leaves pending writes out, since a view has none.
func (q *derivingRequest) stillHolds(v *compactValue) bool {
	if !v.day.IsZero() && !v.day.Equal(q.today) {
		return false
	}
	return !slices.ContainsFunc(v.stamps, func(k stamp.Key) bool { return q.stamps.ChangedFrom(v.version, k) != stamp.Never })
}

// keysOf allocates no spare capacity.
func keysOf[K comparable](set map[K]bool) []K {
	return slices.AppendSeq(make([]K, 0, len(set)), maps.Keys(set))
}

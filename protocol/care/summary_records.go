package care

import (
	"errors"
	"fmt"
	"reflect"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care/internal/summary"
)

// SummaryReader reads unmasked. Where nothing can be Derived, as in the county's actions, it still keeps what it has
// read: for one summary or, in a view, for the whole page.
type SummaryReader struct {
	protocol.Reader
	known summaryCache // nil within Derived, which must see every use of an input
}

// summaryCache holds lists by their recordsKey or adapterKey.
type summaryCache map[any]any

type recordsKey[T any] struct {
	kind   protocol.Kind
	person ID
}

type adapterKey struct {
	adapter *StatementAdapter
	person  ID
	facts   string
}

// NewSummaryReader wraps a reader. Within a view, all such readers share what they have read.
func NewSummaryReader(r protocol.Reader) SummaryReader {
	if s, ok := Unmasked(r).(SummaryReader); ok {
		return s
	}
	l := lookOf(r)
	if l == nil {
		return SummaryReader{Unmasked(r), summaryCache{}}
	}
	if l.summaries == nil {
		l.summaries = summaryCache{}
	}
	return SummaryReader{Unmasked(r), l.summaries}
}

func (s SummaryReader) names(id ID) ([]ID, error) { return Names(s.Reader, id) }

func readOnce[T any](r protocol.Reader, key any, read func() ([]T, error)) ([]T, error) {
	s, _ := r.(SummaryReader)
	if list, ok := s.known[key].([]T); ok {
		return list, nil
	}
	list, err := read()
	if err != nil {
		return nil, err
	}
	if s.known != nil {
		s.known[key] = list
	}
	return list, nil
}

// Adapt gives an adapter's statements of some facts. The caller must not change them.
func (s SummaryReader) Adapt(a *StatementAdapter, person ID, facts []summary.Fact) ([]summary.Statement, error) {
	key := adapterKey{adapter: a, person: person}
	var wanted []summary.Fact
	for _, fact := range a.Facts {
		if slices.Contains(facts, fact) {
			key.facts, wanted = key.facts+string(fact), append(wanted, fact)
		}
	}
	size := func(list []summary.Statement) int { return cap(list) * summary.StatementBytes }
	return readOnce(s, key, func() ([]summary.Statement, error) {
		return Derived(s, key, size, func(r protocol.Reader) ([]summary.Statement, error) { return a.Read(r, person, wanted) })
	})
}

const personIndex = "person"

// RecordsOf lists a person's records of a kind, without their Level. The caller must change neither the list nor its
// values. They come in the order of the index "person", or in no order while an upgrade builds that index.
func RecordsOf[T any](r protocol.Reader, kind protocol.Kind, person ID) ([]Found[T], error) {
	key := recordsKey[T]{kind, person}
	return readOnce(r, key, func() ([]Found[T], error) {
		if all, reused := reuse(r, key.recipe()); reused {
			return all.([]Found[T]), nil
		}
		all, err := key.appendFrom(nil, r, time.Time{})
		if errors.Is(err, protocol.ErrNoIndex) {
			return unindexedRecordsOf[T](r, kind, person)
		}
		return all, err
	})
}

// RecordsSince is RecordsOf from an index time on. The list is the caller's own, but lists within its values are not.
// It suits a kind that the patient summary reads anyway, since it may read the earlier records too.
func RecordsSince[T any](r protocol.Reader, kind protocol.Kind, person ID, from time.Time) ([]Found[T], error) {
	key := recordsKey[T]{kind, person}
	if all, reused := reuse(r, key.recipe()); reused {
		_, later := splitAt(all.([]Found[T]), from)
		return slices.Clone(later), nil
	}
	return key.appendFrom(nil, r, from)
}

func splitAt[T any](list []Found[T], at time.Time) (before, from []Found[T]) {
	n := len(list)
	for n > 0 && !list[n-1].Indexed.Before(at) {
		n--
	}
	return list[:n], list[n:]
}

func (k recordsKey[T]) recipe() *recipe {
	extend := func(r protocol.Reader, kept []Found[T], from time.Time) (any, int, error) {
		list, err := k.appendFrom(slices.Clip(kept), r, from)
		if len(list) == 0 {
			list = nil
		}
		bytes := cap(list) * int(reflect.TypeFor[Found[T]]().Size()+reflect.TypeFor[protocol.Head]().Size())
		for i := range list {
			bytes += 2 * len(list[i].Head().Value) // as stored, and decoded
		}
		return slices.Clip(list), bytes, err
	}
	return &recipe{
		key:     k,
		compute: func(r protocol.Reader) (any, int, error) { return extend(r, nil, time.Time{}) },
		lists:   k.kind,
		update: func(r protocol.Reader, stale any, from time.Time) (any, int, error) {
			kept, _ := splitAt(stale.([]Found[T]), from)
			return extend(r, kept, from)
		},
	}
}

func (k recordsKey[T]) appendFrom(list []Found[T], r protocol.Reader, from time.Time) ([]Found[T], error) {
	for rec, err := range Every(r, protocol.Query{Kind: k.kind, Index: personIndex, Match: []string{string(k.person)}, From: from}) {
		if err != nil {
			return nil, fmt.Errorf("scan %s: %w", k.kind, err)
		}
		list = append(list, Found[T]{Record: withoutLevel(rec)})
		if err := protocol.Decode(rec.Head().Value, &list[len(list)-1].Value); err != nil {
			return nil, err
		}
	}
	return list, nil
}

// withoutLevel drops the one thing that changes without a write.
func withoutLevel(rec protocol.Record) protocol.Record {
	rec.Heads = slices.Clone(rec.Heads)
	for i := range rec.Heads {
		rec.Heads[i].Level = 0
	}
	return rec
}

func unindexedRecordsOf[T any](r protocol.Reader, kind protocol.Kind, person ID) (out []Found[T], _ error) {
	revisions, err := r.AllAbout(person)
	if err != nil {
		return nil, err
	}
	seen := map[ID]bool{}
	for _, h := range revisions {
		if h.Ref.Kind != kind || seen[h.Ref.ID] {
			continue
		}
		seen[h.Ref.ID] = true
		v, rec, err := Read[T](r, h.Ref)
		if errors.Is(err, protocol.ErrNotFound) {
			continue
		}
		if err != nil {
			return nil, err
		}
		if moved := rec.Head().Subject != h.Subject; !moved {
			out = append(out, Found[T]{Record: withoutLevel(rec), Value: v})
		}
	}
	return out, nil
}

// KindStatement is the kind of the patient summary's stored statements. They are append-only, so sites never conflict.
const KindStatement protocol.Kind = "statement"

// KindPregnancy is the kind of pregnancy statements. They are append-only too.
const KindPregnancy protocol.Kind = "pregnancy"

// StatementRef names a stored statement.
func StatementRef(id ID) protocol.Ref { return protocol.Ref{Kind: KindStatement, ID: id} }

// StatementAdapter reads a service's own records as statements of the patient summary, with IDs that derive from those
// records. A statement therefore follows its source through corrections, withdrawals and separations.
type StatementAdapter struct {
	Facts []summary.Fact  // that it can give
	Kinds []protocol.Kind // whose writes can change its statements
	// Read may leave out the facts that are not wanted. Its reader does not mask.
	Read func(r protocol.Reader, person ID, wanted []summary.Fact) ([]summary.Statement, error)
	// Allergies lists those that Read may give because of a write, whatever the other records say. An adapter of
	// allergies needs it; see AllergyKeys.
	Allergies func(w *protocol.Write) []summary.Statement
	// Held marks an adapter of items that name one resident and wait for a person to file them. It says who reported
	// them. Their statements pass summary.Hold, and only chart.CheckedSummary and chart.StaffSummary have them. Such an
	// adapter needs no Allergies, since nothing held leaves the county.
	Held summary.Reporter
}

// AdaptersOf lists the registered adapters that can give one of the facts.
func AdaptersOf(facts []summary.Fact) (out []*StatementAdapter) {
	add := func(adapters []StatementAdapter) {
		for i := range adapters {
			if slices.ContainsFunc(adapters[i].Facts, func(f summary.Fact) bool { return slices.Contains(facts, f) }) {
				out = append(out, &adapters[i])
			}
		}
	}
	for i := range registry.extensions {
		add(registry.extensions[i].Statements)
	}
	for i := range registry.policies {
		add(registry.policies[i].Statements)
	}
	return out
}

// StatementRecord is the record that holds a statement.
func StatementRecord(s *summary.Statement) protocol.Ref {
	if s.Stored {
		return StatementRef(s.ID)
	}
	return s.Source
}

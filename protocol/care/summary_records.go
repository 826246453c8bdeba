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

// summaryCache holds lists by their recordsKey or adapterKey, and the values of OncePerView.
type summaryCache map[any]any

type recordsKey struct {
	list   reflect.Type
	kind   protocol.Kind
	person ID
}

type adapterKey struct {
	adapter *StatementAdapter
	person  ID
	facts   string
}

// NewSummaryReader reads unmasked. Where nothing can be Derived, as in the county's actions, it still keeps the lists
// that it has read: for one summary or, in a view, for the whole page.
func NewSummaryReader(r protocol.Reader) protocol.Reader {
	s := scopeOf(r)
	if s.has(ofView | summarising) {
		return s.Unmasked().with(summarising)
	}
	return s.Unmasked().withNewSummaries()
}

func (s RequestScope) withNewSummaries() RequestScope {
	s = s.fork()
	s.summaries = summaryCache{}
	return s.with(summarising)
}

// summariesOf is nil for a reader that keeps no lists, and within Derived, which must see every use of an input.
func summariesOf(r protocol.Reader) summaryCache {
	if s := scopeOf(r); s.has(summarising) && !s.has(withoutProtected) {
		return s.summaries
	}
	return nil
}

// OncePerView lets the parts of one page share a value that cannot be Derived, because it depends on the time or the
// viewer. key is as for Derived, and nobody may change the value. An action reads it each time, since it also writes.
func OncePerView[T any](r protocol.Reader, key any, read func() (T, error)) (T, error) {
	s := scopeOf(r)
	if s.tx != nil || s.rehearsal != nil || s.narrowed() {
		return read()
	}
	return readOnce(s.summaries, [2]any{s, key}, read)
}

func readOnce[T any](known summaryCache, key any, read func() (T, error)) (T, error) {
	if value, ok := known[key].(T); ok {
		return value, nil
	}
	value, err := read()
	if err == nil && known != nil {
		known[key] = value
	}
	return value, err
}

// Statements gives the adapter's statements of some facts, unmasked. The caller must not change them.
func (a *StatementAdapter) Statements(r protocol.Reader, person ID, facts []summary.Fact) ([]summary.Statement, error) {
	key := adapterKey{adapter: a, person: person}
	var wanted []summary.Fact
	for _, fact := range a.Facts {
		if slices.Contains(facts, fact) {
			key.facts, wanted = key.facts+string(fact), append(wanted, fact)
		}
	}
	size := func(list []summary.Statement) int { return cap(list) * summary.StatementBytes }
	return readOnce(summariesOf(r), key, func() ([]summary.Statement, error) {
		return Derived(r, key, size, func(r protocol.Reader) ([]summary.Statement, error) { return a.Read(r, person, wanted) })
	})
}

const personIndex = "person"

// ByPerson is the index of a person's records, for code that handles any kind that has one.
func ByPerson(kind protocol.Kind) protocol.Query {
	return protocol.Query{Kind: kind, Index: personIndex}
}

// AllOf is the index of all records, for code that handles any kind that has one.
func AllOf(kind protocol.Kind) protocol.Query {
	return protocol.Query{Kind: kind, Index: "all"}
}

// RecordsOf lists a person's records of a kind, without their Level. The caller must change neither the list nor its
// values. They come in the order of the index "person", or in no order while an upgrade builds that index.
func RecordsOf[T any](r protocol.Reader, c Collection[T], person ID) ([]Found[T], error) {
	key := recordsKey{reflect.TypeFor[T](), c.declared.kind.Kind, person}
	return readOnce(summariesOf(r), key, func() ([]Found[T], error) {
		all, err := key.all(r, foundList[T](nil))
		list, _ := all.(foundList[T])
		return list, err
	})
}

// RecordsSince is RecordsOf from an index time on. The list is the caller's own, but lists within its values are not.
// It suits a kind that the patient summary reads anyway, since it may read the earlier records too.
func RecordsSince[T any](r protocol.Reader, c Collection[T], person ID, from time.Time) ([]Found[T], error) {
	later, err := recordsKey{reflect.TypeFor[T](), c.declared.kind.Kind, person}.since(r, foundList[T](nil), from)
	list, _ := later.(foundList[T])
	return slices.Clone(list), err
}

// recordList is a []Found[T] for code that compiles once. No method changes the list.
type recordList interface {
	concat([]protocol.Record) (recordList, error)
	splitAt(time.Time) (before, from recordList)
	bytes() int
}

type foundList[T any] []Found[T]

func (l foundList[T]) concat(records []protocol.Record) (recordList, error) {
	list, err := concatDecoded(l, records)
	return foundList[T](list), err
}

func (l foundList[T]) splitAt(at time.Time) (before, from recordList) {
	n := len(l)
	for n > 0 && !l[n-1].Indexed.Before(at) {
		n--
	}
	return l[:n], l[n:]
}

func (l foundList[T]) bytes() int {
	n := cap(l) * int(reflect.TypeFor[Found[T]]().Size()+reflect.TypeFor[protocol.Head]().Size())
	for i := range l {
		n += 2 * len(l[i].Head().Value) // as stored, and decoded
	}
	return n
}

// concatDecoded makes a new list without spare capacity, or nil for an empty one.
func concatDecoded[T any](first []Found[T], records []protocol.Record) ([]Found[T], error) {
	if len(first)+len(records) == 0 {
		return nil, nil
	}
	list := make([]Found[T], len(first)+len(records))
	added := list[copy(list, first):]
	for i := range records {
		added[i].Record = records[i]
		if err := records[i].Head().Decode(&added[i].Value); err != nil {
			return nil, err
		}
	}
	return list, nil
}

func (k recordsKey) all(r protocol.Reader, empty recordList) (recordList, error) {
	if all, reused := reuse(r, k.recipe(empty)); reused {
		return all.(recordList), nil
	}
	all, err := k.extend(r, empty, time.Time{})
	if errors.Is(err, protocol.ErrNoIndex) {
		return k.unindexed(r, empty)
	}
	return all, err
}

func (k recordsKey) since(r protocol.Reader, empty recordList, from time.Time) (recordList, error) {
	if all, reused := reuse(r, k.recipe(empty)); reused {
		_, later := all.(recordList).splitAt(from)
		return later, nil
	}
	return k.extend(r, empty, from)
}

func (k recordsKey) recipe(empty recordList) *recipe {
	update := func(r protocol.Reader, stale any, from time.Time) (any, int, error) {
		kept, _ := stale.(recordList).splitAt(from)
		list, err := k.extend(r, kept, from)
		if err != nil {
			return nil, 0, err
		}
		return list, list.bytes(), nil
	}
	return &recipe{
		key:     k,
		compute: func(r protocol.Reader) (any, int, error) { return update(r, empty, time.Time{}) },
		lists:   k.kind,
		update:  update,
	}
}

// extend adds the records from an index time on.
func (k recordsKey) extend(r protocol.Reader, list recordList, from time.Time) (recordList, error) {
	var records []protocol.Record
	for rec, err := range Every(r, ByPerson(k.kind).For(k.person).Since(from)) {
		if err != nil {
			return nil, fmt.Errorf("scan %s: %w", k.kind, err)
		}
		records = append(records, withoutLevel(rec))
	}
	return list.concat(records)
}

// withoutLevel drops the one thing that changes without a write.
func withoutLevel(rec protocol.Record) protocol.Record {
	rec.Heads = slices.Clone(rec.Heads)
	for i := range rec.Heads {
		rec.Heads[i].Level = 0
	}
	return rec
}

func (k recordsKey) unindexed(r protocol.Reader, empty recordList) (recordList, error) {
	revisions, err := r.AllAbout(k.person)
	if err != nil {
		return nil, err
	}
	var records []protocol.Record
	seen := map[ID]bool{}
	for _, h := range revisions {
		if h.Ref.Kind != k.kind || seen[h.Ref.ID] {
			continue
		}
		seen[h.Ref.ID] = true
		rec, err := r.Get(h.Ref)
		if errors.Is(err, protocol.ErrNotFound) {
			continue
		}
		if err != nil {
			return nil, fmt.Errorf("read %s: %w", k.kind, err)
		}
		if moved := rec.Head().Subject != h.Subject; !moved {
			records = append(records, withoutLevel(rec))
		}
	}
	return empty.concat(records)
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

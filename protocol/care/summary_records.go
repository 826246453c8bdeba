package care

import (
	"bytes"
	"errors"
	"fmt"
	"slices"
	"sync"

	"xiangyi/protocol"
	"xiangyi/protocol/care/internal/summary"
)

// SummaryReader reads unmasked, and keeps what it has read: for one summary or, in a view, for the whole page.
type SummaryReader struct {
	protocol.Reader
	*summaryCache
}

type summaryCache struct {
	scans      map[scanKey]any
	statements map[adapterKey][]summary.Statement
	decoded    *decodedRecords // nil outside a view
}

type adapterKey struct {
	adapter *StatementAdapter
	person  ID
	facts   string
}

func newSummaryCache(decoded *decodedRecords) *summaryCache {
	return &summaryCache{map[scanKey]any{}, map[adapterKey][]summary.Statement{}, decoded}
}

// maxDecodedScans is about eight patients' worth.
const maxDecodedScans = 96

// decodedRecords spares the next page about a patient the decoding of their history. Each page still reads every record
// through its own access checks, and reuses a value only if the stored bytes are equal.
type decodedRecords struct {
	mu    sync.Mutex
	scans map[scanKey]any
}

func (d *decodedRecords) get(key scanKey) any {
	if d == nil {
		return nil
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.scans[key]
}

func (d *decodedRecords) keep(key scanKey, found any) {
	if d == nil {
		return
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.scans == nil || len(d.scans) >= maxDecodedScans {
		d.scans = map[scanKey]any{}
	}
	d.scans[key] = found
}

type scanKey struct {
	kind   protocol.Kind
	person ID
}

// NewSummaryReader wraps a reader. Within a view, all such readers share what they have read.
func NewSummaryReader(r protocol.Reader) SummaryReader {
	if s, ok := Unmasked(r).(SummaryReader); ok {
		return s
	}
	l := lookOf(r)
	if l == nil {
		return SummaryReader{Unmasked(r), newSummaryCache(nil)}
	}
	if l.summaries == nil {
		l.summaries = newSummaryCache(l.decoded)
	}
	return SummaryReader{Unmasked(r), l.summaries}
}

func (s SummaryReader) names(id ID) ([]ID, error) { return Names(s.Reader, id) }

// Adapt runs an adapter once for each set of its facts.
func (s SummaryReader) Adapt(a *StatementAdapter, person ID, facts []summary.Fact) ([]summary.Statement, error) {
	key := adapterKey{adapter: a, person: person}
	for _, fact := range a.Facts {
		if slices.Contains(facts, fact) {
			key.facts += string(fact)
		}
	}
	if known, ok := s.statements[key]; ok {
		return known, nil
	}
	read, err := a.Read(s, person, facts)
	if err != nil {
		return nil, err
	}
	s.statements[key] = read
	return read, nil
}

// RecordsOf lists a person's records of a kind for a StatementAdapter, which must not change them. They come in the
// order of the index "person", or in no order while an upgrade builds that index.
func RecordsOf[T any](r protocol.Reader, kind protocol.Kind, person ID) ([]Found[T], error) {
	s, caches := r.(SummaryReader)
	key := scanKey{kind, person}
	if !caches {
		return scanRecords[T](r, key, nil)
	}
	if found, ok := s.scans[key].([]Found[T]); ok {
		return found, nil
	}
	before, _ := s.decoded.get(key).([]Found[T])
	found, err := scanRecords(r, key, before)
	if err != nil {
		return nil, err
	}
	s.scans[key] = found
	s.decoded.keep(key, found)
	return found, nil
}

func scanRecords[T any](r protocol.Reader, key scanKey, before []Found[T]) ([]Found[T], error) {
	found := make([]Found[T], 0, len(before))
	for rec, err := range Every(r, protocol.Query{Kind: key.kind, Index: "person", Match: []string{string(key.person)}}) {
		if errors.Is(err, protocol.ErrNoIndex) {
			return unindexedRecordsOf[T](r, key.kind, key.person)
		}
		if err != nil {
			return nil, fmt.Errorf("scan %s: %w", key.kind, err)
		}
		at := len(found)
		found = append(found, Found[T]{Record: rec})
		if at < len(before) && bytes.Equal(before[at].Head().Value, rec.Head().Value) {
			found[at].Value = before[at].Value
		} else if err := protocol.Decode(rec.Head().Value, &found[at].Value); err != nil {
			return nil, err
		}
	}
	return found, nil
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
			out = append(out, Found[T]{Record: rec, Value: v})
		}
	}
	return out, nil
}

// KindStatement is the kind of the patient summary's stored statements. They are append-only, so sites never conflict.
const KindStatement protocol.Kind = "statement"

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

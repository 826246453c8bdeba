package caretest

import (
	"strings"

	"xiangyi/protocol"
)

// index has the records that have or once had a row in one index, by the row's joined parts. It only spares a scan
// the other records of the kind: their heads decide what the scan returns.
type index map[string]map[protocol.Ref]bool

func indexKey(parts []string) string { return strings.Join(parts, "\x00") }

func (x index) add(name string, r *revision) error {
	entries, err := r.entries()
	if err != nil {
		return err
	}
	for _, e := range entries {
		if e.Index != name {
			continue
		}
		key := indexKey(e.Parts)
		if x[key] == nil {
			x[key] = map[protocol.Ref]bool{}
		}
		x[key][r.Ref] = true
	}
	return nil
}

// candidates returns the records that may match a query. An index is built at its first scan.
func (m *Model) candidates(q protocol.Query) (map[protocol.Ref]bool, error) {
	x := m.indexes[q.Kind][q.Index]
	if x != nil {
		return x[indexKey(q.Match)], nil
	}
	x = index{}
	for _, r := range m.records[q.Kind] {
		for _, rev := range r.heads {
			if err := x.add(q.Index, m.revs[rev]); err != nil {
				return nil, err
			}
		}
	}
	if m.indexes[q.Kind] == nil {
		m.indexes[q.Kind] = map[string]index{}
	}
	m.indexes[q.Kind][q.Index] = x
	return x[indexKey(q.Match)], nil
}

// reindex adds a revision to the indexes that have been built.
func (m *Model) reindex(r *revision) {
	for name, x := range m.indexes[r.Ref.Kind] {
		if err := x.add(name, r); err != nil {
			delete(m.indexes[r.Ref.Kind], name) // its next scan reports the error
		}
	}
}

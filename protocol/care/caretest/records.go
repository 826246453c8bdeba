package caretest

import (
	"cmp"
	"fmt"
	"iter"
	"slices"
	"strings"
	"sync"
	"time"

	"xiangyi/protocol"
)

type revision struct {
	protocol.Write
	hlc     protocol.HLC
	entries func() ([]protocol.Entry, error) // of its value; read once, since scans ask for them again and again
}

type record struct {
	revs    []protocol.Rev // in order of arrival
	heads   []protocol.Rev // those without children
	parents map[protocol.Rev]bool
}

func (m *Model) keep(rev protocol.Rev, w protocol.Write, at protocol.HLC) {
	spec := m.kinds[w.Ref.Kind]
	m.revs[rev] = &revision{w, at, sync.OnceValues(func() ([]protocol.Entry, error) { return spec.Entries(w.Value) })}
	m.reindex(m.revs[rev])
	refs := m.records[w.Ref.Kind]
	if refs == nil {
		refs = map[protocol.Ref]*record{}
		m.records[w.Ref.Kind] = refs
	}
	r := refs[w.Ref]
	if r == nil {
		r = &record{parents: map[protocol.Rev]bool{}}
		refs[w.Ref] = r
	}
	r.revs = append(r.revs, rev)
	for _, p := range w.Parents { // which may come after their child
		r.parents[p] = true
	}
	r.heads = slices.DeleteFunc(append(r.heads, rev), func(h protocol.Rev) bool { return r.parents[h] })
}

// record is an empty one when there is none.
func (m *Model) record(ref protocol.Ref) *record {
	if r := m.records[ref.Kind][ref]; r != nil {
		return r
	}
	return &record{}
}

// head is a revision that was there before this action.
func (t *tx) head(rev protocol.Rev) protocol.Head {
	r, level := t.m.revs[rev], protocol.SavedHere
	if t.m.held[rev.Position] || rev.Site != t.m.site || t.m.site == protocol.County {
		level = protocol.HeldBy
	}
	return protocol.Head{Rev: rev, Write: r.Write, HLC: r.hlc, Level: level}
}

func (t *tx) Get(ref protocol.Ref) (protocol.Record, error) {
	var heads []protocol.Head
	for _, rev := range t.m.record(ref).heads {
		heads = append(heads, t.head(rev))
	}
	for i, w := range t.change.Writes {
		if w.Ref == ref {
			heads = slices.DeleteFunc(heads, func(h protocol.Head) bool { return slices.Contains(w.Parents, h.Rev) })
			heads = append(heads, protocol.Head{Rev: t.change.Rev(i), Write: w, HLC: t.change.HLC})
		}
	}
	if len(heads) == 0 {
		return protocol.Record{}, fmt.Errorf("%s: %w", ref, protocol.ErrNotFound)
	}
	slices.SortFunc(heads, func(a, b protocol.Head) int { return -byAge(a, b) })
	return protocol.Record{Ref: ref, Heads: heads}, nil
}

func (t *tx) Heads(ref protocol.Ref) ([]protocol.Rev, error) {
	r, err := t.Get(ref)
	return r.Revs(), err
}

func (t *tx) History(ref protocol.Ref) ([]protocol.Head, error) {
	var all []protocol.Head
	for _, rev := range t.m.record(ref).revs {
		all = append(all, t.head(rev))
	}
	for i, w := range t.change.Writes {
		if w.Ref == ref {
			all = append(all, protocol.Head{Rev: t.change.Rev(i), Write: w, HLC: t.change.HLC})
		}
	}
	slices.SortFunc(all, byAge)
	return protocol.ParentsFirst(all), nil
}

func (t *tx) AllAbout(person protocol.ID) (out []protocol.Head, err error) {
	scope := protocol.PersonScope(person)
	for rev, r := range t.m.revs {
		if slices.Contains(r.AllScopes(), scope) {
			h := t.head(rev)
			h.Value = nil
			out = append(out, h)
		}
	}
	slices.SortFunc(out, func(a, b protocol.Head) int {
		return cmp.Or(strings.Compare(a.Ref.String(), b.Ref.String()), byAge(a, b))
	})
	return out, nil
}

func byAge(a, b protocol.Head) int {
	if a.HLC != b.HLC {
		return cmp.Compare(a.HLC, b.HLC)
	}
	if a.Rev.Less(b.Rev) {
		return -1
	}
	return 1
}

func (t *tx) Scan(q protocol.Query) iter.Seq2[protocol.Record, error] {
	return func(yield func(protocol.Record, error) bool) {
		rows, err := t.rows(q)
		if err != nil {
			yield(protocol.Record{}, err)
			return
		}
		for n, row := range rows {
			if n == cmp.Or(q.Limit, protocol.DefaultLimit) {
				if q.Limit == 0 && t.m.onCut != nil {
					t.m.onCut(q)
				}
				return
			}
			ref := protocol.Ref{Kind: q.Kind, ID: row.ID}
			rec, err := t.Get(ref)
			rec.Indexed = row.Time
			for i := range rec.Heads {
				if q.Shut {
					rec.Heads[i] = protocol.Head{Rev: rec.Heads[i].Rev, Write: protocol.Write{Ref: ref}}
				}
			}
			if !yield(rec, err) {
				return
			}
		}
	}
}

// rows returns all matches of a query in order, whatever its limit.
func (t *tx) rows(q protocol.Query) ([]protocol.IndexKey, error) {
	spec := t.m.kinds[q.Kind]
	known := slices.ContainsFunc(spec.Indexes, func(x protocol.Index) bool { return x.Name == q.Index })
	if !known {
		return nil, fmt.Errorf("%s by %s: %w", q.Kind, q.Index, protocol.ErrNoIndex)
	}
	found := map[protocol.Ref]time.Time{}
	look := func(ref protocol.Ref, entries []protocol.Entry) {
		for _, e := range entries {
			if e.Index != q.Index || !slices.Equal(e.Parts, q.Match) || !within(e.Time, q) {
				continue
			}
			if first, there := found[ref]; !there || e.Time.Before(first) != q.Latest { // where a scan meets it first
				found[ref] = e.Time
			}
		}
	}
	candidates, err := t.m.candidates(q)
	if err != nil {
		return nil, err
	}
	for ref := range candidates {
		for _, rev := range t.m.record(ref).heads {
			entries, err := t.m.revs[rev].entries()
			if err != nil {
				return nil, err
			}
			look(ref, entries)
		}
	}
	if err := t.written(&spec, found, look); err != nil {
		return nil, err
	}
	compare := func(a, b protocol.IndexKey) int {
		by := cmp.Or(a.Time.Compare(b.Time), strings.Compare(string(a.ID), string(b.ID)))
		if q.Latest {
			by = -by
		}
		return by
	}
	var out []protocol.IndexKey
	for ref, at := range found {
		key := protocol.IndexKey{Time: at.Truncate(time.Microsecond).UTC(), ID: ref.ID}
		if q.After.ID == "" || compare(key, q.After) > 0 {
			out = append(out, key)
		}
	}
	slices.SortFunc(out, compare)
	return out, nil
}

// written looks again at the records that this action wrote.
func (t *tx) written(spec *protocol.KindSpec, found map[protocol.Ref]time.Time, look func(protocol.Ref, []protocol.Entry)) error {
	for _, w := range t.change.Writes {
		if w.Ref.Kind != spec.Kind {
			continue
		}
		delete(found, w.Ref)
		rec, err := t.Get(w.Ref)
		if err != nil {
			return err
		}
		for _, h := range rec.Heads {
			entries, err := spec.Entries(h.Value)
			if err != nil {
				return err
			}
			look(w.Ref, entries)
		}
	}
	return nil
}

func within(at time.Time, q protocol.Query) bool {
	return !(at.Before(q.From) && !q.From.IsZero()) && (q.To.IsZero() || at.Before(q.To))
}

// Change gives a stored Change, as the real stores' readers do.
func (t *tx) Change(p protocol.Position) (protocol.Change, error) {
	c, ok := t.m.changes[p]
	if !ok {
		return c, protocol.ErrNotFound
	}
	return c, nil
}

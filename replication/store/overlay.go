package store

import (
	"cmp"
	"encoding/binary"
	"maps"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/stamp"
)

// Overlay is what earlier Changes of the same batch wrote and the store does
// not hold yet. The zero value is empty. It serves one goroutine.
type Overlay struct {
	records map[protocol.Ref]*overlaid
	kinds   map[protocol.Kind][]protocol.Ref // of the records
	changes map[protocol.Position]protocol.Change
	keys    map[string]protocol.Position
	bytes   int
	stamps  []stamp.Write // of its records, at a station
	under   *Overlay      // of Changes before these; nil: none are left out of the store

	// The index rows of what it wrote, for whoever stores it under the same specs.
	rows  map[protocol.Rev]rowSet
	specs *specSet
}

// overlaid is a record after the overlay: its heads, and the revisions that the
// overlay added, oldest first.
type overlaid struct {
	heads []protocol.Head // newest first
	added []protocol.Head
}

// KeyUsed finds the Change of the overlay that used an idempotency key.
func (o *Overlay) KeyUsed(key string) (protocol.Change, bool) {
	for ; o != nil && key != ""; o = o.under {
		if p, ok := o.keys[key]; ok {
			return o.changes[p], true
		}
	}
	return protocol.Change{}, false
}

// Bytes is about what the overlay's Changes will need in a transaction.
func (o *Overlay) Bytes() int { return o.bytes }

// Add takes a Change in that did not come from Run: a view, a refusal at the
// door.
func (o *Overlay) Add(c protocol.Change) {
	if o.changes == nil {
		o.changes = map[protocol.Position]protocol.Change{}
		o.keys = map[string]protocol.Position{}
	}
	o.changes[c.Position] = c
	if _, used := o.keys[c.Key]; c.Key != "" && !used {
		o.keys[c.Key] = c.Position
	}
	o.bytes += 400
	for i := range c.Writes {
		o.bytes += 600 + 2*len(c.Writes[i].Value)
	}
}

// take moves the records of a finished action in.
func (o *Overlay) take(own *Overlay) {
	o.stamps = append(o.stamps, own.stamps...)
	if o.specs == nil {
		o.rows, o.specs = own.rows, own.specs
	} else if o.specs == own.specs {
		maps.Copy(o.rows, own.rows)
	}
	for ref, r := range own.records {
		if before, ok := o.records[ref]; ok {
			r.added = append(slices.Clone(before.added), r.added...)
		}
		o.set(ref, r)
	}
}

func (o *Overlay) set(ref protocol.Ref, r *overlaid) {
	if o.records == nil {
		o.records, o.kinds = map[protocol.Ref]*overlaid{}, map[protocol.Kind][]protocol.Ref{}
	}
	if _, there := o.records[ref]; !there {
		o.kinds[ref.Kind] = append(o.kinds[ref.Kind], ref)
	}
	o.records[ref] = r
}

// put adds a revision to a record whose heads were the given ones.
func (o *Overlay) put(heads []protocol.Head, head protocol.Head) {
	r := o.records[head.Ref]
	if r == nil {
		r = &overlaid{}
		o.set(head.Ref, r)
	}
	r.heads = slices.DeleteFunc(slices.Clone(heads), func(h protocol.Head) bool {
		return slices.Contains(head.Parents, h.Rev)
	})
	r.heads = append(r.heads, head)
	sortHeads(r.heads)
	r.added = append(r.added, head)
}

// index keeps the rows of a revision.
func (o *Overlay) index(rev protocol.Rev, rows rowSet, specs *specSet) {
	if o.rows == nil {
		o.rows, o.specs = map[protocol.Rev]rowSet{}, specs
	}
	o.rows[rev] = rows
}

// indexed gives the rows of a revision, if they were made under specs.
func (o *Overlay) indexed(rev protocol.Rev, specs *specSet) (rowSet, bool) {
	if o == nil || o.specs != specs {
		return nil, false
	}
	rows, ok := o.rows[rev]
	return rows, ok
}

// layers are overlays, the topmost first.
type layers []*Overlay

// over puts an overlay onto others.
func (o *Overlay) over(under *Overlay) layers {
	l := layers{o}
	for ; under != nil; under = under.under {
		l = append(l, under)
	}
	return l
}

func (l layers) find(ref protocol.Ref) (*overlaid, bool) {
	for _, o := range l {
		if o != nil {
			if r, ok := o.records[ref]; ok {
				return r, true
			}
		}
	}
	return nil, false
}

func (l layers) touched(ref protocol.Ref) bool {
	_, ok := l.find(ref)
	return ok
}

// get gives a record as the overlays have it, or as it is read below them.
func (l layers) get(ref protocol.Ref, read func(protocol.Ref) (protocol.Record, error)) (protocol.Record, error) {
	if r, ok := l.find(ref); ok {
		return protocol.Record{Ref: ref, Heads: slices.Clone(r.heads)}, nil
	}
	return read(ref)
}

// revision finds one that an overlay added.
func (l layers) revision(ref protocol.Ref, rev protocol.Rev) (protocol.Head, bool) {
	for _, o := range l {
		if o == nil || o.records[ref] == nil {
			continue
		}
		for _, h := range o.records[ref].added {
			if h.Rev == rev {
				return h, true
			}
		}
	}
	return protocol.Head{}, false
}

// added lists what the overlays add to a record's history.
func (l layers) added(ref protocol.Ref) []protocol.Head {
	var out []protocol.Head
	for _, o := range l {
		if o != nil && o.records[ref] != nil {
			out = append(out, o.records[ref].added...)
		}
	}
	return out
}

// about adds to what is stored of a person, which has no values, what the overlays have.
func (l layers) about(person protocol.ID, all []protocol.Head) []protocol.Head {
	stored := len(all)
	for _, o := range l {
		if o == nil {
			continue
		}
		for _, r := range o.records {
			for _, h := range r.added {
				if slices.Contains(h.AllScopes(), protocol.PersonScope(person)) {
					h.Value = nil
					all = append(all, h)
				}
			}
		}
	}
	if len(all) > stored {
		slices.SortFunc(all, func(a, b protocol.Head) int {
			return cmp.Or(cmp.Compare(a.Ref.Kind, b.Ref.Kind), cmp.Compare(a.Ref.ID, b.Ref.ID), older(a, b))
		})
	}
	return all
}

// candidates lists the overlays' rows of a plan, in its order.
func (l layers) candidates(p *plan) []candidate {
	var out []candidate
	done := map[protocol.Ref]bool{}
	for _, o := range l {
		if o == nil {
			continue
		}
		for _, ref := range o.kinds[p.kind] {
			if done[ref] {
				continue
			}
			done[ref] = true
			r := o.records[ref]
			for i := range r.heads {
				out = o.appendCandidates(out, p, &r.heads[i])
			}
		}
	}
	slices.SortFunc(out, p.compare)
	return slices.Compact(out)
}

// appendCandidates prefers the rows that the write has made, since each scan of a batch meets all its earlier writes.
func (o *Overlay) appendCandidates(out []candidate, p *plan, h *protocol.Head) []candidate {
	rows, made := o.indexed(h.Rev, p.specs)
	if !made {
		for _, e := range p.rows(h.Value) {
			out = append(out, candidate{sortable(e.Time), h.Ref.ID})
		}
		return out
	}
	for key := range rows {
		if len(key) < indexPrefixSize || key[:indexPrefixSize] != string(p.prefix) {
			continue
		}
		if at := binary.BigEndian.Uint64([]byte(key[indexPrefixSize:][:8])); at >= p.from && at < p.to {
			out = append(out, candidate{at, h.Ref.ID})
		}
	}
	return out
}

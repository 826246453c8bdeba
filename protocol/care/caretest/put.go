package caretest

import (
	"bytes"
	"cmp"
	"fmt"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

func (t *tx) Put(d protocol.Draft) (protocol.Rev, error) {
	spec, known := t.m.kinds[d.Ref.Kind]
	canonical, err := protocol.Canonical(d.Value)
	switch {
	case !known:
		return protocol.Rev{}, fmt.Errorf("put %s: kind unknown", d.Ref.Kind)
	case !d.Ref.ID.Valid():
		return protocol.Rev{}, fmt.Errorf("put %s: identifier malformed", d.Ref.Kind)
	case err != nil:
		return protocol.Rev{}, err
	case !bytes.Equal(canonical, d.Value):
		return protocol.Rev{}, fmt.Errorf("put %s: value not canonical", d.Ref.Kind)
	case care.Unlisted(d.Ref.Kind, d.Value) != "":
		return protocol.Rev{}, fmt.Errorf("put %s: its field %s is not in the data ledger (its service's fields.txt)", d.Ref.Kind, care.Unlisted(d.Ref.Kind, d.Value))
	case len(t.change.Writes) == protocol.MaxWrites:
		return protocol.Rev{}, fmt.Errorf("put %s: %w", d.Ref.Kind, protocol.ErrTooLarge)
	}
	w := protocol.Write{Ref: d.Ref, Parents: d.Parents, Subject: d.Subject, Class: cmp.Or(d.Class, spec.Class),
		Retention: spec.Retention, Scopes: d.Scopes, Custodian: d.Custodian, Fence: d.Fence, Value: d.Value}
	rec, err := t.Get(d.Ref)
	if err == nil {
		if err := inherit(t.m, spec, &w, rec); err != nil {
			return protocol.Rev{}, err
		}
	}
	if spec.Custody && w.Custodian == "" {
		w.Custodian = t.m.site
	}
	if w.Ref.Kind == protocol.KindDestroyed {
		if err := t.ending(&w); err != nil {
			return protocol.Rev{}, fmt.Errorf("put %s: %w", d.Ref.Kind, err)
		}
	}
	t.change.Writes = append(t.change.Writes, w)
	t.stampPut(&spec, w, rec.Heads)
	if t.size += len(w.Value); t.size > protocol.MaxChangeBytes {
		return protocol.Rev{}, fmt.Errorf("put %s: %w", d.Ref.Kind, protocol.ErrTooLarge)
	}
	t.promote(w.Parents)
	return t.change.Rev(len(t.change.Writes) - 1), nil
}

// ending gives a Change that ends others to everybody who has any of them.
func (t *tx) ending(w *protocol.Write) error {
	var d protocol.Destroyed
	if err := w.Decode(&d); err != nil {
		return err
	}
	if len(d.Revisions) > protocol.MostDestroyed {
		return protocol.ErrTooLarge
	}
	if t.m.site != protocol.County {
		return protocol.ErrNotAllowed
	}
	w.Scopes = nil
	for _, person := range d.Persons {
		w.Scopes = append(w.Scopes, protocol.PersonScope(person))
	}
	for _, rev := range d.Revs() {
		if r := t.m.revs[rev]; r != nil && t.m.over(r, t.now) {
			w.Scopes = append(w.Scopes, r.AllScopes()...)
		} else {
			return protocol.ErrNotAllowed
		}
	}
	return nil
}

func (m *Model) over(r *revision, now time.Time) bool {
	until := r.Retention.KeptUntil(r.hlc.Time())
	return !until.IsZero() && !until.After(now) && r.Custodian == ""
}

// destroy forgets the revisions that a value names, if the law lets them go.
func (m *Model) destroy(named protocol.Value, now time.Time) {
	var d protocol.Destroyed
	if protocol.Decode(named, &d) != nil {
		return
	}
	for _, rev := range d.Revs() {
		r := m.revs[rev]
		if r == nil || !m.over(r, now) {
			continue
		}
		record := m.record(r.Ref)
		is := func(other protocol.Rev) bool { return other == rev }
		record.revs, record.heads = slices.DeleteFunc(record.revs, is), slices.DeleteFunc(record.heads, is)
		delete(m.revs, rev)
	}
}

// inherit takes from the heads what the draft left open, and keeps custody:
// only the custodian writes, unless the draft raises the fence.
func inherit(m *Model, spec protocol.KindSpec, w *protocol.Write, rec protocol.Record) error {
	head := rec.Custodian()
	if spec.Custody && head.Custodian != m.site && w.Fence <= head.Fence {
		return fmt.Errorf("put %s: in custody of %s: %w", w.Ref.Kind, head.Custodian, protocol.ErrNotAllowed)
	}
	if w.Parents == nil {
		for _, h := range rec.Heads {
			w.Parents = append(w.Parents, h.Rev)
		}
	}
	if w.Scopes == nil {
		w.Scopes = head.Scopes
	}
	w.Subject = cmp.Or(w.Subject, head.Subject)
	w.Custodian = cmp.Or(w.Custodian, head.Custodian)
	w.Fence = cmp.Or(w.Fence, head.Fence)
	return nil
}

// promote keeps a Change from overtaking parents of this site that the county
// does not hold yet: its lane must be at least theirs.
func (t *tx) promote(parents []protocol.Rev) {
	for _, p := range parents {
		own := p.Site == t.m.site && p.Incarnation == t.m.inc && !t.m.held[p.Position]
		if own && p.Position != t.change.Position {
			t.lane = max(t.lane, p.Lane)
		}
	}
}

package care

import (
	"bytes"
	"errors"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/internal/merge"
)

var unseenHeads = MigrationNamed("conflict.unseen-heads")

// RestoreUnseen writes back what a station's edit dropped without having shown it. Stations before release 0.5 read
// only the newest head, yet name all heads as parents. Such an edit counts as concurrent with the other heads. The
// action decide is exempt, because its page shows them all.
func RestoreUnseen(d *Deed, stored *protocol.Record, decide protocol.ActionName) error {
	e := identitiesOf(d)
	k := e.kind(stored.Ref.Kind)
	if k == nil || k.Custody || k.Merge == nil && !k.MergesByField() {
		return nil
	}
	history, overwritten, err := e.historyAsSeen(k, stored, decide)
	if err != nil {
		return err
	}
	if overwritten == nil {
		return nil
	}
	rec, err := e.readAt(history, append(stored.Revs(), overwritten...))
	if err != nil {
		return err
	}
	if value, settled := k.Settle(rec.Heads); settled {
		if bytes.Equal(value, stored.Head().Value) && !k.MergesByField() {
			return nil // it keeps its revision, which a signature may name
		}
		_, err := d.Put(protocol.Draft{Ref: rec.Ref, Value: value, Class: StrictestHead(&rec).Class, Parents: stored.Revs()})
		return err
	}
	for _, h := range rec.Heads {
		// With the edit's own parents, the dropped side contests the edit and is no longer its ancestor.
		side := protocol.Draft{Ref: h.Ref, Value: h.Value, Subject: h.Subject, Class: h.Class, Parents: overwritten}
		if slices.Contains(stored.Revs(), h.Rev) {
			if !k.MergesByField() {
				continue
			}
			side.Parents = []protocol.Rev{h.Rev}
		}
		if _, err := d.Put(side); err != nil {
			return err
		}
	}
	return nil
}

// historyAsSeen leaves each such edit only its first parent, and lists the parents that they had. A revision does not
// say which program wrote it, so up to its station's upgrade its content tells. What the county has built on is not
// judged again.
func (s RequestScope) historyAsSeen(k *Kind, rec *protocol.Record, decide protocol.ActionName) (
	seen []protocol.Head, overwritten []protocol.Rev, _ error,
) {
	history, err := s.history(rec.Ref)
	if err != nil {
		return nil, nil, err
	}
	seen = slices.Clone(history)
	accepted := map[protocol.Rev]bool{}
	for i, h := range slices.Backward(history) {
		if h.Site == protocol.County || accepted[h.Rev] {
			for _, parent := range h.Parents {
				accepted[parent] = true
			}
			continue
		}
		blind, err := s.sawOneParent(k, history, &h, decide)
		if err != nil {
			return nil, nil, err
		}
		if blind {
			overwritten = slices.DeleteFunc(overwritten, func(rev protocol.Rev) bool { return slices.Contains(h.Parents, rev) })
			seen[i].Parents, overwritten = h.Parents[:1], append(overwritten, h.Parents...)
		}
	}
	return seen, overwritten, nil
}

func (s RequestScope) sawOneParent(k *Kind, history []protocol.Head, h *protocol.Head, decide protocol.ActionName) (bool, error) {
	if len(h.Parents) < 2 {
		return false, nil
	}
	upgraded, err := unseenHeads.precedes(s.store, h)
	if err != nil {
		return false, err
	}
	if upgraded {
		return false, nil
	}
	change, err := changeOf(s.store, h)
	if err != nil {
		return false, err
	}
	shown, err := s.readAt(history, h.Parents)
	if err != nil {
		return false, err
	}
	first := slices.IndexFunc(history, func(p protocol.Head) bool { return p.Rev == h.Parents[0] })
	otherPerson := slices.ContainsFunc(shown.Heads, func(p protocol.Head) bool { return p.Subject != h.Subject })
	if change.Action == decide || first < 0 || !shown.Conflicted() || otherPerson {
		return false, nil
	}
	value, settled := k.Settle(shown.Heads)
	if !settled {
		if merge.LeavesContested(shown.Heads, h.Value) {
			return true, nil
		}
		value = shown.Head().Value
	}
	return merge.IgnoresMerge(h.Value, history[first].Value, value), nil
}

// readAt reads a record as if its history ended with some revisions. It has no heads if none of them counts.
func (s RequestScope) readAt(history []protocol.Head, tips []protocol.Rev) (protocol.Record, error) {
	assumed, then := merge.Ancestry(history, tips...), s.fork()
	then.identities = &identities{assumed: assumed}
	rec := protocol.Record{Ref: history[0].Ref}
	for _, h := range slices.Backward(assumed) {
		isChild := func(c protocol.Head) bool { return slices.Contains(c.Parents, h.Rev) }
		if slices.Contains(tips, h.Rev) && len(h.Value) > 0 && !slices.ContainsFunc(assumed, isChild) {
			rec.Heads = append(rec.Heads, h)
		}
	}
	if !rec.Conflicted() {
		return rec, nil
	}
	rec, err := then.settled(rec)
	if errors.Is(err, protocol.ErrNotFound) {
		return rec, nil
	}
	return rec, err
}

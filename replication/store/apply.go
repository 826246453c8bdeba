package store

import (
	"fmt"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/seal"
	"xiangyi/protocol/stamp"
)

// Apply stores a Change: its envelope, revisions, heads, index rows, scope rows
// and, with a cursor, its place in the feed. held counts its revisions into the
// digests. Whatever is here already is left as it is, so a repeat changes
// nothing; a Change of which only some writes came (the others are empty, Ref
// zero) is completed by a later Apply. The error is ErrContent when the Change
// itself cannot be stored: then nothing of it is.
func (b *Batch) Apply(c *protocol.Change, at protocol.Cursor, held bool) error {
	return b.apply(c, at, held, nil, b.rowsOf)
}

// Accept is Apply for what the county's ledger holds already, whatever its kind has
// become since.
func (b *Batch) Accept(c *protocol.Change, at protocol.Cursor, held bool) error {
	return b.apply(c, at, held, nil, b.standingRows())
}

// standingRows gives the index rows of a Change that was taken once. Its kind may have got
// an index since that has no room for it: then it is found by name alone, as it is where
// it was before that index.
func (b *Batch) standingRows() func(*protocol.Write) (rowSet, error) {
	total := 0
	return func(w *protocol.Write) (rowSet, error) {
		rows := b.freshRows(w)
		asked := b.specs.asked(rows)
		if total+asked > maxChangeRows {
			return rowSet{}, nil
		}
		total += asked
		return rows, nil
	}
}

// Append is Apply for the next Change of a lane: it must follow the lane's tail,
// else the error is ErrGap, and the tail moves to it. It gives the chain hash
// there. The writes' commitments must be filled in.
func (b *Batch) Append(c *protocol.Change, at protocol.Cursor, held bool) (seal.Digest, error) {
	seq, prev, err := b.Tail(c.Site, c.Incarnation, c.Lane)
	if err != nil {
		return seal.Digest{}, err
	}
	if c.Seq != seq+1 {
		return seal.Digest{}, fmt.Errorf("append %s: %w: lane stands at %d", c.Position, ErrGap, seq)
	}
	rowsOf := b.rowsOf
	if !c.Was.IsZero() { // journaled again
		rowsOf = b.standingRows()
	}
	chain := protocol.Chain(prev, c)
	if err := b.apply(c, at, held, &chain, rowsOf); err != nil {
		return seal.Digest{}, err
	}
	return chain, b.SetTail(c.Site, c.Incarnation, c.Lane, c.Seq, chain)
}

func (b *Batch) apply(c *protocol.Change, at protocol.Cursor, held bool, chain *seal.Digest, rowsOf func(*protocol.Write) (rowSet, error)) error {
	fresh, err := b.admit(c, rowsOf)
	if err == nil {
		err = b.spare(fresh)
	}
	if err != nil {
		return fmt.Errorf("apply %s: %w", c.Position, err)
	}
	known, err := b.applyChange(c, at, chain)
	if err != nil {
		return fmt.Errorf("apply %s: %w", c.Position, err)
	}
	specs := b.specs
	for n := range c.Writes {
		w := &c.Writes[n]
		if w.Ref.IsZero() {
			continue
		}
		if b.specs != specs { // an earlier write of this Change declared a kind
			fresh[n] = b.freshRows(w)
		}
		if err := b.applyWrite(c, n, held, !known, fresh[n]); err != nil {
			return fmt.Errorf("apply %s: %w", c.Rev(n), err)
		}
	}
	return nil
}

// applyChange writes the row of the Change, its key and its place in the feed. known tells
// that some of it was here.
func (b *Batch) applyChange(c *protocol.Change, at protocol.Cursor, chain *seal.Digest) (known bool, err error) {
	var row changeRow
	if !b.next {
		if row, known, err = b.lookUpChange(c.Position); err != nil {
			return known, err
		}
	}
	b.rewrote = b.rewrote || known // it may come with what was missing of it
	b.amended = b.amended || known
	if !known {
		row = changeRow{writes: len(c.Writes), change: *c}
		if chain != nil {
			row.chained, row.chain = true, *chain
		}
	} else if row.returned && at != 0 { // more of it, or all: whoever read the old place reads this one too
		if err := b.delete(feedKey(row.cursor)); err != nil {
			return known, err
		}
		row.returned, row.cursor = false, 0
	} else if (at == 0 || row.cursor != 0) && len(c.Writes) <= row.writes {
		return known, nil
	}
	row.writes = max(row.writes, len(c.Writes))
	if row.cursor == 0 {
		row.cursor = at
	} else {
		at = 0 // it has its place in the feed
	}
	if err := b.set(changeKey(c.Position), row.append(nil)); err != nil {
		return known, err
	}
	if at != 0 {
		if err := b.enterFeed(at, c.Position); err != nil {
			return known, err
		}
		b.fed = append(b.fed, protocol.Item{Cursor: at, Change: *c})
	}
	if known {
		return known, nil
	}
	if !c.Was.IsZero() {
		if err := b.set(wasKey(c.Was), appendPosition(nil, c.Position)); err != nil {
			return known, err
		}
	}
	return known, b.useKey(c)
}

// useKey remembers an idempotency key of this site. Keys of others are theirs: a
// reaction at a station and one in the county may answer one Change under equal
// keys.
func (b *Batch) useKey(c *protocol.Change) error {
	if c.Key == "" || c.Site != b.Site() {
		return nil
	}
	key := idempotencyKey(b.core.keys, c.Key)
	used, err := b.get(key)
	if err != nil || used != nil {
		return err
	}
	return b.set(key, appendPosition(nil, c.Position))
}

// applyWrite stores one revision that is not here yet, or counts one that is. Of a new
// Change none is: its row stays as long as one of them.
func (b *Batch) applyWrite(c *protocol.Change, n int, held, new bool, fresh rowSet) (err error) {
	rev, w := c.Rev(n), &c.Writes[n]
	var old revisionRow
	here := false
	if !new || b.mayHaveEnded(c) {
		if old, here, err = b.part(rev); err != nil {
			return err
		}
	}
	if here {
		return b.recount(rev, &old, held)
	}
	if old.gone {
		if stays, err := b.stayGone(rev, &old, c.HLC, w); stays || err != nil {
			return err
		}
	}
	row, err := b.revised(&revisionRow{counted: held, hlc: c.HLC, write: *w, sealed: old.sealed}, rev)
	if err != nil {
		return err
	}
	if err := b.applyHeads(rev, w, row, fresh); err != nil {
		return err
	}
	scopes, marks := b.marked(rev, w)
	for _, scope := range scopes {
		if err := b.set(scopeKey(scope, w.Ref, rev), nil); err != nil {
			return err
		}
	}
	if held {
		b.count(scopes, marks)
	}
	switch w.Ref.Kind {
	case protocol.KindKind:
		return b.respecify(protocol.Kind(w.Ref.ID))
	case protocol.KindFollow:
		b.followed = true
	case protocol.KindDestroyed:
		return b.destroy(c, w)
	}
	return nil
}

// recount counts a revision that is here into the digests, once.
func (b *Batch) recount(rev protocol.Rev, row *revisionRow, held bool) error {
	done, err := b.counted(rev, row)
	if err != nil || done || !held {
		return err
	}
	row.counted = true
	b.count(marksOf(rev, &row.write))
	b.stamped.applying = true // only its Level changes, which has no stamp
	defer func() { b.stamped.applying = false }()
	return b.set(revisionKey(rev), row.append(nil))
}

// applyHeads writes the revision and moves the record's heads and index rows.
func (b *Batch) applyHeads(rev protocol.Rev, w *protocol.Write, row []byte, fresh rowSet) error {
	b.stamped.applying = true
	defer func() { b.stamped.applying = false }()
	b.stamped.writes = appendRowStamps(stamp.AppendRecord(b.stamped.writes, w.Ref), fresh)
	record, err := b.record(w.Ref)
	if err != nil {
		return err
	}
	before := slices.Clone(record.heads)
	err = record.add(rev, w.Parents, func(p protocol.Rev) (bool, error) {
		row, here, err := b.part(p)
		return here && row.write.Ref == w.Ref, err // else another box's stands there for now
	})
	if err != nil {
		return err
	}
	if err := b.set(revisionKey(rev), row); err != nil {
		return err
	}
	if err := b.set(recordKey(w.Ref), record.append(nil)); err != nil {
		return err
	}
	specs := b.inForce(w.Ref.Kind)
	if len(specs) == 0 || slices.Equal(before, record.heads) {
		return nil
	}
	if len(before) == 0 && len(record.heads) == 1 { // a new record, as most are
		return b.replace(nil, fresh)
	}
	old, err := b.liveRows(specs, w.Ref, before)
	if err != nil {
		return err
	}
	b.stamped.writes = appendRowStamps(b.stamped.writes, old)
	now := rowSet{}
	if kept := slices.DeleteFunc(slices.Clone(record.heads), func(r protocol.Rev) bool { return r == rev }); len(kept) > 0 {
		if now, err = b.liveRows(specs[:1], w.Ref, kept); err != nil {
			return err
		}
	}
	if slices.Contains(record.heads, rev) {
		mergeRows(now, fresh)
	}
	return b.replace(old, now)
}

// mergeRows adds rows; of a follow row the later end wins.
func mergeRows(into, rows rowSet) {
	for key, v := range rows {
		if was, ok := into[key]; !ok || string(was) < string(v) {
			into[key] = v
		}
	}
}

// scopesOf lists a write's scopes, each once.
func scopesOf(w *protocol.Write) []protocol.Scope {
	all := w.AllScopes()
	out := make([]protocol.Scope, 0, len(all))
	for _, s := range all {
		if !slices.Contains(out, s) {
			out = append(out, s)
		}
	}
	return out
}

// lookUpChange gives the row of a Change, and whether there is one.
func (s *Snapshot) lookUpChange(p protocol.Position) (changeRow, bool, error) {
	b, err := s.get(changeKey(p))
	if b == nil || err != nil {
		return changeRow{}, false, err
	}
	row, err := parseChangeRow(b)
	return row, err == nil, damaged(p, err)
}

// change gives the row of a Change that must be there.
func (s *Snapshot) change(p protocol.Position) (changeRow, error) {
	row, known, err := s.lookUpChange(p)
	if err == nil && !known {
		err = fmt.Errorf("change %s: %w", p, protocol.ErrNotFound)
	}
	return row, err
}

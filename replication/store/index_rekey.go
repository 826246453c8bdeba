package store

import (
	"bytes"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/seal"
)

// RenewingRows reports whether there is something to do for RenewRows.
func (s *Snapshot) RenewingRows(secret uint32) bool {
	f := &s.specs.finding
	return !s.core.unmade.Load() && (f.next != nil || f.gone != nil || f.by.mark.Number < secret)
}

// RenewRows has records found by rows that follow from a secret of this site, by its number in Keys.Marks. Each call does a piece, of at most
// so many records; it reports whether all is done. What an earlier secret began is ended first.
func (b *Batch) RenewRows(secret uint32, most int) (done bool, err error) {
	f := b.specs.finding
	switch {
	case !b.RenewingRows(secret):
		return true, nil
	case f.gone != nil:
		return false, b.leaveRows(f, most)
	case f.next != nil:
		return false, b.makeRows(f, most)
	}
	at := slices.IndexFunc(b.core.marks, func(m seal.Mark) bool { return m.Number == secret })
	if at < 0 {
		return false, ErrSecret
	}
	next, err := b.core.tokens(other(f.by.row), b.core.marks[at])
	if err != nil {
		return false, err
	}
	return false, b.refind(finding{by: f.by, next: &next})
}

// refind puts another finding in force, with this transaction.
func (b *Batch) refind(f finding) error {
	b.respec().finding = f
	if err := b.set(findingKey, f.encode()); err != nil {
		return err
	}
	return b.set(generationKey, number(b.specs.generation))
}

// makeRows makes the next rows of some records. Behind the last one they are what records are found by.
func (b *Batch) makeRows(f finding, most int) error {
	after, err := b.get(madeKey)
	if err != nil {
		return err
	}
	refs := b.rowsAfter(rowRecord, after, most)
	for n, key := range refs {
		if n > 0 && b.Full() {
			return b.set(madeKey, refs[n-1])
		}
		if made, err := b.makeRowsOf(key, f.next); err != nil || !made {
			return err
		}
	}
	if len(refs) == most {
		return b.set(madeKey, refs[most-1])
	}
	if err := b.delete(madeKey); err != nil {
		return err
	}
	return b.refind(finding{by: *f.next, gone: &f.by})
}

// makeRowsOf does it for one record. One of which a value does not open is found by its older rows alone, and whoever asks for it hears that it is
// damaged. So those stay, for all, until that is put right; made is false then.
func (b *Batch) makeRowsOf(key []byte, next *tokens) (made bool, err error) {
	name, id, err := cutName(key[1:])
	ref := protocol.Ref{Kind: protocol.Kind(name), ID: protocol.ID(id)}
	if err != nil {
		return false, err
	}
	state, known := b.specs.kinds[ref.Kind]
	if !known {
		return true, nil
	}
	record, err := b.record(ref)
	if err != nil {
		return false, err
	}
	rows, whole, err := b.rowsBy(&finding{by: *next}, []protocol.KindSpec{state.spec}, ref, record.heads)
	if err != nil {
		return false, err
	}
	if !whole {
		b.core.unmade.Store(true)
		b.core.opts.Log.Error("index rows stay under the older secret until the next start, since a value does not open", "kind", name)
		return false, nil
	}
	for row := range rows {
		if row[0] == next.row {
			if err := b.set([]byte(row), nil); err != nil {
				return false, err
			}
		}
	}
	return true, nil
}

// leaveRows takes some rows away that count for nobody.
func (b *Batch) leaveRows(f finding, most int) error {
	most *= 10 // it costs less than to make one
	rows := b.rowsAfter(f.gone.row, nil, most)
	for _, row := range rows {
		if b.Full() {
			return nil
		}
		if err := b.delete(row); err != nil {
			return err
		}
	}
	if len(rows) == most {
		return nil
	}
	return b.refind(finding{by: f.by})
}

// spare stops the making of next rows before a Change for which, with them, a transaction has no room. It begins anew later.
func (b *Batch) spare(fresh []rowSet) error {
	f := b.specs.finding
	if f.next == nil {
		return nil
	}
	asked := 0
	for _, rows := range fresh {
		asked += f.asked(rows)
	}
	if _, room := b.core.Room(); asked <= room/8 {
		return nil
	}
	if err := b.delete(madeKey); err != nil {
		return err
	}
	return b.refind(finding{by: f.by, gone: f.next})
}

// rowsAfter lists the keys of a sort of rows behind one.
func (s *Snapshot) rowsAfter(sort byte, after []byte, most int) (keys [][]byte) {
	it := s.txn.walk(walk{prefix: []byte{sort}})
	defer it.close()
	from := []byte{sort}
	if len(after) > 0 {
		from = append(bytes.Clone(after), 0)
	}
	for it.seek(from); it.valid() && len(keys) < most; it.next() {
		keys = append(keys, bytes.Clone(it.key()))
	}
	return keys
}

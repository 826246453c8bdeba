package store

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"hash/maphash"
	"maps"
	"slices"
	"time"

	"xiangyi/protocol"
)

// Journal, chain and proof log cover what was written, and not the rows by which it is found. Who takes one out on the disk makes an
// allergy invisible in every list, and all digests hold. So the rows are compared with what the records ask for.

// RowFault is a row that is not as its record asks.
type RowFault struct {
	Ref   protocol.Ref
	Index string // which leads to the record no more; empty: a row leads there that nothing asks for
	key   []byte
}

func (f RowFault) Error() string {
	if f.Index == "" {
		return fmt.Sprintf("an index leads to %s, and should not", f.Ref)
	}
	return fmt.Sprintf("index %q of %s does not lead to %s any more", f.Index, f.Ref.Kind, f.Ref.ID)
}

// ErrReindexing: a kind's rows are being made anew, and cannot be judged until that is done.
var ErrReindexing = errors.New("index rows are being made anew")

const (
	rowParts = 1 << 16 // of all rows, by a keyed hash; each has a sum
	mostSeen = 64      // parts that differ and are looked into at once: a thousandth of the rows is in memory
	rowPiece = 500     // records or rows between two pauses
)

// rowCheck is one comparison of stored rows with those that records ask for. It holds sums, not rows: equal sums of a part mean equal
// rows, and nobody who does not know the seed finds others of the same sum.
type rowCheck struct {
	*Snapshot
	ctx   context.Context
	pause time.Duration
	seed  maphash.Seed
	sums  [rowParts]uint64
	look  map[uint16]bool      // the parts that differ
	asked map[string]rowAsking // in those, and not found yet
}

type rowAsking struct {
	ref   protocol.Ref
	value string
}

// CheckRows compares all rows by which records are found with what the records ask for. It gives those of a few parts, not all, where
// many differ: mend them, and look again. pause is what it leaves to others after each piece.
func (s *Snapshot) CheckRows(ctx context.Context, pause time.Duration) (faults []RowFault, err error) {
	if s.Reindexing() {
		return nil, ErrReindexing
	}
	c := &rowCheck{Snapshot: s, ctx: ctx, pause: pause, seed: maphash.MakeSeed(), look: map[uint16]bool{}, asked: map[string]rowAsking{}}
	if err := c.records(func(_ protocol.Ref, key string, value []byte) { c.add([]byte(key), value, 1) }); err != nil {
		return nil, err
	}
	if err := c.stored(func(key, value []byte) error { c.add(key, value, -1); return nil }); err != nil {
		return nil, err
	}
	for part, sum := range c.sums {
		if sum != 0 && len(c.look) < mostSeen {
			c.look[uint16(part)] = true
		}
	}
	if len(c.look) == 0 {
		return nil, nil
	}
	return c.find()
}

func (c *rowCheck) part(key []byte) (uint16, uint64) {
	h := maphash.Bytes(c.seed, key)
	return uint16(h >> 48), h
}

func (c *rowCheck) add(key, value []byte, sign int64) {
	part, h := c.part(key)
	if len(value) > 0 {
		h ^= maphash.Bytes(c.seed, value)
	}
	c.sums[part] += h * uint64(sign)
}

// find names the rows of the parts that differ.
func (c *rowCheck) find() (faults []RowFault, err error) {
	err = c.records(func(ref protocol.Ref, key string, value []byte) {
		if part, _ := c.part([]byte(key)); c.look[part] {
			c.asked[key] = rowAsking{ref, string(value)}
		}
	})
	var extra [][]byte
	if err == nil {
		err = c.stored(func(key, value []byte) error {
			if part, _ := c.part(key); !c.look[part] {
				return nil
			}
			if a, there := c.asked[string(key)]; there && a.value == string(value) {
				delete(c.asked, string(key))
			} else if !there {
				extra = append(extra, key)
			}
			return nil
		})
	}
	for i := 0; i < len(extra) && err == nil; i++ {
		var f *RowFault
		if f, err = c.leadsTo(extra[i]); f != nil {
			faults = append(faults, *f)
		}
	}
	for _, key := range slices.Sorted(maps.Keys(c.asked)) {
		if err == nil {
			var name string
			name, err = c.indexOfRow(c.asked[key].ref, key)
			faults = append(faults, RowFault{c.asked[key].ref, name, []byte(key)})
		}
	}
	return faults, err
}

// records visits every row that a record asks for.
func (c *rowCheck) records(visit func(ref protocol.Ref, key string, value []byte)) error {
	for _, kind := range slices.Sorted(maps.Keys(c.specs.kinds)) {
		specs := []protocol.KindSpec{c.specs.kinds[kind].spec}
		for after := protocol.ID(""); ; {
			ids := c.recordsAfter(kind, after, rowPiece)
			for _, id := range ids {
				ref := protocol.Ref{Kind: kind, ID: id}
				record, err := c.record(ref)
				if err != nil {
					return err
				}
				rows, err := c.liveRows(specs, ref, record.heads)
				if err != nil {
					return err
				}
				for key, value := range rows {
					if c.judged(key[0]) {
						visit(ref, key, value)
					}
				}
			}
			if len(ids) < rowPiece {
				break
			}
			after = ids[rowPiece-1]
			if err := c.rest(); err != nil {
				return err
			}
		}
	}
	return c.ctx.Err()
}

// judged reports whether a sort of rows is judged: not one that is being made, or taken away.
func (s *Snapshot) judged(row byte) bool {
	f := &s.specs.finding
	return row != other(f.by.row) || f.next == nil && f.gone == nil
}

// stored visits every row that is there.
func (c *rowCheck) stored(visit func(key, value []byte) error) error {
	for _, kind := range []byte{rowIndex, rowOther, rowFollow} {
		if !c.judged(kind) {
			continue
		}
		n := 0
		err := c.each([]byte{kind}, func(rest, value []byte) error {
			if n++; n%(rowPiece*10) == 0 {
				if err := c.rest(); err != nil {
					return err
				}
			}
			return visit(append([]byte{kind}, rest...), value)
		})
		if err != nil {
			return err
		}
	}
	return nil
}

func (c *rowCheck) rest() error {
	if c.pause == 0 {
		return c.ctx.Err()
	}
	return protocol.Pause(c.ctx, c.pause)
}

// idOfRow is the record to which a row leads.
func idOfRow(key []byte) (protocol.ID, bool) {
	if key[0] == rowFollow {
		return protocol.ID(key[bytes.LastIndexByte(key, 0)+1:]), true
	}
	const before = 1 + 12 + 8 // token and time
	if len(key) <= before {
		return "", false
	}
	return protocol.ID(key[before:]), true
}

// leadsTo finds the record behind a row that nothing asks for. A row whose record went with its person's key is no fault: what it was
// made of cannot be told any more, and a scan passes over it. Nor is one of a record that does not open.
func (s *Snapshot) leadsTo(key []byte) (*RowFault, error) {
	id, ok := idOfRow(key)
	if !ok {
		return &RowFault{key: key}, nil
	}
	for _, kind := range slices.Sorted(maps.Keys(s.specs.kinds)) {
		ref := protocol.Ref{Kind: kind, ID: id}
		record, err := s.record(ref)
		if err != nil {
			return nil, err
		}
		for _, rev := range record.heads {
			if row, err := s.revision(rev); err != nil {
				return nil, err
			} else if row.sealed != nil {
				if _, err := s.open(rev, &row.write, row.sealed); err != nil {
					return nil, nil
				}
			}
		}
		if len(record.heads) > 0 {
			return &RowFault{Ref: ref, key: key}, nil
		}
	}
	return nil, nil
}

// indexOfRow names the index to which a record's row belongs.
func (s *Snapshot) indexOfRow(ref protocol.Ref, key string) (string, error) {
	record, err := s.record(ref)
	if err != nil {
		return "", err
	}
	whole := s.specs.kinds[ref.Kind].spec
	for _, x := range whole.Indexes {
		one := whole
		one.Indexes = []protocol.Index{x}
		rows, err := s.liveRows([]protocol.KindSpec{one}, ref, record.heads)
		if _, there := rows[key]; there && key[0] != rowFollow || err != nil {
			return x.Name, err
		}
	}
	return "follow", nil
}

// manyFaults is the number from which more damage is likely than a check has named, since CheckRows names those of at
// most mostSeen parts.
const manyFaults = mostSeen / 4

// MendRows puts right what a check found. Of many faults, the missing rows come with Reindex, which goes through their
// whole kinds; meanwhile the indexes answer as they did.
func (b *Batch) MendRows(faults []RowFault) (err error) {
	for _, f := range faults {
		switch {
		case f.Index == "":
			err = b.deleteStrayRow(f.key)
		case len(faults) < manyFaults:
			err = b.restoreRow(f.Ref, string(f.key))
		default:
			err = b.beginRebuild(f.Ref.Kind)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

func (b *Batch) deleteStrayRow(key []byte) error {
	wanted, err := b.wanted(key)
	if err != nil {
		return err
	}
	if wanted {
		return nil
	}
	return b.delete(key)
}

// restoreRow writes a row if its record still asks for it: the record may have changed since the check.
func (b *Batch) restoreRow(ref protocol.Ref, key string) error {
	rows, err := b.askedRows(ref)
	if err != nil {
		return err
	}
	value, asked := rows[key]
	if !asked {
		return nil
	}
	return b.replace(nil, rowSet{key: value})
}

func (b *Batch) beginRebuild(kind protocol.Kind) error {
	state, known := b.specs.kinds[kind]
	if !known || state.job != nil {
		return nil
	}
	state.job = &rebuild{}
	return b.setKind(kind, state)
}

// wanted reports whether some record asks for a row by now.
func (b *Batch) wanted(key []byte) (bool, error) {
	id, ok := idOfRow(key)
	for _, kind := range slices.Sorted(maps.Keys(b.specs.kinds)) {
		ref := protocol.Ref{Kind: kind, ID: id}
		record, err := b.record(ref)
		if err != nil || !ok {
			return false, err
		}
		rows, err := b.liveRows(b.inForce(kind), ref, record.heads)
		if _, there := rows[string(key)]; there || err != nil {
			return there, err
		}
	}
	return false, nil
}

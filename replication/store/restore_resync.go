package store

import (
	"context"
	"fmt"

	"xiangyi/protocol"
)

// Anew is how a station goes on with a county that came back from a backup.
type Anew struct {
	Epoch    protocol.Cursor // where the county's ledger went on
	Position protocol.Cursor // up to where it is the one that this station heard
	Held     []Mark          // what it holds of the incarnations that the pull named
	Lanes    []Mark          // what it holds of every lane of this site; read for retired incarnations
}

// AllLines is Lines with the retired and disowned incarnations: what the lost county had of those may
// be here alone.
func (d *DB) AllLines() (lines []Line, err error) {
	err = d.look(func(s *Snapshot) error {
		incs, err := s.incarnations()
		if err == nil {
			lines, err = s.linesOf(incs)
		}
		return err
	})
	return lines, err
}

const metaEpoch = "epoch"

// Epoch is where the ledger went on with which this station speaks, after the county's
// newest return from a backup that it knows of; 0: it knows of none.
func (d *DB) Epoch() (at protocol.Cursor, err error) {
	err = d.look(func(s *Snapshot) error {
		n, err := s.number(MetaKey(metaEpoch))
		at = protocol.Cursor(n)
		return err
	})
	return at, err
}

// BeginAnew takes back what receipts of the lost county said: what it held beyond Held is
// only here again, and leaves once more. Nothing of any record changes.
func (d *DB) BeginAnew(ctx context.Context, a Anew) error {
	_, err := d.submit(ctx, &job{alone: true, work: func(*round) (protocol.Change, error) {
		d.heard.Store(0) // it is a position in the lost ledger
		return protocol.Change{}, d.core.Update(func(b *Batch) error { return b.beginAnew(&a) })
	}})
	if err != nil {
		return fmt.Errorf("begin anew: %w", err)
	}
	d.wake()
	return nil
}

func (b *Batch) beginAnew(a *Anew) error {
	if err := b.setWaits(nil); err != nil {
		return err
	}
	if err := b.dropReceipts(); err != nil {
		return err
	}
	incs, err := b.incarnations()
	if err != nil {
		return err
	}
	retired, err := b.retired()
	if err != nil {
		return err
	}
	named, all := byLane(a.Held), byLane(a.Lanes)
	for i, inc := range incs {
		held := named
		if i < retired {
			held = all
		}
		for lane := range protocol.Lane(protocol.Lanes) {
			missing, err := b.lower(inc, lane, held[Mark{Incarnation: inc, Lane: lane}])
			if err == nil && missing { // also of a name that was given up: nobody else may have it
				err = b.SetMeta(forkedName(inc), nil)
			}
			if err != nil {
				return err
			}
		}
	}
	if err := b.followAnew(); err != nil {
		return err
	}
	for name, at := range map[string]protocol.Cursor{metaPosition: a.Position, metaAsOf: a.Position, metaEpoch: a.Epoch} {
		if err := b.SetMeta(name, number(uint64(at))); err != nil {
			return err
		}
	}
	if err := b.setRetired(0); err != nil {
		return err
	}
	return b.retire()
}

// byLane keys marks by their lane, with Seq zero.
func byLane(marks []Mark) map[Mark]protocol.Seq {
	out := make(map[Mark]protocol.Seq, len(marks))
	for _, m := range marks {
		out[Mark{Incarnation: m.Incarnation, Lane: m.Lane}] = m.Seq
	}
	return out
}

// followAnew has scopes walked again of which this county does not know yet that they are
// followed here: until it does, it leaves them out of its news.
func (b *Batch) followAnew() error {
	scopes, err := b.Following(b.Site())
	for i := 0; err == nil && i < len(scopes); i++ {
		var known bool
		if known, err = b.followsCounted(scopes[i]); err == nil && !known {
			err = b.delete(walkKey(scopes[i]))
		}
	}
	return err
}

// lower sets the marks of an own lane back, and takes out of the digests what they counted. It
// reports whether the lane goes on behind to.
func (b *Batch) lower(inc protocol.Incarnation, lane protocol.Lane, to protocol.Seq) (more bool, err error) {
	tail, _, err := b.Tail(b.Site(), inc, lane)
	if err != nil {
		return false, err
	}
	for seq := to + 1; seq <= tail; seq++ {
		if err := b.uncount(protocol.Position{Site: b.Site(), Incarnation: inc, Lane: lane, Seq: seq}); err != nil {
			return false, err
		}
	}
	for _, row := range []byte{rowReceipt, rowHeld} {
		if old, err := b.mark(row, inc, lane); err != nil || old <= to {
			if err != nil {
				return false, err
			}
			continue
		}
		b.marks[markName{row, inc, lane}] = to
		if err := b.set(markKey(row, inc, lane), number(uint64(to))); err != nil {
			return false, err
		}
	}
	return tail > to, nil
}

// uncount takes an own Change out of the digests, however it came into them.
func (b *Batch) uncount(p protocol.Position) error {
	row, err := b.change(p)
	if err != nil {
		return err
	}
	for n := range row.writes {
		rev := protocol.Rev{Position: p, N: uint16(n)}
		r, err := b.revision(rev)
		if err != nil {
			return err
		}
		if in, err := b.counted(rev, &r); err != nil || !in {
			if err != nil {
				return err
			}
			continue
		}
		for _, scope := range scopesOf(&r.write) {
			b.digests[scope] -= protocol.Mark(scope, r.write.Ref, rev, r.write.Commit)
		}
		if !r.counted {
			continue // the lane's mark counted it
		}
		r.counted = false
		if err := b.set(revisionKey(rev), r.append(nil)); err != nil {
			return err
		}
	}
	return nil
}

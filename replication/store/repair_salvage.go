package store

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/replication/store/internal/lsm"
)

// salvaged is what a damaged store's journal gives to its replacement.
type salvaged struct {
	unsent     []protocol.Change // without a receipt, oldest first
	recent     []protocol.Change // held by the county, but perhaps too new to have reached the replacement
	incomplete bool              // some Change without a receipt cannot be read
	epoch      protocol.Cursor   // of the county that gave the receipts
}

// recentFor is far longer than a pull takes.
const recentFor = 5 * time.Minute

// salvager reads a damaged store without regard to its losses. That is safe for the journal alone: a Change's rows
// have one content, and its values are checked against their commitments.
type salvager struct {
	*Snapshot
	salvaged
	lost        lsm.Losses
	since       time.Time
	countyMarks map[Lane]protocol.Seq // overrule higher receipts
}

// readUnsent reads the journal of the damaged store in dir.
func readUnsent(o CoreOptions, dir string, now time.Time) (_ salvaged, err error) {
	o.Dir = dir
	if o, err = withFileKey(o); err != nil {
		return salvaged{}, err
	}
	check, err := lsm.Rescue(dir, o.fileKey)
	if err != nil {
		return salvaged{}, err
	}
	b := badgerOptions(o).WithNumCompactors(0).WithNumLevelZeroTablesStall(math.MaxInt32)
	e, err := startBadger(b, o, lsm.Report{}, func(error) {}) // the reads report damage
	if err != nil {
		return salvaged{}, fmt.Errorf("%w: %w", ErrDamaged, err)
	}
	defer func() { err = errors.Join(err, e.close()) }()
	core := &Core{opts: o, db: e, marks: o.Keys.Marks(), single: o.Keys.Forgotten() != nil}
	s := &salvager{Snapshot: &Snapshot{core: core, txn: e.begin(false)}, lost: check.Lost, since: now.Add(-recentFor)}
	defer s.txn.discard()
	return s.readJournal(), nil
}

func (s *salvager) readJournal() salvaged {
	for _, lane := range s.ownLanes() {
		s.readLane(lane)
	}
	epoch, err := s.number(MetaKey(metaEpoch))
	s.epoch = protocol.Cursor(epoch)
	s.incomplete = s.incomplete || err != nil || s.txn.damage() != nil
	slices.SortStableFunc(s.unsent, func(a, b protocol.Change) int { return cmp.Compare(a.HLC, b.HLC) })
	return s.salvaged
}

// ownLanes finds them by their Changes and by their tails, since either may be lost.
func (s *salvager) ownLanes() (lanes []Lane) {
	intact := false
	for _, row := range []byte{rowChange, rowTail} {
		prefix := appendName([]byte{row}, s.Site())
		intact = intact || len(s.lost.Within(prefix)) == 0
		it := s.txn.walk(walk{prefix: prefix})
		for it.seek(prefix); it.valid(); {
			key := slices.Concat(it.key()[:min(len(it.key()), len(prefix)+9)], []byte{0xff, 0, 0, 0, 0, 0, 0, 0})
			p, _, err := parsePosition(key[1:])
			if lane := (Lane{p.Site, p.Incarnation, p.Lane}); err == nil && !slices.Contains(lanes, lane) {
				lanes = append(lanes, lane)
			}
			it.seek(key)
		}
		it.close()
	}
	s.incomplete = !intact
	return lanes
}

func (s *salvager) readLane(l Lane) {
	held, heldKnown := s.receipt(l)
	if !heldKnown {
		s.incomplete = true // journaling the whole lane again would bring back years of records
		return
	}
	if mark, asked := s.countyMarks[l]; asked {
		held = min(held, mark)
	}
	tail, _, err := s.Tail(l.Site, l.Incarnation, l.Lane)
	tailLost := err != nil || s.lost.Hiding(tailKey(l.Site, l.Incarnation, l.Lane), 0) != nil
	for seq := held + 1; seq <= tail || tailLost; seq++ {
		c, own, ok := s.read(l.at(seq))
		if !own && seq > tail {
			s.incomplete = s.incomplete || s.lost.Hiding(changeKey(l.at(seq)), 0) != nil
			break
		}
		if ok {
			s.unsent = append(s.unsent, c)
		} else {
			s.incomplete = true
		}
	}
	for seq := held; seq > 0; seq-- {
		c, _, ok := s.read(l.at(seq))
		if !ok || c.HLC.Time().Before(s.since) {
			break
		}
		if len(c.Writes) > 0 {
			s.recent = append(s.recent, c)
		}
	}
}

// receipt is how far the county is known to hold a lane. The counted mark stands in for a lost receipt mark; the
// Changes between the two are then sent twice, which the county merges.
func (s *salvager) receipt(l Lane) (held protocol.Seq, known bool) {
	for _, row := range []byte{rowReceipt, rowHeld} {
		seq, err := s.mark(row, l.Incarnation, l.Lane)
		if err == nil && (seq > 0 || s.lost.Hiding(markKey(row, l.Incarnation, l.Lane), 0) == nil) {
			held, known = max(held, seq), true
		}
	}
	return held, known
}

// read gives a Change of the journal. own: its row is there. ok: so are all its writes, with the right values.
func (s *salvager) read(p protocol.Position) (c protocol.Change, own, ok bool) {
	row, known, err := s.lookUpChange(p)
	if err != nil || !known || !row.chained {
		return c, false, false
	}
	if c, err = s.assemble(&row, protocol.AllValues); err != nil {
		return c, true, false
	}
	missing := slices.ContainsFunc(c.Writes, func(w protocol.Write) bool { return w.Ref == protocol.Ref{} })
	return c, true, !missing && checkCommitments(s.core.opts.Keys, &c) == nil
}

// adopt journals unsent Changes again, as after a fork, and stores the recent ones as if the county had sent them.
func (d *DB) adopt(found salvaged) error {
	at, err := d.Position()
	if err != nil {
		return err
	}
	if at > 0 && len(found.recent) > 0 { // an empty store gets them by its walks
		if err := d.Absorb(Arrival{From: at, Position: at, Walked: found.recent}); err != nil {
			return err
		}
	}
	_, err = d.submit(context.Background(), &job{alone: true, work: func(*round) (_ protocol.Change, err error) {
		for left := found.unsent; len(left) > 0 && err == nil; {
			left, err = d.journalAgain(left)
		}
		return protocol.Change{}, err
	}})
	return err
}

// journalAgain stores one transaction's worth, and returns the rest.
func (d *DB) journalAgain(changes []protocol.Change) (rest []protocol.Change, err error) {
	end := d.end
	var followed func()
	err = d.core.Update(func(b *Batch) (err error) {
		b.now = d.now()
		for rest = changes; len(rest) > 0 && !b.Full(); rest = rest[1:] {
			if err := b.copyUnlessKnown(&rest[0], &end); err != nil {
				return err
			}
		}
		if err := end.save(b); err != nil {
			return err
		}
		followed, err = d.follow.update(b, &d.leaving)
		return err
	})
	if err != nil {
		return nil, err
	}
	followed()
	if err := d.witness.write(end.testimony()); err != nil {
		return nil, d.core.fail(err)
	}
	d.end = end
	d.last.Store(uint64(end.cursor))
	d.wake()
	return rest, nil
}

// copyUnlessKnown skips a Change whose receipt was lost on the way, or that an earlier start has copied.
func (b *Batch) copyUnlessKnown(c *protocol.Change, end *journal) error {
	if _, known, err := b.lookUpChange(c.Position); known || err != nil {
		return err
	}
	if _, known, err := b.Successor(c.Position); known || err != nil {
		return err
	}
	end.hlc = max(end.hlc, c.HLC)
	return b.copyChange(c, end)
}

package store

import (
	"context"
	"fmt"
	"slices"

	"xiangyi/protocol"
)

// A fork: the county holds, under an incarnation of ours, another Change where
// ours stands, since two boxes wrote under it, or one whose disk was put back.
// The station opens a new incarnation, if that was the present one, and journals
// again, under new positions that carry Was, everything of the old one that the
// county does not hold. The original goes: its position is another Change's, which
// may come down the line like any other site's.

const metaFork = "fork/" // incarnation -> newest seq per lane that was copied: copying is under way

// forkedName marks an incarnation that no longer sends.
func forkedName(inc protocol.Incarnation) string { return fmt.Sprintf("forked/%016x", uint64(inc)) }

// Dispute notes that the county holds another journal under an incarnation of
// ours, which is to be disowned. It is forgotten with the process: whoever heard
// it hears it again.
func (d *DB) Dispute(inc protocol.Incarnation) {
	d.watch.Lock()
	defer d.watch.Unlock()
	if !slices.Contains(d.disputed, inc) {
		d.disputed = append(d.disputed, inc)
	}
}

// Disputed lists what Dispute noted and Disown did not end yet.
func (d *DB) Disputed() []protocol.Incarnation {
	d.watch.Lock()
	defer d.watch.Unlock()
	return slices.Clone(d.disputed)
}

func (d *DB) settled(inc protocol.Incarnation) {
	d.watch.Lock()
	defer d.watch.Unlock()
	d.disputed = slices.DeleteFunc(d.disputed, func(i protocol.Incarnation) bool { return i == inc })
}

// Common is, for each lane of an incarnation, up to where the county's journal
// is known to be ours.
type Common [protocol.Lanes]protocol.Seq

// Since lists an incarnation and those after it that still send: what was written
// under them may rest on it.
func (d *DB) Since(inc protocol.Incarnation) (incs []protocol.Incarnation, err error) {
	err = d.look(func(s *Snapshot) (err error) { incs, err = s.since(inc); return err })
	return incs, err
}

func (s *Snapshot) since(inc protocol.Incarnation) ([]protocol.Incarnation, error) {
	if done, err := s.Meta(forkedName(inc)); err != nil || done != nil {
		return nil, err
	}
	all, err := s.incarnations()
	at := slices.Index(all, inc)
	if err != nil || at < 0 {
		return nil, err
	}
	return s.withoutDisowned(all[at:])
}

// Disown ends an incarnation for which the county holds another journal, and all
// after it: nothing is sent under them any more, and what neither a receipt nor
// common covers leaves under a new one. Custody is frozen. It may be called again
// after a crash or an error; what was disowned already stays so.
func (d *DB) Disown(ctx context.Context, inc protocol.Incarnation, common map[protocol.Incarnation]Common) error {
	_, err := d.submit(ctx, &job{alone: true, work: func(r *round) (protocol.Change, error) {
		return protocol.Change{}, d.disown(r.s, inc, common)
	}})
	if err != nil {
		return fmt.Errorf("disown an incarnation: %w", err)
	}
	return nil
}

func (d *DB) disown(s *Snapshot, inc protocol.Incarnation, common map[protocol.Incarnation]Common) error {
	ended, err := s.since(inc)
	if err != nil || len(ended) == 0 {
		d.settled(inc)
		return err
	}
	err = d.core.Update(func(b *Batch) error {
		if _, err := b.mint(d.opts.Rand); err != nil {
			return err
		}
		if err := b.reactivate(inc); err != nil { // so that its end is declared
			return err
		}
		for _, old := range ended {
			if err := b.end(old, common[old]); err != nil {
				return err
			}
		}
		return b.SetMeta(metaAlarm, []byte(alarmForked))
	})
	if err != nil {
		return err
	}
	if err := d.chooseIncarnation(true); err != nil {
		return err
	}
	if err := d.loadJournal(); err != nil {
		return err
	}
	if err := d.witness.write(d.end.testimony()); err != nil {
		return d.core.fail(err)
	}
	for _, old := range ended {
		d.settled(old)
	}
	if err := d.finishFork(); err != nil {
		return err
	}
	return d.sayEnded()
}

// end marks an incarnation as ended, with the places from which on its Changes
// are journaled again.
func (b *Batch) end(old protocol.Incarnation, common Common) error {
	var from []byte
	for lane := range protocol.Lane(protocol.Lanes) {
		held, err := b.agreed(old, lane, common[lane])
		if err != nil {
			return err
		}
		from = append(from, number(uint64(held))...)
	}
	if err := b.SetMeta(forkedName(old), []byte{1}); err != nil {
		return err
	}
	return b.SetMeta(metaFork+string(number(uint64(old))), from)
}

// agreed is up to where the county holds our journal of a lane, which makes it
// a receipt. There the lane ends: what is behind moves elsewhere.
func (b *Batch) agreed(inc protocol.Incarnation, lane protocol.Lane, common protocol.Seq) (protocol.Seq, error) {
	tail, _, err := b.Tail(b.Site(), inc, lane)
	if err != nil {
		return 0, err
	}
	if err := b.Receive(inc, lane, min(common, tail)); err != nil {
		return 0, err
	}
	held, err := b.Received(inc, lane)
	if err != nil {
		return 0, err
	}
	held = min(held, tail) // of what this disk forgot nothing is left to send
	chain, err := b.chainAt(protocol.Position{Site: b.Site(), Incarnation: inc, Lane: lane, Seq: held})
	if err != nil {
		return 0, err
	}
	return held, b.SetTail(b.Site(), inc, lane, held, chain)
}

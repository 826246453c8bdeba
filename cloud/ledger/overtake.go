package ledger

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"slices"

	"xiangyi/protocol"
	"xiangyi/replication/store"
)

// An alarm behind a backlog overtakes its journal (replication.Overtaker). Its Changes are applied under their own
// positions, beyond their lane's mark. When the frames arrive, the mark passes them and they take no second effect.

// overtakeLevel is the level from which on Changes may overtake.
const overtakeLevel = 11

// Overtake applies some of a station's Changes ahead of their lanes, on the leader. It promises nothing: what it leaves
// out comes with the journal.
func (l *Ledger) Overtake(site protocol.Site, packed []byte) error {
	if !l.IsLeader() {
		return protocol.ErrNotLeader
	}
	if l.machine.writes.Load() < overtakeLevel || l.losses.beginning.Load() {
		return nil
	}
	if len(packed) > MaxFrame {
		return fmt.Errorf("ledger: overtake with %d bytes: %w", len(packed), protocol.ErrTooLarge)
	}
	b := append(appendText(nil, site), packed...)
	if _, err := decodeMend(l.opts.Keys, b); err != nil {
		return fmt.Errorf("ledger: overtake: %w", errors.Join(ErrDamaged, err))
	}
	_, err := l.enter(command(overtakeCommand, b))
	return err
}

// overtakeTask applies Changes in order, and stops at the first that cannot go ahead: the later ones may need it.
type overtakeTask struct {
	*turn
	o  *opened
	at int
}

func (t *overtakeTask) step() (bool, error) {
	if t.o.err != nil || t.at >= len(t.o.changes) {
		return true, nil
	}
	stored, err := t.take(&t.o.changes[t.at])
	t.at++
	if !stored {
		t.at = len(t.o.changes)
	}
	return t.at == len(t.o.changes), err
}

func (t *overtakeTask) done() int        { return t.at }
func (t *overtakeTask) verdict() verdict { return plainVerdict{overtakeCommand, t.o.err == nil} }

// take reports whether the Change is stored afterwards.
func (t *overtakeTask) take(c *protocol.Change) (bool, error) {
	if stored, err := t.b.Stored(c.Position); stored || err != nil {
		return stored, err
	}
	if may, err := t.mayOvertake(c); !may || err != nil {
		return false, err
	}
	if words, err := t.applyParked(c); words != "" || err != nil {
		return false, err
	}
	t.observe(c.HLC)
	ahead, err := readOvertakers(t.b.Snapshot, c.Site)
	if err != nil {
		return false, err
	}
	return true, ahead.with(c.Position).save(t.b, c.Site)
}

func (t *overtakeTask) mayOvertake(c *protocol.Change) (bool, error) {
	recovering := t.home.waits() || t.home.early(c.Site)
	if recovering || c.Site == protocol.County || c.Lane >= protocol.Lanes || !c.Was.IsZero() || fault(c) != "" {
		return false, nil
	}
	lane, err := t.lane(laneOf(c.Position))
	if err != nil || c.Seq <= lane.Seq { // it has come, and is parked
		return false, err
	}
	if closed, err := disowned(t.b.Snapshot, c.Site, c.Incarnation); closed || err != nil {
		return false, err
	}
	for i := range c.Writes {
		w := &c.Writes[i]
		if w.Ref.IsZero() || w.Ref.Kind == protocol.KindEnded {
			return false, nil
		}
		for _, parent := range w.Parents {
			if parent.Position == c.Position {
				continue
			}
			if stored, err := t.b.Stored(parent.Position); !stored || err != nil {
				return false, err
			}
		}
	}
	return true, nil
}

// overtakers has, for each lane of a site in which Changes are stored beyond the mark, the last of them.
type overtakers []protocol.Position

func readOvertakers(s *store.Snapshot, site protocol.Site) (all overtakers, _ error) {
	b, err := s.Meta(rowOvertakers + string(site))
	if err != nil {
		return nil, err
	}
	c := &cutter{b: b}
	for len(c.b) > 0 {
		id := laneID{site, protocol.Incarnation(c.u64()), protocol.Lane(c.byte())}
		all = append(all, id.at(protocol.Seq(c.u64())))
	}
	return all, c.done()
}

func (all overtakers) save(b *store.Batch, site protocol.Site) error {
	var row []byte
	for _, p := range all {
		row = append(binary.BigEndian.AppendUint64(row, uint64(p.Incarnation)), byte(p.Lane))
		row = binary.BigEndian.AppendUint64(row, uint64(p.Seq))
	}
	return b.SetMeta(rowOvertakers+string(site), row)
}

// last is zero for a lane without any.
func (all overtakers) last(id laneID) protocol.Seq {
	for _, p := range all {
		if laneOf(p) == id {
			return p.Seq
		}
	}
	return 0
}

func (all overtakers) with(p protocol.Position) overtakers {
	p.Seq = max(p.Seq, all.last(laneOf(p)))
	return append(all.without(laneOf(p)), p)
}

func (all overtakers) without(id laneID) overtakers {
	return slices.DeleteFunc(slices.Clone(all), func(p protocol.Position) bool { return laneOf(p) == id })
}

// overtook reports whether a Change is stored at the position of a frame's next one, and whether it is the same.
func (t *frameTask) overtook(c *protocol.Change) (stored, same bool, err error) {
	if c.Seq > t.ahead.last(t.id) {
		return false, false, nil
	}
	if returned, err := t.b.Returned(c.Position); returned || err != nil {
		return false, false, err
	}
	there, err := t.b.Change(c.Position)
	if errors.Is(err, protocol.ErrNotFound) {
		return false, false, nil
	}
	if err != nil {
		return false, false, err
	}
	return true, bytes.Equal(protocol.AppendEnvelope(nil, c), protocol.AppendEnvelope(nil, &there)), nil
}

// caughtUp forgets a lane's overtakers once its mark has passed them.
func (t *frameTask) caughtUp() error {
	last := t.ahead.last(t.id)
	if last == 0 || t.lane.Seq < last {
		return nil
	}
	t.ahead = t.ahead.without(t.id)
	return t.ahead.save(t.b, t.id.site)
}

// overtakenOf lists the next Change of each lane of a site that was overtaken.
func overtakenOf(s *store.Snapshot, site protocol.Site) (next []protocol.Position, _ error) {
	all, err := readOvertakers(s, site)
	if err != nil {
		return nil, err
	}
	for _, p := range all {
		lane, err := readLane(s, laneOf(p))
		if err != nil {
			return nil, err
		}
		next = append(next, laneOf(p).at(lane.Seq+1))
	}
	return next, nil
}

package ledger

import (
	"bytes"
	"errors"

	"github.com/hashicorp/raft"

	"xiangyi/protocol"
	"xiangyi/replication/frame"
	"xiangyi/replication/store"
)

// frameTask applies a station's frame: what is new of it, in order, each Change
// stored or parked. Nothing in a Change can stop the ones behind it.
type frameTask struct {
	*turn
	in     *opened
	raw    []byte // the frame as it came, for what parks
	id     laneID
	lane   *Lane
	ahead  overtakers // of the frame's site
	k      int        // next Change of the frame
	since  bool       // the county came back from a backup once
	status protocol.Status
}

func (t *turn) newFrameTask(l *raft.Log, in *opened, done int) (*frameTask, error) {
	f := &in.frame
	task := &frameTask{turn: t, in: in, raw: l.Data[1:], k: done, id: laneID{f.Site, f.Incarnation, f.Lane}, since: t.home.cameBack()}
	if task.damaged() {
		return task, nil
	}
	var err error
	if task.lane, err = t.lane(task.id); err != nil {
		return nil, err
	}
	if task.ahead, err = readOvertakers(t.b.Snapshot, f.Site); err != nil {
		return nil, err
	}
	if done > 0 {
		task.status = protocol.OK
		return task, nil
	}
	task.status, err = task.join()
	return task, err
}

// damaged reports whether the frame proves nothing about its station: then
// nothing of it may move a lane, and the station sends it again.
func (t *frameTask) damaged() bool {
	return t.in.frame.Count == 0 || t.in.frame.Site == protocol.County ||
		errors.Is(t.in.err, frame.ErrSealed) || errors.Is(t.in.err, frame.ErrChain) || errors.Is(t.in.err, frame.ErrDictionary)
}

// join compares the frame with what is held of its lane.
func (t *frameTask) join() (protocol.Status, error) {
	f := &t.in.frame
	last := f.First + protocol.Seq(f.Count) - 1
	ground, err := t.ground(f)
	if err != nil || ground == protocol.Fork {
		return ground, err
	}
	status, err := t.continues(f, last)
	if err != nil || last <= t.lane.Seq {
		return status, err
	}
	if closed, err := disowned(t.b.Snapshot, f.Site, f.Incarnation); closed || err != nil {
		return protocol.Fork, err
	}
	if status == protocol.OK {
		status = ground
	}
	return status, nil
}

// continues compares a frame with the lane alone.
func (t *frameTask) continues(f *protocol.Frame, last protocol.Seq) (protocol.Status, error) {
	switch {
	case f.First > t.lane.Seq+1:
		return protocol.Gap, nil
	case f.First == t.lane.Seq+1:
		return agreed(f.Prev == t.lane.Hash), nil
	case t.in.err != nil: // unreadable, so what overlaps cannot be compared
		return protocol.Gap, nil
	case last < t.lane.Seq:
		return t.compare(&t.in.changes[len(t.in.changes)-1])
	}
	return agreed(t.in.links[t.lane.Seq-f.First].Chain == t.lane.Hash), nil
}

// ground tells whether what a frame rests on in other lanes is what stands here: a
// lane may have come from another box of the same name, and then it is a fork.
// While it did not come, nothing of the frame is taken: another box's Change could
// come under its name, and what waits for a name would take it for its own.
func (t *frameTask) ground(f *protocol.Frame) (protocol.Status, error) {
	status := protocol.OK
	for _, g := range f.Grounds {
		forks, err := groundForks(t.b.Snapshot, f, g)
		if err != nil {
			return 0, err
		}
		if forks {
			return protocol.Fork, nil
		}
		lane, err := t.turn.lane(laneID{f.Site, f.Incarnation, g.Lane})
		if err != nil {
			return 0, err
		}
		if lane.Seq < g.Seq {
			status = protocol.Busy
		}
	}
	return status, nil
}

// groundForks reports whether another Change stands where a frame depends on one.
func groundForks(s *store.Snapshot, f *protocol.Frame, g protocol.Ground) (bool, error) {
	leaves, err := s.Leaves(f.Site, f.Incarnation, g.Lane, g.Seq-1, 1)
	return len(leaves) == 1 && leaves[0] != g.Leaf, err
}

func agreed(same bool) protocol.Status {
	if same {
		return protocol.OK
	}
	return protocol.Fork
}

// compare looks at a repeat that ends before the high-water mark: its last
// Change must be the one that is stored. A parked one is not; the station
// compares the receipt's hash with its own journal.
func (t *frameTask) compare(c *protocol.Change) (protocol.Status, error) {
	if returned, err := t.b.Returned(c.Position); returned || err != nil { // its own copy is parked
		return protocol.OK, err
	}
	stored, err := t.b.Change(c.Position)
	if errors.Is(err, protocol.ErrNotFound) {
		return protocol.OK, nil
	}
	if err != nil {
		return 0, err
	}
	return agreed(bytes.Equal(protocol.AppendEnvelope(nil, c), protocol.AppendEnvelope(nil, &stored))), nil
}

func (t *frameTask) step() (bool, error) {
	switch {
	case t.status != protocol.OK:
		return true, nil
	case t.in.err != nil:
		return true, t.parkWhole()
	case t.k == len(t.in.changes):
		return true, nil
	}
	c := &t.in.changes[t.k]
	if c.Seq > t.lane.Seq {
		if err := t.advance(c); err != nil || t.status != protocol.OK {
			return true, err
		}
	}
	t.k++
	return t.k == len(t.in.changes), nil
}

// advance moves the lane past its next Change, unless another one stands at that position.
func (t *frameTask) advance(c *protocol.Change) error {
	another, err := t.another(c)
	if err != nil {
		return err
	}
	stored, same, err := t.overtook(c)
	if err != nil {
		return err
	}
	switch {
	case another, stored && !same:
		t.status = protocol.Fork
		return nil
	case stored:
		err = t.release(c.Position)
	default:
		err = t.take(c, t.in.faults[t.k])
	}
	if err != nil {
		return err
	}
	t.move(t.id, Lane{Seq: c.Seq, Hash: t.in.links[t.k].Chain, Ledger: t.here(), HLC: max(t.lane.HLC, c.HLC)})
	t.observe(c.HLC)
	return t.caughtUp()
}

// another reports whether others gave back something else under the name of a Change, when the county
// had come back from a backup: a second box of that name wrote it, and this one journals its own again.
func (t *frameTask) another(c *protocol.Change) (bool, error) {
	if !t.since {
		return false, nil
	}
	returned, err := t.b.Returned(c.Position)
	if !returned || err != nil {
		return false, err
	}
	there, err := t.b.Change(c.Position)
	return err == nil && there.HLC != c.HLC, err
}

// take applies a Change or parks it. Either way the lane moves past it.
func (t *frameTask) take(c *protocol.Change, fault string) error {
	if fault != "" {
		return t.park(c.Position, parked{reason: ReasonContent, words: fault})
	}
	missing, err := t.missing(c)
	if err != nil {
		return err
	}
	if len(missing) > 0 {
		return t.park(c.Position, parked{reason: ReasonWaits, waits: missing})
	}
	words, err := t.apply(c, func(at protocol.Cursor) error {
		if t.since { // some of it may be here, as others gave it back
			return t.b.Apply(c, at, true)
		}
		return t.b.ApplyNext(c, t.in.ready[t.k], at)
	}, t.in.links[t.k].Leaf)
	if err != nil || words == "" {
		return err
	}
	return t.park(c.Position, parked{reason: ReasonContent, words: words})
}

// here is the newest place in the ledger, for a receipt.
func (t *frameTask) here() protocol.Cursor {
	return max(t.lane.Ledger, t.cursor(max(t.n-1, 0)))
}

// park keeps the frame as it came, with the place of a Change in it.
func (t *frameTask) park(pos protocol.Position, row parked) error {
	row.frame, row.n = t.index(), uint16(pos.Seq-t.in.frame.First)
	row.since = t.cursor(t.n)
	return t.turn.park(pos, row, t.raw)
}

// parkWhole parks all of a frame that is the station's own but cannot be read:
// its software and ours disagree. The hash that it claims is believed; should
// the next frame name another, the station forks, and nothing is lost.
func (t *frameTask) parkWhole() error {
	f := &t.in.frame
	for n := range f.Count {
		pos := t.id.at(f.First + protocol.Seq(n))
		if err := t.park(pos, parked{reason: ReasonFrame, words: t.in.err.Error()}); err != nil {
			return err
		}
	}
	t.move(t.id, Lane{Seq: f.First + protocol.Seq(f.Count) - 1, Hash: f.Last, Ledger: t.here(), HLC: t.lane.HLC})
	t.k = int(f.Count)
	return t.caughtUp()
}

func (t *frameTask) done() int { return t.k }

func (t *frameTask) verdict() verdict {
	if t.lane == nil { // damaged
		return frameVerdict{}
	}
	return frameVerdict{t.status, *t.lane}
}

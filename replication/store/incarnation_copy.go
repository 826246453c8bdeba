package store

import (
	"fmt"

	"xiangyi/protocol"
)

// A restored or cloned disk writes under an incarnation of its own, so the county sees no broken chain. The station
// notices instead: the feed brings a Change of its own site that its journal lacks. There always is one, because
// every start writes a journal-end record in the site's scope.

// metaCopy marks an incarnation under which another copy of this disk wrote, so that each raises the alarm once.
const metaCopy = "copy/"

// noticeCopy is told of an arriving Change of this site that is not in its journal.
func (in *intake) noticeCopy(b *Batch, c *protocol.Change, feed bool) error {
	if in.db.opts.Resume {
		return nil
	}
	frozen := in.db.Frozen() || in.copied
	if !feed && !frozen { // walks also bring what a replaced station wrote long ago
		return nil
	}
	name := metaCopy + string(number(uint64(c.Incarnation)))
	if seen, err := b.Meta(name); seen != nil || err != nil {
		return err
	}
	if err := b.SetMeta(name, []byte{1}); err != nil || frozen {
		return err
	}
	in.copied = true
	return b.SetMeta(metaAlarm, []byte(alarmForked))
}

// reportCopy freezes custody, whose alarm is stored already, and tells the county. After a crash in between, the next
// start tells it.
func (d *DB) reportCopy() error {
	d.state.Store(&condition{incarnation: d.end.inc, alarm: alarmForked})
	d.opts.Log.Error("another copy of this station has written to the county; custody is frozen")
	j := &job{live: true, done: make(chan struct{}), work: func(r *round) (protocol.Change, error) {
		return r.note(storeOrder(actionCopySeen), protocol.Done, alarmForked)
	}}
	d.round(j)
	if j.err != nil {
		return fmt.Errorf("report a copy of this station: %w", j.err)
	}
	return nil
}

package traffic

import (
	"context"
	"fmt"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care/service/operations/delivery"
)

// successInterval is the least time between two Changes that log successes, unless a batch is full.
const successInterval = 5 * time.Second

// logSuccesses gathers the entries of successful exchanges into few Changes, until the context ends. The first one
// after a quiet interval is stored at once.
func (r *Recorder) logSuccesses(ctx context.Context) {
	var batch []Entry
	var resting <-chan time.Time
	for ctx.Err() == nil {
		select {
		case e := <-r.routine:
			batch = append(batch, e)
		case <-resting:
			resting = nil
		case <-ctx.Done():
			continue
		}
		if len(batch) == protocol.MaxWrites || len(batch) > 0 && resting == nil {
			r.warnIfIncomplete(ctx, r.writeSuccesses(ctx, batch))
			batch, resting = nil, time.After(successInterval)
		}
	}
	for len(batch) < protocol.MaxWrites && len(r.routine) > 0 {
		batch = append(batch, <-r.routine)
	}
	if len(batch) > 0 {
		last, cancel := context.WithTimeout(context.WithoutCancel(ctx), time.Second)
		defer cancel()
		if err := r.writeSuccesses(last, batch); err != nil {
			r.log.Info("the last entries of the message log were not stored", "count", len(batch), "err", err)
		}
	}
}

// writeSuccesses puts the content on this node's disk, and the entries into one Change.
func (r *Recorder) writeSuccesses(ctx context.Context, batch []Entry) error {
	in := delivery.BatchInput{Entries: make([]delivery.LogInput, len(batch))}
	err := r.store.View(ctx, func(rd protocol.Reader) error {
		for i := range batch {
			in.Entries[i] = delivery.LogInput{ID: batch[i].ID(rd), Message: batch[i].Message}
		}
		return nil
	})
	if err != nil {
		return fmt.Errorf("name log entries: %w", err)
	}
	for i := range in.Entries {
		if m := &in.Entries[i].Message; m.Kept > 0 {
			m.Kept, m.Node = 0, r.keepBody(&batch[i], &in.Entries[i])
		}
	}
	return acrossElection(ctx, func() error { return do(ctx, r.engine, delivery.LogBatch, in) })
}

// keepBody returns this node's name if it has kept the content.
func (r *Recorder) keepBody(e *Entry, in *delivery.LogInput) string {
	kept, err := r.Bodies.put(in.ID, &e.Content, e.At)
	if err != nil {
		r.log.Warn("a message's content was not kept", "err", err)
	}
	if !kept {
		return ""
	}
	return r.Bodies.Node
}

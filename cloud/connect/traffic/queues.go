package traffic

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/operations/delivery"
)

// Report notes the state of a queue, with the error that holds it up. It does no I/O.
func Report(ctx context.Context, q delivery.Queue, problem error) {
	r := From(ctx)
	if r == nil || ctx.Err() != nil {
		return
	}
	if q.ID = cmp.Or(q.ID, q.System); problem != nil {
		q.Reason, q.Detail = clip(Explain(problem), 200), clip(problem.Error(), 300)
	}
	if refusal, refused := protocol.AsRefusal(problem); refused && refusal.Words != "" {
		q.Detail = "" // Reason has its words, and its code adds nothing
		q.Paused = refusal.Next == delivery.RegisterPath
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	old, known := r.queues[q.ID]
	r.queues[q.ID] = q
	if !known || q.Reason != "" || old.Reason != "" {
		r.wakePublisher()
	}
}

func (r *Recorder) wakePublisher() {
	select {
	case r.reported <- struct{}{}:
	default:
	}
}

// Forget empties the queue of a job that has ended.
func Forget(ctx context.Context, id care.ID) {
	if r := From(ctx); r != nil {
		r.mu.Lock()
		defer r.mu.Unlock()
		delete(r.queues, id)
		r.wakePublisher()
	}
}

// Gauges lists the queues as they were last reported. It is never nil.
func (r *Recorder) Gauges() []delivery.Queue {
	r.mu.Lock()
	defer r.mu.Unlock()
	return slices.AppendSeq([]delivery.Queue{}, maps.Values(r.queues))
}

// PublishQueues stores new queues, and failures as they begin and end, while this node leads. Counts change with every
// delivery, so they stay in memory (Gauges). Its engine must not forward.
func (r *Recorder) PublishQueues(ctx context.Context, engine *care.Engine) {
	for protocol.Pause(ctx, time.Second) == nil {
		if err := r.publish(ctx, engine); err != nil && ctx.Err() == nil {
			r.log.Warn("the console's queues are not up to date", "err", err)
			continue
		}
		select {
		case <-r.reported:
		case <-ctx.Done():
		}
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	clear(r.queues)
}

func (r *Recorder) publish(ctx context.Context, engine *care.Engine) error {
	var stored []delivery.Queue
	if err := r.store.View(ctx, func(rd protocol.Reader) (err error) {
		stored, err = delivery.Queues(rd)
		return err
	}); err != nil {
		return err
	}
	r.mu.Lock()
	changed := maps.Clone(r.queues)
	r.mu.Unlock()
	for _, old := range stored {
		q, reported := changed[old.ID]
		if !reported { // the job has ended, or was an earlier leader's
			q = delivery.Queue{ID: old.ID, System: old.System, Title: old.Title}
			changed[q.ID] = q
		}
		// An error's text can name a local port, and so differ at each retry.
		same := q.Reason == old.Reason && q.Paused == old.Paused && (q.Detail == old.Detail || q.Waiting > 0)
		staleCount := old.Reason == "" && old.Waiting > 0 // release 0.4 stored every count
		if same && !staleCount {
			delete(changed, q.ID)
		}
	}
	for _, q := range changed {
		if q.Reason == "" {
			q.Waiting, q.More, q.Oldest = 0, false, time.Time{}
		}
		if err := do(ctx, engine, delivery.ReportQueue, q); err != nil {
			return err
		}
	}
	return nil
}

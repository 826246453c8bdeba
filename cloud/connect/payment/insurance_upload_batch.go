package payment

import (
	"context"
	"sync"
	"time"

	"xiangyi/protocol"
	service "xiangyi/protocol/care/service/visits/payment"
)

const (
	// uploadGather is the rest between two rounds of uploads, in which the next round fills.
	uploadGather = 3 * time.Second
	// stepDelay is how long a step waits for a slow upload of its round.
	stepDelay = 250 * time.Millisecond
)

// stepWriter commits the steps of concurrent uploads in one Change. The parts of one sale keep a step each: the platform
// cannot be asked which of them it has. The zero value writes every step at once.
type stepWriter struct {
	mu   sync.Mutex
	jobs int // of the round, that have not ended
	open *stepBatch
}

type stepBatch struct {
	steps    []service.UploadStep
	complete chan struct{} // closed when no more steps can join
	written  chan struct{} // closed when err is set
	err      error
}

// addJobs changes the number of jobs whose steps a batch waits for.
func (w *stepWriter) addJobs(n int) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.jobs += n
	w.closeIfComplete()
}

func (w *stepWriter) closeIfComplete() {
	if w.open != nil && len(w.open.steps) >= min(w.jobs, parallelCalls) {
		close(w.open.complete)
		w.open = nil
	}
}

// join adds a step to the open batch. The first to join writes it.
func (w *stepWriter) join(step service.UploadStep) (b *stepBatch, first bool) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if first = w.open == nil; first {
		w.open = &stepBatch{complete: make(chan struct{}), written: make(chan struct{})}
	}
	b = w.open
	b.steps = append(b.steps, step)
	w.closeIfComplete()
	return b, first
}

// await returns once a batch takes no more steps.
func (w *stepWriter) await(b *stepBatch) {
	select {
	case <-b.complete:
	case <-time.After(stepDelay):
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.open == b {
		w.open = nil
	}
}

// write returns when a step is durable, or has failed.
func (w *stepWriter) write(ctx context.Context, c *Config, step service.UploadStep) error {
	b, first := w.join(step)
	if first {
		w.await(b)
		all := step
		all.More = b.steps[1:]
		b.err = c.do(ctx, service.ActUpload, all)
		close(b.written)
	}
	<-b.written
	if _, refused := protocol.AsRefusal(b.err); refused && len(b.steps) > 1 { // perhaps for another's step
		return c.do(ctx, service.ActUpload, step)
	}
	return b.err
}

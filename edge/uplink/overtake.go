package uplink

import (
	"context"
	"log/slog"
	"sync"
	"time"

	"xiangyi/protocol"
	"xiangyi/replication"
	"xiangyi/replication/link"
)

const (
	// minPassed is about what one frame of registrations holds. Behind fewer, an alarm is as quick in the journal.
	minPassed = 16
	// overtakePatience is how long a request may stay unanswered, and overtakePause separates it from its repeat.
	overtakePatience = 10 * time.Second
	overtakePause    = time.Second
)

// overtaking is the line of the urgent lanes. It puts a waiting alarm before the next frame, so that after an outage
// the alarm leaves first.
type overtaking struct {
	*link.Link
	overtaker *replication.Overtaker
	log       *slog.Logger
	retry     chan struct{} // holds one token
	sending   sync.Mutex    // keeps a frame behind a request that is being packed
	pending   sync.WaitGroup
}

// Post implements replication.Line.
func (o *overtaking) Post(ctx context.Context, frame []byte) func() (protocol.Receipt, error) {
	o.send(ctx)
	return o.Link.Post(ctx, frame)
}

// run sends the alarms that are raised while the sender's window is full, and repeats failed requests.
func (o *overtaking) run(ctx context.Context) error {
	for {
		select {
		case <-o.Stands():
		case <-ctx.Done():
			return ctx.Err()
		}
		changed := o.overtaker.Store.Changed()
		o.send(ctx)
		select {
		case <-changed:
		case <-o.retry:
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

// send posts the requests that are due, and awaits their answers aside. They end with ctx, which for Post is the
// frame's: its receipt follows their answers, and a request that is cut short is repeated.
func (o *overtaking) send(ctx context.Context) {
	o.sending.Lock()
	defer o.sending.Unlock()
	due, err := o.overtaker.Due(ctx)
	if err != nil && ctx.Err() == nil {
		o.log.Warn("an alarm waits its turn in the journal", "err", err)
	}
	for _, x := range due {
		asking, cancel := context.WithTimeout(ctx, overtakePatience)
		wait := o.Ask(asking, x.Request)
		o.pending.Go(func() {
			defer cancel()
			answer, err := wait()
			if o.overtaker.Answered(x, answer, err) {
				return
			}
			_ = protocol.Pause(ctx, overtakePause) // run sees the context's end itself
			select {
			case o.retry <- struct{}{}:
			default:
			}
		})
	}
}

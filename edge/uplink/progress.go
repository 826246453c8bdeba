package uplink

import (
	"context"
	"time"

	"xiangyi/protocol"
	"xiangyi/replication"
)

const sampleInterval = 5 * time.Second

// watchProgress samples the lanes' marks for State.Stuck and State.Sync.
func (u *Uplink) watchProgress(ctx context.Context) error {
	var progress replication.Progress
	for {
		if err := protocol.Pause(ctx, sampleInterval); err != nil {
			return err
		}
		lines, err := u.Store.Lines()
		if err != nil {
			continue // the senders read the same rows, and report that
		}
		online := u.first.Up() || u.second.Up()
		progress.Observe(replication.Sample{
			Lines:       lines,
			Unconfirmed: u.down.Unconfirmed(),
			Unanswered:  u.down.Unanswered(),
			Online:      online,
			Elapsed:     sampleInterval,
		})
		u.stuck.Store(new(progress.Stuck()))
		if !online {
			continue // weighing a backlog all week would cost more than sending it
		}
		if measured, err := u.measure(ctx, lines, online, time.Now()); err == nil { // else the health report logs it
			u.measured.Store(&measured)
		}
	}
}

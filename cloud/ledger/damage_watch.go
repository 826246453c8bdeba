package ledger

import (
	"context"
	"errors"
	"slices"
	"time"

	"xiangyi/cloud/ledger/internal/raftadapter"
	"xiangyi/protocol"
)

// watchEvery is the least time between two rounds while entries are applied.
const watchEvery = 250 * time.Millisecond

// watchStorage stops the node when a reader or the scrub has found its records damaged. An idle follower would
// otherwise go on voting. It also keeps the marker that says whether a refill is possible.
func (l *Ledger) watchStorage(ctx context.Context) {
	noted := ""
	for ctx.Err() == nil {
		grown := l.grown.wait()
		var failed <-chan struct{}
		if h, err := l.shelf.take(); err == nil {
			failed, err = h.Failed(), h.Err()
			h.give()
			if err != nil {
				l.machine.stop(err)
				return
			}
		}
		if now, other := l.votersMarker(); now != noted && now != "" {
			noted = now
			if err := errors.Join(l.mark(now), l.unmark(other)); err != nil {
				l.log.Error("the membership cannot be noted beside the records", "error", err)
			}
		}
		if err := l.settleMoves(); err != nil && ctx.Err() == nil {
			l.log.Error("a finished move stays noted", "error", err)
		}
		select {
		case <-ctx.Done():
		case <-failed:
		case <-grown:
			protocol.Pause(ctx, watchEvery)
		case <-time.After(protocol.UntilTick(time.Second)):
		}
	}
}

// votersMarker names the marker that is true and the one that is not. An apprentice knows only an old membership.
func (l *Ledger) votersMarker() (now, other string) {
	members := l.Members()
	switch {
	case l.Learning() || slices.ContainsFunc(members, func(m Member) bool { return m.Votes && m.ID != l.opts.Node }):
		return sharedName, loneName
	case len(members) > 0:
		return loneName, sharedName
	}
	return "", ""
}

// noteLogDamage has the next start replace the log, although its check reads only the newest files.
func (l *Ledger) noteLogDamage() error {
	if errors.Is(l.machine.failure(), raftadapter.ErrLogDamaged) {
		return l.mark(logDamagedName)
	}
	return nil
}

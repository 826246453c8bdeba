package cluster

import (
	"context"
	"errors"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care/service/records/media"
	"xiangyi/protocol/care/service/visits/consult"
)

// recordings fetches the segments that this node lacks, from other nodes or the backup. It walks all of them,
// follows new ones, and starts over as often as older does for photos.
func (c *couriers) recordings(ctx context.Context) error {
	var since, next time.Time
	var more, missed bool
	began := c.now()
	c.recordingsBehind.Store(true)
	return c.fetch(ctx, func(r protocol.Reader) (errands []media.Errand, err error) {
		var segments []consult.RecordedBlob
		segments, next, more, err = consult.RecordedBlobs(r, since)
		if errors.Is(err, protocol.ErrNoIndex) {
			return nil, nil // this node is still catching up
		}
		if more {
			c.recordingsBehind.Store(true)
		}
		for _, s := range segments {
			errands = append(errands, media.Errand{Ref: s.Ref})
		}
		return errands, err
	}, func(ctx context.Context, fails int) error {
		if since, missed = next, missed || fails > 0; more {
			return ctx.Err()
		}
		c.recordingsBehind.Store(false)
		if missed && c.now().Sub(began) > lookAgain {
			since, began, missed = time.Time{}, c.now(), false
		}
		return protocol.Pause(ctx, protocol.UntilTick(2*time.Second))
	})
}

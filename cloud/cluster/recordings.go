package cluster

import (
	"context"
	"errors"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care/consult"
	"xiangyi/protocol/care/media"
	"xiangyi/replication/blobs"
	"xiangyi/replication/store"
)

// recordings fetches the segments that this node lacks, from other nodes or the backup. It walks all of them, frees
// the destroyed ones, follows new ones, and starts over as often as older does for photos.
func (c *couriers) recordings(ctx context.Context) error {
	var since, next time.Time
	var more, missed, indexed bool
	began, mayFree := c.now(), true
	c.recordingsBehind.Store(true)
	return c.fetch(ctx, func(r protocol.Reader) (errands []media.Errand, err error) {
		var segments []consult.RecordedBlob
		segments, next, more, err = consult.RecordedBlobs(r, since)
		if indexed = !errors.Is(err, protocol.ErrNoIndex); !indexed {
			return nil, nil // the leader runs a release without calls, or this node is still catching up
		}
		if more {
			c.recordingsBehind.Store(true)
		}
		if err := c.claimRecordings(segments); err != nil {
			c.log.Warn("recordings are not freed until all can be claimed", "err", err)
			missed, mayFree = true, false
		}
		for _, s := range segments {
			errands = append(errands, media.Errand{Ref: s.Ref})
		}
		return errands, err
	}, func(ctx context.Context, fails int) error {
		if since, missed = next, missed || fails > 0; more {
			return ctx.Err()
		}
		if mayFree && indexed {
			c.freeRecordings(ctx)
			mayFree = false
		}
		c.recordingsBehind.Store(false)
		if c.now().Sub(began) > lookAgain(missed) {
			since, began, missed, mayFree = time.Time{}, c.now(), false, true
		}
		return protocol.Pause(ctx, 2*time.Second)
	})
}

func (c *couriers) claimRecordings(segments []consult.RecordedBlob) error {
	for _, s := range segments {
		if ref, err := blobs.ParseRef(s.Ref); err == nil { // the courier logs an invalid one
			if err := c.blobs.Claim(ref, s.Rev.String()); err != nil {
				return err
			}
		}
	}
	return nil
}

// freeRecordings deletes media only when this node's ledger shows their destruction, never because a record is absent.
func (c *couriers) freeRecordings(ctx context.Context) {
	freed, err := c.blobs.Release(func(owner string) (destroyed bool, err error) {
		rev, err := protocol.ParseRev(owner)
		if err != nil {
			return false, nil // an unreadable claim keeps its blob
		}
		err = c.snapshot(ctx, func(s *store.Snapshot) (err error) {
			destroyed, err = s.Destroyed(rev)
			return err
		})
		return destroyed, err
	})
	if freed > 0 {
		c.log.Info("destroyed recordings were deleted", "bytes", freed)
	}
	if err != nil && ctx.Err() == nil {
		c.log.Warn("destroyed recordings could not all be deleted", "err", err)
	}
}

package cluster

import (
	"context"
	"errors"
	"time"

	"xiangyi/cloud/archive/copies"
	"xiangyi/protocol"
	"xiangyi/protocol/care/consult"
	"xiangyi/protocol/care/media"
	reports "xiangyi/protocol/care/report"
	"xiangyi/replication/blobs"
)

// blobPager lists the blobs of one kind of record, from a time on. next is zero after the last page.
type blobPager func(r protocol.Reader, at time.Time) (refs []string, next time.Time, err error)

func photoPage(r protocol.Reader, before time.Time) (refs []string, next time.Time, err error) {
	held, next, err := media.HeldBefore(r, before)
	for i := range held {
		refs = append(refs, held[i].Blob.Ref)
	}
	return refs, next, err
}

func recordingPage(r protocol.Reader, since time.Time) (refs []string, next time.Time, err error) {
	segments, next, more, err := consult.RecordedBlobs(r, since)
	for _, s := range segments {
		refs = append(refs, s.Ref)
	}
	if !more {
		next = time.Time{}
	}
	return refs, next, err
}

func sharedPage(r protocol.Reader, _ time.Time) ([]string, time.Time, error) {
	refs, err := sharedBlobs(r)
	return refs, time.Time{}, err
}

// allBlobs lists every blob that the records name.
func (n *Node) allBlobs(ctx context.Context) copies.Refs {
	return func(visit func(blobs.Ref) error) error {
		for _, pager := range []blobPager{photoPage, reports.ImageBlobs, recordingPage, sharedPage} {
			for at, more := (time.Time{}), true; more; more = !at.IsZero() {
				var err error
				at, err = n.visitPage(ctx, pager, at, visit)
				if err != nil {
					return err
				}
			}
		}
		return nil
	}
}

// newestBlobs lists one page each of the newest photos and images, and of the last hour's recordings.
func (n *Node) newestBlobs(ctx context.Context) copies.Refs {
	return func(visit func(blobs.Ref) error) error {
		if _, err := n.visitPage(ctx, photoPage, time.Time{}, visit); err != nil {
			return err
		}
		if _, err := n.visitPage(ctx, reports.ImageBlobs, time.Time{}, visit); err != nil {
			return err
		}
		_, err := n.visitPage(ctx, recordingPage, n.Now().Add(-time.Hour), visit)
		return err
	}
}

// visitPage visits outside the view, since that reads the backup location.
func (n *Node) visitPage(ctx context.Context, pager blobPager, at time.Time, visit func(blobs.Ref) error) (time.Time, error) {
	var refs []string
	var next time.Time
	err := n.ledger.View(ctx, func(r protocol.Reader) (err error) {
		refs, next, err = pager(r, at)
		return err
	})
	if errors.Is(err, protocol.ErrNoIndex) { // a new county, or a leader whose release lacks this kind
		return time.Time{}, nil
	}
	if err != nil {
		return time.Time{}, err
	}
	for _, text := range refs {
		ref, err := blobs.ParseRef(text)
		if err != nil {
			continue // it names no copy
		}
		if err := visit(ref); err != nil {
			return time.Time{}, err
		}
	}
	return next, nil
}

// scrubCopies reads a share of the copies on each day, beginning a minute after the start.
func (n *Node) scrubCopies(ctx context.Context) {
	done := int64(-1)
	for pause := time.Minute; protocol.Pause(ctx, pause) == nil; pause = time.Hour {
		today := n.Now().Unix() / 86400
		if today == done {
			continue
		}
		err := n.copies.Scrub(ctx, n.allBlobs(ctx), n.backups.Reserve())
		if ctx.Err() != nil {
			return
		}
		if err != nil {
			n.Log.Error("the copies of photos could not be verified", "err", err)
		} else {
			done = today
		}
		n.copyFaults.mu.Lock()
		n.copyFaults.unscrubbed = err != nil
		n.copyFaults.mu.Unlock()
	}
}

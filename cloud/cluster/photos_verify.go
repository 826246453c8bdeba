package cluster

import (
	"context"
	"errors"
	"time"

	"xiangyi/cloud/archive/copies"
	"xiangyi/protocol"
	"xiangyi/protocol/care/service/records/media"
	reports "xiangyi/protocol/care/service/records/report"
	"xiangyi/protocol/care/service/visits/consult"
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

// blobLists are all blobs that the records name. A page's time, XORed with flip, ascends.
var blobLists = []struct {
	page blobPager
	flip uint64
}{{photoPage, newestFirst}, {reports.ImageBlobs, newestFirst}, {recordingPage, 0}, {sharedPage, 0}}

const newestFirst = ^uint64(0)

// newestBlobs lists one page each of the newest photos and images, and of the last hour's recordings.
func (n *Node) newestBlobs(ctx context.Context) copies.Refs {
	return func(visit func(blobs.Ref) error) error {
		for i, at := range []time.Time{{}, {}, n.Now().Add(-time.Hour)} {
			refs, _, err := n.blobPage(ctx, blobLists[i].page, at)
			if err != nil {
				return err
			}
			if err := listed(refs)(visit); err != nil {
				return err
			}
		}
		return nil
	}
}

func listed(refs []blobs.Ref) copies.Refs {
	return func(visit func(blobs.Ref) error) error {
		for _, ref := range refs {
			if err := visit(ref); err != nil {
				return err
			}
		}
		return nil
	}
}

func (n *Node) blobPage(ctx context.Context, pager blobPager, at time.Time) (refs []blobs.Ref, next time.Time, err error) {
	var texts []string
	err = n.ledger.View(ctx, func(r protocol.Reader) (err error) {
		texts, next, err = pager(r, at)
		return err
	})
	if errors.Is(err, protocol.ErrNoIndex) { // the leader has not declared the kind yet
		return nil, time.Time{}, nil
	}
	for _, text := range texts {
		if ref, err := blobs.ParseRef(text); err == nil { // else it names no blob
			refs = append(refs, ref)
		}
	}
	return refs, next, err
}

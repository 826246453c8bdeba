package cluster

import (
	"bytes"
	"context"
	"fmt"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/attachment"
	"xiangyi/protocol/seal"
	"xiangyi/replication/blobs"
	"xiangyi/replication/scrub"
)

func TestTheScrubIsOfferedEveryPageOfPhotosAndRecordings(t *testing.T) {
	const photos = 620 // more than a page
	c := newAgingCounty(t)
	disk := c.newDisk()
	c.patient(disk, "recorded")
	for i := 0; i < photos; i += 20 {
		_, err := c.ledger.Do(t.Context(), protocol.Order{Action: "test.seed"}, func(tx protocol.Tx) error {
			for n := i; n < i+20; n++ {
				id := care.ID(fmt.Sprint("m", n))
				m := attachment.Media{State: attachment.Held, At: c.now().Add(-time.Duration(n) * time.Hour)}
				m.Blob.Ref = blobs.Ref(seal.Sum([]byte(id))).String()
				if _, err := care.Write(tx, attachment.MediaKind, protocol.Draft{Ref: protocol.Ref{Kind: attachment.KindMedia, ID: id}}, &m); err != nil {
					return err
				}
			}
			return nil
		})
		c.must(err)
	}
	n, seen := c.node(disk), map[blobs.Ref]bool{}
	note := func(_ context.Context, refs []blobs.Ref) error {
		for _, ref := range refs {
			seen[ref] = true
		}
		return nil
	}
	for piece := (scrub.Piece{}); !piece.End; {
		after := piece.Next
		var err error
		piece, err = n.nextBlobs(note)(t.Context(), after, 1)
		c.must(err)
		if bytes.Compare(piece.Next, after) <= 0 || piece.Cost > 500 {
			t.Fatalf("after %x comes %+v", after, piece)
		}
	}
	if len(seen) != photos+1 {
		t.Errorf("a pass has %d blobs", len(seen))
	}
	for away, want := range map[time.Duration]int{scrub.Day: 501, 30 * scrub.Day: photos + 1} {
		clear(seen)
		_, err := n.newBlobs(note)(t.Context(), scrub.Position(uint64(c.now().Add(-away).Unix())), 1000)
		if c.must(err); len(seen) != want {
			t.Errorf("%d blobs are new after %v, want %d", len(seen), away, want)
		}
	}
	clear(seen)
	c.must(n.newestBlobs(t.Context())(func(ref blobs.Ref) error { seen[ref] = true; return nil }))
	if len(seen) != 501 {
		t.Errorf("%d blobs are the newest", len(seen))
	}
}

package cluster

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"iter"
	"strconv"
	"time"

	"xiangyi/cloud/cluster/internal/backup"
	"xiangyi/protocol"
	"xiangyi/protocol/care/records/attachment"
	"xiangyi/protocol/care/service/operations/fleet"
	"xiangyi/protocol/care/service/records/media"
	reports "xiangyi/protocol/care/service/records/report"
	"xiangyi/protocol/care/service/visits/consult"
	"xiangyi/replication/blobs"
	"xiangyi/replication/scrub"
	"xiangyi/replication/store"
)

const freePiece = 5000 // blobs

// freeNextBlobs frees the blobs of the shards after one.
func (n *Node) freeNextBlobs(ctx context.Context, after []byte, left int64) (scrub.Piece, error) {
	waiting, cancel := context.WithTimeout(ctx, time.Minute) // the other checks of blobs wait meanwhile
	defer cancel()
	if err := n.awaitTrustedTime(waiting); err != nil {
		return scrub.Piece{}, fmt.Errorf("wait for a trusted clock: %w", err)
	}
	span, err := n.blobs.SpanAfter(string(after), min(left, freePiece))
	if err != nil {
		return scrub.Piece{}, err
	}
	return scrub.Piece{Next: []byte(span.Through), Cost: span.Blobs, End: span.Through == ""}, n.freeBlobs(ctx, span)
}

// freeBlobs deletes the blobs whose records this node's ledger shows as destroyed, those that nothing names, and later
// their backup copies. The store of records decides what may be destroyed, so its periods and legal holds apply.
func (n *Node) freeBlobs(ctx context.Context, span blobs.Span) error {
	if n.ledger.Learning() {
		return nil
	}
	// A node that returns after weeks knows its leader long before it has the records that name its blobs.
	if err := n.awaitAcknowledged(ctx, backup.CatchUpTime); err != nil {
		return err
	}
	if err := n.claimBlobs(ctx); err != nil {
		return fmt.Errorf("claim blobs: %w", err)
	}
	freed, err := span.Release(func(owner string) (destroyed bool, err error) {
		rev, err := protocol.ParseRev(owner)
		if err != nil {
			return false, nil // an unreadable claim keeps its blob
		}
		err = n.ledger.Snapshot(ctx, func(s *store.Snapshot) (err error) {
			destroyed, err = s.Destroyed(rev)
			return err
		})
		return destroyed, errors.Join(err, ctx.Err())
	})
	if freed > 0 {
		n.Log.Info("blobs of destroyed records were deleted", "bytes", freed)
	}
	if err != nil {
		return err
	}
	if pending, err := n.recordsPending(ctx); pending || err != nil {
		return err
	}
	if freed, err = span.Sweep(ctx); freed > 0 {
		n.Log.Info("blobs that no record names were deleted", "bytes", freed)
	}
	if err != nil {
		return err
	}
	return span.ForgetDeleted(ctx, func(name string) error {
		if n.copies == nil {
			return nil
		}
		return n.copies.Remove(ctx, name)
	})
}

// recordsPending reports whether records may exist that this node's feed does not show yet.
func (n *Node) recordsPending(ctx context.Context) (bool, error) {
	if leader, _ := n.ledger.Leader(); leader == "" || n.ledger.RestoreAudit().Pending() {
		return true, nil
	}
	back, err := n.ledger.Comeback(ctx)
	if err != nil && !errors.Is(err, protocol.ErrNotFound) {
		return true, err
	}
	parked, err := n.ledger.Quarantine()
	return len(back.Awaited) > 0 || len(parked) > 0, err
}

// blobRefs finds refs in a record's value, whatever its kind, so that no service has to declare them: 64 lower-case
// hexadecimal digits between quotes. Every node passes every value through it, and a regexp costs as much as to decrypt it.
func blobRefs(value []byte) iter.Seq[string] {
	const digits = 64
	return func(yield func(string) bool) {
		_, rest, _ := bytes.Cut(value, []byte{'"'})
		for text := range bytes.SplitAfterSeq(rest, []byte{'"'}) {
			ref, quoted := bytes.CutSuffix(text, []byte{'"'})
			isRef := quoted && len(ref) == digits && len(bytes.TrimLeft(ref, "0123456789abcdef")) == 0
			if isRef && !yield(string(ref)) {
				return
			}
		}
	}
}

// arrivesLater reports whether a node may learn of such a record before it has the blobs. In other kinds a digest is
// taken for a ref only if its blob is here.
func arrivesLater(kind protocol.Kind) bool {
	switch kind {
	case attachment.KindMedia, media.KindUpload, reports.KindImages, consult.KindCallSegment, fleet.KindRelease, "lecture", "lecture-draft":
		return true
	}
	return false
}

// A pass decrypts a day's Changes, or at first the whole ledger, and may fall into the peak hour.
const (
	claimBatch = 256 // Changes
	claimRest  = 9   // times as long as a batch took
)

// claimBlobs reads the feed to its end, from where it last stopped, and claims each blob for the revisions that name it.
func (n *Node) claimBlobs(ctx context.Context) error {
	mark := fmt.Sprintf("claimed-%d", n.ledger.Epoch()) // a restored ledger reuses positions
	text, err := n.blobs.Mark(mark)
	if err != nil {
		return err
	}
	after, err := strconv.ParseUint(text, 10, 64)
	if err != nil || protocol.Cursor(after) > n.ledger.Last() {
		after = 0
	}
	for {
		began := time.Now()
		var items []protocol.Item
		err := n.ledger.Snapshot(ctx, func(s *store.Snapshot) (err error) {
			items, err = s.FeedAfter(protocol.Cursor(after), claimBatch, protocol.AllValues)
			return err
		})
		if err != nil || len(items) == 0 {
			return err
		}
		for i := range items {
			if err := n.claimFor(&items[i].Change); err != nil {
				return err
			}
		}
		after = uint64(items[len(items)-1].Cursor)
		if err := n.blobs.SetMark(mark, strconv.FormatUint(after, 10)); err != nil {
			return err
		}
		if err := protocol.Pause(ctx, min(claimRest*time.Since(began), time.Second)); err != nil {
			return err
		}
	}
}

func (n *Node) claimFor(c *protocol.Change) error {
	for i, w := range c.Writes {
		for text := range blobRefs(w.Value) {
			ref, err := blobs.ParseRef(text)
			if err == nil && !arrivesLater(w.Ref.Kind) {
				_, err = n.blobs.Manifest(ref)
			}
			if errors.Is(err, blobs.ErrUnknown) {
				continue
			}
			if err != nil && !errors.Is(err, blobs.ErrDamaged) {
				return err
			}
			if err := n.blobs.Claim(ref, c.Rev(i).String()); err != nil {
				return err
			}
		}
	}
	return nil
}

package cluster

import (
	"context"
	"path/filepath"
	"slices"
	"time"

	"xiangyi/cloud/archive/copies"
	"xiangyi/protocol"
	"xiangyi/replication/blobs"
	"xiangyi/replication/scrub"
)

// blobsReadEvery is the least time between two passes that read every byte of the blobs, or of their copies.
const blobsReadEvery = 32 * scrub.Day

// openBlobChecks schedules what the ledger's checks do not cover.
func (n *Node) openBlobChecks() {
	budget := n.Checks.Or(scrub.NodeBudget)
	fetch := func(ctx context.Context, refs []blobs.Ref) error { return n.carry.complete(ctx, refs, false) }
	read := func(ctx context.Context, refs []blobs.Ref) error { return n.carry.complete(ctx, refs, true) }
	now := func(context.Context) ([]byte, error) { return scrub.Position(uint64(n.Now().Unix())), nil }
	jobs := []scrub.Job{
		{Name: "blob-retention", Budget: budget.Blobs, Every: scrub.Day, Pass: n.freeNextBlobs},
		{Name: "blob-files", Budget: budget.Blobs, Every: scrub.Day, Pass: n.nextBlobs(fetch), New: n.newBlobs(fetch), Newest: now},
		{Name: "blob-content", Budget: budget.Copies, Every: blobsReadEvery, Pass: n.nextBlobs(read)},
	}
	if n.copies != nil {
		jobs = append(jobs, scrub.Job{
			Name:   "blob-copies",
			Budget: budget.Copies,
			Every:  blobsReadEvery,
			Pass:   n.nextBlobs(n.verifyCopies(n.copies.VerifyAll)),
			New:    n.newBlobs(n.verifyCopies(n.copies.VerifyNew)),
			Newest: now,
		})
	}
	n.blobChecks = scrub.Open(filepath.Join(n.Dir, "CHECKS-BLOBS"), n.keys, n.Now, n.Log, jobs...)
}

// checkBlobs migrates this node's blob store, and then runs its checks.
func (n *Node) checkBlobs(ctx context.Context) error {
	for err := n.blobs.Maintain(ctx); err != nil; err = n.blobs.Maintain(ctx) {
		if ctx.Err() == nil {
			n.Log.Warn("blobs could not be migrated", "err", err)
		}
		if err := protocol.Pause(ctx, time.Minute); err != nil {
			return err
		}
	}
	return n.blobChecks.Run(ctx)
}

func (n *Node) checkStatus() []scrub.Status {
	return slices.Concat(n.ledger.Checks().Status(), n.blobChecks.Status())
}

// blobCheck checks some of the blobs that the records name.
type blobCheck func(context.Context, []blobs.Ref) error

// nextBlobs checks one page of blobs a step. The position is the list's number, and then the page's time.
func (n *Node) nextBlobs(check blobCheck) scrub.Step {
	return func(ctx context.Context, after []byte, _ int64) (scrub.Piece, error) {
		if len(after) == 0 || int(after[0]) >= len(blobLists) {
			after = []byte{0}
		}
		list, at := blobLists[after[0]], time.Time{}
		if len(after) > 1 {
			at = time.Unix(0, int64(scrub.Number(after[1:])^list.flip))
		}
		refs, next, err := n.blobPage(ctx, list.page, at)
		if err != nil {
			return scrub.Piece{}, err
		}
		piece := scrub.Piece{Next: []byte{after[0] + 1}, Cost: int64(len(refs))}
		if !next.IsZero() {
			piece.Next = append([]byte{after[0]}, scrub.Position(uint64(next.UnixNano())^list.flip)...)
		}
		piece.End = int(piece.Next[0]) == len(blobLists)
		return piece, check(ctx, refs)
	}
}

// newBlobs checks the blobs since the last call, and a day before it for late uploads. The position is Unix seconds.
func (n *Node) newBlobs(check blobCheck) scrub.Step {
	return func(ctx context.Context, after []byte, left int64) (scrub.Piece, error) {
		since := time.Unix(int64(scrub.Number(after)), 0).Add(-scrub.Day)
		piece := scrub.Piece{Next: scrub.Position(uint64(n.Now().Unix())), End: true}
		for _, list := range blobLists {
			at := since
			if list.flip == newestFirst {
				at = time.Time{}
			}
			for more := true; more && piece.Cost < left; more = at.After(since) {
				refs, next, err := n.blobPage(ctx, list.page, at)
				if err != nil {
					return piece, err
				}
				if err := check(ctx, refs); err != nil {
					return piece, err
				}
				at, piece.Cost = next, piece.Cost+int64(len(refs))
			}
		}
		return piece, nil
	}
}

// verifyCopies notes a failure for the node's status.
func (n *Node) verifyCopies(verify func(context.Context, copies.Refs, int64) error) blobCheck {
	return func(ctx context.Context, refs []blobs.Ref) error {
		err := verify(ctx, listed(refs), n.backups.Reserve())
		n.copyFaults.mu.Lock()
		defer n.copyFaults.mu.Unlock()
		n.copyFaults.unscrubbed = err != nil
		return err
	}
}

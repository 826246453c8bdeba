package cluster

import (
	"context"
	"errors"
	"sync"

	"xiangyi/cloud/archive/copies"
	"xiangyi/cloud/nodeapi"
	"xiangyi/protocol"
	"xiangyi/replication/blobs"
)

// copyFaults is the outcome of the newest work on the copies.
type copyFaults struct {
	mu         sync.Mutex
	round      string // why the newest round failed; empty: it did not
	unscrubbed bool   // the newest scrub failed
}

func (n *Node) copyState() nodeapi.CopyState {
	if n.copies == nil {
		return nodeapi.CopyState{}
	}
	n.copyFaults.mu.Lock()
	defer n.copyFaults.mu.Unlock()
	s := nodeapi.CopyState{Missing: n.copies.Missing(), Fault: n.copyFaults.round, Damage: n.copies.Damage()}
	if s.Fault == "" && n.copyFaults.unscrubbed {
		s.Fault = "their copies could not be verified: the log says why"
	}
	return s
}

// copiesOf finds the place of copies; it needs the node's blobs.
func (n *Node) copiesOf() *copies.Copies {
	if n.backups == nil {
		return nil
	}
	return &copies.Copies{To: n.backups.To, Blobs: n.blobs, Keys: n.keys, Now: n.Now, Log: n.Log}
}

// copyPhotos makes the copies that are missing, behind each backup of the records: what those say of
// photos is true then. The first round of a county may take hours, in which records are kept all the same.
func (n *Node) copyPhotos(ctx context.Context) error {
	for {
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-n.backups.Tried():
			_ = n.copyRound(ctx, n.copies.VerifyNew) // it is in the status, and in the log
		}
	}
}

// copyRound makes the missing copies, and offers the newest blobs to verify.
func (n *Node) copyRound(ctx context.Context, verify func(context.Context, copies.Refs, int64) error) error {
	b, leave := &n.copyFaults, n.backups.Reserve()
	err := n.copies.Round(ctx, leave)
	if err == nil || errors.Is(err, copies.ErrUnread) {
		err = errors.Join(err, verify(ctx, n.newestBlobs(ctx), leave))
	}
	if ctx.Err() != nil {
		return err
	}
	b.mu.Lock()
	defer b.mu.Unlock()
	switch {
	case err == nil:
		b.round = ""
	case errors.Is(err, protocol.ErrSpace):
		b.round = "the disk of the backups has no room for them"
	case errors.Is(err, copies.ErrUnread):
		b.round = "this node cannot read them"
	default:
		b.round = "they could not be written or read back: the log says why"
	}
	if err != nil {
		n.Log.Error("photos are not in the backup", "missing", n.copies.Missing(), "err", err)
	}
	return err
}

// spare brings a photo back that no node has any more: after all nodes were lost, that is all of them.
func (n *Node) spare(ctx context.Context, ref blobs.Ref) error {
	if n.rehearsal != nil && n.rehearsal.backups != nil {
		return (&copies.Copies{To: n.rehearsal.backups, Blobs: n.blobs, Keys: n.keys}).Bring(ctx, ref)
	}
	if n.copies == nil {
		return blobs.ErrUnknown
	}
	return n.copies.Bring(ctx, ref)
}

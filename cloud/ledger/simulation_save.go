package ledger

import (
	"fmt"
	"os"
	"path/filepath"

	"github.com/hashicorp/raft"

	"xiangyi/replication/store"
)

// SaveAsNode writes the replica's disk to a new directory, from which one of the peers continues the same log.
func (r *Replica) SaveAsNode(disk *store.Disk, dir string, peers []Peer) error {
	if err := os.Mkdir(dir, 0o700); err != nil {
		return fmt.Errorf("ledger: save replica: %w", err)
	}
	h, err := r.ledger.shelf.take()
	if err != nil {
		return err
	}
	defer h.give()
	at, name := r.ledger.machine.now(), fmt.Sprintf(recordsWidth, recordsName, 1)
	voters := members{at.Index, raft.EncodeConfiguration(membership(peers))}
	if err := h.Update(func(b *store.Batch) error { return b.SetMeta(rowMembers, voters.encode()) }); err != nil {
		return err
	}
	if err := disk.SaveCore(filepath.Join(dir, name), r.ledger.opts.Keys); err != nil {
		return err
	}
	if err := (&Restoring{Dir: dir}).vote(at.Term); err != nil {
		return err
	}
	return (&shelf{dir: dir}).point(name)
}

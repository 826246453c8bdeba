package cluster

import (
	"context"
	"errors"
	"net/http"
	"time"

	"github.com/go-json-experiment/json"

	"xiangyi/cloud/archive"
	"xiangyi/cloud/cluster/internal/backup"
	"xiangyi/cloud/nodeapi"
	"xiangyi/replication/store"
)

func (n *Node) backupState() nodeapi.BackupState {
	if n.backups == nil {
		return nodeapi.BackupState{}
	}
	b := n.backups.State()
	s := nodeapi.BackupState{
		Every:  n.Backups.Every.String(),
		At:     b.At,
		Whole:  b.Whole,
		Path:   b.Path,
		Size:   b.Size,
		Proven: b.Proven,
		Fault:  b.Fault,
		Stale:  b.Stale,
		Photos: n.copyState(),

		TruncatedAt: b.TruncatedAt,
	}
	if n.Backups.Since > 0 {
		s.Since = n.Backups.Since.String()
	}
	return s
}

// openBackups needs the ledger.
func (n *Node) openBackups() error {
	if !n.Backups.To.Configured() {
		return nil
	}
	to, err := archive.Open(n.Backups.To)
	if err != nil {
		return err
	}
	n.openRevocations(to)
	n.backups = backup.Open(backup.Config{
		To:      to,
		Every:   n.Backups.Every,
		Since:   n.Backups.Since,
		Keep:    n.Backups.Keep,
		Weekly:  n.Backups.Weekly,
		Monthly: n.Backups.Monthly,
		Dir:     n.Dir,
		Ledger:  n.ledger,
		Node:    backupNode{n},
		Now:     n.Now,
		Log:     n.Log,
	})
	return nil
}

func (n *Node) startBackups(run func(func(context.Context) error)) {
	if n.backups != nil {
		run(n.backups.Run)
		run(n.copyPhotos)
		run(n.keepRevocations)
	}
}

// backupNode implements backup.Node.
type backupNode struct{ n *Node }

func (b backupNode) AwaitAcknowledged(ctx context.Context, most time.Duration) error {
	return b.n.awaitAcknowledged(ctx, most)
}

func (b backupNode) HasRoom(size int64) (bool, error) {
	free, _, err := store.FreeSpace(b.n.Dir)
	if err != nil {
		return false, err
	}
	_, total, err := b.n.host.Disk()
	unknown := total <= 1 // this system does not tell
	return unknown || float64(free) >= float64(size)+diskFull*float64(total), err
}

// backupNow serves xyctl backup now.
func (n *Node) backupNow(w http.ResponseWriter, r *http.Request) {
	if n.rehearsal != nil {
		http.Error(w, errRehearsal.Error()+": it makes no backups", http.StatusConflict)
		return
	}
	if n.backups == nil {
		http.Error(w, "this node keeps no backups: name a folder or a store in its configuration (backups)", http.StatusConflict)
		return
	}
	whole, allowStale := r.FormValue("whole") != "", r.FormValue("stale") != ""
	made, stale, err := n.backups.Request(r.Context(), whole, allowStale)
	if errors.Is(err, backup.ErrStale) {
		text := "no backup was made: " + stale + ". Try again, or run this on the leader. If most nodes are lost, add --allow-stale"
		http.Error(w, text, http.StatusServiceUnavailable)
		return
	}
	if err != nil {
		http.Error(w, "no backup was made: "+backup.Fault(err), http.StatusInternalServerError)
		return
	}
	verify := n.copies.VerifyNew
	if whole {
		verify = n.copies.VerifyAll
	}
	_ = n.copyRound(r.Context(), verify) // what it says is in the state
	answer := nodeapi.BackupAnswer{Backup: made, Photos: n.copyState(), Stale: stale}
	w.Header().Set("Content-Type", "application/json")
	_ = json.MarshalWrite(w, answer) // the reader may have gone
}

// backupProgress tells xyctl how far the running backup is.
func (n *Node) backupProgress(w http.ResponseWriter, _ *http.Request) {
	var p backup.Progress
	if n.backups != nil {
		p = n.backups.Progress()
	}
	state := map[string]any{
		"bytes":         p.Bytes,
		"total":         p.Total,
		"proving":       p.Proving,
		"photosMissing": n.copyState().Missing,
	}
	w.Header().Set("Content-Type", "application/json")
	_ = json.MarshalWrite(w, state) // the reader may have gone
}

package cluster

import (
	"context"
	"errors"
	"net/http"
	"time"

	"github.com/go-json-experiment/json"

	"xiangyi/cloud/archive"
	"xiangyi/cloud/cluster/internal/backup"
	"xiangyi/cloud/ledger"
	"xiangyi/replication/store"
)

// Values of BackupState.Fault that have their own remedy.
const (
	BackupUnsound   = backup.FaultUnsound
	BackupUnrotated = backup.FaultUnrotated
	BackupTruncated = backup.FaultTruncated
	BackupUntested  = backup.FaultUntested
	BackupOverdue   = backup.FaultOverdue
	BackupMissing   = backup.FaultMissing
)

// BackupState is how a node's backups stand.
type BackupState struct {
	Every  string    `json:"every,omitempty"` // empty: none are made by themselves
	Since  string    `json:"since,omitempty"` // between two increments; empty: there are none
	At     time.Time `json:"at,omitzero"`     // everything acknowledged before it is in a proven chain
	Whole  time.Time `json:"whole,omitzero"`  // of the full backup that the newest rests on
	Path   string    `json:"path,omitempty"`
	Size   int64     `json:"size,omitempty"`
	Proven string    `json:"proven,omitempty"` // name of the newest proven full backup
	Fault  string    `json:"fault,omitempty"`
	Stale  string    `json:"stale,omitempty"` // why the newest may lack acknowledged writes

	TruncatedAt time.Time `json:"truncatedAt,omitzero"` // when this process last saw a truncated file

	Photos CopyState `json:"photos"`
}

func (n *Node) backupState() BackupState {
	if n.backups == nil {
		return BackupState{}
	}
	b := n.backups.State()
	s := BackupState{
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

// BackupAnswer is what an operator hears who asked for a backup.
type BackupAnswer struct {
	ledger.Backup
	Photos CopyState `json:"photos"`
	Stale  string    `json:"stale,omitempty"` // why it may lack acknowledged writes; only if that was allowed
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
	answer := BackupAnswer{Backup: made, Photos: n.copyState(), Stale: stale}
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

package cluster

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"sync"
	"time"

	"github.com/go-json-experiment/json"

	"xiangyi/cloud/archive"
	"xiangyi/cloud/ledger"
	"xiangyi/protocol"
)

// backups is what a node knows of its own.
type backups struct {
	to     archive.Place // nil: it keeps none
	making sync.Mutex    // one at a time
	made   chan struct{} // says that one was made, or tried
	meter  archive.Meter // of the one being made

	mu        sync.Mutex
	last      backupMade
	fault     string // why the newest try failed; empty: it did not
	copyFault string // the same of photos
}

// backupMade is the newest one, as the node notes it in its directory: the next one
// continues it, after a restart too.
type backupMade struct {
	At    time.Time     `json:"at"`
	Whole time.Time     `json:"whole"` // when the one was made with which its chain begins
	Size  int64         `json:"size"`  // of that one
	Made  ledger.Backup `json:"made"`
}

const backupNote = "BACKUP"

// openBackups finds the place, and the newest backup that is there. Without the note the
// next one is whole.
func (n *Node) openBackups() (err error) {
	n.backups.made = make(chan struct{}, 1)
	if !n.Backups.To.Configured() {
		return nil
	}
	if n.backups.to, err = archive.Open(n.Backups.To); err != nil {
		return err
	}
	raw, err := os.ReadFile(filepath.Join(n.Dir, backupNote))
	if err != nil || json.Unmarshal(raw, &n.backups.last) != nil {
		n.backups.last = backupMade{}
	}
	return nil
}

// BackupState is how a node's backups stand.
type BackupState struct {
	Every string    `json:"every,omitempty"` // empty: none are made by themselves
	Since string    `json:"since,omitempty"` // between two of what came since; empty: none of those
	At    time.Time `json:"at,omitzero"`     // of the newest
	Whole time.Time `json:"whole,omitzero"`  // of the whole one that it rests on
	Path  string    `json:"path,omitempty"`
	Size  int64     `json:"size,omitempty"`
	Fault string    `json:"fault,omitempty"`

	Photos CopyState `json:"photos"`
}

func (n *Node) backupState() BackupState {
	b := &n.backups
	b.mu.Lock()
	defer b.mu.Unlock()
	s := BackupState{At: b.last.At, Whole: b.last.Whole, Path: b.last.Made.Path, Size: b.last.Made.Size, Fault: b.fault}
	if b.to != nil {
		s.Photos = CopyState{n.copies.Missing(), b.copyFault}
		s.Every = n.Backups.Every.String()
	}
	if b.to != nil && n.Backups.Since > 0 {
		s.Since = n.Backups.Since.String()
	}
	return s
}

// backup makes one now: of what came since the last one, or of all records when that is due
// or asked for.
func (n *Node) backup(ctx context.Context, whole bool) (ledger.Backup, error) {
	b := &n.backups
	b.making.Lock()
	defer b.making.Unlock()
	now, next := n.Now(), b.last
	next.At = now
	err := ledger.ErrWhole
	if !whole && n.Backups.Since > 0 && now.Sub(b.last.Whole) < n.Backups.Every {
		next.Made, err = n.ledger.BackupSince(ctx, b.meter.Watch(b.to), b.last.Made, now)
	}
	if errors.Is(err, ledger.ErrWhole) {
		next.Whole = now
		next.Made, err = n.ledger.BackupTo(ctx, b.meter.Watch(b.to), now, n.Backups.Keep)
		if next.Size = next.Made.Size; err != nil {
			n.goOn(ctx, now)
		}
	}
	if err == nil {
		err = n.noteBackup(&next)
	}
	b.mu.Lock()
	defer b.mu.Unlock()
	switch {
	case ctx.Err() != nil:
	case errors.Is(err, protocol.ErrSpace):
		b.fault = "the disk of the backups is full"
	case err != nil:
		b.fault = "it could not be written: the log says why"
	default:
		b.last, b.fault = next, ""
	}
	if err != nil && ctx.Err() == nil {
		n.Log.Error("no backup was made", "err", err)
	}
	return next.Made, err
}

// goOn keeps what came since, though all records were due and could not be kept: a disk that is too full for
// them may have room for that.
func (n *Node) goOn(ctx context.Context, now time.Time) {
	next := n.backups.last
	next.At = now
	var err error
	if next.Made, err = n.ledger.BackupSince(ctx, n.backups.to, next.Made, now); err == nil {
		err = n.noteBackup(&next)
	}
	if err == nil {
		n.backups.mu.Lock()
		n.backups.last = next
		n.backups.mu.Unlock()
	}
}

// noteBackup writes down what the next one continues. It is torn at worst: then that is whole.
func (n *Node) noteBackup(m *backupMade) error {
	raw, err := json.Marshal(m)
	if err == nil {
		err = os.WriteFile(filepath.Join(n.Dir, backupNote), raw, 0o600)
	}
	if err != nil {
		return fmt.Errorf("note the backup: %w", err)
	}
	return nil
}

// backupRetry is how soon one that failed is tried again, at the latest: to find out whether all records fit
// is to read them.
const backupRetry = 15 * time.Minute

// backUp makes backups at the pace that it is told, the first when it is due.
func (n *Node) backUp(ctx context.Context) error {
	if n.backups.to == nil {
		<-ctx.Done()
		return ctx.Err()
	}
	for n.ledger.Learning() && ctx.Err() == nil { // a restore would prefer its nearly empty backup as the newest
		protocol.Pause(ctx, time.Second)
	}
	pace := n.Backups.Every
	if n.Backups.Since > 0 {
		pace = min(pace, n.Backups.Since)
	}
	for fails := 0; ctx.Err() == nil; {
		wait := pace
		if _, err := n.backup(ctx, false); err == nil {
			fails = 0
		} else {
			wait = min(pace<<fails, backupRetry)
			fails = min(fails+1, 10)
		}
		select {
		case n.backups.made <- struct{}{}:
		default: // photos are still being copied
		}
		protocol.Pause(ctx, wait)
	}
	return ctx.Err()
}

// BackupAnswer is what an operator hears who asked for a backup.
type BackupAnswer struct {
	ledger.Backup
	Photos CopyState `json:"photos"`
}

// backupNow is an operator asking for one.
func (n *Node) backupNow(w http.ResponseWriter, r *http.Request) {
	if n.backups.to == nil {
		http.Error(w, "this node keeps no backups: name a folder or a store in its configuration (backups)", http.StatusConflict)
		return
	}
	made, err := n.backup(r.Context(), r.FormValue("whole") != "")
	if err != nil {
		http.Error(w, "no backup was made: "+n.backupState().Fault, http.StatusInternalServerError)
		return
	}
	_ = n.copyRound(r.Context()) // what it says is in the state
	raw, err := json.Marshal(BackupAnswer{made, n.backupState().Photos})
	if err != nil {
		http.Error(w, err.Error(), http.StatusInternalServerError)
		return
	}
	w.Header().Set("Content-Type", "application/json")
	_, _ = w.Write(raw) // the reader may have gone
}

// backupProgress tells xyctl how far the running backup is.
func (n *Node) backupProgress(w http.ResponseWriter, _ *http.Request) {
	p := n.backups.meter.Progress()
	state := map[string]any{"bytes": p.Bytes, "total": p.Total, "photosMissing": n.backupState().Photos.Missing}
	w.Header().Set("Content-Type", "application/json")
	_ = json.MarshalWrite(w, state) // the reader may have gone
}

package ledger

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"

	wal "github.com/hashicorp/raft-wal"
	"github.com/hashicorp/raft-wal/metadb"

	"xiangyi/cloud/ledger/internal/raftadapter"
	"xiangyi/protocol/host/keystore"
	"xiangyi/replication/store"
)

// Marker files in a node's directory.
const (
	sharedName     = "SHARED"      // other nodes vote; the records say so too, but may be unreadable
	loneName       = "LONE"        // no other node votes
	logDamagedName = "LOG-DAMAGED" // found while running
	movingName     = "MOVING"      // the damaged files are being set aside
)

// DamageError is what Open returns for a node whose records are damaged and that has no replica to refill from.
type DamageError struct{ Cause error }

func (e *DamageError) Error() string {
	return "ledger: no other node can refill this one: " + e.Cause.Error()
}
func (e *DamageError) Unwrap() error { return e.Cause }

// openOrRefill opens the node. If it is damaged, it sets records and log aside and opens as an apprentice, which only
// a leader elected by the healthy majority can fill.
func (l *Ledger) openOrRefill() error {
	health, err := store.ReadHealth(l.opts.Dir, l.opts.Now())
	if err != nil {
		return fmt.Errorf("ledger: %w", err)
	}
	l.health.Store(&health)
	if err := l.moveAside(); err != nil {
		return fmt.Errorf("ledger: set damaged files aside: %w", err)
	}
	damage := l.open()
	if !errors.Is(damage, store.ErrDamaged) {
		return damage
	}
	l.log.Error("this node's storage is damaged", "error", damage)
	switch {
	case !l.lone():
		err = l.beginRefill(damage)
	case errors.Is(damage, raftadapter.ErrLogDamaged):
		err = l.resetLog(damage)
	default:
		return &DamageError{damage}
	}
	if err != nil {
		return fmt.Errorf("ledger: set damaged files aside: %w", err)
	}
	return l.open()
}

func (l *Ledger) marked(name string) bool {
	_, err := os.Stat(filepath.Join(l.opts.Dir, name))
	return !errors.Is(err, fs.ErrNotExist)
}

func (l *Ledger) mark(name string) error {
	if err := os.WriteFile(filepath.Join(l.opts.Dir, name), nil, 0o600); err != nil {
		return err
	}
	return keystore.Sync(l.opts.Dir)
}

func (l *Ledger) unmark(name string) error {
	if err := os.RemoveAll(filepath.Join(l.opts.Dir, name)); err != nil {
		return err
	}
	return keystore.Sync(l.opts.Dir)
}

// lone goes by the configuration until the node has run once with this release.
func (l *Ledger) lone() bool {
	return !l.marked(sharedName) && (l.marked(loneName) || len(l.opts.Peers) == 1 && !l.opts.Rejoin)
}

func (l *Ledger) beginRefill(damage error) error {
	health := store.SetAside(l.opts.Dir, damage.Error(), l.opts.Now())
	if err := l.mark(rejoinName); err != nil {
		return err
	}
	if err := health.Write(l.opts.Dir); err != nil {
		return err
	}
	l.health.Store(&health)
	l.restoreAudit.Store(nil)
	if err := l.mark(movingName); err != nil {
		return err
	}
	return l.moveAside()
}

// moveAside finishes what beginRefill began, also after a crash.
func (l *Ledger) moveAside() error {
	if !l.marked(movingName) {
		return nil
	}
	kept := l.health.Load().Kept
	if err := os.MkdirAll(kept, 0o700); err != nil {
		return err
	}
	entries, err := os.ReadDir(l.opts.Dir)
	if err != nil {
		return err
	}
	for _, e := range entries {
		name := e.Name()
		if !strings.HasPrefix(name, recordsName) && !slices.Contains([]string{currentName, logName, auditName, logDamagedName}, name) {
			continue
		}
		if err := os.Rename(filepath.Join(l.opts.Dir, name), filepath.Join(kept, name)); err != nil {
			return err
		}
	}
	if err := keystore.Sync(kept); err != nil {
		return err
	}
	return l.unmark(movingName)
}

// termGap is beyond the elections that a lone node can have held since its newest command.
const termGap = 1000

// resetLog gives a lone node an empty log. Its records hold every entry that it has acknowledged.
func (l *Ledger) resetLog(damage error) error {
	if err := l.mark(logDamagedName); err != nil { // a crash in between repeats this
		return err
	}
	dir := filepath.Join(l.opts.Dir, logName)
	if err := os.RemoveAll(dir); err != nil {
		return err
	}
	if err := os.Mkdir(dir, 0o700); err != nil {
		return err
	}
	meta := &metadb.BoltMetaDB{}
	log, err := wal.Open(dir, wal.WithLogger(raftadapter.Logger(l.log)), wal.WithSegmentSize(walSegmentSmall), wal.WithMetaStore(meta))
	if err != nil {
		return errors.Join(err, meta.Close())
	}
	if l.machine.state.Index > 0 { // else the county is founded again
		err = log.SetUint64([]byte("CurrentTerm"), l.machine.state.Term+termGap)
	}
	if err := errors.Join(err, log.Close(), meta.Close()); err != nil {
		return err
	}
	health := store.Health{State: store.Repaired, Since: l.opts.Now(), Detail: damage.Error()}
	if err := health.Write(l.opts.Dir); err != nil {
		return err
	}
	l.health.Store(&health)
	return l.unmark(logDamagedName)
}

// startSegments is how many of the log's newest files are verified before it opens. The scrub reads the others.
const startSegments = 2

// checkLog runs before the log is opened, which would truncate it at a damaged frame.
func (l *Ledger) checkLog() error {
	if l.marked(logDamagedName) {
		return fmt.Errorf("%w, found while running", raftadapter.ErrLogDamaged)
	}
	segments, err := raftadapter.Segments(filepath.Join(l.opts.Dir, logName))
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("ledger: check log: %w", err)
	}
	for _, path := range segments[:min(len(segments), startSegments)] {
		if err := raftadapter.CheckSegment(path); err != nil {
			return fmt.Errorf("ledger: check log: %w", err)
		}
	}
	return nil
}

// openLog takes every failure for damage that the operating system did not cause.
func openLog(open func() (*wal.WAL, error)) (log *wal.WAL, err error) {
	defer func() {
		if p := recover(); p != nil { // bbolt panics on a damaged page
			err = fmt.Errorf("%w: %v", raftadapter.ErrLogDamaged, p)
		}
	}()
	var errno syscall.Errno
	if log, err = open(); err != nil && (!errors.As(err, &errno) || errno == syscall.EIO || errno == syscall.ENOENT) {
		err = fmt.Errorf("%w: %w", raftadapter.ErrLogDamaged, err)
	}
	return log, err
}

// Health is the state of this node's storage.
func (l *Ledger) Health() store.Health {
	health := *l.health.Load()
	health.Empty = health.Empty && l.Learning()
	h, err := l.shelf.take()
	if err != nil {
		return health
	}
	defer h.give()
	return h.Health(health, l.opts.Now()).CheckedBy(l.checks)
}

// Incomplete reports whether this node is being refilled after damage, and may lack any record.
func (l *Ledger) Incomplete() bool { return l.health.Load().Empty && l.Learning() }

// FinishRefill verifies the new records and deletes the damaged ones. The caller has seen that this node's state hash
// equals another's. It does nothing unless a refill has caught up.
func (l *Ledger) FinishRefill(ctx context.Context) error {
	health := *l.health.Load()
	if health.State != store.Refilling || l.Learning() {
		return nil
	}
	h, err := l.shelf.take()
	if err != nil {
		return err
	}
	defer h.give()
	if err := h.Verify(ctx); err != nil {
		return fmt.Errorf("ledger: finish refill: %w", err)
	}
	if health, err = health.Finish(l.opts.Dir); err != nil {
		return fmt.Errorf("ledger: finish refill: %w", err)
	}
	l.health.Store(&health)
	l.log.Info("the refill is verified, and the damaged store is deleted")
	return nil
}

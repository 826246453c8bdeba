package backup

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"time"

	"github.com/go-json-experiment/json"

	"xiangyi/cloud/ledger"
	"xiangyi/protocol"
)

// chain is the current chain, as the node notes it in its directory to continue it after a restart.
type chain struct {
	At     time.Time     `json:"at"`    // everything acknowledged before it is in a proven chain
	Whole  time.Time     `json:"whole"` // when the chain's full backup was made
	Size   int64         `json:"size"`  // of that one
	Made   ledger.Backup `json:"made"`
	Proven string        `json:"proven,omitempty"` // name of the newest proven full backup
	Failed bool          `json:"failed,omitzero"`  // the chain's full backup failed its proof
}

func (c *chain) isProven() bool { return c.Proven != "" && c.Proven == c.Made.Whole }

const noteName = "BACKUP"

func (m *Manager) current() chain {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.last
}

// barrier is the moment from which a backup must hold everything acknowledged.
type barrier struct {
	at    time.Time
	stale error // why this node may lack some of it
}

// startBackup waits up to most for this node to catch up.
func (m *Manager) startBackup(ctx context.Context, most time.Duration) barrier {
	s := barrier{at: m.Now()}
	s.stale = m.Node.AwaitAcknowledged(ctx, most)
	if ctx.Err() == nil {
		m.mu.Lock()
		defer m.mu.Unlock()
		if m.stale = ""; s.stale != nil {
			m.stale = s.stale.Error()
		}
	}
	return s
}

// incrementalBackup continues the chain. ledger.ErrWhole: that needs a full backup.
func (m *Manager) incrementalBackup(ctx context.Context, start barrier) (ledger.Backup, error) {
	if m.Since <= 0 {
		return ledger.Backup{}, ledger.ErrWhole
	}
	m.writing.Lock()
	defer m.writing.Unlock()
	next := m.current()
	made, err := m.Ledger.BackupSince(ctx, m.To, next.Made, m.Now())
	if errors.Is(err, ledger.ErrWhole) {
		m.mu.Lock()
		defer m.mu.Unlock()
		m.broken = true
		return made, err
	}
	if err == nil {
		next.Made = made
		err = m.noteBackup(next, start)
	}
	m.noteFault(ctx, &m.linkFault, err)
	return made, err
}

// fullBackup writes and proves one, and then rotates. The caller holds m.full.
func (m *Manager) fullBackup(ctx context.Context, start barrier) (made ledger.Backup, err error) {
	defer func() { m.noteFault(ctx, &m.fullFault, err) }()
	m.writing.Lock()
	made, err = m.Ledger.WriteBackup(ctx, m.meter.Watch(m.To), m.Now())
	m.writing.Unlock()
	if err != nil {
		_, _ = m.incrementalBackup(ctx, start) // a place too full for all records may have room for this
		return made, err
	}
	unproven := m.prove(ctx, made.Name, made.Size)
	if ctx.Err() != nil {
		return made, ctx.Err()
	}
	damaged := errors.Is(unproven, ledger.ErrUnsound)
	if old := m.current(); damaged && old.isProven() {
		// Increments copy the raft log, so they are sound even if this node's tables are not.
		if _, err := m.incrementalBackup(ctx, start); err == nil {
			return made, errors.Join(unproven, ledger.DiscardBackup(ctx, m.To, made.Name))
		}
	}
	// Without a proven chain to continue, a doubtful backup is better than none.
	m.writing.Lock()
	next := m.current()
	next.Made, next.Whole, next.Size, next.Failed = made, start.at, made.Size, damaged
	if unproven == nil {
		next.Proven = made.Name
	}
	err = m.noteBackup(next, start)
	m.writing.Unlock()
	if err != nil || unproven != nil {
		return made, errors.Join(unproven, err)
	}
	m.rotateBackups(ctx, start)
	return made, nil
}

// proveChain proves the current chain's full backup: one that an older release wrote, or that could not be tested
// before. The caller holds m.full.
func (m *Manager) proveChain(ctx context.Context, start barrier) (err error) {
	defer func() { m.noteFault(ctx, &m.fullFault, err) }()
	chain := m.current()
	unproven := m.prove(ctx, chain.Made.Whole, chain.Size)
	m.writing.Lock()
	next := m.current()
	if next.Failed = errors.Is(unproven, ledger.ErrUnsound); unproven == nil {
		next.Proven = next.Made.Whole
	}
	err = m.noteBackup(next, barrier{at: next.At}) // the proof adds nothing to the chain
	m.writing.Unlock()
	if err != nil || unproven != nil {
		return errors.Join(unproven, err)
	}
	m.rotateBackups(ctx, start)
	return nil
}

var errMissing = errors.New(FaultMissing)

var errNoScratch = errors.New("the node's own disk has no room for the test restore of its full backup")

// prove needs room for the restored records, which can be a quarter larger than their backup.
func (m *Manager) prove(ctx context.Context, whole string, size int64) error {
	fits, err := m.Node.HasRoom(size + size/4)
	if err != nil {
		return err
	}
	if !fits {
		return errNoScratch
	}
	m.proving.Store(true)
	defer m.proving.Store(false)
	return m.Ledger.ProveBackup(ctx, m.To, whole)
}

// rotateBackups first brings the new chain up to date, since the old one's increments went on during the proof. Its
// failure is not the backup's: another full one would only fill the place faster.
func (m *Manager) rotateBackups(ctx context.Context, start barrier) {
	if start.stale != nil {
		return
	}
	if m.Since > 0 {
		if _, err := m.incrementalBackup(ctx, start); err != nil {
			return // it is in the state
		}
	}
	keep := ledger.Retention{Keep: m.Keep, Weekly: m.Weekly, Monthly: m.Monthly}
	keep.Current = m.current().Made.Whole
	err := m.Ledger.RotateBackups(ctx, m.To, keep)
	if ctx.Err() != nil {
		return
	}
	if err != nil {
		m.Log.Error(FaultUnrotated, "err", err)
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	m.unrotated = err != nil
}

// noteBackup makes c the current chain. A torn note only makes the next backup full. The caller holds m.writing.
func (m *Manager) noteBackup(c chain, start barrier) error {
	if start.stale == nil && c.isProven() {
		c.At = start.at
	}
	if !c.isProven() && m.isProvenGone() {
		c.At, c.Proven = time.Time{}, ""
	}
	raw, err := json.Marshal(c)
	if err == nil {
		err = os.WriteFile(filepath.Join(m.Dir, noteName), raw, 0o600)
	}
	if err != nil {
		return fmt.Errorf("note the backup: %w", err)
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	if c.Made.Whole != m.last.Made.Whole {
		m.broken, m.linkFault = false, ""
	}
	if c.Made.Name != m.last.Made.Name { // it has just been written
		m.presence = presence{}
	}
	m.last = c
	return nil
}

// noteFault records an attempt's outcome for doctor and the metrics. One that was interrupted has none.
func (m *Manager) noteFault(ctx context.Context, fault *string, err error) {
	if ctx.Err() != nil {
		return
	}
	if err != nil {
		m.Log.Error("no backup was made", "err", err)
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	*fault = Fault(err)
}

// Values of State.Fault that have their own remedy.
const (
	FaultUnsound   = "the full backup failed its test restore"
	FaultUnrotated = "old backups could not be deleted"
	FaultMissing   = "files of its current backup are missing, or their location cannot be read"
)

// Fault describes an error for an operator, without paths or names.
func Fault(err error) string {
	switch {
	case err == nil:
		return ""
	case errors.Is(err, ledger.ErrUnsound):
		return FaultUnsound
	case errors.Is(err, errMissing):
		return FaultMissing
	case errors.Is(err, errNoScratch):
		return errNoScratch.Error()
	case errors.Is(err, protocol.ErrSpace):
		return "the disk of the backups is full"
	}
	return "it could not be written or read back: the log says why"
}

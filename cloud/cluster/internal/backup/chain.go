package backup

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"time"

	"github.com/go-json-experiment/json"

	"xiangyi/cloud/ledger"
)

// chain is a full backup with its increments. The node notes the current one in its directory, to continue it after a
// restart.
type chain struct {
	At      time.Time     `json:"at"`               // everything acknowledged before it is in a proven chain
	Through time.Time     `json:"through,omitzero"` // the same of this chain, proven or not; zero: unknown
	Whole   time.Time     `json:"whole"`            // when the chain's full backup was made
	Size    int64         `json:"size"`             // of that one
	Made    ledger.Backup `json:"made"`             // its newest file
	Proven  string        `json:"proven,omitempty"` // name of the newest proven full backup
	Failed  bool          `json:"failed,omitzero"`  // the chain's full backup failed its proof

	Grown   int64         `json:"grown,omitzero"`               // size of its increments, but for those that release 0.4 wrote
	Spacing time.Duration `json:"spacing,omitzero,format:nano"` // since the previous full backup, if that was spaced by size

	Earlier []writtenChain `json:"earlier,omitempty"` // the chains before it that are still kept
}

func (c *chain) isProven() bool { return c.Proven != "" && c.Proven == c.Made.Whole }

const noteName = "BACKUP"

func (m *Manager) current() chain {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.last
}

// lacksChain reports whether increments have no chain to continue.
func (m *Manager) lacksChain() bool {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.broken || m.last.Made.Name == ""
}

// extend adds an increment to a chain, if there are increments and new entries.
func (m *Manager) extend(ctx context.Context, c *chain) error {
	if m.Since <= 0 {
		return nil
	}
	through := m.lastConfirmed()
	made, err := m.Ledger.BackupSince(ctx, m.To, c.Made, m.Now())
	if err != nil {
		return err
	}
	if made.Name != c.Made.Name {
		c.Made, c.Grown = made, c.Grown+made.Size
	}
	if !through.IsZero() {
		c.Through = through
	}
	return nil
}

// switchTo makes a new chain the current one.
func (m *Manager) switchTo(ctx context.Context, next chain) error {
	m.writing.Lock()
	defer m.writing.Unlock()
	_ = m.extend(ctx, &next) // up to the old chain's end; the next increment reports a failure
	old := m.current()
	next.At, next.Earlier = old.At, m.stillKept(ctx, old)
	if next.Proven == "" {
		next.Proven = old.Proven
	}
	return m.note(next)
}

// note makes c the current chain. A torn note only makes the next backup full. The caller holds m.writing.
func (m *Manager) note(c chain) error {
	if c.isProven() && !c.Through.IsZero() {
		c.At = c.Through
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
	m.keepLogFor(c)
	m.mu.Lock()
	defer m.mu.Unlock()
	if c.Made.Whole != m.last.Made.Whole {
		m.broken, m.linkFault = false, ""
	}
	if c.Made.Name != m.last.Made.Name && !m.broken { // it has just been written
		m.presence = presence{}
	}
	m.last = c
	return nil
}

// keepLogFor moves the hold on the raft log to where the chain's next increment begins.
func (m *Manager) keepLogFor(c chain) {
	if m.Since <= 0 || c.Made.Name == "" {
		return
	}
	previous := m.releaseLog
	m.releaseLog = m.Ledger.KeepLog(c.Made.Index)
	previous()
}

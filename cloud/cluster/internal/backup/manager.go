// Package backup schedules, proves and rotates the backups of one node. The file formats and the restore belong to
// package ledger, and the copies of photos to package copies.
package backup

import (
	"cmp"
	"context"
	"log/slog"
	"os"
	"path/filepath"
	"sync"
	"sync/atomic"
	"time"

	"github.com/go-json-experiment/json"

	"xiangyi/cloud/archive"
	"xiangyi/cloud/ledger"
	"xiangyi/cloud/nodeapi"
)

// Node is what the backups need of their host.
type Node interface {
	// AwaitAcknowledged returns nil once the node holds everything that the county acknowledged before the call.
	AwaitAcknowledged(ctx context.Context, most time.Duration) error
	// HasRoom reports whether the node's disk can take so many bytes and still accept routine writes.
	HasRoom(size int64) (bool, error)
}

// Config of a Manager. The schedule and the retention are those of cluster.Backups.
type Config struct {
	To                    archive.Place
	Every, Since          time.Duration
	Keep, Weekly, Monthly int
	Large                 int64

	Dir    string // the node's
	Ledger *ledger.Ledger
	Node   Node
	Now    func() time.Time
	Log    *slog.Logger
}

// Manager makes a node's backups. A full backup and its proof can take days, so increments continue the previous
// chain meanwhile.
type Manager struct {
	Config
	full    sync.Mutex    // held while a full backup is written and proven
	writing sync.Mutex    // held while the current chain is extended or changed; taken after full
	made    chan struct{} // says that one was made, or tried
	meter   archive.Meter // of the full backup in progress
	proving atomic.Bool
	looking sync.Mutex // held while a status request lists the place

	releaseLog       func()    // ends the current chain's hold on the raft log; guarded by writing
	earlierCheckedAt time.Time // guarded by full

	mu        sync.Mutex
	confirmed time.Time // the node holds everything acknowledged before it
	last      chain
	broken    bool   // increments cannot continue the chain
	fullFault string // why the newest full backup does not count; empty: it does
	linkFault string // the same of the newest increment
	unrotated bool   // the newest rotation failed
	stale     string // why the newest backup may lack acknowledged writes
	presence
	checkedAt   time.Time // when the place was last listed
	truncatedAt time.Time // when a truncated file was last seen
}

// Open finds the current chain. Without the node's note of it, the next backup is full.
func Open(c Config) *Manager {
	m := &Manager{Config: c, made: make(chan struct{}, 1), releaseLog: func() {}}
	raw, err := os.ReadFile(filepath.Join(c.Dir, noteName))
	if err != nil || json.Unmarshal(raw, &m.last) != nil {
		m.last = chain{}
	}
	m.keepLogFor(m.last)
	return m
}

// State is how the backups stand. cluster.BackupState describes the fields.
type State struct {
	At, Whole    time.Time
	TruncatedAt  time.Time
	Path, Proven string
	Size         int64
	Fault, Stale string
}

// State reads no file.
func (m *Manager) State() State {
	now := m.Now()
	m.mu.Lock()
	defer m.mu.Unlock()
	s := State{
		At:     m.last.At,
		Whole:  m.last.Whole,
		Path:   m.last.Made.Path,
		Size:   m.last.Made.Size,
		Proven: m.last.Proven,
		Fault:  cmp.Or(m.fullFault, m.linkFault),
		Stale:  m.stale,

		TruncatedAt: m.truncatedAt,
	}
	if m.chainFault != "" {
		s.Path, s.Size, s.Whole, s.Fault = "", 0, time.Time{}, cmp.Or(m.fullFault, m.chainFault)
	}
	if m.provenGone {
		s.At, s.Proven = time.Time{}, ""
	}
	if s.Fault == "" && m.isOverdue(m.last, now) {
		s.Fault = nodeapi.BackupOverdue
	}
	if s.Fault == "" && m.unrotated {
		s.Fault = nodeapi.BackupUnrotated
	}
	return s
}

// Progress is how far the running full backup is.
type Progress struct {
	archive.Progress
	Proving bool
}

// Progress may be called at any time.
func (m *Manager) Progress() Progress { return Progress{m.meter.Progress(), m.proving.Load()} }

// Tried receives after a scheduled backup was made or tried.
func (m *Manager) Tried() <-chan struct{} { return m.made }

// Reserve is how many bytes others must leave free at the backup location.
func (m *Manager) Reserve() int64 {
	c := m.current()
	return int64(m.retention(c).Keep+1) * c.Size
}

package backup

import (
	"context"
	"errors"
	"sync"
	"time"

	"xiangyi/cloud/archive"
	"xiangyi/cloud/ledger"
	"xiangyi/cloud/nodeapi"
)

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
		if s.stale != nil {
			m.stale = s.stale.Error()
		} else {
			m.stale, m.confirmed = "", s.at
		}
	}
	return s
}

func (m *Manager) lastConfirmed() time.Time {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.confirmed
}

// incrementalBackup continues the current chain. ledger.ErrWhole: that needs a full backup.
func (m *Manager) incrementalBackup(ctx context.Context) (ledger.Backup, error) {
	if m.Since <= 0 {
		return ledger.Backup{}, ledger.ErrWhole
	}
	m.writing.Lock()
	defer m.writing.Unlock()
	next := m.current()
	err := m.extend(ctx, &next)
	if errors.Is(err, ledger.ErrWhole) {
		m.mu.Lock()
		defer m.mu.Unlock()
		m.broken = true
		return next.Made, err
	}
	if err == nil {
		err = m.note(next)
	}
	m.noteFault(ctx, &m.linkFault, err)
	return next.Made, err
}

// guardedSweep keeps a full backup's sweep of unfinished files away from an increment that is being written.
type guardedSweep struct {
	archive.Place
	writing *sync.Mutex
}

func (p guardedSweep) Sweep(ctx context.Context, prefix string) error {
	p.writing.Lock()
	defer p.writing.Unlock()
	return p.Place.Sweep(ctx, prefix)
}

// fullBackup writes and proves one, and then rotates. The caller holds m.full.
func (m *Manager) fullBackup(ctx context.Context, start barrier) (made ledger.Backup, err error) {
	defer func() { m.noteFault(ctx, &m.fullFault, err) }()
	command, _ := m.Ledger.State()
	release := m.Ledger.KeepLog(command)
	defer release()
	next := chain{Whole: start.at, Through: m.lastConfirmed(), Spacing: m.spacingAfter(m.current(), start.at)}
	made, err = m.Ledger.WriteBackup(ctx, guardedSweep{m.meter.Watch(m.To), &m.writing}, m.Now())
	if err != nil {
		_, _ = m.incrementalBackup(ctx) // a place too full for all records may have room for this
		return made, err
	}
	next.Made, next.Size = made, made.Size
	if !m.lacksChain() {
		return made, m.proveAndSwitch(ctx, start, next)
	}
	if err := m.switchTo(ctx, next); err != nil { // at once, or there would be no increments during the proof
		return made, err
	}
	return made, m.proveCurrent(ctx, start)
}

// proveAndSwitch leaves the increments on the current chain until the new one is tested and has caught up.
func (m *Manager) proveAndSwitch(ctx context.Context, start barrier, next chain) error {
	whole := next.Made.Whole
	fault := m.prove(ctx, whole, next.Size)
	if fault == nil {
		next.Proven = whole
	}
	next.Failed = errors.Is(fault, ledger.ErrUnsound)
	if !next.Failed && errors.Is(m.extend(ctx, &next), ledger.ErrWhole) { // later increments retry other failures
		fault = errOvertaken
	}
	if err := ctx.Err(); err != nil {
		return err
	}
	unfit := next.Failed || errors.Is(fault, errOvertaken)
	if old := m.current(); unfit && old.isProven() {
		// Increments copy the raft log, so they are sound even if this node's tables are not.
		if _, err := m.incrementalBackup(ctx); err == nil {
			return errors.Join(fault, ledger.DiscardBackup(ctx, m.To, whole))
		}
	}
	// Without a proven chain to continue, a doubtful backup is better than none.
	if err := errors.Join(fault, m.switchTo(ctx, next)); err != nil {
		return err
	}
	m.rotateBackups(ctx, start)
	return nil
}

// proveCurrent proves the current chain's full backup, and then rotates. The caller holds m.full.
func (m *Manager) proveCurrent(ctx context.Context, start barrier) error {
	c := m.current()
	fault := m.prove(ctx, c.Made.Whole, c.Size)
	m.writing.Lock()
	c = m.current()
	if c.Failed = errors.Is(fault, ledger.ErrUnsound); fault == nil {
		c.Proven = c.Made.Whole
	}
	err := errors.Join(fault, m.note(c))
	m.writing.Unlock()
	if err != nil {
		return err
	}
	m.rotateBackups(ctx, start)
	return nil
}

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
	err = m.Ledger.ProveBackup(ctx, m.To, whole)
	if err != nil && !errors.Is(err, ledger.ErrUnsound) {
		return errors.Join(errUntested, err)
	}
	return err
}

// rotateBackups deletes nothing unless the current chain can be continued. Its failure is not the backup's: another
// full one would only fill the place faster.
func (m *Manager) rotateBackups(ctx context.Context, start barrier) {
	if start.stale != nil {
		return
	}
	if m.Since > 0 {
		if _, err := m.incrementalBackup(ctx); err != nil {
			return // it is in the state
		}
	}
	err := m.Ledger.RotateBackups(ctx, m.To, m.retention(m.current()))
	if ctx.Err() != nil {
		return
	}
	if err != nil {
		m.Log.Error(nodeapi.BackupUnrotated, "err", err)
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	m.unrotated = err != nil
}

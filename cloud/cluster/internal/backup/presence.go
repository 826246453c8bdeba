package backup

import (
	"context"
	"errors"
	"time"

	"xiangyi/cloud/ledger"
	"xiangyi/cloud/nodeapi"
)

// presenceWait is how long a status waits for the backup location, which may be a hung mount.
const presenceWait = time.Second

// filesPerMinute is how many files are listed a minute on average: a day's increments.
const filesPerMinute = 1440

// presence is whether the files that the node's note names were there at the last look.
type presence struct {
	chainFault string // what is wrong with the current chain's files
	provenGone bool   // the newest proven one is not whole
}

func (m *Manager) isProvenGone() bool {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.provenGone
}

// checkPresence lists the backup location, and returns errMissing or errTruncated unless the current chain is there.
// A missing or truncated file makes the next backup full; a location that cannot be listed does not, but confirms
// nothing either.
func (m *Manager) checkPresence(ctx context.Context) error {
	c := m.current()
	if c.Made.Name == "" {
		return errMissing
	}
	err := ledger.CheckBackup(ctx, m.To, c.Made)
	if err == nil {
		err = m.checkSizes(ctx, c.written())
	}
	truncated := errors.Is(err, errTruncated)
	if err != nil && !truncated {
		err = errors.Join(errMissing, err)
	}
	found := presence{chainFault: Fault(err), provenGone: err != nil}
	if c.Proven != "" && !c.isProven() {
		found.provenGone = ledger.CheckBackup(ctx, m.To, ledger.Backup{Name: c.Proven, Whole: c.Proven}) != nil || m.isProvenTruncated(ctx, c)
	}
	now := m.Now()
	m.mu.Lock()
	defer m.mu.Unlock()
	if ctx.Err() != nil || m.last.Made.Whole != c.Made.Whole { // it may have been rotated meanwhile
		return err
	}
	m.presence, m.checkedAt = found, now
	m.broken = m.broken || truncated || errors.Is(err, ledger.ErrWhole)
	if truncated {
		m.Log.Error(nodeapi.BackupTruncated, "backup", c.Made.Whole)
		m.truncatedAt = now
	}
	return err
}

// checkPresenceIfDue lists a long chain less often, so that the work of a day does not grow with it.
func (m *Manager) checkPresenceIfDue(ctx context.Context) {
	now := m.Now()
	m.mu.Lock()
	pause := time.Duration(m.last.Made.Number/filesPerMinute) * time.Minute
	due := m.chainFault != "" || now.Sub(m.checkedAt).Abs() >= pause
	m.mu.Unlock()
	if due {
		_ = m.checkPresence(ctx) // the outcome is in the state
	}
}

// Refresh is checkPresence for a status request. One look runs at a time.
func (m *Manager) Refresh(ctx context.Context) {
	if !m.looking.TryLock() {
		return
	}
	done := make(chan struct{})
	go func() {
		defer close(done)
		defer m.looking.Unlock()
		ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), time.Minute)
		defer cancel()
		m.checkPresenceIfDue(ctx)
	}()
	select {
	case <-done:
	case <-time.After(presenceWait):
	}
}

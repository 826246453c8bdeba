package backup

import (
	"context"
	"errors"
	"time"

	"xiangyi/cloud/ledger"
)

// presenceWait is how long a status waits for the backup location, which may be a hung mount.
const presenceWait = time.Second

// presence is whether the files that the node's note names were there at the last look.
type presence struct {
	chainGone  bool // a file of the current chain
	provenGone bool // a file of the newest proven one
}

func (m *Manager) isProvenGone() bool {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.provenGone
}

// checkPresence lists the backup location, and reports whether the current chain is there. A missing file makes the
// next backup full; a location that cannot be listed does not, but confirms nothing either.
func (m *Manager) checkPresence(ctx context.Context) bool {
	chain := m.current()
	if chain.Made.Name == "" {
		return false
	}
	err := ledger.CheckBackup(ctx, m.To, chain.Made)
	found := presence{chainGone: err != nil, provenGone: err != nil}
	if chain.Proven != "" && !chain.isProven() {
		found.provenGone = ledger.CheckBackup(ctx, m.To, ledger.Backup{Name: chain.Proven, Whole: chain.Proven}) != nil
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	if ctx.Err() == nil && m.last.Made.Whole == chain.Made.Whole { // otherwise it may have been rotated meanwhile
		m.presence = found
		m.broken = m.broken || errors.Is(err, ledger.ErrWhole)
	}
	return err == nil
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
		m.checkPresence(ctx)
	}()
	select {
	case <-done:
	case <-time.After(presenceWait):
	}
}

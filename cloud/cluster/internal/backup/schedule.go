package backup

import (
	"context"
	"errors"
	"sync"
	"time"

	"xiangyi/cloud/ledger"
	"xiangyi/protocol"
	"xiangyi/protocol/retry"
)

const (
	// CatchUpTime is how long a scheduled backup waits for the node to catch up.
	CatchUpTime = 10 * time.Second
	// backupRetry is the longest pause after a failed full backup: finding out whether all records fit reads them all.
	backupRetry = 15 * time.Minute
)

// Run makes the scheduled backups.
func (m *Manager) Run(ctx context.Context) error {
	for m.Ledger.Learning() && ctx.Err() == nil { // a restore would prefer its nearly empty backup as the newest
		protocol.Pause(ctx, time.Second)
	}
	var increments sync.WaitGroup
	defer increments.Wait()
	if m.Since > 0 {
		increments.Go(func() { m.scheduleIncrements(ctx) })
	}
	m.scheduleFull(ctx)
	return ctx.Err()
}

func (m *Manager) scheduleIncrements(ctx context.Context) {
	for ctx.Err() == nil {
		began := time.Now()
		if m.current().Made.Name != "" {
			m.startBackup(ctx, CatchUpTime)
			_, _ = m.incrementalBackup(ctx) // the outcome is in the state
			m.tried()
		}
		protocol.Pause(ctx, max(m.Since-time.Since(began), m.Since/2))
	}
}

func (m *Manager) scheduleFull(ctx context.Context) {
	pace := min(m.Every, time.Minute)
	for fails := 0; ctx.Err() == nil; {
		began, wait := time.Now(), pace
		switch err := m.fullIfDue(ctx); {
		case errors.Is(err, ledger.ErrUnsound): // it will fail again until somebody acts, and may be kept each time
			wait = retry.Delay(backupRetry, m.Every, fails)
			fails++
		case err != nil:
			wait = max(retry.Delay(pace, backupRetry, fails), time.Since(began))
			fails++
		default:
			fails = 0
		}
		protocol.Pause(ctx, wait)
	}
}

// fullIfDue makes a full backup, or proves the current one, if either is due.
func (m *Manager) fullIfDue(ctx context.Context) error {
	m.full.Lock()
	defer m.full.Unlock()
	m.checkPresenceIfDue(ctx)
	m.checkEarlierIfDue(ctx)
	chain, missing := m.current(), m.lacksChain()
	m.mu.Lock()
	retry := chain.Failed || chain.isProven() && m.fullFault != ""
	m.mu.Unlock()
	due := missing || retry || m.isDue(chain)
	if !due && chain.isProven() {
		return nil
	}
	defer m.tried()
	start := m.startBackup(ctx, CatchUpTime)
	if !due { // an older release wrote it, or it could not be tested before
		err := m.proveCurrent(ctx, start)
		m.noteFault(ctx, &m.fullFault, err)
		if !errors.Is(err, ledger.ErrUnsound) {
			return err
		}
	}
	if start.stale != nil && !missing { // it would pass for newer than the other nodes' backups
		return nil
	}
	_, err := m.fullBackup(ctx, start)
	return err
}

// tried lets the copying of photos follow a backup.
func (m *Manager) tried() {
	select {
	case m.made <- struct{}{}:
	default: // photos are still being copied
	}
}

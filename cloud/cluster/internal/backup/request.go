package backup

import (
	"context"
	"errors"
	"time"

	"xiangyi/cloud/ledger"
)

// How long xyctl backup now waits for the node to catch up, without and with --allow-stale.
const (
	requestedCatchUp = 30 * time.Second
	staleCatchUp     = time.Second
)

// ErrStale means that the node may lack acknowledged writes, so no backup was made.
var ErrStale = errors.New("the node has not caught up")

// Request makes a backup for an operator. stale says why it may lack acknowledged writes.
func (m *Manager) Request(ctx context.Context, whole, allowStale bool) (made ledger.Backup, stale string, err error) {
	wait := requestedCatchUp
	if allowStale {
		wait = staleCatchUp
	}
	start := m.startBackup(ctx, wait)
	if start.stale != nil {
		stale = start.stale.Error()
	}
	if stale != "" && !allowStale {
		return made, stale, ErrStale
	}
	made, err = m.requestedBackup(ctx, start, whole)
	if err == nil {
		err = m.checkPresence(ctx)
	}
	return made, stale, err
}

// requestedBackup succeeds only with a backup that rests on a proven full one.
func (m *Manager) requestedBackup(ctx context.Context, start barrier, whole bool) (ledger.Backup, error) {
	increment := func() (ledger.Backup, error) {
		if whole {
			return ledger.Backup{}, ledger.ErrWhole
		}
		made, err := m.incrementalBackup(ctx)
		if err == nil && made.Whole != m.current().Proven {
			err = ledger.ErrWhole
		}
		return made, err
	}
	if made, err := increment(); !errors.Is(err, ledger.ErrWhole) {
		return made, err
	}
	m.full.Lock()
	defer m.full.Unlock()
	if made, err := increment(); !errors.Is(err, ledger.ErrWhole) { // a scheduled full backup may have ended meanwhile
		return made, err
	}
	return m.fullBackup(ctx, start)
}

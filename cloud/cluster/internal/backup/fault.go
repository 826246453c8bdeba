package backup

import (
	"context"
	"errors"

	"xiangyi/cloud/ledger"
	"xiangyi/cloud/nodeapi"
	"xiangyi/protocol"
)

var errUntested = errors.New(nodeapi.BackupUntested)

var errTruncated = errors.New(nodeapi.BackupTruncated)

var errMissing = errors.New(nodeapi.BackupMissing)

var errOvertaken = errors.New("the raft log no longer reaches back to the new full backup")

var errNoScratch = errors.New("the node's own disk has no room for the test restore of its full backup")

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

// Fault describes an error for an operator, without paths or names.
func Fault(err error) string {
	switch {
	case err == nil:
		return ""
	case errors.Is(err, ledger.ErrUnsound):
		return nodeapi.BackupUnsound
	case errors.Is(err, errTruncated):
		return nodeapi.BackupTruncated
	case errors.Is(err, errMissing):
		return nodeapi.BackupMissing
	case errors.Is(err, errNoScratch):
		return errNoScratch.Error()
	case errors.Is(err, errOvertaken):
		return errOvertaken.Error()
	case errors.Is(err, errUntested):
		return nodeapi.BackupUntested
	case errors.Is(err, protocol.ErrSpace):
		return "the disk of the backups is full"
	}
	return "it could not be written or read back: the log says why"
}

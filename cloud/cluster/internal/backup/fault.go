package backup

import (
	"context"
	"errors"

	"xiangyi/cloud/ledger"
	"xiangyi/protocol"
)

var errUntested = errors.New(FaultUntested)

var errTruncated = errors.New(FaultTruncated)

var errMissing = errors.New(FaultMissing)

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

// Values of State.Fault that have their own remedy.
const (
	FaultUnsound   = "the full backup failed its test restore"
	FaultUnrotated = "old backups could not be deleted"
	FaultTruncated = "a file of its current backup does not have the size that was written"
	FaultUntested  = "its full backup could not be tested"
	FaultOverdue   = "its next full backup is over two weeks late"
	FaultMissing   = "files of its current backup are missing, or their location cannot be read"
)

// Fault describes an error for an operator, without paths or names.
func Fault(err error) string {
	switch {
	case err == nil:
		return ""
	case errors.Is(err, ledger.ErrUnsound):
		return FaultUnsound
	case errors.Is(err, errTruncated):
		return FaultTruncated
	case errors.Is(err, errMissing):
		return FaultMissing
	case errors.Is(err, errNoScratch):
		return errNoScratch.Error()
	case errors.Is(err, errOvertaken):
		return errOvertaken.Error()
	case errors.Is(err, errUntested):
		return FaultUntested
	case errors.Is(err, protocol.ErrSpace):
		return "the disk of the backups is full"
	}
	return "it could not be written or read back: the log says why"
}

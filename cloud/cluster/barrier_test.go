package cluster

import (
	"context"
	"errors"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"xiangyi/protocol"
)

func TestBackupWaitsForWhatWasAcknowledged(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		leader := func(context.Context) (uint64, error) { return 50, nil }
		began := time.Now()
		catchingUp := func() uint64 { return 40 + uint64(time.Since(began)/time.Second) }
		if err := awaitCommand(t.Context(), 3500*time.Millisecond, leader, catchingUp); err == nil ||
			!strings.Contains(err.Error(), "7 log entries behind") {
			t.Errorf("a node that is still behind: %v", err)
		}
		if err := awaitCommand(t.Context(), time.Minute, leader, catchingUp); err != nil || catchingUp() != 50 {
			t.Errorf("returned at command %d: %v", catchingUp(), err)
		}
		nobody := func(context.Context) (uint64, error) { return 0, protocol.ErrNotLeader }
		if err := awaitCommand(t.Context(), time.Minute, nobody, catchingUp); !errors.Is(err, errUnconfirmed) {
			t.Errorf("without a leader: %v", err)
		}
	})
}

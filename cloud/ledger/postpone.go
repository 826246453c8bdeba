package ledger

import (
	"math"
	"time"

	"xiangyi/protocol"
)

// Postpone is the signed answer to a frame that is not entered now. The station keeps it, and sends it again after wait.
func (l *Ledger) Postpone(f *protocol.Frame, wait time.Duration) (protocol.Receipt, error) {
	r, err := l.receipt(laneID{f.Site, f.Incarnation, f.Lane}, protocol.Busy, Lane{})
	r.RetryAfter = uint16(min(wait.Milliseconds(), math.MaxUint16))
	return r, err
}

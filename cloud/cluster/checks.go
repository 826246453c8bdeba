package cluster

import (
	"context"

	"xiangyi/replication/scrub"
)

// CheckDay does the next day's background checks now and without pauses, and says what each cost. It is for benchmarks.
func (n *Node) CheckDay(ctx context.Context) ([]scrub.Status, error) {
	return n.ledger.Checks().RunDay(ctx)
}

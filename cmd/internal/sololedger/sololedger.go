// Package sololedger runs a county's ledger without raft, for programs and tests that write its records before any
// node runs.
package sololedger

import (
	"context"
	"fmt"
	"sync"

	"xiangyi/cloud/ledger"
	"xiangyi/replication/store"
)

// Open returns a replica that leads, and continues from what the disk holds.
func Open(ctx context.Context, o ledger.Options, disk *store.Disk) (*ledger.Replica, error) {
	g := &group{}
	replica, err := ledger.OpenReplica(o, disk, g)
	if err != nil {
		return nil, fmt.Errorf("open the ledger: %w", err)
	}
	g.replica = replica
	g.index, _, _ = replica.Applied()
	if err := replica.TakeOver(ctx); err != nil {
		return nil, fmt.Errorf("lead the ledger: %w", err)
	}
	return replica, nil
}

// group is a ledger.Group of one node, which applies each command at once.
type group struct {
	mu      sync.Mutex
	replica *ledger.Replica
	index   uint64
}

func (g *group) Settle() error         { return nil }
func (g *group) Leads() (uint64, bool) { return 1, true }

func (g *group) Propose(command []byte) (any, error) {
	g.mu.Lock()
	defer g.mu.Unlock()
	g.index++
	return g.replica.Apply(g.index, 1, command)
}

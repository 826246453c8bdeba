package cluster

import (
	"context"
	"time"

	"xiangyi/cloud/nodeapi"
	"xiangyi/protocol"
	"xiangyi/protocol/care/service/operations/fleet"
)

// kitState is nil if no export is known. It also updates what this node reports to the others.
func (n *Node) kitState() *nodeapi.KitState {
	if n.Kit == nil {
		return nil
	}
	s, err := n.Kit()
	if err != nil {
		n.Log.Warn("the recovery kit cannot be compared with this node's files", "err", err)
		return nil
	}
	var known *nodeapi.KitState
	if !s.At.IsZero() {
		known = &s
	}
	n.board.kit.Store(known)
	return known
}

// watchKit runs on its own, since a comparison reads and decrypts files.
func (n *Node) watchKit(ctx context.Context) error {
	for {
		n.kitState()
		if err := protocol.Pause(ctx, time.Minute); err != nil {
			return err
		}
	}
}

// reportedKits gives the kits by node. complete: every node has reported, so there is no other.
func reportedKits(all []fleet.Machine) (kits map[string]nodeapi.KitState, complete bool) {
	kits, complete = map[string]nodeapi.KitState{}, true
	for i := range all {
		switch h := all[i].Contact.Health; {
		case !all[i].Node:
		case h == nil:
			complete = false
		case h.Kit != nil:
			kits[all[i].Name] = *h.Kit
		}
	}
	return kits, complete
}

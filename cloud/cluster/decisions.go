package cluster

import (
	"context"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care/service/operations/fleet"
	"xiangyi/protocol/care/service/operations/setup"
)

// watchDecisions runs on its own, because a network disk that hangs must not hold up this node's reports.
func (n *Node) watchDecisions(ctx context.Context) error {
	for {
		if n.Decisions != nil {
			open := n.Decisions()
			if n.ledger.InClear() {
				open = append(open, fleet.StoreInClear)
			}
			if !n.Trial && n.Hospital.NeedsTLS() {
				open = append(open, fleet.HospitalInClear)
			}
			n.board.decisions.Store(&open)
		}
		if err := protocol.Pause(ctx, protocol.UntilTick(censusTime)); err != nil {
			return err
		}
	}
}

// reportedLevel is zero until this node knows its decisions, so that xyctl upgrade finish cannot overtake them.
func (n *Node) reportedLevel() int {
	if n.Decisions != nil && n.board.decisions.Load() == nil {
		return 0
	}
	return protocol.SupportedLevel()
}

func (n *Node) openDecisions() []fleet.Problem {
	if open := n.board.decisions.Load(); open != nil {
		return slices.Clone(*open)
	}
	return nil
}

// installation tells the set-up checklist whether this is a trial, and what any node lacks.
func (n *Node) installation(r protocol.Reader) (setup.Installation, error) {
	out := setup.Installation{Trial: n.Trial}
	all, err := fleet.Survey(r, n.machines)
	for i := range all {
		for _, p := range all[i].Problems {
			if all[i].Node && p.NeedsDecision() {
				out.Faults = append(out.Faults, setup.Fault{Node: all[i].Name, Words: p.Words(), Advice: p.Advice()})
			}
		}
	}
	return out, err
}

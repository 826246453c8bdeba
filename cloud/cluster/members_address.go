package cluster

import (
	"xiangyi/cloud/nodeapi"
)

// addressMismatches knows of other nodes only on the leader.
func (n *Node) addressMismatches() (out []nodeapi.AddressMismatch) {
	for _, m := range n.ledger.Members() {
		configured := ""
		if w := n.hearsay.of(m.ID, n.Now()); w != nil {
			configured = w.Raft
		}
		for _, p := range n.Peers {
			if p.ID == m.ID && p.ID == n.Node() {
				configured = p.Raft
			}
		}
		if configured != "" && configured != m.Addr {
			out = append(out, nodeapi.AddressMismatch{Node: m.ID, Stored: m.Addr, Configured: configured})
		}
	}
	return out
}

// moved reports whether a member says that xyctl nodes move has given it a new address. A changed configuration alone
// moves nobody: it may be that of a second machine with the same name.
func (s *seat) moved() bool { return s.there && s.word != nil && s.word.Moved && s.word.Raft != "" }

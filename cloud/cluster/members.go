package cluster

import (
	"context"
	"encoding/json"
	"errors"
	"net/http"
	"net/netip"
	"slices"
	"time"

	"xiangyi/cloud/nodeapi"
	"xiangyi/protocol"
	"xiangyi/protocol/care/service/operations/nodes"
	"xiangyi/protocol/host/callers"
)

func (n *Node) steward() *steward {
	return &steward{self: n.Node(), group: n.ledger, store: n.ledger, engine: n.local, hearsay: &n.hearsay, own: n.report, next: n.Secrets.Next, now: n.Now, log: n.Log}
}

// routes are where the other nodes' gateways are: what the records say, and for a node
// without any what it was told.
func (n *Node) routes() []string {
	known := map[string]string{}
	for _, p := range n.Peers {
		known[p.ID] = p.Routes
	}
	err := n.ledger.View(context.Background(), func(r protocol.Reader) error {
		all, err := nodes.All(r)
		for i := range all {
			switch o := &all[i]; {
			case o.State == nodes.Gone:
				delete(known, string(o.Name))
			case o.Routes != "" && o.State != nodes.Asks:
				known[string(o.Name)] = o.Routes
			}
		}
		return err
	})
	if err != nil { // a node that is new, or behind, does not know the index of nodes yet
		n.Log.Debug("the other nodes' addresses cannot be read", "err", err)
	}
	delete(known, n.Node())
	var out []string
	for name, addr := range known {
		if addr != "" {
			out = append(out, n.ledger.Moves().Apply(name, addr))
		}
	}
	slices.Sort(out)
	return slices.Compact(out)
}

// seatsNow answers on the leader.
func (n *Node) seatsNow(ctx context.Context) ([]byte, error) {
	seats, err := n.steward().seats(ctx)
	if err != nil {
		return nil, err
	}
	next(seats)
	out := nodeapi.NodeList{Secret: n.ledger.Secret(), Signs: n.keyState()}
	if out.Level, err = n.ledger.Level(); err != nil {
		return nil, err
	}
	newest, _ := n.ledger.State()
	for i := range seats {
		s := &seats[i]
		seen := s.sight()
		live := nodeapi.LiveNode{Node: s.Node, Newest: newest}
		live.Raft, live.Routes, live.Stations, live.State = seen.Raft, seen.Routes, seen.Stations, seen.State
		live.Leads, live.Silent, live.Program, live.Level = seen.Leads, seen.Silent, seen.Program, seen.Level
		live.Belongs = s.there
		if s.word != nil {
			live.Command, live.Secrets, live.Needs, live.Signs = s.word.Command, s.word.Secrets, s.word.Needs, s.word.Signs
		}
		out.Nodes = append(out.Nodes, live)
	}
	return json.Marshal(out)
}

// listNodes passes the leader's answer on. While the nodes elect one there is none for a
// second or two.
func (n *Node) listNodes(w http.ResponseWriter, r *http.Request) {
	ctx, cancel := context.WithTimeout(r.Context(), peerTime)
	defer cancel()
	b, err := n.gate.Ask(ctx, "nodes", nil)
	for errors.Is(err, protocol.ErrNotLeader) && ctx.Err() == nil {
		protocol.Pause(ctx, 100*time.Millisecond)
		b, err = n.gate.Ask(ctx, "nodes", nil)
	}
	if err != nil {
		http.Error(w, "no node leads now, or it does not answer: see that more than half of the nodes run", http.StatusServiceUnavailable)
		return
	}
	w.Header().Set("Content-Type", "application/json")
	_, _ = w.Write(b) // the reader may have gone
}

// here is for operators' tools on the node's own machine alone: a password crosses no
// network in the clear, and nobody else has a node work for them.
func here(do http.HandlerFunc) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		if at, err := netip.ParseAddrPort(r.RemoteAddr); err != nil || !callers.Own(at.Addr()) {
			http.Error(w, "operators' tools work here on the node's own machine; from elsewhere name the portal's https address (backups are made on the node alone)", http.StatusForbidden)
			return
		}
		do(w, r)
	}
}

package cluster

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"xiangyi/cloud/nodejoin"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/nodes"
	"xiangyi/protocol/care/screen"
)

// admitNode answers xyctl join on the leader, once the token has been checked.
func (n *Node) admitNode(ctx context.Context, p nodejoin.Peer) (g nodejoin.Grant, err error) {
	if n.JoinCredentials == nil {
		return g, fmt.Errorf("the leader %s does not admit nodes by token", n.Node())
	}
	if g.Credentials, err = n.JoinCredentials(); err != nil {
		return g, err
	}
	var all []nodes.Node
	err = n.ledger.View(ctx, func(r protocol.Reader) (err error) { all, err = nodes.All(r); return err })
	if err != nil || len(all) == 0 {
		return g, fmt.Errorf("%w: it is still starting", nodejoin.ErrLater)
	}
	if g.Name = p.ID; g.Name == "" {
		g.Name = nameFor(all, p.Raft)
	}
	returning := false // an interrupted join, or a member that lost its disk
	for _, o := range all {
		switch same := string(o.Name) == g.Name && o.Raft == p.Raft; {
		case same && o.Counts() && !o.Silent:
			return g, fmt.Errorf("%w: %s still answers at %s", nodejoin.ErrLater, o.Name, o.Raft)
		case same:
			returning = o.State == nodes.Joins || o.State == nodes.Votes
		case o.Counts():
			g.Peers = append(g.Peers, nodejoin.Peer{ID: string(o.Name), Raft: o.Raft, Routes: o.Routes})
		}
	}
	if !returning {
		if err := n.addNode(ctx, g.Name, p.Raft); err != nil {
			return g, err
		}
	}
	n.Log.Info("node admitted by token", "node", g.Name, "raft", p.Raft, "returning", returning)
	return g, nil
}

// nameFor gives the name of the node that has or had this address, or else the first unused one.
func nameFor(all []nodes.Node, raft string) string {
	former := ""
	for _, o := range all {
		if o.Raft == raft && (former == "" || o.State != nodes.Gone) {
			former = string(o.Name)
		}
	}
	if former != "" {
		return former
	}
	for i := 2; ; i++ {
		name := fmt.Sprintf("n%d", i)
		if !slices.ContainsFunc(all, func(o nodes.Node) bool { return string(o.Name) == name }) {
			return name
		}
	}
}

func (n *Node) addNode(ctx context.Context, name, raft string) error {
	input, err := protocol.Encode(nodes.Newcomer{Node: care.ID(name), Raft: raft})
	if err != nil {
		return err
	}
	holder := protocol.Actor{ID: "join-token", Role: care.Operator, Method: care.ByItself}
	if _, err = n.local.Do(ctx, care.Request{Actor: holder, Name: nodes.Add, Input: input}); err == nil {
		return nil
	}
	if refusal, refused := protocol.AsRefusal(err); refused {
		err = errors.New(n.portal.Words.Text(screen.English, refusal.Words, refusal.Args...))
		if refusal.Code != "one-at-a-time" && refusal.Code != "upgrade-first" {
			return err
		}
	}
	return fmt.Errorf("%w: %w", nodejoin.ErrLater, err)
}

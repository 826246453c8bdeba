package cluster

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"slices"

	"github.com/go-json-experiment/json"

	"xiangyi/cloud/nodejoin"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/operations/nodes"
)

func (n *Node) listTokens(w http.ResponseWriter, r *http.Request) {
	var all []nodes.Token
	err := n.ledger.View(r.Context(), func(r protocol.Reader) (err error) { all, err = nodes.Tokens(r); return err })
	if err != nil {
		http.Error(w, err.Error(), http.StatusServiceUnavailable)
		return
	}
	w.Header().Set("Content-Type", "application/json")
	_ = json.MarshalWrite(w, all) // the tool may have gone
}

// admitNode answers xyctl join on the leader.
func (n *Node) admitNode(ctx context.Context, p nodejoin.Applicant) (g nodejoin.Grant, err error) {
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
	for _, o := range all {
		if o.Counts() && string(o.Name) != g.Name {
			g.Peers = append(g.Peers, nodejoin.Peer{ID: string(o.Name), Raft: o.Raft, Routes: o.Routes})
		}
	}
	admission := nodes.Admission{Token: care.ID(p.Token), Machine: p.Machine, Node: care.ID(g.Name), Raft: p.Raft}
	if err := n.spendToken(ctx, admission); err != nil {
		return nodejoin.Grant{}, err
	}
	n.Log.Info("node admitted by token", "node", g.Name, "raft", p.Raft, "token", p.Token)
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

// passingRefusals are those of nodes.admit for which a joining machine waits.
var passingRefusals = []protocol.Code{"one-at-a-time", "upgrade-first", "still-answers"}

func (n *Node) spendToken(ctx context.Context, admission nodes.Admission) error {
	err := n.system(ctx, nodes.Admit, admission)
	if err == nil {
		return nil
	}
	if refusal, refused := protocol.AsRefusal(err); refused {
		err = errors.New(n.portal.Words.Text(screen.English, refusal.Words, refusal.Args...))
		if !slices.Contains(passingRefusals, refusal.Code) {
			return err
		}
	}
	return fmt.Errorf("%w: %w", nodejoin.ErrLater, err)
}

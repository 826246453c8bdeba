package cluster

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"time"

	"xiangyi/cloud/ledger"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// lossReportTime is how long a pull waits for the leader's judgement.
const lossReportTime = 3 * time.Second

// reportLoss has the leader judge what a station's request says about the county's past. The station's next request
// says it again, so a failure is only logged.
func (n *Node) reportLoss(ctx context.Context, r ledger.LossReport) {
	if !n.ledger.MayShowLoss(&r) {
		return
	}
	ctx, cancel := context.WithTimeout(ctx, lossReportTime)
	defer cancel()
	err := n.ledger.ReportLoss(ctx, r, n.Sites)
	if errors.Is(err, protocol.ErrNotLeader) {
		err = n.forwardLoss(ctx, r)
	}
	if err != nil {
		n.Log.Debug("a station's report of a loss is not judged", "site", string(r.Site), "err", err)
	}
}

func (n *Node) forwardLoss(ctx context.Context, r ledger.LossReport) error {
	v, err := ask(ctx, n.gate, "loss", r)
	if err != nil {
		return err
	}
	return v.error()
}

// answerLoss runs on the leader.
func (n *Node) answerLoss(ctx context.Context, request []byte) ([]byte, error) {
	var r ledger.LossReport
	if err := json.Unmarshal(request, &r); err != nil {
		return nil, fmt.Errorf("loss report of another node: %w", err)
	}
	return json.Marshal(verdictOf(care.Answer{}, n.ledger.ReportLoss(ctx, r, n.Sites)))
}

// mend is replication.Answering.Mend.
func (n *Node) mend(site protocol.Site, offer []byte) error {
	n.reportLoss(context.Background(), ledger.LossReport{Site: site, Epoch: n.ledger.Epoch(), Offer: offer})
	return n.ledger.Mend(site, offer)
}

// suspectedLoss is for the status, and nil except on the leader.
func (n *Node) suspectedLoss() (*ledger.SuspectedLoss, error) {
	if !n.ledger.IsLeader() {
		return nil, nil
	}
	return n.ledger.SuspectedLoss()
}

// beginAnswer is the leader's answer to "begin-restore".
type beginAnswer struct {
	Obstacle string
	Comeback ledger.Comeback
}

// beginRestore passes the operator's word to the leader.
func (n *Node) beginRestore(w http.ResponseWriter, r *http.Request) {
	var answer beginAnswer
	if n.askLeader(w, r, "begin-restore", nil, &answer) {
		replyToConsole(w, answer.Obstacle, answer.Comeback)
	}
}

// answerBeginRestore runs on the leader.
func (n *Node) answerBeginRestore(ctx context.Context) ([]byte, error) {
	if err := n.ledger.BeginEpoch(ctx, n.Sites); err != nil {
		return json.Marshal(beginAnswer{Obstacle: err.Error()})
	}
	comeback, err := n.ledger.Comeback(ctx)
	if err != nil {
		return nil, err
	}
	return json.Marshal(beginAnswer{Comeback: comeback})
}

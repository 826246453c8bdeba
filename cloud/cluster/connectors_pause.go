package cluster

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"

	"xiangyi/cloud/nodeapi"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// Connectors are paused while the ledger's epoch is later than the one in which they were last resumed, so whatever
// begins an epoch pauses them. That record is a follower's cursor.

var resumedRef = protocol.Ref{Kind: care.KindCursor, ID: "connectors.resumed"}

// resumedEpoch also reports whether the record exists. Without it, no leader of this release has served a restored
// ledger. A head published in the epoch then shows that an earlier release did, with its connectors running.
func resumedEpoch(r protocol.Reader, epoch protocol.Cursor) (resumed protocol.Cursor, recorded bool, _ error) {
	p, err := care.ReadOrNone(r, care.CursorKind, resumedRef.ID)
	if err != nil || p.Follower != "" {
		return p.Cursor, true, err
	}
	served, err := care.Exists(r, protocol.HeadRef(epoch))
	if err != nil || !served {
		return 0, false, err
	}
	return epoch, false, nil
}

func (n *Node) connectorsPaused(ctx context.Context) (paused bool, err error) {
	epoch := n.ledger.Epoch()
	if epoch == 0 {
		return false, nil
	}
	err = n.ledger.View(ctx, func(r protocol.Reader) error {
		resumed, _, err := resumedEpoch(r, epoch)
		paused = resumed < epoch
		return err
	})
	return paused, err
}

// recordPause writes down what resumedEpoch infers. It must return before this leader publishes a head.
func (n *Node) recordPause(ctx context.Context) {
	for try := 0; ctx.Err() == nil; try++ {
		err := n.recordPauseOnce(ctx)
		if err == nil {
			return
		}
		n.Log.Warn("the connectors' pause is recorded later", "err", err)
		_ = backOff(ctx, try) // the loop's condition says when to end
	}
}

func (n *Node) recordPauseOnce(ctx context.Context) error {
	epoch := n.ledger.Epoch()
	if epoch == 0 {
		return nil
	}
	var recorded bool
	err := n.ledger.View(ctx, func(r protocol.Reader) (err error) {
		_, recorded, err = resumedEpoch(r, epoch)
		return err
	})
	if err != nil || recorded {
		return err
	}
	return n.writeResumed(ctx, care.Machine("connect"), "engine.progress", func(r protocol.Reader) (protocol.Cursor, error) {
		resumed, _, err := resumedEpoch(r, epoch) // the operator may have resumed meanwhile
		return resumed, err
	})
}

func (n *Node) writeResumed(ctx context.Context, by care.Actor, action protocol.ActionName,
	epoch func(protocol.Reader) (protocol.Cursor, error),
) error {
	order := protocol.Order{Actor: by, Action: action, Purpose: care.ForOperations, Lane: protocol.Administrative}
	_, err := n.ledger.Do(ctx, order, func(tx protocol.Tx) error {
		resumed, err := epoch(tx)
		if err != nil {
			return err
		}
		p := care.Progress{Follower: string(resumedRef.ID), Cursor: resumed, At: tx.Now()}
		return care.Put(tx, care.CursorKind, resumedRef.ID, &p)
	})
	if err != nil {
		return fmt.Errorf("record the epoch in which connectors run: %w", err)
	}
	return nil
}

// resumeConnectors passes the request to the leader. Asking again is harmless.
func (n *Node) resumeConnectors(w http.ResponseWriter, r *http.Request) {
	if n.rehearsal != nil {
		http.Error(w, errRehearsal.Error()+": its connectors never run", http.StatusConflict)
		return
	}
	var answer nodeapi.Resumed
	if n.askLeader(w, r, "resume-connectors", []byte(n.Node()), &answer) {
		replyToConsole(w, "", answer)
	}
}

// answerResume runs on the leader. The audit log names the node on which the operator asked.
func (n *Node) answerResume(ctx context.Context, node string) ([]byte, error) {
	paused, err := n.connectorsPaused(ctx)
	if err != nil {
		return nil, err
	}
	if !paused {
		return json.Marshal(nodeapi.Resumed{})
	}
	console := care.Machine("console")
	console.Terminal = care.ID("ops-" + node)
	current := func(protocol.Reader) (protocol.Cursor, error) { return n.ledger.Epoch(), nil }
	if err := n.writeResumed(ctx, console, "ledger.resume-connectors", current); err != nil {
		return nil, err
	}
	n.Log.Info("the operator resumed the connectors")
	return json.Marshal(nodeapi.Resumed{WasPaused: true})
}

// showsPaused is for pages and the status. A rehearsal says that it is one instead, and an error shows elsewhere.
func (n *Node) showsPaused(ctx context.Context) bool {
	paused, _ := n.connectorsPaused(ctx)
	return paused && n.rehearsal == nil
}

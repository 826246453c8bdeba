package cluster

import (
	"context"
	"encoding/json"
	"net/http"
)

// askLeader passes an operator's request from the ops address to the leader, and decodes the answer. The request must
// be safe to repeat. Without an answer it replies 503 and returns false.
func (n *Node) askLeader(w http.ResponseWriter, r *http.Request, what string, request []byte, answer any) bool {
	ctx, cancel := context.WithTimeout(r.Context(), doTime)
	defer cancel()
	err := duringElection(ctx, func() error {
		raw, err := n.gate.Ask(ctx, what, request)
		if err != nil {
			return err
		}
		return json.Unmarshal(raw, answer)
	})
	if err != nil {
		n.Log.Warn("the leader did not answer the operator's request", "request", what, "err", err)
		http.Error(w, "no leader of this release answers: see that most nodes are up and all run it, and try again",
			http.StatusServiceUnavailable)
		return false
	}
	return true
}

// replyToConsole sends the result, or 409 if the leader named an obstacle.
func replyToConsole(w http.ResponseWriter, obstacle string, result any) {
	if obstacle != "" {
		http.Error(w, obstacle, http.StatusConflict)
		return
	}
	w.Header().Set("Content-Type", "application/json")
	_ = json.NewEncoder(w).Encode(result) // the tool may have gone
}

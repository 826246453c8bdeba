package cluster

import (
	"errors"
	"io"
	"net/http"

	"github.com/go-json-experiment/json"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/identity"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/seal"
)

// resetAdministrator serves xyctl admin reset. It is for when nobody can sign in, so ownerOnly guards it. The journal
// names the node on which it ran.
func (n *Node) resetAdministrator(w http.ResponseWriter, r *http.Request) {
	input, err := io.ReadAll(http.MaxBytesReader(w, r.Body, 4<<10))
	if err != nil {
		http.Error(w, "the request cannot be read", http.StatusBadRequest)
		return
	}
	var nonce seal.Digest
	if _, err := io.ReadFull(n.Rand, nonce[:]); err != nil {
		http.Error(w, err.Error(), http.StatusInternalServerError)
		return
	}
	console := care.Machine("console")
	console.Terminal = care.ID("ops-" + n.Node())
	q := care.Request{Actor: console, Name: identity.ResetAdministrator, Input: input, Key: nonce.String()[:24]}
	answer, err := n.portal.Do(r.Context(), q)
	refusal, refused := protocol.AsRefusal(err)
	switch {
	case refused && refusal.Code == "no-such-action":
		http.Error(w, "the leader runs an older release: finish the upgrade first", http.StatusConflict)
	case refused:
		http.Error(w, n.portal.Words.Text(screen.English, refusal.Words, refusal.Args...), http.StatusConflict)
	case errors.Is(err, protocol.ErrNotLeader):
		http.Error(w, "no node leads now: see that most nodes run, and try again", http.StatusServiceUnavailable)
	case err != nil:
		n.Log.Error("an administrator's reset failed", "err", err)
		http.Error(w, "the reset may not be done: run it again; the log says why", http.StatusInternalServerError)
	default:
		n.Log.Warn("an administrator was reset from this machine", "change", answer.Change.String(), "uid", callerUID(r))
		w.Header().Set("Content-Type", "application/json")
		_ = json.MarshalWrite(w, map[string]string{"change": answer.Change.String()}) // the tool may have gone
	}
}

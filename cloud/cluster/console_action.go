package cluster

import (
	"errors"
	"io"
	"net/http"

	"github.com/go-json-experiment/json"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/seal"
)

// consoleAction serves an action that no portal account may run, so ownerOnly guards it. The journal names the node on
// which it ran.
func (n *Node) consoleAction(name protocol.ActionName) http.HandlerFunc {
	return ownerOnly(func(w http.ResponseWriter, r *http.Request) { n.runFromConsole(w, r, name) })
}

func (n *Node) runFromConsole(w http.ResponseWriter, r *http.Request, name protocol.ActionName) {
	input, err := io.ReadAll(http.MaxBytesReader(w, r.Body, 4<<10))
	if err != nil {
		http.Error(w, "the request cannot be read", http.StatusBadRequest)
		return
	}
	n.doFromConsole(w, r, name, input)
}

func (n *Node) doFromConsole(w http.ResponseWriter, r *http.Request, name protocol.ActionName, input []byte) {
	var nonce seal.Digest
	if _, err := io.ReadFull(n.Rand, nonce[:]); err != nil {
		http.Error(w, err.Error(), http.StatusInternalServerError)
		return
	}
	console := care.Machine("console")
	console.Terminal = care.ID("ops-" + n.Node())
	q := care.Request{Actor: console, Name: name, Input: input, Key: nonce.String()[:24]}
	answer, err := n.portal.Do(r.Context(), q)
	refusal, refused := protocol.AsRefusal(err)
	switch {
	case refused:
		http.Error(w, n.portal.Words.Text(screen.English, refusal.Words, refusal.Args...), http.StatusConflict)
	case errors.Is(err, protocol.ErrNotLeader):
		http.Error(w, "no node leads now: see that most nodes run, and try again", http.StatusServiceUnavailable)
	case err != nil:
		n.Log.Error("an action from the console failed", "action", name, "err", err)
		http.Error(w, "it may not be done: run it again; the log says why", http.StatusInternalServerError)
	default:
		n.Log.Warn("an action was run from this machine's console", "action", name, "change", answer.Change.String(), "uid", callerUID(r))
		w.Header().Set("Content-Type", "application/json")
		_ = json.MarshalWrite(w, map[string]string{"change": answer.Change.String()}) // the tool may have gone
	}
}

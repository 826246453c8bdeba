package cluster

import (
	"context"
	"errors"
	"net/http"
	"slices"
	"strconv"
	"time"

	"github.com/go-json-experiment/json"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/proof"
)

// The proof log at the operators' door: a head, and the proof of one Change. They hold
// hashes and positions, nothing that an entry says.

func (n *Node) head(w http.ResponseWriter, r *http.Request) {
	h, err := n.ledger.Head(r.Context())
	n.answerProof(w, h, err)
}

func (n *Node) proof(w http.ResponseWriter, r *http.Request) {
	restored := r.FormValue("change") == proof.EntryRestored
	var p protocol.Position
	var err error
	if !restored {
		p, err = protocol.ParsePosition(r.FormValue("change"))
	}
	var since uint64
	if err == nil && r.FormValue("since") != "" {
		since, err = strconv.ParseUint(r.FormValue("since"), 10, 64)
	}
	if err != nil {
		http.Error(w, "change is a position such as v01.2fwwc1mv0t2pp.1.7, since a number of entries", http.StatusBadRequest)
		return
	}
	var out proof.Proof
	if restored {
		out, err = n.ledger.ProveRestored(r.Context(), since)
	} else {
		out, err = n.ledger.Prove(r.Context(), p, since)
	}
	n.answerProof(w, out, err)
}

func (n *Node) answerProof(w http.ResponseWriter, v any, err error) {
	var b []byte
	if err == nil {
		b, err = json.Marshal(v)
	}
	switch {
	case errors.Is(err, protocol.ErrNotFound):
		http.Error(w, "this node's ledger has no such change", http.StatusNotFound)
	case errors.Is(err, proof.ErrRange):
		http.Error(w, "this node's ledger is not as long as that head", http.StatusConflict)
	case err != nil:
		n.Log.Warn("a proof cannot be given", "err", err)
		http.Error(w, "not to be had now: the log says why", http.StatusInternalServerError)
	default:
		w.Header().Set("Content-Type", "application/json")
		_, _ = w.Write(b) // the reader may have gone
	}
}

// headEvery is how often a head is published, when the log grew: one kilobyte to each
// station.
const headEvery = time.Hour

// publish writes the log's head where every station keeps it, with the proof that it
// continues the one before. It runs on the leader. When the county's key was handed over everybody hears of it at once.
func (n *Node) publish(ctx context.Context) {
	for n.awaitTrustedTime(ctx) == nil { // a head's time is signed, and says which key counts
		cursor := n.ledger.Last()
		if err := n.publishOnce(ctx); err != nil && ctx.Err() == nil {
			n.Log.Warn("the proof log's head is published later", "err", err)
		}
		waiting, cancel := context.WithTimeout(ctx, headEvery)
		_, _ = protocol.News(waiting, n.ledger, cursor, func(c *protocol.Change) bool { // who waited long enough looks too
			return slices.ContainsFunc(c.Writes, func(w protocol.Write) bool { return w.Ref == protocol.LevelRef })
		})
		cancel()
	}
}

// errUnsaid: this county came back from a backup of before its key was handed over. Stations know the next one already, and would take a head
// that does not for somebody else's.
var errUnsaid = errors.New("the county's key is to be handed over again first")

func (n *Node) publishOnce(ctx context.Context) error {
	ref := protocol.HeadRef(n.ledger.Epoch())
	if err := n.recordPauseOnce(ctx); err != nil { // an epoch may have begun while this node leads
		return err
	}
	return n.publishHead(ctx, ref)
}

func (n *Node) publishHead(ctx context.Context, ref protocol.Ref) error {
	var last protocol.PublishedHead
	err := n.ledger.View(ctx, func(r protocol.Reader) (err error) {
		last, _, err = care.Read(r, care.HeadKind, ref.ID)
		return err
	})
	if err != nil && !errors.Is(err, protocol.ErrNotFound) {
		return err
	}
	next, err := n.ledger.HeadSince(ctx, last.Head)
	if err != nil {
		return err
	}
	if own := n.Secrets.Next; n.ledger.Epoch() != 0 && len(own) > len(next.Head.Keys) && !own[len(next.Head.Keys)].From.After(n.Now()) {
		return errUnsaid
	}
	if next.Head.Log == last.Head.Log && next.Head.Size < last.Head.Size+2 && len(next.Head.Keys) == len(last.Head.Keys) { // the publishing is an entry itself
		return nil
	}
	order := protocol.Order{Actor: protocol.Actor{ID: "ledger", Role: "system"}, Action: "ledger.head", Purpose: "operations", Lane: protocol.Administrative}
	_, err = n.ledger.Do(ctx, order, func(tx protocol.Tx) error {
		_, err := care.Write(tx, care.HeadKind, protocol.Draft{Ref: ref, Scopes: []protocol.Scope{protocol.CatalogueScope}}, &next)
		return err
	})
	return err
}

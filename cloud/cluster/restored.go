package cluster

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"time"

	"github.com/go-json-experiment/json"

	"xiangyi/cloud/ledger"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// A county that came back from a backup waits for its stations. Operators see at their door
// for whom, and what nobody has any more; and they say that one will not come.

// piece is the request "return" or "overtake": a station's Changes, passed on to the leader, since a station asks
// any node.
type piece struct {
	Site   protocol.Site
	Packed []byte
}

// onLeader returns enter as any node can call it: a follower makes the request of that name.
func (n *Node) onLeader(request string, enter func(protocol.Site, []byte) error) func(protocol.Site, []byte) error {
	return func(site protocol.Site, packed []byte) error {
		err := enter(site, packed)
		if !errors.Is(err, protocol.ErrNotLeader) {
			return err
		}
		ctx, cancel := context.WithTimeout(context.Background(), pieceTime)
		defer cancel()
		v, err := ask(ctx, n.gate, request, piece{site, packed})
		if err != nil {
			return fmt.Errorf("%w: %w", protocol.ErrNotLeader, err)
		}
		return v.error()
	}
}

func answerPiece(request []byte, enter func(protocol.Site, []byte) error) ([]byte, error) {
	var p piece
	if err := json.Unmarshal(request, &p); err != nil {
		return nil, fmt.Errorf("request of another node: %w", err)
	}
	return json.Marshal(verdictOf(care.Answer{}, enter(p.Site, p.Packed)))
}

const pieceTime = 10 * time.Second

// rollbackNotice is how long the status tells of a return to an older disk image. It may have been handled unattended.
const rollbackNotice = 7 * 24 * time.Hour

// comeback is for the status. waiting is nil unless stations are awaited, and rollback unless there was one of late.
func (n *Node) comeback(ctx context.Context) (waiting, rollback *ledger.Comeback) {
	c, err := n.ledger.Comeback(ctx)
	if err != nil {
		return nil, nil
	}
	if len(c.Awaited) > 0 {
		waiting = &c
	}
	if c.Rollback && n.Now().Sub(c.At) < rollbackNotice {
		rollback = &c
	}
	return waiting, rollback
}

func (n *Node) restored(w http.ResponseWriter, r *http.Request) {
	c, err := n.ledger.Comeback(r.Context())
	if errors.Is(err, protocol.ErrNotFound) {
		http.Error(w, "this county never came back from a backup", http.StatusNotFound)
		return
	}
	raw := []byte(nil)
	if err == nil {
		raw, err = json.Marshal(c)
	}
	if err != nil {
		n.Log.Error("how the return from a backup stands cannot be read", "err", err)
		http.Error(w, "not to be had now: the log says why", http.StatusInternalServerError)
		return
	}
	w.Header().Set("Content-Type", "application/json")
	_, _ = w.Write(raw) // the reader may have gone
}

// giveUp is an operator who says that a station will not come back: what only that one sold may
// then be sold again. It is on record before it is done.
func (n *Node) giveUp(r *http.Request, who protocol.Actor) (any, error) {
	site := protocol.Site(r.FormValue("site"))
	c, err := n.ledger.Comeback(r.Context())
	if err != nil && !errors.Is(err, protocol.ErrNotFound) {
		return nil, err
	}
	if !slices.Contains(c.Awaited, site) {
		return nil, protocol.Refuse("not-awaited", "县里没有在等这个站点")
	}
	order := protocol.Order{Actor: who, Action: "ledger.give-up", Purpose: "operations", Lane: protocol.Administrative}
	if _, err := n.ledger.Note(r.Context(), order, protocol.Done, protocol.Code(site)); err != nil {
		return nil, err
	}
	if _, err := n.ledger.GiveUp(site); err != nil {
		return nil, err
	}
	n.Log.Warn("the county waits no longer for a station", "site", string(site))
	return n.ledger.Comeback(r.Context())
}

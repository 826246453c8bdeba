package station

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"sync"

	"github.com/go-json-experiment/json"

	"xiangyi/edge/stationapi"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/proof"
	"xiangyi/protocol/seal"
)

// heads is this station's eye on the county's proof log: each head that is published
// must carry the county's signature, and continue the one before. The station keeps
// them all, as records; a county that rewrote its past cannot show them again.
type heads struct {
	county seal.PublicKey // the key that this station was given
	mu     sync.Mutex
	keys   proof.Keys // those that it vouched for, with it
	newest proof.Head // zero: none came yet
	lost   uint64     // entries that the county, back from a backup, says it lost
	broken string     // why one does not continue the one before; stays until the program starts anew
}

func (h *heads) state() stationapi.HeadState {
	h.mu.Lock()
	defer h.mu.Unlock()
	return stationapi.HeadState{Size: h.newest.Size, At: h.newest.At, Lost: h.lost, Broken: h.broken}
}

// evidence is uplink.Config.Head. The county knows its own keys.
func (h *heads) evidence() []byte {
	h.mu.Lock()
	newest := h.newest
	h.mu.Unlock()
	if newest.Size == 0 {
		return nil
	}
	newest.Keys = nil
	raw, _ := json.Marshal(newest) // nil is no head
	return raw
}

// take compares a head with the one before. One that follows another than ours proves
// nothing about ours: it came after a time without the line, or by a walk.
func (h *heads) take(p *protocol.PublishedHead) error {
	h.mu.Lock()
	defer h.mu.Unlock()
	keys, err := proof.KeysOf(h.county, p.Head.Keys)
	if err == nil && !keys.Follows(h.keys) { // somebody who copied a key vouches for his own
		err = proof.ErrHandover
	}
	if err == nil {
		err = p.Head.CheckBy(keys)
	}
	lost := uint64(0)
	if err == nil && h.newest.Size > 0 && p.Head.Log != h.newest.Log { // the county came back from a backup
		lost, err = proof.Admits(p.Restored, &h.newest, keys)
	}
	if err == nil && lost == 0 && h.newest.Size > 0 && p.Since == h.newest.Size {
		err = proof.Consistent(p.Since, p.Head.Size, p.Grown, h.newest.Root, p.Head.Root)
	}
	if err == nil && lost == 0 && p.Head.Size < h.newest.Size {
		err = fmt.Errorf("%w: it has %d entries, the one before %d", proof.ErrInconsistent, p.Head.Size, h.newest.Size)
	}
	if err != nil {
		h.broken = err.Error()
		return err
	}
	h.newest, h.lost, h.keys = p.Head, max(h.lost, lost), keys
	return nil
}

// Verify is nil when the county signed a receipt. What day it is there the newest head says, not this station's clock: from the day on which another key took
// over, the one before counts no more.
func (h *heads) Verify(msg, signature []byte) error {
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.newest.Size == 0 {
		return h.county.Verify(msg, signature)
	}
	return h.keys.Verify(h.newest.At, msg, signature)
}

// head gives the newest head that this station keeps: a county that comes back from a backup
// names it.
func (s *Station) head(w http.ResponseWriter, _ *http.Request) {
	s.heads.mu.Lock()
	newest := s.heads.newest
	s.heads.mu.Unlock()
	raw, err := json.Marshal(newest)
	if err != nil || newest.Size == 0 {
		http.Error(w, "this station heard of no head yet", http.StatusNotFound)
		return
	}
	w.Header().Set("Content-Type", "application/json")
	_, _ = w.Write(raw) // the reader may have gone
}

// watchHeads looks at each head that comes.
func (s *Station) watchHeads(ctx context.Context) error {
	return s.watch(ctx, protocol.KindHead, s.lookAtHead)
}

func (s *Station) lookAtHead(ctx context.Context) error {
	var p protocol.PublishedHead
	epoch, err := s.store.Epoch()
	if err != nil {
		return err
	}
	err = s.store.View(ctx, func(r protocol.Reader) (err error) {
		p, _, err = care.Read(r, care.HeadKind, protocol.HeadRef(epoch).ID)
		// A restored county may not have published yet. Its first log's head cannot continue a later one.
		if errors.Is(err, protocol.ErrNotFound) && s.heads.state().Size == 0 {
			p, _, err = care.Read(r, care.HeadKind, protocol.HeadRef(0).ID)
		}
		return err
	})
	if errors.Is(err, protocol.ErrNotFound) {
		return nil
	}
	if err != nil {
		return err
	}
	if err := s.heads.take(&p); err != nil {
		s.Log.Error("the county's proof log does not continue the one that this station knows", "size", p.Head.Size, "err", err)
	}
	return nil
}

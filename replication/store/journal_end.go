package store

import (
	"errors"
	"fmt"
	"strconv"

	"xiangyi/protocol"
)

// A station that goes on under a new incarnation says where the journal of each
// earlier one ends: what the county holds of it may rest on Changes that this disk
// lost, or that are journaled again, and would wait for them for ever.

// The actions of the store's own Changes. The county tells the security officer of the last two.
const (
	actionStarted  protocol.ActionName = "store.started"
	actionEnded    protocol.ActionName = "store.journal-ended"
	actionCopySeen protocol.ActionName = "store.copy-seen"
)

func storeOrder(action protocol.ActionName) protocol.Order {
	return protocol.Order{
		Actor:   protocol.Actor{ID: "store", Role: "system"},
		Action:  action,
		Purpose: "operations",
		Lane:    protocol.Clinical,
	}
}

// sayEnded states it, also on a full disk, where a station must start all the same. A clean start ends only the
// incarnation before it; after a fork or a lost tail any active one may end earlier. It belongs to who may store.
func (d *DB) sayEnded() error {
	action, all := actionStarted, diverged(d.state.Load().alarm)
	if all {
		action = actionEnded
	}
	var said []protocol.Ended
	err := d.core.View(d.now(), protocol.ClockState{}, func(s *Snapshot) (err error) {
		said, err = s.unsaid(d.end.inc, all)
		return err
	})
	for i := 0; err == nil && i < len(said); i++ {
		err = d.say(action, &said[i])
	}
	return err
}

func (d *DB) say(action protocol.ActionName, e *protocol.Ended) error {
	j := &job{live: true, done: make(chan struct{}), work: func(r *round) (protocol.Change, error) {
		return r.run(storeOrder(action), func(tx protocol.Tx) error {
			value, err := protocol.Encode(e)
			if err != nil {
				return err
			}
			_, err = tx.Put(protocol.Draft{Ref: endedRef(e, d.end.inc), Value: value, Scopes: []protocol.Scope{protocol.SiteScope(d.opts.Site)}})
			return err
		})
	}}
	d.round(j)
	if j.err != nil {
		return fmt.Errorf("say where a journal ended: %w", j.err)
	}
	return nil
}

func endedRef(e *protocol.Ended, now protocol.Incarnation) protocol.Ref {
	id := string(e.Site) + "." + e.Incarnation + "." + strconv.FormatUint(uint64(now), 36)
	return protocol.Ref{Kind: protocol.KindEnded, ID: protocol.ID(id)}
}

// unsaid lists the earlier incarnations of which the present one did not speak yet: all active ones, or the last.
func (s *Snapshot) unsaid(now protocol.Incarnation, all bool) (out []protocol.Ended, err error) {
	if _, known := s.Kind(protocol.KindEnded); !known {
		return nil, nil
	}
	incs, err := s.active()
	if err != nil {
		return nil, err
	}
	if !all {
		incs = incs[max(0, len(incs)-2):]
	}
	for _, inc := range incs {
		if inc == now {
			continue
		}
		e := protocol.Ended{Site: s.Site(), Incarnation: strconv.FormatUint(uint64(inc), 36)}
		if _, err := s.Get(endedRef(&e, now)); err == nil {
			continue
		} else if !errors.Is(err, protocol.ErrNotFound) {
			return nil, err
		}
		for lane := range protocol.Lane(protocol.Lanes) {
			var err2 error
			e.Tails[lane], _, err = s.Tail(s.Site(), inc, lane)
			if e.Now[lane], _, err2 = s.Tail(s.Site(), now, lane); errors.Join(err, err2) != nil {
				return nil, errors.Join(err, err2)
			}
		}
		out = append(out, e)
	}
	return out, nil
}

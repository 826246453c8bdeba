package replication

import (
	"context"
	"errors"
	"io"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/seal"
	"xiangyi/replication/store"
)

// Answering is a node of the county as stations ask it.
type Answering struct {
	Look   func(context.Context, func(*store.Snapshot) error) error
	Mend   func(site protocol.Site, offer []byte) error // ErrNotLeader: another node may take it
	Return func(site protocol.Site, offer []byte) error // the same; nil: this county never came back from a backup
	// Overtake applies Changes ahead of their journal; ErrNotLeader: the site asks again.
	Overtake func(site protocol.Site, offer []byte) error
	// Disown closes a journal before its site is told how much of it is here, as this node sees it;
	// ErrNotLeader: the site asks again.
	Disown func(site protocol.Site, inc protocol.Incarnation) error
	Ledger Ledger
	Keys   seal.Keyring
	Rand   io.Reader
	Now    func() time.Time

	box uint32 // whose question it is: Hear
}

// Serve answers a pull as the records are now.
func (n *Answering) Serve(ctx context.Context, p Pull) (a Answer, err error) {
	err = n.Look(ctx, func(s *store.Snapshot) (err error) {
		a, err = Serve(s, n.Ledger, p)
		return err
	})
	return a, err
}

// Pack makes what travels of an answer.
func (n *Answering) Pack(site protocol.Site, a *Answer) ([]byte, error) {
	return PackAnswer(n.Keys, n.Rand, site, n.day(), a)
}

// Compare answers a station whose digest differs from the county's, or that asks
// how far a journal is its own. What it offers goes into the log like a frame. The
// connection says who asks, not the message.
func (n *Answering) Compare(ctx context.Context, site protocol.Site, request []byte) ([]byte, error) {
	q, err := DecodeCompare(request)
	if err != nil {
		return nil, err
	}
	q.Site = site
	var a Compared
	switch {
	case q.What == AskOffer:
		err = n.Mend(site, q.Offer)
	case q.What == AskReturn && n.Return != nil:
		err = n.Return(site, q.Offer)
	case q.What == AskOvertake && n.Overtake != nil:
		err = n.Overtake(site, q.Offer)
	default:
		if q.What == AskLeaves {
			err = n.Disown(site, q.Incarnation)
		}
		if err != nil {
			break
		}
		err = n.Look(ctx, func(s *store.Snapshot) (err error) {
			if q.What == AskLanes {
				a, err = n.Ledger.marks(s, q.Offer)
			} else {
				a, err = ServeCompare(s, q)
			}
			return err
		})
	}
	if errors.Is(err, protocol.ErrNotLeader) {
		a.Status, err = CompareOther, nil
	}
	if err != nil {
		return nil, err
	}
	return a.Answer(n.Keys, n.Rand, site, n.day())
}

// AtOnce answers either without waiting for news; news says whether there was some.
func (n Answering) AtOnce(ctx context.Context, site protocol.Site, request []byte) (answer []byte, news bool, err error) {
	n, request, err = n.Hear(request)
	if err != nil {
		return nil, false, err
	}
	if IsCompare(request) {
		answer, err = n.Compare(ctx, site, request)
		return answer, true, err
	}
	p, err := DecodePull(request)
	if err != nil {
		return nil, false, err
	}
	p.Site = site
	a, err := n.Serve(ctx, p)
	if err != nil {
		return nil, false, err
	}
	answer, err = n.Pack(site, &a)
	return answer, a.More || a.Anew != 0 || a.Position > p.Position, err
}

func (n *Answering) day() uint32 { return lineDay(n.box, n.Now()) }

package cluster

import (
	"context"
	"errors"
	"time"

	"xiangyi/cloud/ledger"
	"xiangyi/protocol"
	"xiangyi/replication"
)

const (
	// newsTime is how long a pull waits for news before it is answered with
	// nothing new.
	newsTime = 25 * time.Second
	// levelTime is how long a station may be behind in position alone.
	levelTime = 2 * time.Second
	// levelSpacing lengthens that where many pulls wait. An answer without news still costs both ends a
	// message, so a node gives about one in this time.
	levelSpacing = 200 * time.Millisecond
	// breath bounds how often one waiting pull looks again in a busy county.
	breath = 100 * time.Millisecond
)

// pull answers a station: at once when there is something new in its scopes,
// else when there is, or when newsTime is over.
func (n *Node) pull(ctx context.Context, site protocol.Site, request []byte) ([]byte, error) {
	answering, request, err := n.answering().Hear(request)
	if err != nil {
		return nil, err
	}
	if replication.IsCompare(request) {
		return answering.Compare(ctx, site, request)
	}
	p, err := replication.DecodePull(request)
	if err != nil {
		return nil, err
	}
	p.Site = site // the connection says who asks, not the message
	n.board.hear(machineID{Name: string(site)}, p.Health, n.Now())
	n.hearClock(&p)
	n.reportLoss(ctx, ledger.LossReportOf(&p))
	p.Budget = min(max(p.Budget, minBudget), maxBudget)
	began, lag := n.Now(), allowedLag(int(n.pulls.Add(1)))
	defer n.pulls.Add(-1)
	waiting, cancel := context.WithTimeout(ctx, newsTime)
	defer cancel()
	for {
		seen := n.ledger.Last()
		a, err := answering.Serve(ctx, p)
		if err != nil {
			return nil, err
		}
		// News is also that a station which walked has come to where digests mean something.
		news := a.More || a.Anew != 0 || len(a.Changes) > 0 || len(a.Walks) > 0 || p.AsOf > 0 && p.Position < p.AsOf && a.Position >= p.AsOf
		// That the ledger went on without the station is news too, but patient. So is a node that stays behind the
		// station: the county may have gone back.
		apart := a.Position > p.Position || a.AsOf < p.Position
		if a.AsOf < p.Position {
			lag = levelTime
		}
		stale := apart && n.Now().Sub(began) >= lag
		now := n.timeFor(&p)
		if news || stale || waiting.Err() != nil || p.WantsTime && !now.IsZero() {
			a.SetTime(now)
			return answering.Pack(site, &a)
		}
		looking, stop := waiting, context.CancelFunc(func() {})
		if apart {
			looking, stop = context.WithTimeout(waiting, levelTime)
		}
		_, err = n.ledger.Next(looking, seen, 1, nil)
		stop()
		if err != nil && ctx.Err() != nil {
			return nil, ctx.Err()
		}
		protocol.Pause(waiting, breath)
		if onlyFeed := len(p.Walks) == 0 && !p.WantsTime && p.Position >= p.AsOf && a.AsOf >= p.Position; onlyFeed {
			skipping, stop := context.WithTimeout(waiting, lag-n.Now().Sub(began))
			awaitConcern(skipping, n.ledger, &p, &a)
			stop()
		}
	}
}

// allowedLag is how long a station may be behind in position alone, while so many pulls wait at this node.
func allowedLag(pulls int) time.Duration {
	return min(max(levelTime, time.Duration(pulls)*levelSpacing), newsTime)
}

// awaitConcern returns when the feed behind an empty answer has a Change for the station, or fails. In a busy county
// nearly all Changes are other stations', and serving the pull again for them would open a snapshot
// ten times a second.
func awaitConcern(ctx context.Context, feed protocol.Feed, p *replication.Pull, empty *replication.Answer) {
	const batch = 256
	for after := empty.Position; ctx.Err() == nil; {
		items, err := feed.Next(ctx, after, batch, nil)
		if err != nil {
			return
		}
		for i := range items {
			if p.Concerns(&items[i].Change, empty.Scopes) {
				return
			}
			after = items[i].Cursor
		}
		if len(items) < batch {
			protocol.Pause(ctx, breath)
		}
	}
}

// View reads the county's records as this node has them.
func (n *Node) View(ctx context.Context, look func(protocol.Reader) error) error {
	return n.ledger.View(ctx, look)
}

func (n *Node) answering() *replication.Answering {
	return &replication.Answering{
		Look:     n.ledger.Snapshot,
		Mend:     n.mend,
		Return:   n.onLeader("return", n.ledger.Return),
		Overtake: n.onLeader("overtake", n.ledger.Overtake),
		Disown:   n.disown,
		Ledger:   ledger.Sites,
		Keys:     n.keys,
		Rand:     n.Rand,
		Now:      n.Now,
	}
}

// journal is the request "disown": a site closes one of its own.
type journal struct {
	Site        protocol.Site
	Incarnation protocol.Incarnation
}

// disown has the leader close a journal. The station asks again until this node has heard of it:
// what is told here would be too old.
func (n *Node) disown(site protocol.Site, inc protocol.Incarnation) error {
	err := n.ledger.Disown(site, inc)
	if !errors.Is(err, protocol.ErrNotLeader) {
		return err
	}
	ctx, cancel := context.WithTimeout(context.Background(), pieceTime)
	defer cancel()
	if _, failed := ask(ctx, n.gate, "disown", journal{site, inc}); failed != nil {
		n.Log.Debug("the leader was not asked to close a journal", "err", failed)
	}
	return err
}

const (
	minBudget = 4 << 10
	maxBudget = 512 << 10
)

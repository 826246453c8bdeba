package cluster

import (
	"context"
	"errors"
	"path/filepath"
	"sync"
	"sync/atomic"
	"time"

	"xiangyi/cloud/connect/regulator"
	"xiangyi/cloud/gateway/outlet"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/oversight/subscribers"
	"xiangyi/protocol/enrol"
	"xiangyi/protocol/seal"
)

// Outlet says where outside systems hear that something changed; without Listen none do.
type Outlet struct {
	Listen string   // address for subscribers, on this node
	Routes string   // address for the other nodes' outlets
	Peers  []string // theirs
}

// audience is who may listen, as the ledger says. It implements outlet.Subscribers.
type audience struct {
	now atomic.Pointer[[]subscribers.Subscriber]
}

func (a *audience) all() []subscribers.Subscriber {
	if now := a.now.Load(); now != nil {
		return *now
	}
	return nil
}

// Subscriber implements outlet.Subscribers.
func (a *audience) Subscriber(key enrol.Box) string {
	for _, s := range a.all() {
		if s.Key == key.String() {
			return s.Name
		}
	}
	return ""
}

// openForSubscribers opens the change feed and the data API. Either works without the other.
func (n *Node) openForSubscribers() error {
	if err := n.openOutlet(); err != nil {
		return err
	}
	return n.openDataAPI()
}

func (n *Node) openOutlet() (err error) {
	if n.Outlet.Listen == "" {
		return nil
	}
	n.outlet, err = outlet.Open(outlet.Config{Node: n.Node(), Dir: filepath.Join(n.Dir, "outlet"), Listen: n.Outlet.Listen, Routes: n.Outlet.Routes, Peers: n.Outlet.Peers,
		TLS: n.TLS, PeerTLS: nodesOnly(n.TLS), Admit: &n.audience, Rand: n.Rand, Log: n.Log})
	return err
}

func (n *Node) openDataAPI() (err error) {
	if n.DataAPI == "" {
		return nil
	}
	n.regulator, err = regulator.Open(regulator.Config{
		Listen: n.DataAPI, TLS: n.TLS, Who: n.audience.Subscriber, Engine: n.engine, Log: n.Log, Dir: n.Dir, Unsynced: n.unsynced,
	})
	return err
}

// watchAudience learns who may listen, and ends the connections of who may not any more. Their place in the stream
// stays, so that they go on from there when their contract is renewed.
func (n *Node) watchAudience(ctx context.Context) error {
	for ctx.Err() == nil {
		cursor := n.ledger.Last()
		all, err := n.hearers(ctx)
		if err != nil {
			protocol.Pause(ctx, time.Second) // a new node does not know their index yet
			continue
		}
		n.audience.now.Store(&all)
		if n.outlet != nil {
			n.outlet.Recheck()
		}
		soon, cancel := context.WithTimeout(ctx, time.Minute) // contracts end at midnight, when nobody writes anything
		if _, err = protocol.News(soon, n.ledger, cursor, aboutSubscribers); err != nil && soon.Err() == nil {
			protocol.Pause(ctx, time.Second)
		}
		cancel()
	}
	return ctx.Err()
}

// hearers lists the subscribers who may listen now.
func (n *Node) hearers(ctx context.Context) (out []subscribers.Subscriber, err error) {
	err = n.ledger.View(ctx, func(r protocol.Reader) error {
		all, err := subscribers.All(r)
		for i := 0; i < len(all) && err == nil; i++ {
			var hears bool
			if hears, err = all[i].Hears(r); hears {
				out = append(out, all[i])
			}
		}
		return err
	})
	return out, err
}

func aboutSubscribers(c *protocol.Change) bool {
	kind := c.About().Kind
	return kind == subscribers.KindSubscriber || kind == care.KindUse
}

// tellOutsiders feeds the stream while this node leads.
func (n *Node) tellOutsiders(ctx context.Context) {
	key := seal.Derive(n.Secrets.Site[:], "xiangyi outlet")
	tokens := seal.NewTokens(key[:])
	for ctx.Err() == nil {
		if err := n.tellNow(ctx, tokens); err != nil && ctx.Err() == nil {
			n.Log.Info("outside subscribers are told later", "err", err)
			protocol.Pause(ctx, time.Second)
		}
	}
}

// tellNow tells until it fails, or somebody else is to be told.
func (n *Node) tellNow(ctx context.Context, tokens *seal.Tokens) error {
	var work sync.WaitGroup
	defer work.Wait()
	round, end := context.WithCancel(ctx)
	defer end()
	cursor := n.ledger.Last()
	var all []subscribers.Subscriber
	if err := n.ledger.View(ctx, func(r protocol.Reader) (err error) { all, err = subscribers.All(r); return err }); err != nil {
		return err
	}
	if err := n.outlet.Begin(round); err != nil {
		return err
	}
	for _, s := range all {
		keep := n.outlet.Serve
		if s.Key == "" {
			keep = n.outlet.Drop
		}
		if err := keep(round, s.Name); err != nil {
			return err
		}
	}
	work.Go(func() {
		defer end()
		_, _ = protocol.News(round, n.ledger, cursor, aboutSubscribers) // either way it begins again
	})
	err := n.outlet.Feed(round, n.ledger, tokens)
	if errors.Is(err, context.Canceled) {
		return nil
	}
	return err
}

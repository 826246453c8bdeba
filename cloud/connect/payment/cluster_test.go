package payment

import (
	"context"
	"crypto/rand"
	"fmt"
	"path/filepath"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/hashicorp/raft"

	"xiangyi/cloud/connect/payment/nhsa"
	"xiangyi/cloud/connect/payment/provider"
	"xiangyi/cloud/ledger"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/seal"
)

// cluster is three raft nodes on disk, under a clock that the test moves.
type cluster struct {
	t         *testing.T
	options   ledger.Options
	providers []provider.Provider
	national  *nhsa.Client
	clock     atomic.Int64
	nodes     [3]*node
}

type node struct {
	*ledger.Ledger
	connector *Connector
	wire      *raft.InmemTransport
	ctx       context.Context
	cancel    context.CancelFunc
	work      sync.WaitGroup
	reacts    sync.Once
}

func (c *cluster) now() time.Time          { return time.Unix(0, c.clock.Load()) }
func (c *cluster) advance(d time.Duration) { c.clock.Add(int64(d)) }

func (c *cluster) open() {
	key, err := seal.NewPrivateKey(rand.Reader)
	must(c.t, err)
	c.clock.Store(time.Date(2030, 1, 7, 8, 0, 0, 0, care.Zone).UnixNano())
	c.options = ledger.Options{
		Dir: c.t.TempDir(), Keys: seal.Derived(seal.Secrets{County: [32]byte{1}, Site: [32]byte{2}, Key: key}),
		Kinds: care.Kinds(testRoster()), Rand: rand.Reader, Now: c.now, Log: quiet, Small: true,
		Timeouts: ledger.Timeouts{Heartbeat: 400 * time.Millisecond},
	}
	for i := range c.nodes {
		c.options.Peers = append(c.options.Peers, ledger.Peer{ID: fmt.Sprint("n", i), Addr: fmt.Sprint("n", i)})
	}
	for i := range c.nodes {
		c.start(i)
		c.t.Cleanup(func() { c.stop(c.nodes[i]) })
	}
}

func (c *cluster) start(i int) {
	n, o := &node{}, c.options
	_, n.wire = raft.NewInmemTransport(raft.ServerAddress(o.Peers[i].Addr))
	o.Node, o.Dir, o.Transport = o.Peers[i].ID, filepath.Join(o.Dir, o.Peers[i].ID), n.wire
	var err error
	n.Ledger, err = ledger.Open(o)
	must(c.t, err)
	engine, err := care.NewEngine(n.Ledger, care.InCounty, nil, testRoster())
	must(c.t, err)
	n.connector = New(Config{
		Providers: c.providers, National: c.national, Engine: engine, Store: n.Ledger, Roster: testRoster(), Now: c.now, Log: quiet,
	})
	n.ctx, n.cancel = context.WithCancel(context.Background())
	c.nodes[i] = n
	for _, other := range c.nodes {
		if other != nil && other != n {
			n.wire.Connect(other.wire.LocalAddr(), other.wire)
			other.wire.Connect(n.wire.LocalAddr(), n.wire)
		}
	}
	n.work.Go(func() { _ = n.Run(n.ctx) }) // ends with the context
}

// crash cuts a node off and ends its work, whatever it was doing.
func (c *cluster) crash(n *node) {
	n.wire.DisconnectAll()
	for _, other := range c.nodes {
		other.wire.Disconnect(n.wire.LocalAddr())
	}
	n.cancel()
}

func (c *cluster) stop(n *node) {
	c.crash(n)
	n.work.Wait()
	must(c.t, n.Close())
}

// leader waits for one, and then restarts the nodes that crashed.
func (c *cluster) leader() (leader *node) {
	for deadline := time.Now().Add(time.Minute); leader == nil; time.Sleep(5 * time.Millisecond) {
		for _, n := range c.nodes {
			if n.ctx.Err() == nil && n.IsLeader() {
				leader = n
			}
		}
		if time.Now().After(deadline) {
			c.t.Fatal("no leader")
		}
	}
	for i, n := range c.nodes {
		if n.ctx.Err() != nil {
			c.stop(n)
			c.start(i)
		}
	}
	leader.reacts.Do(func() { leader.work.Go(leader.react) })
	return leader
}

func (n *node) react() {
	pause := func(ctx context.Context, _ int) error { return protocol.Pause(ctx, 50*time.Millisecond) }
	reactor := care.Reactor{
		Engine: n.connector.config.Engine, Store: n.Ledger, Place: care.InCounty, Name: "county.reactions",
		Reactions: care.Reactions(testRoster(), care.InCounty), Pause: pause, Log: quiet,
	}
	for pause(n.ctx, 0) == nil {
		_ = reactor.Run(n.ctx) // begins again from its cursor
	}
}

// each runs idempotent work for all items at the leader, again if the leader changes meanwhile.
func each[T any](c *cluster, items []T, work func(*node, T) error) {
	c.t.Helper()
	for try := 0; ; try++ {
		leader := c.leader()
		var next atomic.Int64
		var failed atomic.Pointer[error]
		var workers sync.WaitGroup
		for range 32 {
			workers.Go(func() {
				for i := next.Add(1); i <= int64(len(items)); i = next.Add(1) {
					if err := work(leader, items[i-1]); err != nil {
						failed.Store(&err)
					}
				}
			})
		}
		if workers.Wait(); failed.Load() == nil {
			return
		}
		if try == 5 {
			c.t.Fatal(*failed.Load())
		}
	}
}

func (n *node) seed(at protocol.Ref, subject care.ID, record any) error {
	order := protocol.Order{Actor: care.Machine("setup"), Action: "test.seed", Purpose: care.ForOperations}
	_, err := n.Do(n.ctx, order, func(tx protocol.Tx) error {
		_, err := care.Write(tx, care.As[any](at.Kind), protocol.Draft{Ref: at, Subject: subject}, &record)
		return err
	})
	return err
}

// act runs an action under a key that its input determines.
func (n *node) act(who care.Actor, name protocol.ActionName, in any) error {
	raw, err := protocol.Encode(in)
	if err == nil {
		key := care.PaperCode(seal.Sum([]byte(name), raw))
		_, err = n.connector.config.Engine.Do(n.ctx, care.Request{Actor: who, Name: name, Input: raw, Key: key})
	}
	return err
}

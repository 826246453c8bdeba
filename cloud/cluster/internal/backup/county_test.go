package backup

import (
	"context"
	"crypto/rand"
	"log/slog"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/hashicorp/raft"

	"xiangyi/cloud/archive"
	"xiangyi/cloud/ledger"
	"xiangyi/protocol"
	"xiangyi/protocol/seal"
)

// county is a real ledger of one node, and a clock that skips days.
type county struct {
	*testing.T
	days   atomic.Int64
	dir    string
	trust  ledger.Trust
	place  archive.Folder
	ledger *ledger.Ledger
}

func newCounty(t *testing.T, adjust ...func(*ledger.Options)) *county {
	t.Parallel()
	c := &county{T: t, dir: t.TempDir(), place: archive.Folder(t.TempDir())}
	key, err := seal.NewPrivateKey(rand.Reader)
	c.must(err)
	keys := seal.Derived(seal.Secrets{County: [32]byte{1}, Site: [32]byte{2}, Key: key})
	c.trust = ledger.Trust{Keys: keys, County: key.Public(), Rand: rand.Reader}
	_, wire := raft.NewInmemTransport("n1")
	o := ledger.Options{
		Node:      "n1",
		Dir:       c.dir,
		Peers:     []ledger.Peer{{ID: "n1", Addr: "n1"}},
		Transport: wire,
		Keys:      keys,
		Kinds:     []protocol.KindSpec{{Kind: "noise", Class: protocol.ClassPublic, Retention: protocol.RetainOperational}},
		Rand:      rand.Reader,
		Now:       c.now,
		Log:       slog.New(slog.DiscardHandler),
		Small:     true,
		Timeouts:  ledger.Timeouts{Heartbeat: 50 * time.Millisecond},
	}
	for _, f := range adjust {
		f(&o)
	}
	c.ledger, err = ledger.Open(o)
	c.must(err)
	var running sync.WaitGroup
	running.Go(func() { _ = c.ledger.Run(t.Context()) })
	t.Cleanup(func() { running.Wait(); c.must(c.ledger.Close()) })
	c.until("a leader", c.ledger.IsLeader)
	return c
}

func (c *county) must(err error) {
	c.Helper()
	if err != nil {
		c.Fatal(err)
	}
}

func (c *county) now() time.Time { return time.Now().AddDate(0, 0, int(c.days.Load())) }

func (c *county) until(what string, done func() bool) {
	c.Helper()
	for end := time.Now().Add(30 * time.Second); !done(); time.Sleep(5 * time.Millisecond) {
		if time.Now().After(end) {
			c.Fatal("timed out: ", what)
		}
	}
}

func (c *county) write() {
	_, err := c.ledger.Note(c.Context(), protocol.Order{Action: "test.note"}, protocol.Seen, "")
	c.must(err)
}

func (c *county) AwaitAcknowledged(ctx context.Context, _ time.Duration) error {
	return c.ledger.Fresh(ctx)
}

func (c *county) HasRoom(int64) (bool, error) { return true, nil }

func (c *county) manager(to archive.Place) *Manager {
	return Open(Config{
		To:     to,
		Every:  24 * time.Hour,
		Since:  time.Minute,
		Keep:   1,
		Dir:    c.dir,
		Ledger: c.ledger,
		Node:   c,
		Now:    c.now,
		Log:    slog.New(slog.DiscardHandler),
	})
}

// expectRestorable restores the newest proven chain, and expects all of the ledger in it.
func (c *county) expectRestorable() {
	c.Helper()
	chain, _, err := ledger.NewestProven(c.Context(), c.place)
	c.must(err)
	_, size, err := ledger.ProveChain(c.Context(), c.place, chain, c.TempDir(), c.trust, nil)
	c.must(err)
	if head, _ := c.ledger.Head(c.Context()); size != head.Size {
		c.Fatalf("the proven chain holds %d of %d entries", size, head.Size)
	}
}

package ledger

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"time"

	"github.com/hashicorp/raft"

	"xiangyi/protocol"
	"xiangyi/protocol/seal"
	"xiangyi/replication/scrub"
	"xiangyi/replication/store"
)

// Options opens one node of a county. Node, Dir, Peers, Keys, Rand and Now are
// required, and Bind unless Transport is given.
type Options struct {
	Node  string            // this node's name, one of Peers
	Dir   string            // this node's own directory
	Bind  string            // where to listen for the other nodes, "host:port"
	Peers []Peer            // the nodes that the county begins with, this one included; afterwards the group itself says who belongs
	Via   map[string]string // by name, where this node reaches another if not at the address that the group knows

	// TLS holds this node's certificate and the authority of all nodes'. A
	// certificate must carry its node's name as a DNS name. Nil is plain TCP,
	// for tests on one machine only.
	TLS *tls.Config

	Keys  seal.Keyring // the county's keys, the same at every node
	Kinds []protocol.KindSpec
	Rand  io.Reader
	Now   func() time.Time
	Clock func() protocol.ClockState // nil: never suspect

	// Outvoted reports whether a majority of the nodes shows another time than this one, which then leads only if no
	// other can (leader_clock.go). Nil: never.
	Outvoted func() bool

	// TestRestore runs the function TestRestore elsewhere, such as in a child process. Nil: in this process.
	TestRestore func(ctx context.Context, backup io.Reader, dir string) error

	Timeouts  Timeouts
	Checks    scrub.Budget   // of the background checks, a day
	Log       *slog.Logger   // nil: slog.Default
	Small     bool           // a machine with little memory: a desk, a test
	Rejoin    bool           // this node lost its disk: see DESIGN.md, "Membership"
	Transport raft.Transport // tests hand in their own network
	Release   Release        // simulations play a program of another release; zero is this one

	keepClear bool              // tests look into files that an old release made
	step      func(name string) // tests look at the disk between two steps
	segment   int               // tests make the log's files small; 0 is the usual
}

// Release is what a program knows that the one before it did not. Zero fields are this program's.
type Release struct {
	Level      int    // the newest of the ledger's
	Dictionary uint32 // the newest of the line's
}

// Peer is one node of the county.
type Peer struct {
	ID   string // name, as in its certificate
	Addr string // where the other nodes reach it, "host:port"
}

// Timeouts of the group. Zero fields take the defaults.
type Timeouts struct {
	Heartbeat time.Duration // silence after which a follower stands for election, times one to two
	Lease     time.Duration // silence after which a leader steps down; at most Heartbeat
	Commit    time.Duration // how long an idle leader waits before it tells followers what is committed
	IO        time.Duration // one exchange with a peer
	Apply     time.Duration // how long a command may wait to enter the log

	// TrailingLogs is how many entries are kept behind the newest. With the default, those of the last week are kept
	// too, and it is small so that age alone decides when erased records leave the log. Backups and dumps keep what
	// they need in any case (log_retention.go).
	TrailingLogs      uint64
	SnapshotInterval  time.Duration // how often the log is looked at for trimming
	SnapshotThreshold uint64        // entries that make trimming worth it
}

// DefaultTimeouts elect a new leader about 1 to 1.5 s after one dies, and do
// not take a 300 ms stall of a shared disk for a death. Heartbeats pass the
// main loop (see internal/raftadapter), so they can wait behind a log fsync.
var DefaultTimeouts = Timeouts{
	Heartbeat:         800 * time.Millisecond,
	Lease:             800 * time.Millisecond,
	Commit:            20 * time.Millisecond,
	IO:                5 * time.Second,
	Apply:             5 * time.Second,
	TrailingLogs:      64,
	SnapshotInterval:  store.ScaledInterval(2 * time.Minute),
	SnapshotThreshold: 1,
}

func (t Timeouts) orDefaults() Timeouts {
	d := DefaultTimeouts
	t.Heartbeat = first(t.Heartbeat, d.Heartbeat)
	t.Lease = min(first(t.Lease, d.Lease), t.Heartbeat)
	t.Commit = first(t.Commit, d.Commit)
	t.IO = first(t.IO, d.IO)
	t.Apply = first(t.Apply, d.Apply)
	t.TrailingLogs = first(t.TrailingLogs, d.TrailingLogs)
	t.SnapshotInterval = first(t.SnapshotInterval, d.SnapshotInterval)
	t.SnapshotThreshold = first(t.SnapshotThreshold, d.SnapshotThreshold)
	return t
}

func first[T comparable](v, fallback T) T {
	var zero T
	if v == zero {
		return fallback
	}
	return v
}

func (o *Options) check() error {
	var own bool
	seen := map[string]bool{}
	for _, p := range o.Peers {
		if p.ID == "" || p.Addr == "" || seen[p.ID] {
			return fmt.Errorf("ledger: peer %q: names must be given once, with an address", p.ID)
		}
		seen[p.ID] = true
		own = own || p.ID == o.Node
	}
	switch {
	case !own:
		return fmt.Errorf("ledger: node %q is not among its peers", o.Node)
	case o.Dir == "":
		return errors.New("ledger: no directory")
	case o.Keys == nil || o.Rand == nil || o.Now == nil:
		return errors.New("ledger: keys, random reader and clock must be handed in")
	case o.Transport == nil && o.Bind == "":
		return errors.New("ledger: no address to listen on")
	}
	return nil
}

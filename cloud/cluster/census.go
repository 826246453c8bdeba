package cluster

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care/service/operations/nodes"
	"xiangyi/protocol/host/ops"
	"xiangyi/protocol/seal"
	"xiangyi/replication/store"
)

// A census compares the nodes' states. Each follower tells the leader, every few
// seconds, what its state is after its newest command. A node that differs from a
// majority stops itself, and says so: it may have shown and given out what is not so,
// and it must not lead.

// ErrDiverged ends a node whose records are not those of a majority.
var ErrDiverged = errors.New("this node's records are not those of a majority: keep its directory for whoever looks into it, and let the node rejoin with an empty one")

const (
	censusTime  = 2 * time.Second
	censusStale = 15 * censusTime // a report that is older says nothing of now
)

// report is what a node tells the leader.
type report struct {
	Node    string
	Command uint64
	Hash    seal.Digest

	Raft, Routes, Stations string // where it is reached
	Moved                  bool   `json:",omitempty"` // the membership is to have Raft
	Program                string
	Level                  int               // of the ledger, the newest that its program knows
	Belongs                bool              // it knows a group
	Learning               bool              // it does not vote yet, whatever the group says
	Whole                  bool              // it has every photo that it knows of
	Storage                store.HealthState `json:",omitempty"`
	Secrets                []seal.Mark       // in its file, newest first
	Needs                  []uint32          // of these, those without which its records cannot be read
	Signs                  []string          // marks of the keys in its file with which the county signs, oldest first
}

// finding is the leader's answer.
type finding string

const (
	findingSame    finding = "same"
	findingUnknown finding = "unknown" // the leader cannot compare at that command
	findingDiffers finding = "differs" // and no majority is known
	findingOdd     finding = "odd"     // from a majority
	findingGone    finding = "gone"    // the node was removed
)

// census is what the leader knows of the others.
type census struct {
	mu      sync.Mutex
	agrees  map[string]time.Time
	differs map[string]time.Time
}

func newCensus() *census {
	return &census{agrees: map[string]time.Time{}, differs: map[string]time.Time{}}
}

// take compares a report with the leader's own state at that command. An error means
// that it is the leader who is odd. The county has so many nodes, the leader among them.
func (c *census) take(r report, own seal.Digest, known bool, nodes int, now time.Time) (finding, error) {
	if !known {
		return findingUnknown, nil
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if own == r.Hash {
		c.agrees[r.Node] = now
		delete(c.differs, r.Node)
		return findingSame, nil
	}
	c.differs[r.Node] = now
	delete(c.agrees, r.Node)
	fresh := func(all map[string]time.Time) (n int) {
		for _, at := range all {
			if now.Sub(at) < censusStale {
				n++
			}
		}
		return n
	}
	switch majority := nodes/2 + 1; {
	case 1+fresh(c.agrees) >= majority:
		return findingOdd, nil
	case fresh(c.differs) >= majority:
		return findingDiffers, fmt.Errorf("%w (at command %d)", ErrDiverged, r.Command)
	}
	return findingDiffers, nil
}

// told answers a follower, on the leader.
func (n *Node) told(request []byte) ([]byte, error) {
	var r report
	if err := json.Unmarshal(request, &r); err != nil {
		return nil, fmt.Errorf("report of another node: %w", err)
	}
	newest, _ := n.ledger.State()
	n.hearsay.take(r, newest, n.Now())
	if gone, err := n.isGone(&r); gone || err != nil {
		return answerOf(findingGone, err)
	}
	if r.Command == 0 { // it holds nothing yet
		return answerOf(findingUnknown, nil)
	}
	own, known := n.ledger.StateAt(r.Command)
	f, err := n.census.take(r, own, known, len(n.ledger.Members()), n.Now())
	if f == findingSame {
		n.agreed.Store(true)
	}
	if f == findingDiffers || f == findingOdd {
		n.Log.Error("a node holds other records", "node", r.Node, "command", r.Command, "finding", string(f))
	}
	if err != nil {
		select {
		case n.odd <- err:
		default: // it was told already
		}
	}
	return answerOf(f, nil)
}

func answerOf(f finding, err error) ([]byte, error) {
	if err != nil {
		return nil, err
	}
	return json.Marshal(f)
}

// isGone reports whether a node still believes in a group that has dismissed it.
func (n *Node) isGone(r *report) (gone bool, err error) {
	if !r.Belongs {
		return false, nil
	}
	err = n.ledger.View(context.Background(), func(look protocol.Reader) error {
		all, err := nodes.All(look)
		gone = slices.ContainsFunc(all, func(o nodes.Node) bool { return string(o.Name) == r.Node && o.State == nodes.Gone })
		return err
	})
	return gone, err
}

// report is what this node says of itself.
func (n *Node) report() report {
	r := report{Node: n.Node(), Routes: n.Routes, Stations: n.Announce, Program: ops.Program(), Level: protocol.SupportedLevel(),
		Belongs: len(n.ledger.Members()) > 0, Learning: n.ledger.Learning(), Whole: n.carry.whole(), Secrets: n.keys.Marks(), Signs: marksOf(n.keys.Signs())}
	r.Needs, _ = n.ledger.Needs() // none: it closes
	r.Storage = n.ledger.Health().State
	r.Moved = n.ledger.Moves()[r.Node] != ""
	r.Command, r.Hash = n.ledger.State()
	for _, p := range n.Peers {
		if p.ID == r.Node {
			r.Raft, r.Routes = p.Raft, p.Routes
		}
	}
	return r
}

// compare tells the leader this node's state from time to time, and ends when this
// node must stop.
func (n *Node) compare(ctx context.Context) error {
	for {
		select {
		case <-ctx.Done():
			return ctx.Err()
		case err := <-n.odd:
			return err
		case <-time.After(protocol.UntilTick(censusTime)):
		}
		if n.ledger.IsLeader() {
			continue
		}
		r := n.report()
		raw, err := json.Marshal(r)
		if err != nil {
			return err
		}
		asking, cancel := context.WithTimeout(ctx, censusTime)
		answer, err := n.gate.Ask(asking, "state", raw)
		cancel()
		var f finding
		if err != nil || json.Unmarshal(answer, &f) != nil {
			continue // there is no leader now, or not one of this version
		}
		switch f {
		case findingSame:
			n.agreed.Store(!r.Learning)
		case findingOdd:
			return fmt.Errorf("%w (at command %d)", ErrDiverged, r.Command)
		case findingGone:
			n.ledger.Leave() // which ends all
		}
	}
}

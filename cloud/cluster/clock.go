package cluster

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"sync"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/host/ops"
	"xiangyi/protocol/host/timefile"
	"xiangyi/protocol/sitetime"
	"xiangyi/replication"
)

// clockPoll is how often peers are asked, and how long their answer may take.
const clockPoll = time.Second

// openClock replaces n.Now with the verdict's time, so that nothing in the node reads the machine's clock unchecked.
func (n *Node) openClock() {
	machine := n.Now
	started := machine()
	n.clock = sitetime.NewKeeper(machine, func() time.Duration { return machine().Sub(started) }) // monotonic
	n.clock.Resume(n.lastTrusted(time.Time{}))
	n.Now = n.clock.Now
	n.TLS = ops.WithFallbackTime(n.TLS, n.Now)
	if n.Tunnel != nil {
		n.Tunnel.ExpireBy(n.admissionTime)
	}
}

// resumeClock gives the verdict its last trusted time, once the ledger is open. A damaged node must still start.
func (n *Node) resumeClock() {
	newest, err := n.ledger.LastCommit()
	if err != nil {
		n.Log.Warn("the last commit says nothing about the time", "err", err)
	}
	n.clock.SetPeers(n.votingPeers())
	n.clock.Resume(n.lastTrusted(newest))
}

func (n *Node) lastTrusted(lastCommit time.Time) time.Time {
	last, err := timefile.Last(n.Dir, lastCommit, n.clock.Status().Machine)
	if err != nil {
		n.Log.Warn("time is reckoned from the last commit", "err", err)
	}
	return last
}

// timeInDoubt reports whether work that closes or destroys must wait.
func (n *Node) timeInDoubt() bool { return n.clock != nil && n.clock.State().Suspect }

func (n *Node) clockOutvoted() bool { return n.clock.Status().Doubt == sitetime.Outvoted }

// admissionTime is the time by which stations' certificates end.
func (n *Node) admissionTime() time.Time {
	s := n.clock.Status()
	return ops.ExpiryTime(n.TLS, s.Machine, s.Used)
}

// onMachineClock converts a moment of the verdict's time, for a report that is dated by the machine. Zero stays zero.
func (n *Node) onMachineClock(at time.Time) time.Time {
	if at.IsZero() || n.clock == nil {
		return at
	}
	s := n.clock.Status()
	return at.Add(s.Machine.Sub(s.Used))
}

// awaitTrustedTime returns once the time is trusted, or with the context's error.
func (n *Node) awaitTrustedTime(ctx context.Context) error {
	for n.timeInDoubt() {
		if err := protocol.Pause(ctx, protocol.UntilTick(clockPoll)); err != nil {
			return err
		}
	}
	return ctx.Err()
}

// pauseChores waits a minute, or until a doubt about the time ends.
func (n *Node) pauseChores(ctx context.Context) error {
	if !n.timeInDoubt() {
		return minute(ctx)
	}
	waiting, cancel := context.WithTimeout(ctx, time.Minute)
	defer cancel()
	_ = n.awaitTrustedTime(waiting) // either end is the time to look again
	return ctx.Err()
}

func (n *Node) votingPeers() (names []string) {
	for _, m := range n.ledger.Members() {
		if m.Votes && m.ID != n.Node() {
			names = append(names, m.ID)
		}
	}
	return names
}

// compareClocks exchanges readings with the other nodes, and logs each change of the verdict.
func (n *Node) compareClocks(ctx context.Context) error {
	err := n.gate.ServeClock(func(context.Context) ([]byte, error) { return json.Marshal(n.clock.Status()) })
	if err != nil {
		return err
	}
	var logged sitetime.Reason
	for {
		peers := n.votingPeers()
		n.clock.SetPeers(peers)
		var asking sync.WaitGroup
		for _, name := range peers {
			asking.Go(func() { n.askClock(ctx, name) })
		}
		asking.Wait()
		if s := n.clock.Status(); s.Doubt != logged {
			logged = s.Doubt
			n.logVerdict(s)
		}
		if err := protocol.Pause(ctx, protocol.UntilTick(clockPoll)); err != nil {
			return err
		}
	}
}

// askClock takes silence as no evidence: the node is down.
func (n *Node) askClock(ctx context.Context, name string) {
	ctx, cancel := context.WithTimeout(ctx, clockPoll)
	defer cancel()
	raw, err := n.gate.AskClock(ctx, name)
	if err != nil {
		return
	}
	var s sitetime.Status
	if err := json.Unmarshal(raw, &s); err != nil {
		n.Log.Debug("a node's clock reading is unreadable", "node", name, "err", err)
		return
	}
	n.clock.HearPeer(name, sitetime.Peer{Clock: s.Machine, Trusted: s.Doubt == ""})
}

func (n *Node) logVerdict(s sitetime.Status) {
	if s.Doubt == "" {
		n.Log.Info("this node's clock is trusted again")
		return
	}
	n.Log.Warn("this node's clock is in doubt", "reason", string(s.Doubt), "machine", s.Machine, "used", s.Used)
}

// saveTime keeps the verdict's time for the next start. A time that is still settling has not been checked.
func (n *Node) saveTime(ctx context.Context) error {
	return timefile.Keep(ctx, n.Dir, func() time.Time {
		if s := n.clock.Status(); s.Doubt != sitetime.Settling {
			return s.Used
		}
		return time.Time{}
	}, n.Log)
}

// hearClock counts a station's clock as evidence. A pull need not have one.
func (n *Node) hearClock(p *replication.Pull) {
	if !p.Clock.IsZero() {
		n.clock.HearStation(p.Site, p.Clock)
	}
}

// timeFor is the time for the answer to a pull: zero while in doubt, and for a pull without a clock.
func (n *Node) timeFor(p *replication.Pull) time.Time {
	if s := n.clock.Status(); s.Doubt == "" && !p.Clock.IsZero() {
		return s.Used
	}
	return time.Time{}
}

// confirmClock takes the operator's word for the clock of this node. Its peers follow if they show the same time.
func (n *Node) confirmClock(w http.ResponseWriter, _ *http.Request) {
	before := n.clock.Status()
	if doubt := n.clock.Confirm(); doubt != "" {
		http.Error(w, "a majority of the nodes shows another time: set the clocks that are wrong", http.StatusConflict)
		return
	}
	n.Log.Warn("the operator confirmed this node's clock", "doubt", string(before.Doubt), "machine", before.Machine)
	if err := timefile.Save(n.Dir, n.Now()); err != nil {
		http.Error(w, fmt.Sprintf("confirmed until the next restart only: %v", err), http.StatusInternalServerError)
		return
	}
	w.Header().Set("Content-Type", "application/json")
	_ = json.NewEncoder(w).Encode(n.clock.Status()) // the tool may have gone
}

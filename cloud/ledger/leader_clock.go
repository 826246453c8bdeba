package ledger

import (
	"context"
	"errors"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"

	"xiangyi/protocol"
)

// A node whose clock is outvoted (Options.Outvoted) votes, but does not stand for election, and steps down if it
// leads. Its log may be the only complete one among the nodes that run, so it stands after all when the group stays
// without a leader.
const (
	abstentionCheck = 100 * time.Millisecond
	leaderlessLimit = 10          // heartbeat time-outs; the others have had several elections by then
	stepDownPause   = time.Minute // bounds the outages if no other node can take over
)

var errAbstains = errors.New("this node's clock is outvoted, and it does not stand for election")

// candidacy is a transport that sends no request for votes while its node abstains.
type candidacy struct {
	raft.Transport
	outvoted func() bool
	needed   atomic.Bool // the group has been without a leader for too long
}

// abstains may be called on nil, which never does.
func (c *candidacy) abstains() bool { return c != nil && !c.needed.Load() && c.outvoted() }

// RequestVote implements raft.Transport.
func (c *candidacy) RequestVote(
	id raft.ServerID, at raft.ServerAddress, q *raft.RequestVoteRequest, r *raft.RequestVoteResponse,
) error {
	if c.abstains() {
		return errAbstains
	}
	return c.Transport.RequestVote(id, at, q, r)
}

// RequestPreVote implements raft.WithPreVote.
func (c *candidacy) RequestPreVote(
	id raft.ServerID, at raft.ServerAddress, q *raft.RequestPreVoteRequest, r *raft.RequestPreVoteResponse,
) error {
	if c.abstains() {
		return errAbstains
	}
	t, ok := c.Transport.(raft.WithPreVote)
	if !ok {
		return errors.New("the transport has no pre-vote")
	}
	return t.RequestPreVote(id, at, q, r)
}

// Close implements raft.WithClose.
func (c *candidacy) Close() error {
	if t, ok := c.Transport.(raft.WithClose); ok {
		return t.Close()
	}
	return nil
}

// yieldWhenOutvoted ends this node's leadership while its clock is outvoted, and lifts its abstention when needed.
func (l *Ledger) yieldWhenOutvoted(ctx context.Context) {
	c := l.node.candidacy
	if c == nil {
		return
	}
	var steppedDown time.Time
	for ctx.Err() == nil {
		changed := l.node.leaderChanged.wait()
		leader, _ := l.Leader()
		if leader != "" {
			c.needed.Store(false)
		}
		var leaderless, check <-chan time.Time
		switch {
		case leader == "":
			leaderless = time.After(leaderlessLimit * l.opts.Timeouts.Heartbeat)
		case leader != l.opts.Node:
		case len(l.Members()) == 1: // nobody can outvote it until another node has joined
			check = time.After(protocol.UntilTick(time.Second))
		default:
			check = time.After(protocol.UntilTick(abstentionCheck))
		}
		select {
		case <-ctx.Done():
		case <-changed:
		case <-leaderless:
			c.needed.Store(true)
		case <-check:
			if l.node.State() == raft.Leader && c.abstains() && time.Since(steppedDown) >= stepDownPause {
				steppedDown = time.Now()
				l.stepDown()
			}
		}
	}
}

// stepDown stands for election, which ends the term; the requests for votes are withheld. See raftConfig on transfers.
func (l *Ledger) stepDown() {
	l.log.Warn("a majority of the nodes shows another time: this node stops leading")
	if err := l.stand(); err != nil {
		l.log.Warn("this node cannot stop leading", "error", err)
	}
}

package ledger

import (
	"context"
	"errors"
	"net"
	"slices"
	"syscall"
	"time"

	"github.com/hashicorp/raft"

	"xiangyi/protocol"
)

// A leader that is silent may only be slow: a disk stalls, a machine pauses. Hence the long
// Timeouts.Heartbeat before anybody stands for election. But where a machine answers that
// nobody listens at the leader's port, its process has ended, and who finds that out need
// not wait. Without such an answer (the machine is off, the line is cut) the heartbeat's
// time decides as ever.
const (
	heirLook = 50 * time.Millisecond  // between two checks of a leader that is silent
	heirTurn = 300 * time.Millisecond // after which the next follower tries: two at once would split the votes
)

// succeed stands for election when the leader's process has ended.
func (l *Ledger) succeed(ctx context.Context) {
	for ctx.Err() == nil {
		changed := l.node.leaderChanged.wait()
		var due <-chan time.Time
		if address, leader := l.node.LeaderWithID(); leader != "" && string(leader) != l.opts.Node {
			due = time.After(l.checkLeader(ctx, leader, address))
		}
		select {
		case <-ctx.Done():
		case <-due:
		case <-changed:
			protocol.Pause(ctx, heirLook) // raft names a new leader before it notes the contact
		}
	}
}

// checkLeader acts on a follower's silent leader, and returns when to check again.
func (l *Ledger) checkLeader(ctx context.Context, leader raft.ServerID, address raft.ServerAddress) time.Duration {
	turn, votes := l.turnAfter(leader)
	probeAfter := l.opts.Timeouts.Heartbeat*3/10 + time.Duration(turn)*heirTurn
	expireAfter := l.opts.Timeouts.Heartbeat*5/4 + time.Duration(turn)*heirTurn/2
	silence := time.Since(l.node.LastContact())
	switch {
	case !votes:
		return l.opts.Timeouts.Heartbeat
	case silence >= expireAfter:
		l.expire()
	case silence < probeAfter:
		return min(probeAfter, expireAfter) - silence
	case l.node.candidacy.abstains(): // it would spend its vote on itself
	case l.gone(ctx, leader, address):
		l.log.Info("the leader's process has ended: this node stands for election", "leader", string(leader))
		if err := l.stand(); err != nil {
			l.log.Warn("this node cannot stand for election before its time", "error", err)
		}
	}
	return heirLook
}

// expire has raft check the leader's silence now. Its own timer looks every one to two heartbeat time-outs, and a
// follower refuses its pre-vote until it has looked, so an election could wait for three. A leader that was silent this
// long has lost its lease anyway. The library looks at once when the time-out is shortened.
func (l *Ledger) expire() {
	usual := l.node.ReloadableConfig()
	longer := usual
	longer.HeartbeatTimeout++
	longer.ElectionTimeout++
	for _, c := range []raft.ReloadableConfig{longer, usual} {
		if err := l.node.ReloadConfig(c); err != nil {
			l.log.Warn("this node cannot check the leader's silence before its time", "error", err)
		}
	}
}

// turnAfter is this node's place among those who may follow a leader.
func (l *Ledger) turnAfter(leader raft.ServerID) (turn int, votes bool) {
	var heirs []string
	for _, s := range l.node.GetConfiguration().Configuration().Servers {
		if s.Suffrage == raft.Voter && s.ID != leader {
			heirs = append(heirs, string(s.ID))
		}
	}
	slices.Sort(heirs)
	turn = slices.Index(heirs, l.opts.Node)
	return turn, turn >= 0
}

// gone reports whether the leader's machine says that nobody listens there.
func (l *Ledger) gone(ctx context.Context, leader raft.ServerID, address raft.ServerAddress) bool {
	if l.opts.Transport != nil { // a network of tests has no ports
		return false
	}
	if via, err := l.node.roll.ServerAddr(leader); err == nil {
		address = via
	}
	conn, err := (&net.Dialer{Timeout: heirTurn}).DialContext(ctx, "tcp", string(address))
	if err == nil {
		_ = conn.Close() // it was only asked whether somebody is there
	}
	return errors.Is(err, syscall.ECONNREFUSED)
}

// stand has this node begin an election now. The library offers that to other nodes alone,
// so the node writes to itself.
func (l *Ledger) stand() error {
	own, id := l.node.transport.LocalAddr(), raft.ServerID(l.opts.Node)
	header := raft.RPCHeader{ProtocolVersion: raft.ProtocolVersionMax, ID: []byte(id), Addr: l.node.transport.EncodePeer(id, own)}
	return l.node.transport.TimeoutNow(id, own, &raft.TimeoutNowRequest{RPCHeader: header}, &raft.TimeoutNowResponse{})
}

package ledger

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"sync/atomic"

	"github.com/hashicorp/raft"

	"xiangyi/protocol"
	"xiangyi/protocol/host/keystore"
)

// Who belongs to the group stands in its log, and is changed one node at a time. The
// list that a node is opened with founds a county; afterwards it only helps a node that
// knows nothing yet to be found.

// Member is a node of the group.
type Member struct {
	Peer
	Votes bool
}

// Members are the nodes of the group as this one knows them.
func (l *Ledger) Members() []Member {
	var out []Member
	for _, s := range l.node.GetConfiguration().Configuration().Servers {
		out = append(out, Member{Peer{string(s.ID), string(s.Address)}, s.Suffrage == raft.Voter})
	}
	return out
}

// Admit lets a node follow the log without a vote, on the leader. A member that has
// moved keeps its vote, and is reached at its new address.
func (l *Ledger) Admit(p Peer) error {
	return l.reshape(l.node.AddNonvoter(raft.ServerID(p.ID), raft.ServerAddress(p.Addr), 0, l.opts.Timeouts.Apply))
}

// GiveVote makes a follower a voter, on the leader. It should be level: its word counts
// from now on.
func (l *Ledger) GiveVote(p Peer) error {
	return l.reshape(l.node.AddVoter(raft.ServerID(p.ID), raft.ServerAddress(p.Addr), 0, l.opts.Timeouts.Apply))
}

// Dismiss takes a node out of the group, on the leader. One that dismisses itself has
// the others agree, and then ends with ErrRemoved; they elect another. Leadership is not
// handed over before: an interrupted transfer stalls for good.
func (l *Ledger) Dismiss(id string) error {
	return l.reshape(l.node.RemoveServer(raft.ServerID(id), 0, l.opts.Timeouts.Apply))
}

func (l *Ledger) reshape(f raft.IndexFuture) error {
	err := l.await(f)
	switch {
	case err == nil:
		return nil
	case errors.Is(err, raft.ErrNotLeader), errors.Is(err, raft.ErrEnqueueTimeout):
		return fmt.Errorf("ledger: change the group: %w: %w", protocol.ErrNotLeader, err)
	}
	return fmt.Errorf("ledger: change the group: %w: %w", protocol.ErrUnknown, err)
}

// Learning reports whether this node lost its disk, or is new, and does not vote yet
// whatever the group says.
func (l *Ledger) Learning() bool { return l.node.apprentice != nil && !l.node.apprentice.free.Load() }

// ErrRemoved ends a node that does not belong to the county any more.
var ErrRemoved = errors.New("this node was removed from the county and holds no part of it any more; to let the machine return, empty its data directory and add it again")

// removedName marks the directory of a node that was removed, so that a restart does not
// bring it back.
const removedName = "REMOVED"

func wasRemoved(dir string) error {
	_, err := os.Stat(filepath.Join(dir, removedName))
	switch {
	case err == nil:
		return ErrRemoved
	case errors.Is(err, fs.ErrNotExist):
		return nil
	}
	return fmt.Errorf("ledger: look for %s: %w", removedName, err)
}

// Leave ends this node for good: Run returns ErrRemoved, and so does every later Open of
// its directory. Whoever calls it has it from the leader that the node was dismissed.
func (l *Ledger) Leave() {
	l.left.Do(func() {
		if err := errors.Join(os.WriteFile(filepath.Join(l.opts.Dir, removedName), nil, 0o600), keystore.Sync(l.opts.Dir)); err != nil {
			l.log.Error("a removed node will ask again after a restart", "error", err)
		}
		close(l.removed)
	})
}

// dismissed reports whether the library ended by itself, which it does on a leader that
// the group has dismissed.
func (l *Ledger) dismissed() bool {
	select {
	case <-l.stopped:
		return false
	default:
		return l.group.State() == raft.Shutdown
	}
}

// roll says where this node reaches the others: where the group has them, and until it
// knows the group where it was told. It implements raft.ServerAddressProvider.
type roll struct {
	opts  *Options
	group atomic.Pointer[raft.Raft] // nil until it is there
	moves atomic.Pointer[Moves]
}

func (r *roll) peers() []Peer {
	out := r.opts.Peers
	if g := r.group.Load(); g != nil {
		if servers := g.GetConfiguration().Configuration().Servers; len(servers) > 0 {
			out = nil
			for _, s := range servers {
				out = append(out, Peer{string(s.ID), string(s.Address)})
			}
		}
	}
	moves := r.moving()
	if len(r.opts.Via) == 0 && len(moves) == 0 {
		return out
	}
	reached := make([]Peer, len(out))
	for i, p := range out {
		reached[i] = Peer{p.ID, first(r.opts.Via[p.ID], moves.Apply(p.ID, p.Addr))}
	}
	return reached
}

// ServerAddr implements raft.ServerAddressProvider.
func (r *roll) ServerAddr(id raft.ServerID) (raft.ServerAddress, error) {
	for _, p := range r.peers() {
		if p.ID == string(id) {
			return raft.ServerAddress(p.Addr), nil
		}
	}
	return "", fmt.Errorf("node %q is not a peer", id)
}

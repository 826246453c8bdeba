package ledger

import (
	"errors"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"github.com/hashicorp/raft"

	"xiangyi/cloud/archive"
)

// Each node's configuration lists only the nodes that existed when it joined.
func TestRestoreGivesEveryNodeOneMembership(t *testing.T) {
	t.Parallel()
	c := drilled(t)
	place := archive.Folder(t.TempDir())
	if _, err := c.leader().BackupTo(t.Context(), place, time.Now(), 2); err != nil {
		t.Fatal(err)
	}
	chains, err := Chains(t.Context(), place, "")
	if err != nil {
		t.Fatal(err)
	}
	restore := func(i int, paper *Restoration, exact bool) (Options, Restoration, error) {
		o := c.options(c.peers[i].ID)
		o.Dir, o.Peers = filepath.Join(t.TempDir(), "node"), c.peers[:i+1]
		_, o.Transport = raft.NewInmemTransport(raft.ServerAddress(c.peers[i].Addr))
		made, err := Restore(t.Context(), Restoring{Trust: c.trust(), From: place, Chain: chains[0], Now: time.Now(),
			Dir: o.Dir, Node: o.Node, Peers: o.Peers, Paper: paper, ExactPeers: exact})
		return o, made, err
	}
	for _, order := range [][]int{{0, 1, 2}, {2, 0}} {
		var paper *Restoration
		for _, i := range order {
			o, made, err := restore(i, paper, false)
			if err != nil {
				t.Fatal(err)
			}
			paper = &made
			l, err := Open(o)
			if err != nil {
				t.Fatal(err)
			}
			members := l.Members()
			if err := l.Close(); err != nil || len(members) != 3 {
				t.Errorf("order %v: %s starts with %v: %v", order, o.Node, members, err)
			}
		}
	}
	o, alone, err := restore(0, nil, true)
	if err != nil || !slices.Equal(alone.Members, c.peers[:1]) {
		t.Fatalf("exact peers give %v: %v", alone.Members, err)
	}
	if _, _, err := restore(1, &alone, false); !errors.Is(err, ErrMembership) {
		t.Errorf("restore of a non-member: %v", err)
	}
	o.Node, o.Peers = "n2", c.peers
	if _, err := Open(o); !errors.Is(err, ErrMembership) {
		t.Errorf("start of a non-member: %v", err)
	}
}

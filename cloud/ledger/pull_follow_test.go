package ledger

import (
	"testing"

	"xiangyi/protocol"
	"xiangyi/replication"
	"xiangyi/replication/store"
)

const visitor protocol.Scope = "p/visitor"

// followVisitor begins or ends v01's following of the visitor.
func (c *cluster) followVisitor(leader *member, on bool) {
	c.Helper()
	value, err := protocol.Encode(protocol.Follow{Site: "v01", Scope: visitor, Ended: !on})
	if err != nil {
		c.Fatal(err)
	}
	c.write(leader, protocol.Ref{Kind: protocol.KindFollow, ID: "v01.visitor"}, "", func(d *protocol.Draft) {
		d.Value, d.Scopes = value, []protocol.Scope{protocol.SiteScope("v01")}
	})
}

// visitorIsServed writes about the visitor, and checks whether each node gives that to v01, by the feed and by a walk.
// It leaves every node's cache filled.
func (c *cluster) visitorIsServed(when string, want bool) {
	c.Helper()
	from := c.leader().Last()
	c.write(c.leader(), note("visit"), when, func(d *protocol.Draft) { d.Scopes = []protocol.Scope{visitor} })
	c.settled()
	for id, m := range c.members {
		for _, walks := range [][]store.Walk{nil, {{Scope: visitor}}} {
			p := replication.Pull{Site: "v01", Position: from, AsOf: from, Epoch: m.Epoch(), Budget: 1 << 16, Walks: walks}
			var a replication.Answer
			err := m.Snapshot(c.Context(), func(s *store.Snapshot) (err error) {
				a, err = replication.Serve(s, Sites, p)
				return err
			})
			if err != nil {
				c.Fatal(err)
			}
			served := false
			for _, change := range a.Changes {
				served = served || change.About() == note("visit") && change.Writes[0].Value != nil
			}
			if served != want {
				c.Errorf("%s, %s with %d walks: served %v, want %v", when, id, len(walks), served, want)
			}
		}
	}
}

func TestPullsObeyFollowsAcrossFailoverSnapshotAndRestore(t *testing.T) {
	t.Parallel()
	c := trimmed(t)
	c.kinds = append(protocol.BaseKinds(), testKinds...)
	for _, p := range c.peers {
		c.start(p.ID)
	}
	c.visitorIsServed("before any Follow", false)
	for _, on := range []bool{true, false} {
		old := c.leader().opts.Node
		c.cut(old)
		c.followVisitor(c.leader(old), on)
		c.heal(old)
		c.visitorIsServed("after a failover", on)
	}
	for _, on := range []bool{true, false} {
		away := c.follower(c.leader())
		before := away.records(t)
		c.cut(away.opts.Node)
		c.followVisitor(c.leader(), on)
		for range 8 {
			c.write(c.leader(), note("filler"), noise(400)) // fills files of the log, which are then trimmed
		}
		for _, m := range c.members {
			if m == away {
				continue
			}
			c.reach(m, c.leader().machine.now().Command)
			m.holds.mu.Lock()
			clear(m.holds.all) // the previous snapshot's hold on the log lasts 15 s
			m.holds.mu.Unlock()
			if err := m.node.Snapshot().Error(); err != nil {
				t.Fatal(err)
			}
		}
		c.heal(away.opts.Node)
		c.visitorIsServed("after a snapshot", on)
		if away.records(t) == before {
			t.Error("the node caught up without a snapshot")
		}
	}
	for _, on := range []bool{false, true} {
		c.followVisitor(c.leader(), on)
		place := c.backup()
		c.followVisitor(c.leader(), !on)
		c.visitorIsServed("after the backup", !on)
		c.burn(place, nil)
		c.visitorIsServed("after a restore", on)
	}
}

// records identifies the store that a node serves from.
func (m *member) records(t *testing.T) *store.Core {
	t.Helper()
	h, err := m.shelf.take()
	if err != nil {
		t.Fatal(err)
	}
	defer h.give()
	return h.Core
}

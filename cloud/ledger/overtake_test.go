package ledger

import (
	"fmt"
	"slices"
	"testing"

	"xiangyi/protocol"
	"xiangyi/replication"
	"xiangyi/replication/store"
)

// backlogged returns a county at a level, and a village with ten urgent Changes that it has not sent.
func backlogged(t *testing.T, level int) (*cluster, *member, *village) {
	c := county(t, 1)
	leader := c.leader()
	if err := leader.Raise(t.Context(), level); err != nil {
		t.Fatal(err)
	}
	v := c.village("v01", 7)
	for i := range 10 {
		v.note(protocol.Urgent, fmt.Sprint("registration ", i))
	}
	return c, leader, v
}

// overtake sends the village's urgent Changes of those numbers ahead.
func (v *village) overtake(m *member, seqs ...int) {
	v.t.Helper()
	var changes []protocol.Change
	for _, seq := range seqs {
		changes = append(changes, v.lanes[protocol.Urgent][seq-1])
	}
	if err := m.Overtake(v.site, v.offer(changes...)); err != nil {
		v.t.Fatal(err)
	}
}

func (c *cluster) expectFeed(m *member, want ...protocol.Seq) {
	c.Helper()
	var got []protocol.Seq
	for _, p := range c.feed(m, "v01") {
		got = append(got, p.Seq)
	}
	if !slices.Equal(got, want) {
		c.Errorf("the feed has %v, want %v", got, want)
	}
}

// getsDigest reports whether an incarnation of the village, with nothing left to pull, is sent a digest.
func getsDigest(t *testing.T, m *member, inc protocol.Incarnation) (compared bool) {
	t.Helper()
	err := m.Snapshot(t.Context(), func(s *store.Snapshot) error {
		set, err := s.FollowSet("v01")
		if err != nil {
			return err
		}
		p := replication.Pull{Site: "v01", Incarnation: inc, Position: s.Last(), AsOf: s.Last(), Follows: set.Name, Budget: 1 << 16}
		a, err := replication.Serve(s, Sites, p)
		compared = a.Compared
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return compared
}

func TestOvertakingChangesTakeEffectOnce(t *testing.T) {
	t.Parallel()
	c, leader, v := backlogged(t, overtakeLevel)
	v.overtake(leader, 4, 9)
	v.overtake(leader, 4, 9)
	c.expectFeed(leader, 4, 9)

	c.expect(c.submit(leader, v.frame(protocol.Urgent, 1, 6)), protocol.OK, 6)
	if getsDigest(t, leader, v.inc) {
		t.Error("the station is sent a digest with a Change that it does not count yet")
	}
	if !getsDigest(t, leader, v.inc+1) {
		t.Error("a replacement host, which will never send the rest, gets no digest")
	}
	r := c.submit(leader, v.frame(protocol.Urgent, 7, 10))
	c.expect(r, protocol.OK, 10)
	if r.Hash != v.chain[protocol.Urgent][10] {
		t.Error("the receipt names another hash than the journal")
	}
	c.expectFeed(leader, 4, 9, 1, 2, 3, 5, 6, 7, 8, 10)
	if !getsDigest(t, leader, v.inc) {
		t.Error("digests are not compared after the journal has caught up")
	}
}

func TestOvertakingStopsAtAMissingParent(t *testing.T) {
	t.Parallel()
	c, leader, v := backlogged(t, overtakeLevel)
	parent := v.lanes[protocol.Urgent][2]
	revision := parent.Writes[0]
	revision.Parents = []protocol.Rev{parent.Rev(0)}
	v.journal(protocol.Urgent, protocol.Change{Writes: []protocol.Write{revision}})
	v.note(protocol.Urgent, "alarm")

	v.overtake(leader, 5, 11, 12)
	c.expectFeed(leader, 5)
	v.overtake(leader, 3, 5, 11, 12)
	c.expectFeed(leader, 5, 3, 11, 12)
}

func TestAnotherChangeAtAnOvertakersPositionForks(t *testing.T) {
	t.Parallel()
	c, leader, v := backlogged(t, overtakeLevel)
	v.overtake(leader, 2)
	clone := c.village(v.site, v.inc)
	clone.note(protocol.Urgent, "registration 0")
	clone.note(protocol.Urgent, "somebody else")
	c.expect(c.submit(leader, clone.frame(protocol.Urgent, 1, 2)), protocol.Fork, 1)
}

func TestNothingOvertakesBeforeTheUpgradeIsFinished(t *testing.T) {
	t.Parallel()
	c, leader, v := backlogged(t, overtakeLevel-1)
	v.overtake(leader, 4, 9)
	c.expectFeed(leader)
}

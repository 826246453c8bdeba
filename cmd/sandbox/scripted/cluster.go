package scripted

import (
	"context"
	"fmt"
	"slices"
	"time"

	"xiangyi/cmd/sandbox/county"
	"xiangyi/cmd/sandbox/formclient"
)

// NodeStatus is what scripts read of a node's /status.
type NodeStatus struct {
	Leader     bool
	Applied    uint64
	State      string
	Last       uint64
	Quarantine int
	Stations   []heldStation
}

type heldStation struct{ Site, Digest string }

func status[T any](ctx context.Context, ops county.Address) (T, error) {
	ctx, cancel := context.WithTimeout(ctx, 3*time.Second)
	defer cancel()
	return formclient.Ask[T](ctx, string(ops), "/status")
}

// Nodes gives the status of each node that answers.
func (s *Script) Nodes() map[county.Name]NodeStatus {
	out := map[county.Name]NodeStatus{}
	for _, n := range s.County.Plan.Nodes {
		if says, err := status[NodeStatus](s.Ctx, n.Ops); err == nil {
			out[n.ID] = says
		}
	}
	return out
}

// Ready waits until all nodes and stations are.
func (s *Script) Ready() { Check(s.County.Ready(s.Ctx, func([]county.Name) {})) }

// Leader is the node that leads now.
func (s *Script) Leader() (leader county.Name) {
	for id, n := range s.Nodes() {
		if n.Leader {
			leader = id
		}
	}
	if leader == "" {
		Failf("no node leads")
	}
	return leader
}

// KillLeader kills the leading node, and waits for its successor. The caller starts it again.
func (s *Script) KillLeader() (dead, next county.Name) {
	dead = s.Leader()
	Check(s.County.Process(dead).Kill())
	s.Eventually(func() {
		if next = s.Leader(); next == dead {
			Failf("no other node leads yet")
		}
	})
	return dead, next
}

// Converge waits until every node holds the same state and every station the same as the county, and has the stations
// verify their journals.
func (s *Script) Converge() (detail string) {
	s.Poll(250*time.Millisecond, func() { detail = s.compareDigests() })
	for _, station := range s.County.Plan.Stations {
		Expect("the chains of "+string(station.Site)+" verify", Ask[struct{ Whole bool }](s, station.Ops, "/verify").Whole, true)
	}
	for _, p := range s.County.Processes() {
		if st := p.State(); st.Crashes > 0 {
			Failf("%s ended by itself %d times: %s", st.Name, st.Crashes, st.LastEnd)
		}
	}
	return detail + "; chains of both stations verify; nothing ended by itself"
}

// compareDigests asks nodes and stations one after the other, so it passes only in a quiet moment.
func (s *Script) compareDigests() (digests string) {
	plan, nodes := &s.County.Plan, s.Nodes()
	Expect("nodes that answer", len(nodes), len(plan.Nodes))
	first := nodes[plan.Nodes[0].ID]
	for id, n := range nodes {
		Expect("Changes parked at "+string(id), n.Quarantine, 0)
		Expect("the position of "+string(id), n.Applied, first.Applied)
		Expect("the state of "+string(id), n.State, first.State)
	}
	digests = fmt.Sprintf("%d nodes at %d: %.8s", len(nodes), first.Applied, first.State)
	for _, station := range plan.Stations {
		site, says := string(station.Site), Must(status[StationStatus](s.Ctx, station.Ops))
		Expect("the alarm of "+site, says.Alarm, "")
		Expect("Changes parked at "+site, says.Parked, 0)
		Expect("Changes that wait at "+site, says.Waiting, 0)
		Expect("the position of "+site, says.Position, first.Last)
		if !slices.Contains(first.Stations, heldStation{site, says.Digest}) {
			Failf("%s holds %s, the county %v", site, says.Digest, first.Stations)
		}
		for i, lane := range says.Lanes {
			Expect(fmt.Sprintf("receipts for lane %d of %s", i, site), lane.Held, lane.Tail)
		}
		digests += fmt.Sprintf(" · %s: %.8s", site, says.Digest)
	}
	return digests
}

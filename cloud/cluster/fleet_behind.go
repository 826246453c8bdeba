package cluster

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"xiangyi/cloud/nodeapi"
	"xiangyi/protocol"
	"xiangyi/protocol/care/service/operations/fleet"
)

// addDecisions notes the protections that a machine lacks.
func addDecisions(a *nodeapi.Awaited, m *fleet.Machine) {
	for _, p := range m.Problems {
		if !p.NeedsDecision() {
			continue
		}
		if a.Decisions == nil {
			a.Decisions = map[fleet.Problem][]string{}
		}
		a.Decisions[p] = append(a.Decisions[p], m.Name)
		slices.Sort(a.Decisions[p])
	}
}

// ParseSites splits a list such as "v02,v07".
func ParseSites(list string) (out []protocol.Site) {
	for name := range strings.SplitSeq(list, ",") {
		if name = strings.TrimSpace(name); name != "" {
			out = append(out, protocol.Site(name))
		}
	}
	return out
}

// awaitedStations runs on the leader. It first brings the ledger up to date with the stations' reports, so that a station
// that is left behind stays on record as such.
func (n *Node) awaitedStations(ctx context.Context, leave []protocol.Site) (_ nodeapi.Awaited, obstacle string, _ error) {
	n.board.stations.Store(nil)
	if err := n.actOnSurvey(ctx, fleet.LevelsDue); err != nil {
		return nodeapi.Awaited{}, "", fmt.Errorf("record the stations' levels: %w", err)
	}
	n.board.stations.Store(nil) // a large fleet's list predates what was just recorded
	all, err := n.survey(ctx)
	if err != nil {
		return nodeapi.Awaited{}, "", fmt.Errorf("survey the stations: %w", err)
	}
	awaited, obstacle := awaitedAmong(all, leave)
	return awaited, obstacle, nil
}

func awaitedAmong(all []fleet.Machine, leave []protocol.Site) (out nodeapi.Awaited, obstacle string) {
	for _, site := range leave {
		if !slices.ContainsFunc(all, func(m fleet.Machine) bool { return !m.Node && m.Name == string(site) }) {
			return nodeapi.Awaited{}, fmt.Sprintf("--leave names %q, which is no station of this county", site)
		}
	}
	for i := range all {
		m, site := &all[i], protocol.Site(all[i].Name)
		if !m.Node && slices.Contains(leave, site) {
			continue
		}
		addDecisions(&out, m)
		switch {
		case m.Node && !m.RunsCurrentProgram():
			out.Unheard = append(out.Unheard, m.Name)
		case !m.IsBehind():
		case m.RunsCurrentProgram():
			out.Sending = append(out.Sending, site)
		default:
			out.Behind = append(out.Behind, site)
		}
	}
	slices.Sort(out.Behind)
	slices.Sort(out.Sending)
	slices.Sort(out.Unheard)
	return out, ""
}

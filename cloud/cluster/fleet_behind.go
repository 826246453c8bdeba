package cluster

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care/service/fleet"
)

// Awaited lists the stations for which xyctl upgrade finish waits.
type Awaited struct {
	Behind  []protocol.Site `json:"behind,omitempty"`  // not known to run the county's program
	Sending []protocol.Site `json:"sending,omitempty"` // they run it, and may still hold Changes of their old program
}

// Any reports whether a station is awaited.
func (a Awaited) Any() bool { return len(a.Behind)+len(a.Sending) > 0 }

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
func (n *Node) awaitedStations(ctx context.Context, leave []protocol.Site) (_ Awaited, obstacle string, _ error) {
	n.board.stations.Store(nil)
	if err := n.actOnSurvey(ctx, fleet.LevelsDue); err != nil {
		return Awaited{}, "", fmt.Errorf("record the stations' levels: %w", err)
	}
	n.board.stations.Store(nil) // a large fleet's list predates what was just recorded
	all, err := n.survey(ctx)
	if err != nil {
		return Awaited{}, "", fmt.Errorf("survey the stations: %w", err)
	}
	awaited, obstacle := awaitedAmong(all, leave)
	return awaited, obstacle, nil
}

func awaitedAmong(all []fleet.Machine, leave []protocol.Site) (out Awaited, obstacle string) {
	for _, site := range leave {
		if !slices.ContainsFunc(all, func(m fleet.Machine) bool { return !m.Node && m.Name == string(site) }) {
			return Awaited{}, fmt.Sprintf("--leave names %q, which is no station of this county", site)
		}
	}
	for i := range all {
		switch m, site := &all[i], protocol.Site(all[i].Name); {
		case !m.IsBehind(), slices.Contains(leave, site):
		case m.RunsCurrentProgram():
			out.Sending = append(out.Sending, site)
		default:
			out.Behind = append(out.Behind, site)
		}
	}
	slices.Sort(out.Behind)
	slices.Sort(out.Sending)
	return out, ""
}

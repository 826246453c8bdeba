package main

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"xiangyi/cloud/cluster"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/fleet"
)

// oldestStationLevel is the ledger level of release 0.6. An older station would miss the stops and allergies that the
// county records from now on.
const oldestStationLevel = 9

// stationCheck finds the stations of release 0.5 and earlier. No release before 0.7 reports its level, so the evidence
// is the cursor of a station's reactions: from 0.6 on it has a mark of level 9. A station saves that cursor at the first
// restart of a release, and after every 500 Changes. Release 0.5 drops the mark when it saves.
type stationCheck struct {
	configured []protocol.Site // admitted by the node's configuration
	unused     []protocol.Site // the running node holds no Change of them
	verified   []protocol.Site // the operator has seen that they run 0.6 or later

	tooOld, unknown []string
}

// unusedStations is empty if the node cannot tell.
func unusedStations(status *cluster.Status) (out []protocol.Site) {
	for _, s := range status.Stations {
		if !s.Uncounted && s.HighWater == [protocol.Lanes]protocol.Seq{} {
			out = append(out, s.Site)
		}
	}
	return out
}

func (c *stationCheck) read(r protocol.Reader) error {
	all, err := fleet.Stations(r, c.configured, r.Now())
	if err != nil {
		return fmt.Errorf("list the stations: %w", err)
	}
	for _, site := range c.verified {
		if !slices.ContainsFunc(all, func(m fleet.Machine) bool { return m.Name == string(site) }) {
			return fmt.Errorf("--verified names %q, which is no station of this county", site)
		}
	}
	for _, m := range all {
		if slices.Contains(m.Problems, fleet.NotInstalled) {
			continue
		}
		if err := c.readStation(r, protocol.Site(m.Name)); err != nil {
			return fmt.Errorf("read the cursor of station %s: %w", m.Name, err)
		}
	}
	slices.Sort(c.tooOld)
	slices.Sort(c.unknown)
	return nil
}

func (c *stationCheck) readStation(r protocol.Reader, site protocol.Site) error {
	cursor, _, err := care.Read[care.Progress](r, protocol.Ref{Kind: care.KindCursor, ID: care.ID(site) + ".reactions"})
	if errors.Is(err, protocol.ErrNotFound) {
		if !slices.Contains(c.unused, site) && !slices.Contains(c.verified, site) {
			c.unknown = append(c.unknown, string(site))
		}
		return nil
	}
	if err != nil {
		return err
	}
	for _, start := range cursor.Later {
		if start.Level >= oldestStationLevel {
			return nil
		}
	}
	c.tooOld = append(c.tooOld, string(site))
	return nil
}

// obstacles are the reasons for which the check fails.
func (c *stationCheck) obstacles() (out []string) {
	if len(c.tooOld) > 0 {
		out = append(out, strings.Join(c.tooOld, ", ")+": release 0.5 or earlier, which would miss new stops and allergies. "+
			"Install the package there and restart it; it then sends what it holds. Then make a backup, and check again. "+
			"If the nodes are older than 0.6 too, stop prescribing at these stations, and replace the nodes first.")
	}
	if len(c.unknown) > 0 {
		out = append(out, strings.Join(c.unknown, ", ")+": the backup does not show the release. "+
			"Restart the station while it is online, make a backup, and check again. "+
			"If you have seen that it runs 0.6 or later, pass --verified "+strings.Join(c.unknown, ",")+".")
	}
	return out
}

package cluster

import (
	"fmt"
	"strconv"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care/service/operations/fleet"
)

// syncedThrough gives each station the time before which all its Changes are in the ledger. Without a report it is zero.
func (n *Node) syncedThrough(r protocol.Reader) (map[protocol.Site]time.Time, error) {
	all, err := n.stationList(r, 2*surveyInterval)
	if err != nil {
		return nil, err
	}
	n.board.fill(all)
	through := map[protocol.Site]time.Time{}
	for i := range all {
		through[protocol.Site(all[i].Name)] = all[i].DeliveredBefore()
	}
	return through, nil
}

// lastHeardOf is a station with what the board has of it, and nothing from the records.
func (n *Node) lastHeardOf(site protocol.Site) *fleet.Machine {
	station := []fleet.Machine{{Name: string(site)}}
	n.board.fill(station)
	return &station[0]
}

// stationSync is the stations.SyncSource.
func (n *Node) stationSync(site protocol.Site, now time.Time) any {
	return n.lastHeardOf(site).SyncState(now)
}

// readMarks gives the board the lane marks of the stations that reported a backlog. A survey cannot read them itself,
// since it runs inside a view of the ledger.
func (n *Node) readMarks() error {
	marks := map[machineID][]fleet.LaneMark{}
	for id, queues := range n.board.backlogs() {
		for _, q := range queues {
			if q.Lane >= fleet.Photos {
				continue
			}
			lanes, err := n.ledger.HighWater(protocol.Site(id.Name), q.Incarnation)
			if err != nil {
				return fmt.Errorf("read the lanes of %s: %w", id.Name, err)
			}
			held := lanes[q.Lane]
			mark := fleet.LaneMark{Incarnation: q.Incarnation, Lane: q.Lane, Seq: held.Seq, Newest: held.HLC.Time()}
			marks[id] = append(marks[id], mark)
		}
	}
	n.board.setMarks(marks)
	return nil
}

// measureSync leaves out what is unknown, so that an offline station has no backlog of zero.
func measureSync(s fleet.SyncState, gauge func(name, help string, value float64, labels ...string)) {
	moment := func(name, help string, at time.Time, labels ...string) {
		if !at.IsZero() {
			gauge(name, help, float64(at.Unix()), labels...)
		}
	}
	moment("xiangyi_fleet_reported_seconds", "Time of its last report.", s.Reported)
	moment("xiangyi_fleet_complete_seconds", "Everything that it saved before this time has arrived.", s.Complete)
	moment("xiangyi_fleet_done_seconds", "When its backlog should have arrived.", s.Done)
	if s.Kbps > 0 {
		gauge("xiangyi_fleet_upload_bytes_per_second", "Speed of its last sizeable upload.", float64(s.Kbps)*1000/8)
	}
	if !s.Week.Since.IsZero() {
		gauge("xiangyi_fleet_week_outages", "Outages in the last seven days.", float64(len(s.Week.Outages)))
		gauge("xiangyi_fleet_week_offline_seconds", "Their total length.", s.Week.Offline.Seconds())
	}
	if !s.Current {
		return
	}
	gauge("xiangyi_fleet_waiting", "Changes that it has not sent.", float64(s.Changes))
	for _, q := range s.Queues {
		lane := strconv.Itoa(int(q.Lane))
		if q.Lane == fleet.Photos {
			lane = "photos"
		}
		gauge("xiangyi_fleet_lane_waiting", "Changes or photos that wait in a lane.", float64(q.Count), "lane", lane)
		gauge("xiangyi_fleet_lane_waiting_bytes", "Their estimated size on the uplink.", float64(q.Bytes), "lane", lane)
		moment("xiangyi_fleet_lane_oldest_seconds", "Time of the oldest of them.", q.Oldest, "lane", lane)
	}
}

package fleet

import (
	"fmt"
	"slices"
	"time"

	"xiangyi/protocol/care"
)

// SyncPath is the desk's page of its own sync.
const SyncPath = "/fleet/sync"

// OwnSync gives that page its state. A station contributes it as a care.HostState.
type OwnSync func(l *care.Look) (SyncState, error)

func ownSync() care.View {
	view := care.View{Name: "fleet.sync", Purpose: care.ForOperations, Roles: care.Staff, Place: care.AtStation}
	return care.Show(view, func(l *care.Look, _ struct{}) (SyncState, error) {
		if own := care.Contributions[care.HostState[OwnSync]](l.Roster()); len(own) > 0 {
			return own[0].Value(l)
		}
		return new(Machine).SyncState(l.Now()), nil
	})
}

var laneNames = [...]string{"紧急||lane", "诊疗||lane", "管理||lane", "媒体记录||lane", Photos: "照片和录音||lane"}

// Name is the lane's, in zh-CN.
func (q Queue) Name() string { return laneNames[q.Lane] }

// Size is Bytes in words.
func (q Queue) Size() string {
	if q.Bytes < 1e6 {
		return fmt.Sprintf("%d kB", (q.Bytes+999)/1000)
	}
	return fmt.Sprintf("%.1f MB", float64(q.Bytes)/1e6)
}

// CountySync sums up the stations that have a host.
type CountySync struct {
	Stations        int
	Unknown         int       // stations whose backlog is not known
	Complete        time.Time // the earliest of any station; zero if one is unknown
	Changes, Photos uint64    // known to wait
}

func countySync(all []Machine, now time.Time) (c CountySync) {
	for i := range all {
		if all[i].Node || slices.Contains(all[i].Problems, NotInstalled) {
			continue
		}
		s := all[i].SyncState(now)
		if c.Stations == 0 || s.Complete.Before(c.Complete) {
			c.Complete = s.Complete
		}
		c.Stations++
		c.Unknown += bit(!s.Current)
		c.Changes, c.Photos = c.Changes+s.Changes, c.Photos+s.Photos
	}
	return c
}

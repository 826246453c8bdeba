package cluster

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"xiangyi/cloud/ledger"
	"xiangyi/cloud/nodeapi"
	"xiangyi/protocol"
)

// journals is a ledger of stations, each of whose starts wrote one Change.
type journals struct {
	sites []protocol.Site
	held  map[protocol.Site][]ledger.SiteLane
	feed  []protocol.Item
	rows  int // that were read
}

func newJournals(stations, starts int) *journals {
	j := &journals{held: map[protocol.Site][]ledger.SiteLane{}}
	for n := range stations {
		j.sites = append(j.sites, protocol.Site(fmt.Sprint("v", n)))
		for range starts {
			j.start(j.sites[n])
		}
	}
	return j
}

func (j *journals) start(site protocol.Site) {
	cursor := protocol.Cursor(len(j.feed) + 1)
	c := protocol.Change{HLC: protocol.HLC(0).Next(time.Unix(1_900_000_000+int64(cursor), 0))}
	c.Site = site
	j.feed = append(j.feed, protocol.Item{Cursor: cursor, Change: c})
	j.held[site] = append(j.held[site], ledger.SiteLane{Site: site, Held: ledger.Lane{Seq: 1, HLC: c.HLC}})
}

func (j *journals) status(t *testing.T, totals *stationTotals, budget time.Duration) []nodeapi.StationStatus {
	t.Helper()
	j.rows = 0
	all, err := totals.read(j.sites, budget, laneSource{
		cursor: protocol.Cursor(len(j.feed)),
		lanes: func(site protocol.Site) ([]ledger.SiteLane, error) {
			j.rows += len(j.held[site])
			return j.held[site], nil
		},
		feed: func(after protocol.Cursor) ([]protocol.Item, error) {
			return j.feed[after:min(len(j.feed), int(after)+maxFollowed)], nil
		},
	})
	if err != nil {
		t.Fatal(err)
	}
	return all
}

func (j *journals) truth() (out []nodeapi.StationStatus) {
	for _, site := range j.sites {
		out = append(out, station(site, j.held[site]))
	}
	return out
}

func TestStatusReadsLanesOnlyAsLongAsItMay(t *testing.T) {
	j, totals := newJournals(3, 5), &stationTotals{}
	for call := 1; call <= 3; call++ {
		all := j.status(t, totals, 0)
		counted := slices.DeleteFunc(slices.Clone(all), func(s nodeapi.StationStatus) bool { return s.Uncounted || s.HighWater[0] != 5 })
		if len(all) != 3 || j.rows != 5 || len(counted) != call {
			t.Errorf("call %d: %d rows, %+v", call, j.rows, all)
		}
	}
}

func TestStatusFollowsTheFeedInsteadOfReadingEveryStart(t *testing.T) {
	const stations, starts = 20, 1000
	j, totals := newJournals(stations, starts), &stationTotals{}
	j.status(t, totals, time.Hour)
	for _, site := range j.sites {
		j.start(site)
	}
	if got := j.status(t, totals, time.Hour); !slices.Equal(got, j.truth()) || j.rows > recountedRows+starts {
		t.Errorf("after a Change of each station it read %d rows, and has %+v", j.rows, got)
	}

	for range maxFollowed + 1 {
		j.start("v0")
	}
	j.start("v19")
	if got := j.status(t, totals, time.Hour); !slices.Equal(got, j.truth()) {
		t.Errorf("after more Changes than it follows: %+v", got)
	}

	j.held["v7"][0].Held.Seq++ // a parked Change
	for range stations {
		j.status(t, totals, time.Hour)
	}
	if got := j.status(t, totals, time.Hour); !slices.Equal(got, j.truth()) {
		t.Errorf("a Change outside the feed is never counted: %+v", got)
	}
}

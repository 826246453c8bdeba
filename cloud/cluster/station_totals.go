package cluster

import (
	"context"
	"fmt"
	"sync"
	"time"

	"xiangyi/cloud/ledger"
	"xiangyi/cloud/nodeapi"
	"xiangyi/protocol"
	"xiangyi/replication/store"
)

const (
	// totalsTime is how long one status reads lane rows. Every start of a station adds up to four, for good.
	totalsTime = 250 * time.Millisecond
	// recountedRows is how many lane rows one status reads of stations whose totals are current. The feed lacks parked
	// Changes, so each station is recounted in turn; in a young or small county, all are at every status.
	recountedRows = 4000
	// maxFollowed Changes since the last status are added to the totals. After more, it is cheaper to recount.
	maxFollowed = 4000
)

// stationTotals keeps the sum of each station's lanes. It counts a station's rows once, and then adds what the feed brings.
type stationTotals struct {
	mu      sync.Mutex
	next    int
	cursor  protocol.Cursor // up to which the current totals go
	last    map[protocol.Site]nodeapi.StationStatus
	current map[protocol.Site]bool
}

// laneSource is the ledger at one cursor.
type laneSource struct {
	cursor protocol.Cursor
	lanes  func(protocol.Site) ([]ledger.SiteLane, error)
	feed   func(after protocol.Cursor) ([]protocol.Item, error) // at most maxFollowed; it may go beyond cursor
}

func (t *stationTotals) of(ctx context.Context, l *ledger.Ledger, sites []protocol.Site) (out []nodeapi.StationStatus, err error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	err = l.Snapshot(ctx, func(sn *store.Snapshot) error {
		out, err = t.read(sites, totalsTime, laneSource{
			cursor: sn.Last(),
			lanes:  func(site protocol.Site) ([]ledger.SiteLane, error) { return ledger.LanesIn(sn, site) },
			feed: func(after protocol.Cursor) ([]protocol.Item, error) {
				soon, cancel := context.WithTimeout(ctx, totalsTime) // Next waits if the records were replaced by older ones
				defer cancel()
				return l.Next(soon, after, maxFollowed, nil)
			},
		})
		return err
	})
	return out, err
}

// read answers from its last count for the stations that it has no time to count.
func (t *stationTotals) read(sites []protocol.Site, budget time.Duration, from laneSource) (out []nodeapi.StationStatus, _ error) {
	if t.last == nil {
		t.last, t.current = map[protocol.Site]nodeapi.StationStatus{}, map[protocol.Site]bool{}
	}
	if !t.follow(from) {
		clear(t.current)
	}
	t.cursor = from.cursor
	began, start, rows := time.Now(), t.next, 0
	for i := range sites {
		at := (start + i) % len(sites)
		site := sites[at]
		if t.current[site] && rows >= recountedRows {
			continue
		}
		held, err := from.lanes(site)
		if err != nil {
			return nil, fmt.Errorf("read the lanes of %s: %w", site, err)
		}
		t.last[site], t.current[site] = station(site, held), true
		t.next, rows = at+1, rows+len(held)
		if time.Since(began) >= budget {
			break
		}
	}
	for _, site := range sites {
		s, counted := t.last[site]
		s.Site, s.Uncounted = site, !counted
		out = append(out, s)
	}
	return out, nil
}

// follow adds the Changes since the last status to the current totals, and reports whether it had them all.
func (t *stationTotals) follow(from laneSource) bool {
	if len(t.current) == 0 || from.cursor <= t.cursor {
		return from.cursor == t.cursor
	}
	items, err := from.feed(t.cursor)
	if err != nil {
		return false // the rows have the answer
	}
	if len(items) == 0 || items[len(items)-1].Cursor < from.cursor {
		return false
	}
	for i := range items {
		c := &items[i].Change
		if items[i].Cursor > from.cursor || !t.current[c.Site] {
			continue
		}
		s := t.last[c.Site]
		s.HighWater[c.Lane]++
		if at := c.HLC.Time(); at.After(s.Heard) {
			s.Heard = at
		}
		t.last[c.Site] = s
	}
	return true
}

package cluster

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	"xiangyi/protocol"
	"xiangyi/replication"
)

// fixedFeed has some Changes, and never gets another.
type fixedFeed []protocol.Item

func (f fixedFeed) Last() protocol.Cursor { return protocol.Cursor(len(f)) }

func (f fixedFeed) Next(ctx context.Context, after protocol.Cursor, most int, _ func(*protocol.Change) bool) ([]protocol.Item, error) {
	if after >= f.Last() {
		<-ctx.Done()
		return nil, ctx.Err()
	}
	return f[after:min(int(after)+most, len(f))], nil
}

func TestWaitingPullWakesOnlyForItsStation(t *testing.T) {
	change := func(site protocol.Site, w protocol.Write) protocol.Change {
		return protocol.Change{Position: protocol.Position{Site: site, Incarnation: 1}, Writes: []protocol.Write{w}}
	}
	follow := protocol.Write{Ref: protocol.Ref{Kind: protocol.KindFollow}, Scopes: []protocol.Scope{protocol.SiteScope("v01")}}
	for name, c := range map[string]struct {
		last  protocol.Change
		wakes bool
	}{
		"another station's patient": {change("v02", protocol.Write{Subject: "other"}), false},
		"its own record":            {change("v01", protocol.Write{Subject: "mine"}), false},
		"its patient in the county": {change(protocol.County, protocol.Write{Subject: "mine"}), true},
		"its own Follow":            {change("v01", follow), true},
	} {
		synctest.Test(t, func(t *testing.T) {
			var feed fixedFeed
			for range 600 {
				feed = append(feed, protocol.Item{Cursor: feed.Last() + 1, Change: change("v02", protocol.Write{Subject: "other"})})
			}
			feed = append(feed, protocol.Item{Cursor: feed.Last() + 1, Change: c.last})
			ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
			defer cancel()
			empty := replication.Answer{Scopes: []protocol.Scope{protocol.PersonScope("mine"), protocol.SiteScope("v01")}}
			awaitConcern(ctx, feed, &replication.Pull{Site: "v01", Incarnation: 1}, &empty)
			if woke := ctx.Err() == nil; woke != c.wakes {
				t.Errorf("%s: woke %v, want %v", name, woke, c.wakes)
			}
		})
	}
}

func TestAnswersWithoutNewsDoNotGrowWithTheFleet(t *testing.T) {
	if lag := allowedLag(2); lag != levelTime {
		t.Errorf("a small county lets a station lag %v", lag)
	}
	for _, pulls := range []int{10, 67, 125} {
		if rate := float64(pulls) / allowedLag(pulls).Seconds(); rate > 5.01 {
			t.Errorf("%d waiting pulls get %.1f answers a second", pulls, rate)
		}
	}
	if lag := allowedLag(1000); lag > newsTime {
		t.Errorf("a lag of %v outlasts the pull", lag)
	}
}

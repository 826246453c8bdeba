package web

import (
	"context"
	"errors"
	"log/slog"
	"net/http/httptest"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"xiangyi/protocol"
)

// leaderlessCounty takes no sign-out until it has a leader.
type leaderlessCounty struct{ hasLeader, ended atomic.Bool }

func (c *leaderlessCounty) End(context.Context, string) error {
	if !c.hasLeader.Load() {
		return errors.New("no leader")
	}
	c.ended.Store(true)
	return nil
}

func (c *leaderlessCounty) Ended(context.Context, string) (bool, error) { return c.ended.Load(), nil }

func TestSignOutWithoutALeaderReachesTheOtherNodesLater(t *testing.T) {
	for outage, want := range map[time.Duration]bool{10 * time.Minute: true, 2 * time.Hour: false} {
		synctest.Test(t, func(t *testing.T) {
			county, request := &leaderlessCounty{}, httptest.NewRequest("POST", "/", nil)
			shared := &sharedSignOuts{county, slog.New(slog.DiscardHandler)}
			who := Session{ID: "s1", Actor: protocol.Actor{ID: "p1"}, Most: time.Hour}
			shared.publish(request, who)
			time.Sleep(outage)
			county.hasLeader.Store(true)
			time.Sleep(time.Minute)
			if got := shared.endedElsewhere(request, who); got != want {
				t.Errorf("after %v without a leader: published %t, want %t", outage, got, want)
			}
		})
	}
}

package main

import (
	"context"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"syscall"
	"time"

	"xiangyi/cmd/internal/testcluster"
)

// portalFailover measures a save on a follower's portal that is in flight when the leader's process is killed, or is
// paused, as when its machine loses power.
func portalFailover(r *run, program string, kills int) error {
	g, err := r.openCellWith(program, testcluster.Options{Sites: testcluster.Sites(1), Demo: map[string]string{login: pass}})
	if err != nil {
		return err
	}
	defer g.Close()
	ctx, cancel := context.WithTimeout(r.ctx, time.Duration(1+kills)*time.Minute)
	defer cancel()
	if _, err := openFirst(ctx, g.Nodes[0].Portal, login); err != nil {
		return err
	}
	for _, series := range []struct {
		metric string
		kill   bool
	}{{"portal_p95_s", true}, {"portal_paused_p95_s", false}} {
		var times []time.Duration
		for i := range kills {
			took, err := saveDuringFailover(ctx, g, series.metric+strconv.Itoa(i), series.kill)
			if err != nil {
				return fmt.Errorf("%s, trial %d: %w", series.metric, i+1, err)
			}
			times = append(times, took)
		}
		r.emit(Figure{Bench: "cell.failover", Metric: series.metric, Value: percentile(times, 0.95) / 1000, Unit: "s"})
	}
	return nil
}

// saveDuringFailover pauses the leader first, so that the save is certain to be in flight at the kill.
func saveDuringFailover(ctx context.Context, g *testcluster.Group, key string, kill bool) (time.Duration, error) {
	if _, err := g.Level(ctx); err != nil {
		return 0, err
	}
	leader, err := g.Leader(ctx)
	if err != nil {
		return 0, err
	}
	follower := g.Nodes[slices.IndexFunc(g.Nodes, func(n *testcluster.Node) bool { return n != leader })]
	c, err := openPortal(ctx, follower.Portal, login)
	if err != nil {
		return 0, err
	}
	defer c.Close()
	form := url.Values{"department": {"c2-02"}, "site": {string(testcluster.Sites(1)[0])}, "share": {"0"}, "key": {key}}
	leader.Signal(syscall.SIGSTOP)
	began, killed := time.Now(), make(chan struct{})
	time.AfterFunc(20*time.Millisecond, func() {
		if kill {
			leader.Kill()
		}
		close(killed)
	})
	reply, err := c.Post(ctx, "/do/appointment.allot", form)
	took := time.Since(began)
	<-killed
	if err != nil {
		return 0, err
	}
	if reply.Status != http.StatusSeeOther {
		return 0, fmt.Errorf("the save was answered with %d after %v", reply.Status, took)
	}
	leader.Kill()
	if err := leader.Start(); err != nil {
		return 0, err
	}
	return took, leader.Ready(ctx)
}

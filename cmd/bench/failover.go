package main

import (
	"context"
	"fmt"
	"slices"
	"time"

	"xiangyi/cmd/internal/testcluster"
)

// cellFailover kills the leader's process and measures until a station has its
// next receipt. The dead one comes back before the next kill.
func cellFailover(r *run, program string) error {
	const stations, kills = 8, 20
	g, load, stop, err := r.connectedCell(program, stations)
	if err != nil {
		return err
	}
	defer stop()
	n := sized(r, 2, kills, 5*kills)
	var times []time.Duration
	for range n {
		took, err := oneKill(r.ctx, g, load)
		if err != nil {
			return fmt.Errorf("kill %d: %w", len(times)+1, err)
		}
		times = append(times, took)
	}
	r.emit(Figure{Bench: "cell.failover", Metric: "p50_s", Value: percentile(times, 0.5) / 1000, Unit: "s"})
	r.emit(Figure{Bench: "cell.failover", Metric: "p95_s", Value: percentile(times, 0.95) / 1000, Unit: "s"})
	r.emit(Figure{Bench: "cell.failover", Metric: "kills", Value: float64(n), Unit: ""})
	if err := g.Close(); err != nil {
		return err
	}
	return portalFailover(r, program, n)
}

// oneKill is from a kill to the first receipt of a frame that was sent after it.
func oneKill(ctx context.Context, g *testcluster.Group, load []*testcluster.Station) (time.Duration, error) {
	ctx, cancel := context.WithTimeout(ctx, time.Minute)
	defer cancel()
	if _, err := g.Level(ctx); err != nil {
		return 0, err
	}
	leader, err := g.Leader(ctx)
	if err != nil {
		return 0, err
	}
	leader.Kill()
	began, landed := time.Now(), make([]time.Duration, len(load))
	_, err = atOnce(len(load), func(i int) error {
		p, err := load[i].Pack(8)
		if err != nil {
			return err
		}
		err = load[i].Send(ctx, &p)
		landed[i] = time.Since(began)
		return err
	})
	if err != nil {
		return 0, err
	}
	if err := leader.Start(); err != nil {
		return 0, err
	}
	return slices.Min(landed), leader.Ready(ctx)
}

package main

import (
	"context"
	"fmt"
	"time"

	"xiangyi/cmd/internal/testcluster"
	"xiangyi/protocol"
)

// cellIdle measures the share of a core that a node takes when nobody is connected: alone, and in a group of three.
func cellIdle(r *run, program string) error {
	for _, nodes := range []int{1, 3} {
		if err := idleShares(r, program, nodes); err != nil {
			return fmt.Errorf("%d nodes: %w", nodes, err)
		}
	}
	return nil
}

func idleShares(r *run, program string, nodes int) error {
	g, err := r.openCellWith(program, testcluster.Options{Nodes: nodes})
	if err != nil {
		return err
	}
	defer g.Close()
	leader, err := g.Leader(r.ctx)
	if err != nil {
		return err
	}
	if err := awaitRest(r.ctx, g, sized(r, 1, 20, 20)); err != nil { // the first records, and the compactors' stop
		return err
	}
	began, all, own := time.Now(), nodesCPU(g), cpuOf(leader.PID())
	if err := protocol.Pause(r.ctx, sized(r, time.Second/2, 30*time.Second, 5*time.Minute)); err != nil {
		return err
	}
	all, own = nodesCPU(g)-all, cpuOf(leader.PID())-own
	emit := func(metric string, ticks float64) { // a tick a second is one percent
		r.emit(Figure{Bench: "cell.idle", Metric: metric, Value: ticks / time.Since(began).Seconds(), Unit: "%"})
	}
	if nodes == 1 {
		emit("lone_percent", float64(own))
		return nil
	}
	emit("leader_percent", float64(own))
	emit("follower_percent", float64(all-own)/float64(nodes-1))
	return nil
}

// awaitRest is awaitIdle for a group. Three idle nodes of release 0.7 take more than its limit for one process.
func awaitRest(ctx context.Context, g *testcluster.Group, periods int) error {
	const restingShares = 4
	return awaitIdle(ctx, periods, func() int { return nodesCPU(g) / restingShares })
}

package main

import (
	"fmt"

	"xiangyi/cmd/internal/cell"
)

const jetPeer = "JetStream R3, sync always"

// compareJetStream loads both clusters in turn, and reports medians.
func compareJetStream(r *run) error {
	const clients, kills = 64, 5
	program, err := r.cloudProgram()
	if err != nil {
		return err
	}
	j := &jetCluster{r: r}
	defer j.close()
	if err := j.open(clients); err != nil {
		return err
	}
	g, err := r.openCell(program, clients)
	if err != nil {
		return err
	}
	defer g.Close()
	stations, err := connect(r.ctx, g, clients)
	defer hangUp(stations)
	if err != nil {
		return err
	}
	for _, v := range []volley{{"ops_1_single", 1, 200, 1}, {"ops_64_single", 64, 40, 1}, {"ops_64", 64, 3, 64}} {
		if err := v.compare(r, g, stations, j); err != nil {
			return fmt.Errorf("%s: %w", v.metric, err)
		}
	}
	var ours, theirs []float64
	for range kills {
		peer, err := j.failover()
		if err != nil {
			return fmt.Errorf("its failover: %w", err)
		}
		own, err := oneKill(r.ctx, g, stations[:3])
		if err != nil {
			return fmt.Errorf("our failover: %w", err)
		}
		ours, theirs = append(ours, own.Seconds()), append(theirs, peer.Seconds())
	}
	r.emitBeside(Figure{Bench: "peers.jetstream", Metric: "failover", Value: median(ours), Unit: "s"}, jetPeer, median(theirs))
	return nil
}

// compare fires a volley three times at each. The county's feed consumers finish before JetStream has its turn, and
// their CPU time counts as ours.
func (v volley) compare(r *run, g *cell.Group, stations []*cell.Station, j *jetCluster) error {
	records := float64(v.stations * v.frames * v.each)
	var rate, peerRate, cpu, peerCPU []float64
	for range 3 {
		frames, err := v.pack(stations)
		if err != nil {
			return err
		}
		before := nodesCPU(g)
		took, _, err := v.fire(r.ctx, stations, frames)
		if err == nil {
			err = awaitIdle(r.ctx, 1, func() int { return nodesCPU(g) })
		}
		if err != nil {
			return err
		}
		rate, cpu = append(rate, records/took.Seconds()), append(cpu, float64(nodesCPU(g)-before)*10_000/records)
		before = j.cpu()
		if took, err = j.fire(v); err == nil {
			_, err = j.leader()
		}
		if err != nil {
			return err
		}
		peerRate, peerCPU = append(peerRate, records/took.Seconds()), append(peerCPU, float64(j.cpu()-before)*10_000/records)
	}
	const bench = "peers.jetstream"
	r.emitBeside(Figure{Bench: bench, Metric: v.metric, Value: median(rate), Unit: "1/s"}, jetPeer, median(peerRate))
	r.emitBeside(Figure{Bench: bench, Metric: v.metric + "_cpu_us", Value: median(cpu), Unit: "us"}, jetPeer, median(peerCPU))
	return nil
}

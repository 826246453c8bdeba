package main

import (
	"context"
	"fmt"
	"time"

	"xiangyi/cmd/internal/testcluster"
	"xiangyi/protocol/seal"
)

const (
	jetBench = "peers.jetstream"
	jetPeer  = "JetStream R3, sync always"
)

// round is what one volley took of a cluster.
type round struct {
	took  time.Duration
	ticks int // of 10 ms, CPU time of all its servers
}

// commitPeer is a cluster that the county's commits are compared with.
type commitPeer struct {
	bench, name string
	round       func(volley, [][]testcluster.Packed) (round, error)
}

// compareCounty loads the county and the chosen peers in turn, and reports medians.
func compareCounty(r *run, withJetStream, withPostgres bool) error {
	const clients = 64
	program, err := r.cloudProgram()
	if err != nil {
		return err
	}
	g, stations, stop, err := r.connectedCell(program, clients)
	if err != nil {
		return err
	}
	defer stop()
	var peers []commitPeer
	j := &jetCluster{r: r}
	defer j.close()
	if withJetStream {
		if err := j.open(clients); err != nil {
			return fmt.Errorf("JetStream: %w", err)
		}
		peers = append(peers, commitPeer{jetBench, jetPeer, j.round})
	}
	p := &postgresCluster{ctx: r.ctx, keys: seal.Derived(g.Secrets())}
	defer p.close()
	if withPostgres {
		if err := p.open(clients); err != nil {
			return fmt.Errorf("PostgreSQL: %w", err)
		}
		peers = append(peers, commitPeer{"peers.postgres", "PostgreSQL, one synchronous standby of two", p.round})
	}
	for _, v := range []volley{{"ops_1_single", 1, 200, 1}, {"ops_64_single", 64, 40, 1}, {"ops_64", 64, 3, 64}} {
		if err := v.compare(r, g, stations, peers); err != nil {
			return fmt.Errorf("%s: %w", v.metric, err)
		}
	}
	if !withJetStream {
		return nil
	}
	return compareFailover(r, g, stations[:3], j)
}

func compareFailover(r *run, g *testcluster.Group, stations []*testcluster.Station, j *jetCluster) error {
	const kills = 5
	var ours, theirs []float64
	for range kills {
		peer, err := j.failover()
		if err != nil {
			return fmt.Errorf("JetStream's failover: %w", err)
		}
		own, err := oneKill(r.ctx, g, stations)
		if err != nil {
			return fmt.Errorf("our failover: %w", err)
		}
		ours, theirs = append(ours, own.Seconds()), append(theirs, peer.Seconds())
	}
	r.emitBeside(Figure{Bench: jetBench, Metric: "failover", Value: median(ours), Unit: "s"}, jetPeer, median(theirs))
	return nil
}

// compare fires a volley three times at each cluster.
func (v volley) compare(r *run, g *testcluster.Group, stations []*testcluster.Station, peers []commitPeer) error {
	var ours []round
	theirs := make([][]round, len(peers))
	for range 3 {
		frames, err := v.pack(stations)
		if err != nil {
			return err
		}
		own, err := v.countyRound(r.ctx, g, stations, frames)
		if err != nil {
			return err
		}
		ours = append(ours, own)
		for i, peer := range peers {
			result, err := peer.round(v, frames)
			if err != nil {
				return fmt.Errorf("%s: %w", peer.name, err)
			}
			theirs[i] = append(theirs[i], result)
		}
	}
	rate, cpu := v.medians(ours)
	for i, peer := range peers {
		peerRate, peerCPU := v.medians(theirs[i])
		r.emitBeside(Figure{Bench: peer.bench, Metric: v.metric, Value: rate, Unit: "1/s"}, peer.name, peerRate)
		r.emitBeside(Figure{Bench: peer.bench, Metric: v.metric + "_cpu_us", Value: cpu, Unit: "us"}, peer.name, peerCPU)
	}
	return nil
}

// countyRound returns when the feed's consumers have finished too: their CPU time counts as ours, and must not slow a peer.
func (v volley) countyRound(ctx context.Context, g *testcluster.Group, stations []*testcluster.Station, frames [][]testcluster.Packed) (round, error) {
	before := nodesCPU(g)
	took, _, err := v.fire(ctx, stations, frames)
	if err != nil {
		return round{}, err
	}
	if err := awaitRest(ctx, g, 1); err != nil {
		return round{}, err
	}
	return round{took: took, ticks: nodesCPU(g) - before}, nil
}

// medians returns records a second, and microseconds of CPU time a record.
func (v volley) medians(rounds []round) (rate, cpu float64) {
	records := float64(v.records())
	var rates, cpus []float64
	for _, r := range rounds {
		rates, cpus = append(rates, records/r.took.Seconds()), append(cpus, float64(r.ticks)*10_000/records)
	}
	return median(rates), median(cpus)
}

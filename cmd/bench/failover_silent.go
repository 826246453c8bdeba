package main

import (
	"context"
	"fmt"
	"path/filepath"
	"syscall"
	"time"

	"xiangyi/cmd/internal/testcluster"
	"xiangyi/edge/uplink"
	"xiangyi/protocol"
	"xiangyi/protocol/seal"
)

// cellSilent freezes the leader, whose ports then still accept and acknowledge, and measures until each of six stations
// has a receipt. They run the real uplink, and some are connected to the frozen node.
func cellSilent(r *run, program string) error {
	const stations = 6
	g, err := r.openCell(program, stations)
	if err != nil {
		return err
	}
	defer g.Close()
	var load []*meeting
	for _, site := range testcluster.Sites(stations) {
		m, err := r.stationOf(g, site)
		if err != nil {
			return err
		}
		defer m.Close()
		_, stop, err := runUplink(r.ctx, m.uplink)
		if err != nil {
			return err
		}
		defer stop()
		load = append(load, m)
	}
	var times []time.Duration
	for i := range sized(r, 2, 20, 100) {
		took, err := oneFreeze(r.ctx, g, load)
		if err != nil {
			return fmt.Errorf("freeze %d: %w", i+1, err)
		}
		times = append(times, took...)
	}
	r.emit(Figure{Bench: "cell.failover", Metric: "silent_p50_s", Value: percentile(times, 0.5) / 1000, Unit: "s"})
	r.emit(Figure{Bench: "cell.failover", Metric: "silent_p95_s", Value: percentile(times, 0.95) / 1000, Unit: "s"})
	return nil
}

// stationOf opens a station's store for a county that runs elsewhere.
func (r *run) stationOf(g *testcluster.Group, site protocol.Site) (*meeting, error) {
	own, secrets, err := g.Identity(site)
	if err != nil {
		return nil, err
	}
	m := &meeting{dir: filepath.Join(r.dir, word(8)), uplink: uplink.Config{TLS: own, County: g.Public}}
	for _, n := range g.Nodes {
		m.uplink.Servers = append(m.uplink.Servers, n.Stations)
	}
	return m, m.openStation(site, seal.Derived(secrets), time.Now)
}

func oneFreeze(ctx context.Context, g *testcluster.Group, load []*meeting) ([]time.Duration, error) {
	ctx, cancel := context.WithTimeout(ctx, time.Minute)
	defer cancel()
	alarms := func() ([]time.Duration, error) {
		took := make([]time.Duration, len(load))
		_, err := atOnce(len(load), func(i int) (err error) {
			took[i], err = load[i].alarm(ctx, reading(0))
			return err
		})
		return took, err
	}
	if _, err := alarms(); err != nil {
		return nil, err
	}
	if _, err := g.Level(ctx); err != nil {
		return nil, err
	}
	leader, err := g.Leader(ctx)
	if err != nil {
		return nil, err
	}
	leader.Signal(syscall.SIGSTOP)
	took, err := alarms()
	leader.Signal(syscall.SIGCONT)
	if err != nil {
		return nil, err
	}
	return took, protocol.Pause(ctx, time.Second) // the old leader learns that it is one
}

// alarm saves an urgent record, and measures until its receipt.
func (m *meeting) alarm(ctx context.Context, record func(protocol.ID, time.Time) any) (time.Duration, error) {
	began := time.Now()
	if _, err := m.backlog(ctx, protocol.Urgent, 1, record); err != nil {
		return 0, err
	}
	err := m.held(ctx, protocol.Urgent)
	return time.Since(began), err
}

// runUplink runs a station's uplink until stop is called.
func runUplink(ctx context.Context, c uplink.Config) (u *uplink.Uplink, stop func(), err error) {
	if u, err = uplink.Open(c); err != nil {
		return nil, nil, err
	}
	ctx, cancel := context.WithCancel(ctx)
	ended := make(chan error, 1)
	go func() { ended <- u.Run(ctx) }()
	return u, func() { cancel(); u.Close(); <-ended }, nil
}

package main

import (
	"context"
	"errors"
	"path/filepath"
	"time"

	"xiangyi/cmd/internal/programs"
	sandbox "xiangyi/cmd/sandbox/county"
	"xiangyi/cmd/sandbox/episode"
	"xiangyi/cmd/sandbox/peer/line"
	"xiangyi/cmd/sandbox/stand"
)

// startLimit is for starting and seeding a county, which in CI shares two cores with other steps.
const startLimit = 10 * time.Minute

// inSandbox runs a measurement, for at most limit, in a new sandbox county.
func (r *run) inSandbox(limit time.Duration, measure func(context.Context, *sandbox.County) error) (err error) {
	bin, err := programs.Tested(r.ctx)
	if err != nil {
		return err
	}
	c, err := sandbox.Open(sandbox.Options{Dir: filepath.Join(r.dir, "county"), Bin: bin, Nodes: sized(r, 1, 3, 3)})
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, c.Close()) }()
	ctx, cancel := context.WithTimeout(r.ctx, startLimit)
	defer cancel()
	if err := c.Launch(ctx); err != nil {
		return err
	}
	ctx, stop := context.WithTimeout(r.ctx, limit)
	defer stop()
	return measure(ctx, c)
}

// consultMessages measures text from a kiosk to the doctor's open page, at 64 kbit/s with 300 ms each way, while a
// photo uploads.
func consultMessages(r *run) error {
	n := sized(r, 3, 21, 100)
	return r.inSandbox(2*time.Minute+time.Duration(n)*6*time.Second, func(ctx context.Context, c *sandbox.County) error {
		took, err := episode.MessageLatency(ctx, c, line.Settings{Rate: 64_000, Delay: 300 * time.Millisecond}, n)
		if err != nil {
			return err
		}
		r.emit(Figure{Bench: "consult.message", Metric: "p50_s", Value: percentile(took, 0.5) / 1000, Unit: "s"})
		r.emit(Figure{Bench: "consult.message", Metric: "p95_s", Value: percentile(took, 0.95) / 1000, Unit: "s"})
		return nil
	})
}

// runPeer is the main function of a simulator, which a sandbox county starts as a copy of this program.
func runPeer(role, config string) error {
	return stand.Main(context.Background(), sandbox.Role(role), config)
}

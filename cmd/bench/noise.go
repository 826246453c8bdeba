package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"sync"
	"time"

	"xiangyi/cmd/internal/testcluster"
	"xiangyi/protocol"
)

// cellFalse lets nobody die on a noisy machine, and counts the elections: each would be a false one. Eight stations send all the
// time, and every ten seconds the processors and the disk are busy with something else for two.
func cellFalse(r *run, program string) error {
	lasts := sized(r, 10*time.Second, 30*time.Second, 10*time.Minute)
	g, load, stop, err := r.connectedCell(program, 8)
	if err != nil {
		return err
	}
	defer stop()
	before, err := termOf(r.ctx, g)
	if err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(r.ctx, lasts)
	defer cancel()
	var work sync.WaitGroup
	failed := make([]error, len(load))
	for i, s := range load {
		work.Go(func() { failed[i] = chat(ctx, s) })
	}
	for ctx.Err() == nil {
		if err := burst(filepath.Join(r.dir, "noise"), 2*time.Second); err != nil {
			return err
		}
		_ = protocol.Pause(ctx, 8*time.Second) // its end is the loop's
	}
	work.Wait()
	after, err := termOf(r.ctx, g)
	if err = errors.Join(append(failed, err)...); err != nil {
		return err
	}
	receipts := 0
	for _, s := range load {
		receipts += len(s.Receipts)
	}
	r.emit(Figure{Bench: "cell.failover", Metric: "false_elections", Value: float64(after - before), Unit: fmt.Sprintf("in %v", lasts)})
	r.emit(Figure{Bench: "cell.failover", Metric: "noisy_receipts", Value: float64(receipts), Unit: ""})
	return nil
}

// termOf is the leader's term: each election begins one.
func termOf(ctx context.Context, g *testcluster.Group) (uint64, error) {
	leader, err := g.Leader(ctx)
	if err != nil {
		return 0, err
	}
	s, err := leader.Status(ctx)
	return s.Term, err
}

// chat sends small frames until the time is over. One that is under way then is nobody's loss.
func chat(ctx context.Context, s *testcluster.Station) error {
	for protocol.Pause(ctx, 100*time.Millisecond) == nil {
		p, err := s.Pack(8)
		if err == nil {
			err = s.Send(ctx, &p)
		}
		if err != nil && ctx.Err() == nil {
			return err
		}
	}
	return nil
}

// burst keeps every processor and the disk busy.
func burst(file string, lasts time.Duration) error {
	until := time.Now().Add(lasts)
	var work sync.WaitGroup
	for range 4 * runtime.NumCPU() {
		work.Go(func() {
			for n := 0; time.Now().Before(until); n++ {
				_ = n // it is only to be in the way
			}
		})
	}
	defer work.Wait()
	defer os.Remove(file)
	for time.Now().Before(until) {
		if err := os.WriteFile(file, make([]byte, 32<<20), 0o600); err != nil {
			return err
		}
		f, err := os.Open(file)
		if err != nil {
			return err
		}
		if err := f.Sync(); err != nil {
			return err
		}
		if err := f.Close(); err != nil {
			return err
		}
	}
	return nil
}

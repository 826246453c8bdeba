// Package aggregate runs a job that keeps totals from the county's feed. The job reads the feed and keeps its own
// checkpoint. This package repeats it, reports when it keeps failing, and commits its steps.
package aggregate

import (
	"context"
	"fmt"
	"log/slog"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// Job is one service's aggregation.
type Job struct {
	Store    protocol.Store
	Service  string
	Interval time.Duration
	Stalled  string // zh-CN: the operator's task when the job keeps failing
}

// Run calls catchUp at each interval, until the context ends.
func (j Job) Run(ctx context.Context, log *slog.Logger, catchUp func(context.Context) error) {
	for failures := 0; ctx.Err() == nil; protocol.Pause(ctx, j.Interval) {
		err := catchUp(ctx)
		if err == nil || ctx.Err() != nil {
			failures = 0
			continue
		}
		failures++
		taskErr := care.Stands(ctx, j.Store, j.Service, failures, err, j.Stalled)
		log.Warn("totals will be tried again", "service", j.Service, "err", err, "task_err", taskErr)
	}
}

// Commit runs idempotent steps in as many Changes as they need, and in one if there are none. apply runs as many of
// the remaining steps as fit one Change, and returns their number.
func Commit[S any](ctx context.Context, j Job, steps []S, apply func(protocol.Tx, []S) (int, error)) error {
	order := protocol.Order{
		Actor:   care.Machine(care.ID(j.Service)),
		Action:  "engine.progress",
		Purpose: care.ForOperations,
		Lane:    protocol.Administrative,
	}
	for {
		var done int
		_, err := j.Store.Do(ctx, order, func(tx protocol.Tx) (err error) {
			done, err = apply(tx, steps)
			return err
		})
		if err != nil {
			return fmt.Errorf("store the totals of %s: %w", j.Service, err)
		}
		if done == len(steps) {
			return nil
		}
		steps = steps[done:]
	}
}

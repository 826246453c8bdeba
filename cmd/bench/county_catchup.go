package main

import (
	"context"
	"fmt"
	"os"
	"slices"
	"syscall"
	"time"

	"golang.org/x/sync/errgroup"

	"xiangyi/cmd/bench/workday"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/seal"
)

const outageDays = 7

// countyCatchUp has stations return at once with a week of visits. With CLOUD, that program takes the same backlog first.
func countyCatchUp(r *run, o workday.Options) (err error) {
	o.Stations++ // one stays online
	var theirs []Figure
	if os.Getenv("CLOUD") != "" {
		o.Level = protocol.SupportedLevel() - 1 // that of the last release
		if theirs, err = r.catchUp(o); err != nil {
			return fmt.Errorf("CLOUD: %w", err)
		}
		if o.Program, err = r.ourCloudProgram(); err != nil {
			return err
		}
	}
	ours, err := r.catchUp(o)
	if err != nil {
		return err
	}
	for _, f := range ours {
		f.Bench = "county.catchup"
		if i := slices.IndexFunc(theirs, func(t Figure) bool { return t.Metric == f.Metric && t.Value > 0 }); i >= 0 {
			f.Ratio, f.RatioTo = f.Value/theirs[i].Value, fmt.Sprintf("CLOUD's %.4g", theirs[i].Value)
		}
		r.emit(f)
	}
	if theirs != nil {
		r.emit(Figure{Bench: "county.catchup", Metric: "cpu_ratio", Value: ours[0].Value / theirs[0].Value})
	}
	return nil
}

// catchUp measures one program. The first figure is the leader's CPU time.
func (r *run) catchUp(o workday.Options) ([]Figure, error) {
	days := sized(r, 1, outageDays, outageDays)
	c, err := r.openWorkday(o, days)
	if err != nil {
		return nil, err
	}
	defer c.Close()
	before, err := c.Audit()
	if err != nil {
		return nil, err
	}
	outage, err := c.PlayOutage(r.ctx, opensAt, days*r.visitsADay())
	if err != nil {
		return nil, err
	}
	if err := c.Start(r.ctx, 1, opensAt+2); err != nil {
		return nil, err
	}
	figures, err := r.takeBacklogIn(c, outage, o)
	if err != nil {
		return nil, err
	}
	if err := c.Stop(); err != nil {
		return nil, err
	}
	after, err := c.Audit()
	if err != nil {
		return nil, err
	}
	lastTask, calls, err := outage.Reactions(before.Last)
	if err != nil {
		return nil, err
	}
	visits := c.Work().Visits
	figures = append(figures, Figure{Metric: "last_safety_task_s", Value: lastTask.Seconds(), Unit: "s"})
	if o.Program != os.Getenv("CLOUD") { // which has other reactions and faults
		figures = append(figures, Figure{Metric: "reaction_calls_per_visit", Value: float64(calls) / float64(visits)})
		err = c.CheckLogs()
	}
	return append(figures, ledgerFigures(before, after, visits)...), err
}

func (r *run) takeBacklogIn(c *workday.County, outage *workday.Outage, o workday.Options) ([]Figure, error) {
	pages, err := catchUpPages(r.ctx, c)
	if err != nil {
		return nil, err
	}
	before, err := c.LeaderMetrics(r.ctx)
	if err != nil {
		return nil, err
	}
	o.Progress.Finished(fmt.Sprintf("stations return; the leader is process %d", c.Leader.PID()))
	began, ticks, visits := time.Now(), cpuOf(c.Leader.PID()), c.Work().Visits
	// Pages and alarms go by number and not by time, so that a slower program gets no more work.
	var alarms, pageTimes []time.Duration
	group, ctx := errgroup.WithContext(r.ctx)
	group.Go(func() error { return outage.Return(ctx) })
	group.Go(func() error {
		return paced(ctx, max(visits/10, len(pages)), time.Second/2, func(n int) error { return pages[n%len(pages)].sample(ctx) })
	})
	group.Go(func() error {
		return paced(ctx, min(visits/50+1, r.visitsADay(), o.Residents), time.Second, func(int) error {
			took, err := outage.TimeAlarm(ctx)
			alarms = append(alarms, took)
			return err
		})
	})
	if err := group.Wait(); err != nil {
		return nil, err
	}
	ended, err := c.AwaitDeliveries(r.ctx, sized(r, workday.ShortRest, workday.LongRest, workday.LongRest))
	if err != nil {
		return nil, err
	}
	cpu := float64(cpuOf(c.Leader.PID())-ticks) * 10
	o.Progress.Finished("the backlog is delivered")
	after, err := c.LeaderMetrics(r.ctx)
	if err != nil {
		return nil, err
	}
	_, memory, err := residentMB(c.Leader.PID())
	if err != nil {
		return nil, err
	}
	for _, p := range pages {
		pageTimes = append(pageTimes, p.times...)
	}
	n, hashing := float64(visits), passwordHashMS()*float64(c.Work().Reviews)
	return []Figure{
		{Metric: "leader_cpu_per_visit_ms", Value: (cpu - hashing) / n, Unit: "ms"},
		{Metric: "hashing_per_visit_ms", Value: hashing / n, Unit: "ms"},
		{Metric: "visits", Value: n},
		{Metric: "last_receipt_s", Value: outage.Receipt.Seconds(), Unit: "s"},
		{Metric: "stations_level_s", Value: outage.Level.Seconds(), Unit: "s"},
		{Metric: "last_delivery_s", Value: ended.Sub(began).Seconds(), Unit: "s"},
		{Metric: "slowest_alarm_s", Value: slices.Max(alarms).Seconds(), Unit: "s"},
		{Metric: "portal_p95_ms", Value: percentile(pageTimes, 0.95), Unit: "ms"},
		{Metric: "raft_entries_per_visit", Value: (after.Applied - before.Applied) / n},
		{Metric: "point_reads_per_visit", Value: (after.Reads - before.Reads) / n},
		{Metric: "leader_memory_mb", Value: memory, Unit: "MB"},
	}, nil
}

// catchUpPages are what staff open meanwhile. Every release has them.
func catchUpPages(ctx context.Context, c *workday.County) (pages []*dailyPage, _ error) {
	for _, staff := range []struct {
		role care.Role
		path string
	}{
		{care.Pharmacist, "/prescription/queue"},
		{care.CountyDoctor, "/consult/workbench"},
		{care.Operator, "/fleet/health"},
	} {
		b, err := c.SignIn(ctx, staff.role)
		if err != nil {
			return nil, err
		}
		for _, path := range []string{"/", staff.path} {
			p := &dailyPage{name: string(staff.role) + " " + path, browser: b, path: path}
			if _, err := p.inspect(ctx); err != nil {
				return nil, err
			}
			pages = append(pages, p)
		}
	}
	return pages, nil
}

// paced runs so many steps, each after a pause.
func paced(ctx context.Context, steps int, pause time.Duration, step func(n int) error) error {
	for n := range steps {
		if err := protocol.Pause(ctx, pause); err != nil {
			return err
		}
		if err := step(n); err != nil {
			return err
		}
	}
	return nil
}

// passwordHashMS is the CPU time of the one hash that a signature takes. It is the least of several, so that no other
// cost is subtracted with it.
func passwordHashMS() float64 {
	times := make([]time.Duration, 40)
	for i := range times {
		began := ownCPU()
		seal.Stretch("password", make([]byte, 16), seal.UsualCost)
		times[i] = ownCPU() - began
	}
	return percentile(times, 0)
}

func ownCPU() time.Duration {
	var usage syscall.Rusage
	_ = syscall.Getrusage(syscall.RUSAGE_SELF, &usage) // fails only for invalid arguments
	return time.Duration(usage.Utime.Nano() + usage.Stime.Nano())
}

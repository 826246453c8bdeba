package main

import (
	"fmt"
	"os"
	"strings"
	"time"

	"golang.org/x/sync/errgroup"

	"xiangyi/cmd/bench/workday"
)

// peakInterval lies between two visits in the busiest hour of 200 stations, which takes 15 % of their 6,000 visits.
const peakInterval = 4 * time.Second

// peakHour plays visits in real time while a pharmacist has the review queue open: first alone, to count a node's
// writes, and then while one client opens the daily pages in turn. Those add audit entries, which are no part of a visit.
func (r *run) peakHour(c *workday.County, progress func(string)) error {
	if err := c.Start(r.ctx, 1, opensAt+2); err != nil {
		return err
	}
	if err := c.LeaveWaiting(r.ctx, visitsLeftWaiting); err != nil {
		return err
	}
	pages, err := dailyPages(r.ctx, c)
	if err != nil {
		return err
	}
	queue, err := c.OpenQueue(r.ctx)
	if err != nil {
		return err
	}
	defer queue.Close()
	visits, interval := sized(r, 4, 15, 150), sized(r, peakInterval/8, peakInterval, peakInterval)
	if r.resized {
		visits = min(visits, 2*r.visitsADay())
	}
	var delays []time.Duration
	play := func() error {
		more, err := c.PlayPeak(r.ctx, queue, visits, interval)
		if err != nil {
			return err
		}
		delays = append(delays, more...)
		_, err = c.AwaitDeliveries(r.ctx, workday.ShortRest)
		return err
	}

	progress("counting writes at a real pace")
	written, err := bytesWrittenDuring(c.Leader.PID(), play)
	if err != nil {
		return err
	}
	r.emit(Figure{Bench: "county.day", Metric: "written_per_visit_kb", Value: written / 1024 / float64(visits), Unit: "KB"})

	progress("timing pages")
	var group errgroup.Group
	group.Go(play)
	group.Go(func() error { return sampleInTurn(r.ctx, pages, time.Duration(visits)*interval) })
	if err := group.Wait(); err != nil {
		return err
	}
	r.emitPages(pages)
	r.emit(Figure{Bench: "county.review", Metric: "samples", Value: float64(len(delays))})
	r.emit(Figure{Bench: "county.review", Metric: "p50_s", Value: percentile(delays, 0.5) / 1000, Unit: "s"})
	r.emit(Figure{Bench: "county.review", Metric: "p95_s", Value: percentile(delays, 0.95) / 1000, Unit: "s"})
	return nil
}

// bytesWrittenDuring is what a process sends to storage, in all its files, while work runs.
func bytesWrittenDuring(pid int, work func() error) (float64, error) {
	before, err := writeBytesOf(pid)
	if err != nil {
		return 0, err
	}
	if err := work(); err != nil {
		return 0, err
	}
	after, err := writeBytesOf(pid)
	return float64(after - before), err
}

func writeBytesOf(pid int) (n int64, err error) {
	counters, err := os.ReadFile(fmt.Sprintf("/proc/%d/io", pid))
	if err != nil {
		return 0, fmt.Errorf("read a node's I/O counters: %w", err)
	}
	_, value, _ := strings.Cut(string(counters), "\nwrite_bytes:")
	if _, err := fmt.Sscan(value, &n); err != nil {
		return 0, fmt.Errorf("parse write_bytes: %w", err)
	}
	return n, nil
}

package main

import (
	"errors"
	"sync"
	"sync/atomic"
	"time"

	"golang.org/x/sync/errgroup"
)

// inParallel runs the jobs 0 … n-1, so many at a time. It begins none after one has failed.
func inParallel(n, workers int, job func(i int) error) error {
	var next atomic.Int64
	var work sync.WaitGroup
	failed := make([]error, workers)
	for w := range workers {
		work.Go(func() {
			for i := int(next.Add(1)) - 1; i < n; i = int(next.Add(1)) - 1 {
				if failed[w] = job(i); failed[w] != nil {
					next.Store(int64(n))
				}
			}
		})
	}
	work.Wait()
	return errors.Join(failed...)
}

// spread runs jobs on enough workers that their commits share fsyncs.
func spread(n int, job func(i int) error) error { return inParallel(n, 128, job) }

// atOnce runs n clients side by side, and returns how long the last took.
func atOnce(n int, client func(i int) error) (time.Duration, error) {
	began := time.Now()
	var clients errgroup.Group
	for i := range n {
		clients.Go(func() error { return client(i) })
	}
	err := clients.Wait()
	return time.Since(began), err
}

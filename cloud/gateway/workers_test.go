package gateway

import (
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"
)

// synctest also fails if a worker outlives the stop.
func TestNoJobWaitsForABusyWorker(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := newWorkers(t.Context().Done())
		for _, jobs := range []int32{3, 8, 2} {
			var running atomic.Int32
			for range jobs {
				w.run(func() {
					running.Add(1)
					time.Sleep(time.Second)
				})
			}
			synctest.Wait()
			if running.Load() != jobs {
				t.Errorf("%d of %d jobs run", running.Load(), jobs)
			}
			time.Sleep(2 * time.Second)
		}
	})
}

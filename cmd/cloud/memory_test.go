package main

import (
	"runtime"
	"runtime/debug"
	"testing"
	"time"
)

func TestMemoryLimitFollowsTheLiveHeap(t *testing.T) {
	adjustMemoryLimit()
	collectUntil := func(what string, met func(limit int64) bool) {
		t.Helper()
		for began := time.Now(); !met(debug.SetMemoryLimit(-1)); runtime.GC() {
			if time.Since(began) > time.Minute {
				t.Fatalf("the limit is %d MB %s", debug.SetMemoryLimit(-1)>>20, what)
			}
		}
	}
	live := make([]byte, 2*memoryBudget) // never touched, so never resident
	collectUntil("with a live heap of twice the budget", func(limit int64) bool { return limit >= 3*memoryBudget })
	runtime.KeepAlive(live)
	collectUntil("after that heap was freed", func(limit int64) bool { return limit == memoryBudget })
}

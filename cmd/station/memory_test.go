package main

import (
	"runtime"
	"runtime/debug"
	"testing"
)

var garbage []byte

func TestCollectorRestsWithALargeLiveHeap(t *testing.T) {
	t.Setenv("GOMEMLIMIT", "")
	defer debug.SetMemoryLimit(debug.SetMemoryLimit(-1))
	defer debug.SetGCPercent(debug.SetGCPercent(100))
	limitMemory()
	live := make([]byte, 120<<20)
	runtime.GC()
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	for range 200 {
		garbage = make([]byte, 1<<20)
	}
	runtime.ReadMemStats(&after)
	if n := after.NumGC - before.NumGC; n > 5 {
		t.Errorf("%d collections for 200 MB of garbage beside 120 MB in use", n)
	}
	runtime.KeepAlive(live)
}

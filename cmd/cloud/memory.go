package main

import (
	"os"
	"runtime"
	"runtime/debug"
	"runtime/metrics"
	"sync"
)

const (
	// gcPercent halves the collections while the heap is small.
	gcPercent = 200

	// memoryBudget bounds the Go runtime's memory while the live heap leaves room in it. Over half of that heap is
	// Badger's memtable and the block cache, which cost a collection nothing, and which gcPercent alone would triple.
	// Mapped files add about 150 MB.
	memoryBudget = 320 << 20
)

// configureGC leaves the collector to an operator who has set either of its variables.
var configureGC = sync.OnceFunc(func() {
	if os.Getenv("GOGC") != "" || os.Getenv("GOMEMLIMIT") != "" {
		return
	}
	debug.SetGCPercent(gcPercent)
	adjustMemoryLimit()
})

// adjustMemoryLimit sets the limit now and after each collection. A fixed limit would have a node collect without
// pause once calls, a compaction or many stations need more.
func adjustMemoryLimit() {
	debug.SetMemoryLimit(max(memoryBudget, neededMemory()))
	runtime.AddCleanup(new(*byte), func(struct{}) { adjustMemoryLimit() }, struct{}{})
}

// neededMemory lets the live heap grow by half before the next collection.
func neededMemory() int64 {
	samples := []metrics.Sample{
		{Name: "/gc/heap/live:bytes"},
		{Name: "/memory/classes/total:bytes"},
		{Name: "/memory/classes/heap/released:bytes"},
		{Name: "/memory/classes/heap/free:bytes"},
		{Name: "/memory/classes/heap/objects:bytes"},
	}
	metrics.Read(samples)
	live, stacksAndMetadata := samples[0].Value.Uint64(), samples[1].Value.Uint64()
	for _, heap := range samples[2:] {
		stacksAndMetadata -= heap.Value.Uint64()
	}
	return int64(live + live/2 + stacksAndMetadata)
}

package main

import (
	"os"
	"runtime/debug"
)

// memoryLimit keeps a station below the MemoryMax of its unit, 512 MB. It lies far above the 50 MB that stay in use,
// because the collector runs without pause once the live heap nears the limit. Below it, Go's default lets the heap
// grow to twice what is live.
const memoryLimit = 400 << 20

func limitMemory() {
	if os.Getenv("GOMEMLIMIT") == "" {
		debug.SetMemoryLimit(memoryLimit)
	}
}

package lsm

import (
	"context"
	"errors"
	"maps"
	"strings"
	"sync"
	"sync/atomic"

	"github.com/dgraph-io/badger/v4"
)

// inputsRead begins the message that each part of a compaction logs when it has read its tables.
const inputsRead = "Discard stats"

// committed ends the message that follows a compaction.
const committed = "Compaction for level: %d DONE"

// writersStopped is logged while Badger closes, after its last flush and compaction and before it closes the tables.
const writersStopped = "Stopping garbage collection of values."

// CompactionHook is a logger for Badger that has a Guard verify each compaction's tables before it commits. Badger has
// no other callback at that point.
type CompactionHook struct {
	badger.Logger
	guard         atomic.Pointer[Guard]
	failedFlushes sync.Map // by the table's file name
}

// Attach starts the checks. They go on after Guard.Close, because Badger finishes its compactions while it closes.
func (h *CompactionHook) Attach(g *Guard) { h.guard.Store(g) }

// Debugf implements badger.Logger.
func (h *CompactionHook) Debugf(format string, args ...any) {
	h.Logger.Debugf(format, args...)
	switch g := h.guard.Load(); {
	case g == nil:
	case strings.HasPrefix(format, inputsRead):
		g.verifyCompacting()
		g.awaitOutputs(h.abandoned)
		persist(g.recordOutputs)
	case strings.HasSuffix(format, committed), format == writersStopped:
		g.note(context.Background(), g.recordOutputs())
	}
}

// verifyCompacting reads each table of the running compactions once. A compaction cannot be stopped, so its damage
// must be on the disk, and end all reads, before the rows behind it disappear.
func (g *Guard) verifyCompacting() {
	g.compactionMu.Lock()
	defer g.compactionMu.Unlock()
	live := g.pinAll()
	defer g.unpinAll(live)
	maps.DeleteFunc(g.verifiedInputs, func(id uint64, _ bool) bool { return live[id] == nil })
	for _, id := range compactingTables(g.db) {
		t := live[id]
		if t == nil || g.verifiedInputs[id] {
			continue
		}
		err := g.cache.cipher.checkTable(t.Filename(), true)
		g.verifiedInputs[id] = err == nil
		g.note(context.Background(), err)
		if damage, ok := errors.AsType[*tableError](err); ok {
			g.mark(id, damage, live.maxVersion()) // a transaction could wait for a commit that waits for this compaction
			g.dropped.Store(damage)
			g.keep(t.Filename())
		}
	}
}

func (s tableSet) maxVersion() (version uint64) {
	for _, t := range s {
		version = max(version, t.MaxVersion())
	}
	return version
}

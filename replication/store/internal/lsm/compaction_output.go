package lsm

import (
	"fmt"
	"regexp"
	"time"

	"github.com/dgraph-io/badger/v4/table"
)

// A compaction has about two minutes to fill a table's file. Polls are counted, so that a paused process loses none.
const (
	outputPoll  = 10 * time.Millisecond
	outputPolls = 12_000
)

// flushFailed matches Badger's message about a table that it gives up. The rows stay in the memtable, and the next
// attempt takes a new ID.
var flushFailed = regexp.MustCompile(`^error flushing memtable.*\b(\d+\.sst)`)

// Errorf implements badger.Logger. It notes the tables that no compaction must wait for.
func (h *CompactionHook) Errorf(format string, args ...any) {
	h.Logger.Errorf(format, args...)
	if match := flushFailed.FindStringSubmatch(fmt.Sprintf(format, args...)); match != nil {
		h.failedFlushes.Store(match[1], true)
	}
}

func (h *CompactionHook) abandoned(id uint64) bool {
	_, ok := h.failedFlushes.LoadAndDelete(table.IDToFilename(id))
	return ok
}

// awaitOutputs holds a compaction back until every table that Badger has numbered is complete. Badger 4.9.6 discards
// the error of creating one, and would commit without its rows. Only the end of the process stops a compaction; the
// next start still has its inputs.
//
// No table is missing for having been compacted, since that compaction came through here first.
func (g *Guard) awaitOutputs(abandoned func(id uint64) bool) {
	g.compactionMu.Lock()
	defer g.compactionMu.Unlock()
	for end := nextTableID(g.db); g.nextOutput < end; g.nextOutput++ {
		persist(func() error {
			if abandoned(g.nextOutput) {
				return nil
			}
			if err := g.checkOutput(g.nextOutput); err != nil {
				return err
			}
			g.expectCommit(g.nextOutput)
			return nil
		})
	}
}

// persist repeats a step without which no compaction may commit, and ends the process if it keeps failing.
func persist(step func() error) {
	for polls := 0; ; polls++ {
		err := step()
		if err == nil {
			return
		}
		if polls == outputPolls {
			panic(fmt.Sprintf("store: a table cannot be created; check the disk and the limits of the process: %v", err))
		}
		time.Sleep(outputPoll)
	}
}

// checkOutput reads only the index, which is written last. Damage to a table that is in use is for the reads to report.
func (g *Guard) checkOutput(id uint64) error {
	err := g.cache.cipher.checkTable(table.NewFilename(id, g.db.Opts().Dir), false)
	if err == nil {
		return nil
	}
	live := g.pinAll()
	defer g.unpinAll(live)
	if live[id] != nil {
		return nil
	}
	return err
}

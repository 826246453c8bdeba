package raftadapter

import (
	"math"
	"sync"
	"time"

	"github.com/hashicorp/raft"
)

// idleRepeat is how often an idle leader repeats its commit index. A follower that has restarted learns it so.
const idleRepeat = time.Second

// LogEnd tells idle pipelines when the log grows. The zero value is ready.
type LogEnd struct {
	mu    sync.Mutex
	index uint64
	moved chan struct{} // nil: nobody waits
}

// Set is called before the entries up to index are written.
func (e *LogEnd) Set(index uint64) {
	e.mu.Lock()
	defer e.mu.Unlock()
	e.index = index
	if e.moved != nil {
		close(e.moved)
		e.moved = nil
	}
}

// Release ends the waits, since raft's shutdown waits for its pipelines.
func (e *LogEnd) Release() { e.Set(math.MaxUint64) }

// movedFrom returns a channel that is closed when the log no longer ends at index, or nil if that is so already.
func (e *LogEnd) movedFrom(index uint64) <-chan struct{} {
	e.mu.Lock()
	defer e.mu.Unlock()
	if e.index != index {
		return nil
	}
	if e.moved == nil {
		e.moved = make(chan struct{})
	}
	return e.moved
}

// idlePipeline rests while the whole log is committed and its follower has been told so. Raft would repeat that at
// every CommitTimeout, which must be short for followers to apply promptly, and cannot be changed while it runs.
// Heartbeats take another connection.
type idlePipeline struct {
	raft.AppendPipeline
	log  *LogEnd
	told uint64 // the commit index that need not be repeated
}

// AppendEntries implements raft.AppendPipeline. Raft reads answers from Consumer and ignores the future.
//
// A request that has waited is dropped, as this node may no longer lead. If it does, raft makes another.
func (p *idlePipeline) AppendEntries(q *raft.AppendEntriesRequest, r *raft.AppendEntriesResponse) (raft.AppendFuture, error) {
	repeats := len(q.Entries) == 0 && q.LeaderCommitIndex == p.told && q.PrevLogEntry == p.told
	if !repeats {
		p.told = q.LeaderCommitIndex
		return p.AppendPipeline.AppendEntries(q, r)
	}
	if moved := p.log.movedFrom(p.told); moved != nil {
		select {
		case <-moved:
		case <-time.After(idleRepeat):
		}
	}
	p.told = 0
	return nil, nil
}

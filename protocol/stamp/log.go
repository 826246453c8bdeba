package stamp

import (
	"sync"
	"sync/atomic"
)

// Log holds a store's latest stamps in fixed memory: a ring of writes, and a hash table that leads to each key's newest.
// Writes are numbered from 1. It is safe for concurrent use, with one writer at a time.
type Log struct {
	id uint64

	mu        sync.RWMutex
	newest    []uint64 // by key modulo its length
	ring      []entry  // by number modulo its length
	announced uint64
	committed uint64
	reset     uint64 // this write changed everything
}

type entry struct {
	Write
	previous uint64 // the write before it in the same slot of the table
}

var logs atomic.Uint64

// NewLog makes a log that remembers so many writes, at 40 bytes each. A key whose slot was written longer ago than
// that, but after the older snapshot, counts as changed.
func NewLog(writes int) *Log {
	return &Log{id: logs.Add(1), newest: make([]uint64, 2*writes), ring: make([]entry, writes)}
}

// Announce must be called before a reader can see the writes.
func (l *Log) Announce(writes []Write) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, w := range writes {
		l.announced++
		slot := &l.newest[uint64(w.Key)%uint64(len(l.newest))]
		l.ring[l.announced%uint64(len(l.ring))] = entry{w, *slot}
		*slot = l.announced
	}
}

// AnnounceAll is Announce of a write to every key.
func (l *Log) AnnounceAll() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.announced++
	l.reset = l.announced
}

// Commit must be called only when every new reader sees all that was announced.
func (l *Log) Commit() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.committed = l.announced
}

// Snapshot must be called before the store's own snapshot is taken.
func (l *Log) Snapshot() Snapshot {
	l.mu.RLock()
	defer l.mu.RUnlock()
	return Snapshot{Version: Version{l.id, l.committed}, log: l}
}

// Version names a committed state of one store. A reader of that version may also see writes that were announced later.
type Version struct{ log, committed uint64 }

// Snapshot is what one reader sees.
type Snapshot struct {
	Version Version
	Pending []Write // not committed, but seen by this reader; later calls of Source.Stamps only append

	log *Log
}

// ChangedFrom is the least At of a key's writes that a reader of the other version may see differently, or Never. The
// other version may be the newer one. Pending does not count.
func (s *Snapshot) ChangedFrom(other Version, key Key) int64 {
	l, since := s.log, min(s.Version.committed, other.committed)
	l.mu.RLock()
	defer l.mu.RUnlock()
	if other.log != l.id || l.reset > since {
		return Always
	}
	earliest := Never
	for n := l.newest[uint64(key)%uint64(len(l.newest))]; n > since && earliest != Always; {
		if overwritten := l.announced-n >= uint64(len(l.ring)); overwritten {
			return Always
		}
		e := &l.ring[n%uint64(len(l.ring))]
		if e.Key == key {
			earliest = min(earliest, e.At)
		}
		n = e.previous
	}
	return earliest
}

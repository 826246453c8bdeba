package store

import (
	"sync"

	"xiangyi/protocol"
)

// recent holds the rows of records as they stand now, and of their heads, those that looks read lately: whoever is served is
// asked for again and again, and to find a row among Badger's tables costs more than all else that is done with it. A look gets
// a row only if that row has not changed since before the look began, and who updates says first which rows will. What checks
// the journal, or reads much of it, reads the disk.
//
// Updates are numbered. The zero value is ready.
type recent struct {
	spare      int // bytes beyond recentBytes
	mu         sync.Mutex
	done       uint64 // the newest Update that is stored
	young, old map[string]recentRow
	bytes      int    // of the young
	turned     uint64 // the newest Update whose rows may be noted among the old
	forgotten  uint64 // the newest whose rows may be noted no more
}

// recentRow is what a row says, or that it is not known.
type recentRow struct {
	since uint64 // no Update after this one has changed it: looks from here on may have it
	known bool
	value []byte // nil: there is no such row
}

const (
	recentBytes  = 1 << 19 // about half of what they take
	recentLength = 4 << 10 // of one row
)

// begin numbers a look. It must be called before the look begins.
func (r *recent) begin() uint64 {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.done
}

// recall is get of such a row. A batch reads what it writes.
func (s *Snapshot) recall(key []byte) ([]byte, error) {
	if s.batch != nil {
		return s.get(key)
	}
	if b, known := s.core.recent.get(s.began, key); known {
		return b, nil
	}
	b, err := s.get(key)
	if err == nil {
		s.core.recent.keep(s.began, key, b)
	}
	return b, err
}

// recallHead is Revision of a record's head.
func (s *Snapshot) recallHead(rev protocol.Rev) (protocol.Head, error) {
	b, err := s.recall(revisionKey(rev))
	if err != nil {
		return protocol.Head{}, err
	}
	row, err := asRevision(rev, b)
	if err != nil {
		return protocol.Head{}, err
	}
	return s.head(rev, &row, (*Snapshot).recallOpen)
}

func (r *recent) get(look uint64, key []byte) (value []byte, known bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	row, there := r.find(key)
	if !there || !row.known || row.since > look {
		return nil, false
	}
	return row.value, true
}

// keep takes in what a look read, unless the row may have changed since.
func (r *recent) keep(look uint64, key, value []byte) {
	if len(value) > recentLength {
		return
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	row, there := r.find(key)
	if !there {
		row.since = r.forgotten
	}
	if row.since > look {
		return
	}
	row.known, row.value = true, value
	r.add(string(key), row)
}

// mostChanged is how many changed rows are noted one by one. More would push everybody out all the same.
const mostChanged = 1024

// change is told, before an Update is stored, which rows it writes.
func (r *recent) change(keys []string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if len(keys) >= mostChanged {
		r.young, r.old, r.bytes = nil, nil, 0
		r.forgotten, r.turned = r.done+1, r.done+1
		return
	}
	for _, key := range keys {
		r.add(key, recentRow{since: r.done + 1})
	}
}

// stored is told when it is.
func (r *recent) stored() {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.done++
}

func (r *recent) find(key []byte) (recentRow, bool) {
	row, there := r.young[string(key)]
	if !there {
		row, there = r.old[string(key)]
	}
	return row, there
}

func (r *recent) add(key string, row recentRow) {
	if r.young == nil || r.bytes > recentBytes+r.spare {
		r.forgotten, r.turned = r.turned, r.done+1
		r.old, r.young, r.bytes = r.young, map[string]recentRow{}, 0
	}
	r.young[key] = row
	r.bytes += len(key) + len(row.value) + 100
}

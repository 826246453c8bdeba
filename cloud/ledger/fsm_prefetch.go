package ledger

import (
	"sync"

	"github.com/hashicorp/raft"
)

// ahead is entries that are opened while the log still writes them and the group agrees on
// them: a core that would wait makes them ready for the one that applies. An entry that is
// never applied here is let go with the next one that is.
type ahead struct {
	mu      sync.Mutex
	entries map[uint64]*early // by index
	bytes   int
}

// mostEarly is how many bytes of entries are opened ahead: frames hold ten times as much, unpacked.
const mostEarly = 1 << 20

// Under a backlog, the values of stations' frames are stored uncompressed. They stay so, hence both limits are above
// what a busy day reaches: a visit is about ten Changes at its station, and an entry waits for milliseconds.
const (
	backlogChanges = 32 // in one frame
	backlogEntries = 24 // between the log and the records
)

// early is an entry on its way. Who comes first opens it; nil is one that is not.
type early struct {
	log   *raft.Log
	hurry bool // much else is on its way
	once  sync.Once
	done  opened
}

func (e *early) open(m *machine, l *raft.Log) opened {
	if e == nil {
		return m.open(l, false)
	}
	e.once.Do(func() { e.done = m.open(e.log, e.hurry) })
	return e.done
}

// begin opens what the log takes in, as far as there is room.
func (m *machine) begin(logs []*raft.Log) {
	var begun []*early
	a := &m.ahead
	a.mu.Lock()
	hurry := len(a.entries)+len(logs) > backlogEntries
	for _, l := range logs {
		if l.Type != raft.LogCommand || a.bytes+len(l.Data) > mostEarly {
			continue
		}
		if a.entries == nil {
			a.entries = map[uint64]*early{}
		}
		if old := a.entries[l.Index]; old != nil { // another leader's, in its place
			a.bytes -= len(old.log.Data)
		}
		e := &early{log: l, hurry: hurry}
		a.entries[l.Index], a.bytes = e, a.bytes+len(l.Data)
		begun = append(begun, e)
	}
	a.mu.Unlock()
	if len(begun) > 0 {
		go func() {
			for _, e := range begun {
				e.open(m, e.log)
			}
		}()
	}
}

// take gives what was begun of entries that are applied now, nil for those that were not.
func (a *ahead) take(logs []*raft.Log) []*early {
	out := make([]*early, len(logs))
	a.mu.Lock()
	defer a.mu.Unlock()
	if len(a.entries) == 0 {
		return out
	}
	for i, l := range logs {
		if e := a.entries[l.Index]; e != nil && e.log.Term == l.Term {
			out[i] = e
		}
	}
	last := logs[len(logs)-1].Index
	for index, e := range a.entries {
		if index <= last {
			delete(a.entries, index)
			a.bytes -= len(e.log.Data)
		}
	}
	return out
}

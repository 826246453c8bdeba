package cluster

import (
	"cmp"
	"encoding/json"
	"errors"
	"io/fs"
	"os"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"xiangyi/cloud/nodeapi"
	"xiangyi/protocol/care/service/operations/fleet"
	"xiangyi/protocol/host/keystore"
)

const (
	// contactStep is how far a last contact advances before the other nodes are told. A station pulls every two
	// seconds in a busy county.
	contactStep = 20 * time.Second
	// maxExchanged bounds the entries of one message between nodes. So many spans of an entry count as one more.
	maxExchanged  = 400
	spansPerEntry = 25
	// maxAhead is how far another node's clock may run ahead. A later time would hide a silence.
	maxAhead = time.Minute
)

// machineID names a station or a node.
type machineID struct {
	Name string `json:"name"`
	Node bool   `json:"node,omitempty"`
}

type boardEntry struct {
	ID      machineID     `json:"id"`
	Contact fleet.Contact `json:"contact"`

	version uint64 // of the board, when the entry last changed
}

// board holds the last contact and report of every machine. It is not in the ledger: nodes exchange it through the
// leader, and each keeps a copy in a file. It is safe for concurrent use.
type board struct {
	mu      sync.Mutex
	since   time.Time // when it began to keep track
	version uint64
	entries map[machineID]boardEntry
	marks   map[machineID][]fleet.LaneMark // from this node's ledger, and not exchanged

	stations  atomic.Pointer[stationList]      // nil in a county of ordinary size
	decisions atomic.Pointer[[]fleet.Problem]  // this node's own
	kit       atomic.Pointer[nodeapi.KitState] // likewise
}

func newBoard(now time.Time) *board { return &board{since: now, entries: map[machineID]boardEntry{}} }

// hear notes a contact. report is nil when there was none.
func (b *board) hear(id machineID, report []byte, now time.Time) {
	var health *fleet.Health
	if report != nil && (json.Unmarshal(report, &health) != nil || health != nil && len(health.Version) > 64) {
		health = nil
	}
	b.mu.Lock()
	defer b.mu.Unlock()
	e := b.entries[id]
	c := &e.Contact
	if report == nil && now.Sub(c.At).Abs() < contactStep {
		return
	}
	if !id.Node {
		c.Online = c.Online.With(now, now)
	}
	if c.At = now; report != nil {
		c.Reported, c.Health = now, health
	}
	b.put(id, e)
}

func (b *board) put(id machineID, e boardEntry) {
	b.version++
	e.ID, e.version = id, b.version
	b.entries[id] = e
}

// merge takes what is newer.
func (b *board) merge(entries []boardEntry, now time.Time) {
	limit := now.Add(maxAhead)
	newer := func(theirs, ours time.Time) bool {
		return !theirs.After(limit) && (theirs.After(ours) || ours.After(limit))
	}
	b.mu.Lock()
	defer b.mu.Unlock()
	for _, e := range entries {
		ours, changed := b.entries[e.ID], false
		c := &ours.Contact
		if newer(e.Contact.At, c.At) {
			c.At, changed = e.Contact.At, true
		}
		if newer(e.Contact.Reported, c.Reported) {
			c.Reported, c.Health, changed = e.Contact.Reported, e.Contact.Health, true
		}
		// The last contact counts too: a node of release 0.7 keeps no spans.
		online := c.Online.Merge(e.Contact.Online, now).With(e.Contact.At, now)
		if !e.ID.Node && !slices.Equal(online, c.Online) {
			c.Online, changed = online, true
		}
		if changed {
			b.put(e.ID, ours)
		}
	}
}

// changes lists up to limit entries that changed after a version, and the version that they reach.
func (b *board) changes(after uint64, limit int) (out []boardEntry, through uint64) {
	b.mu.Lock()
	defer b.mu.Unlock()
	for _, e := range b.entries {
		if e.version > after {
			out = append(out, e)
		}
	}
	slices.SortFunc(out, func(x, y boardEntry) int { return cmp.Compare(x.version, y.version) })
	for i := range out {
		if limit -= 1 + len(out[i].Contact.Online)/spansPerEntry; limit <= 0 {
			return out[:i+1], out[i].version
		}
	}
	return out, b.version
}

func (b *board) fill(all []fleet.Machine) {
	b.mu.Lock()
	defer b.mu.Unlock()
	for i := range all {
		id := machineID{all[i].Name, all[i].Node}
		all[i].Contact, all[i].Marks = b.entries[id].Contact, b.marks[id]
	}
}

// backlogs gives the queues of each station whose last report has any.
func (b *board) backlogs() map[machineID][]fleet.Queue {
	b.mu.Lock()
	defer b.mu.Unlock()
	out := map[machineID][]fleet.Queue{}
	for id, e := range b.entries {
		if h := e.Contact.Health; h != nil && h.Sync != nil && len(h.Sync.Queues) > 0 {
			out[id] = h.Sync.Queues
		}
	}
	return out
}

func (b *board) setMarks(marks map[machineID][]fleet.LaneMark) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.marks = marks
}

type boardFile struct {
	Since   time.Time    `json:"since"`
	Entries []boardEntry `json:"entries"`
}

func (b *board) save(path string) error {
	entries, _ := b.changes(0, 1<<30)
	raw, err := json.Marshal(boardFile{b.since, entries})
	if err != nil {
		return err
	}
	return keystore.Write(path, raw)
}

// load must run before the board is used.
func (b *board) load(path string, now time.Time) error {
	raw, err := os.ReadFile(path)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	var f boardFile
	if err == nil {
		err = json.Unmarshal(raw, &f)
	}
	if err != nil {
		return err
	}
	if !f.Since.IsZero() && f.Since.Before(b.since) {
		b.since = f.Since
	}
	b.merge(f.Entries, now)
	return nil
}

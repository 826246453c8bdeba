package cluster

import (
	"context"
	"sync"
	"time"
)

// word is what another node said last, and what the leader made of it.
type word struct {
	report
	at   time.Time
	then uint64 // the leader's newest command at that time
	late int    // words in a row at which it lacked what the leader had one word before
}

// level reports whether the node holds what there is, but for what is under way.
func (w *word) level() bool { return w.late == 0 && !w.Learning }

// behind reports whether it is worth a word: one late report is a busy second.
func (w *word) behind() bool { return w.late > 1 || w.Learning }

// hearsay is what the leader knows of the others by their own reports.
type hearsay struct {
	mu    sync.Mutex
	all   map[string]word
	since time.Time          // it listens
	wake  context.CancelFunc // of untilHeard
}

// stale is the age at which a node counts as silent.
const stale = 4 * censusTime

func (h *hearsay) take(r report, own uint64, now time.Time) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.all == nil {
		h.all = map[string]word{}
	}
	before, known := h.all[r.Node]
	late := before.late + 1
	if r.Command >= own || known && r.Command >= before.then {
		late = 0
	}
	h.all[r.Node] = word{r, now, own, late}
	if h.wake != nil {
		h.wake()
	}
}

// untilHeard gives its one caller a context that ends once any node has been heard in this term.
func (h *hearsay) untilHeard(ctx context.Context) (context.Context, context.CancelFunc) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if ctx, h.wake = context.WithCancel(ctx); len(h.all) > 0 {
		h.wake()
	}
	return ctx, h.wake
}

// of is what a node said lately; nil: it is silent.
func (h *hearsay) of(node string, now time.Time) *word {
	h.mu.Lock()
	defer h.mu.Unlock()
	if w, known := h.all[node]; known && now.Sub(w.at) < stale {
		return &w
	}
	return nil
}

// names lists who was ever heard.
func (h *hearsay) names() (out []string) {
	h.mu.Lock()
	defer h.mu.Unlock()
	for name := range h.all {
		out = append(out, name)
	}
	return out
}

// begin forgets: a node that begins to lead knows nothing of the others yet.
func (h *hearsay) begin(now time.Time) {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.all, h.since = nil, now
}

// listened reports whether who was not heard is silent: else there was no time for a word.
func (h *hearsay) listened(now time.Time) bool {
	h.mu.Lock()
	defer h.mu.Unlock()
	return now.Sub(h.since) >= stale
}

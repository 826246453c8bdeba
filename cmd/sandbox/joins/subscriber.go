package joins

import (
	"encoding/json"
	"io"
	"net/http"
	"slices"
	"sync"
	"sync/atomic"

	"xiangyi/cmd/internal/demo"
	"xiangyi/cmd/sandbox/scripted"
)

const regulator = "fhir." + demo.FHIRClientID

// subscriber is a FHIR endpoint. As the manual asks, it drops a repeated X-Event-Id.
type subscriber struct {
	broken  atomic.Bool
	repeats atomic.Int32

	mu     sync.Mutex
	events []string
	filed  []composition // one for each event
}

// composition is a version of a note. Saving it makes one, and signing it another.
type composition struct {
	ID, Status string
	Meta       struct{ VersionID string }

	marker string
}

func (s *subscriber) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	body, err := io.ReadAll(r.Body)
	if err != nil || s.broken.Load() {
		w.WriteHeader(http.StatusInternalServerError)
		return
	}
	c := composition{marker: string(markerPattern.Find(body))}
	if err := json.Unmarshal(body, &c); err != nil {
		w.WriteHeader(http.StatusBadRequest)
		return
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if id := r.Header.Get("X-Event-Id"); slices.Contains(s.events, id) {
		s.repeats.Add(1)
	} else {
		s.events, s.filed = append(s.events, id), append(s.filed, c)
	}
}

// markers lists each note when it is first final, and again if one of its versions came in two events.
func (s *subscriber) markers() (out []string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for i, c := range s.filed {
		firstFinal := c.Status == "final" && !slices.Contains(out, c.marker)
		if firstFinal || slices.Contains(s.filed[:i], c) {
			out = append(out, c.marker)
		}
	}
	return out
}

func (r *run) subscriberSteps() []scripted.Step {
	const name = "the regulator's FHIR subscriber"
	s := &r.subscriber
	return []scripted.Step{
		r.outage(name, regulator, r.subscriberPort),
		step(name+" is slow", "it answers after 1.5 s, and later events keep their order", r.spoiled(r.subscriberPort, late)),
		step(name+" is wrong", "HTTP 500 shows in the console, and no event is skipped",
			func() { s.broken.Store(true) }, r.writeNotes, r.shows(regulator, "HTTP 500", backlog),
			func() { s.broken.Store(false) }, r.delivered),
		step(name+" is repetitive", "it stores an event and asks for it again; the repeat has the same event ID",
			func() { s.repeats.Store(0) }, r.spoiled(r.subscriberPort, lost),
			func() { scripted.Expect("an event was repeated", s.repeats.Load() > 0, true) }),
	}
}

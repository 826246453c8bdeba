package replication_test

import (
	"context"
	"fmt"
	"log/slog"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/seal"
	"xiangyi/replication"
	"xiangyi/replication/store"
)

// township is a station whose downlink the test steps, with a clock that stands still.
type township struct {
	*station
	*county
	seq     protocol.Seq // of the county's own Changes
	pulls   int
	pending int // pulls that left and whose answer is not taken yet
	ahead   int // answers that were taken while a later pull was pending
}

func newTownship(t *testing.T) *township {
	keys := seal.Derived(seal.Secrets{County: [32]byte{1}, Site: seal.Sum([]byte("t01"))})
	started := time.Now()
	now := func() time.Time { return started }
	core := store.CoreOptions{Site: "t01", Keys: keys, Rand: newRand(5), Kinds: kinds, Small: true}
	db, err := store.Open(store.Options{CoreOptions: core, Now: now, Ballast: -1})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = db.Close() })
	w := &township{county: newCounty(t)}
	w.station = &station{db, &replication.Downlink{
		Site: "t01", Shelf: db, Line: w, Keys: keys, Rand: newRand(6), Log: slog.New(slog.DiscardHandler), Budget: 16 << 10, Now: now,
	}}
	return w
}

// Ask implements replication.Asker. It does not wait for news.
func (w *township) Ask(_ context.Context, request []byte) func() ([]byte, error) {
	w.pulls++
	w.pending++
	answer, _, err := w.pull(request)
	return func() ([]byte, error) {
		w.pending--
		return answer, err
	}
}

// put has the county write a record.
func (w *township) put(write protocol.Write, value any) {
	w.t.Helper()
	var err error
	if write.Value, err = protocol.Encode(value); err != nil {
		w.t.Fatal(err)
	}
	w.seq++
	c := protocol.Change{
		Position: protocol.Position{Site: protocol.County, Incarnation: 1, Lane: protocol.Clinical, Seq: w.seq},
		HLC:      protocol.HLC(w.seq),
		Action:   "test.write",
		Outcome:  protocol.Done,
		Writes:   []protocol.Write{write},
	}
	protocol.CommitAll(w.keys, &c)
	w.index++
	if err := w.core.Update(func(b *store.Batch) error { return b.Apply(&c, protocol.Cursor(w.index<<16), true) }); err != nil {
		w.t.Fatal(err)
	}
}

func resident(n int) protocol.ID { return protocol.ID(fmt.Sprintf("p%04d", n)) }

func (w *township) register(residents int) {
	for n := range residents {
		w.put(protocol.Write{Ref: protocol.Ref{Kind: "note", ID: resident(n)}, Subject: resident(n)}, map[string]int{"n": n})
	}
}

func (w *township) assign(residents int) {
	for n := range residents {
		ref := protocol.Ref{Kind: protocol.KindFollow, ID: "t01." + resident(n)}
		w.put(protocol.Write{Ref: ref, Scopes: []protocol.Scope{protocol.SiteScope("t01")}},
			protocol.Follow{Site: "t01", Scope: protocol.PersonScope(resident(n))})
	}
}

func (w *township) step() (more bool) {
	w.t.Helper()
	more, err := w.down.Step(w.t.Context())
	if err != nil {
		w.t.Fatal(err)
	}
	if w.pending > 0 {
		w.ahead++
	}
	return more
}

// load pulls until there is no more, and checks that the station then has what the county has.
func (w *township) load(notes int) {
	w.t.Helper()
	for w.step() || !w.down.Fresh().Compared {
	}
	(&village{station: w.station}).level(w.t, notes)
	if left := w.down.Fresh().Unwalked; left != 0 {
		w.t.Errorf("%d scopes are left", left)
	}
}

func TestResidentsThatCameByTheFeedAreNotCopiedAgain(t *testing.T) {
	const residents = 2000
	w := newTownship(t)
	w.put(protocol.Write{Ref: protocol.Ref{Kind: "note", ID: "early"}, Subject: resident(7)}, map[string]int{})
	w.put(protocol.Write{Ref: protocol.Ref{Kind: "note", ID: "other"}, Subject: "stranger"}, map[string]int{})
	w.load(0)
	w.register(residents)
	w.assign(residents)
	w.pulls, w.ahead, w.sent = 0, 0, 0
	w.load(residents + 1)
	if w.sent != 2 {
		t.Errorf("walks copied %d revisions, want the 2 of the resident whose first note the feed did not bring", w.sent)
	}
	if w.pulls > 40 || w.ahead < w.pulls/2 {
		t.Errorf("%d pulls, of which %d left before the last answer was stored", w.pulls, w.ahead)
	}
}

func TestAFirstLoadFetchesFirstWhomStaffAskFor(t *testing.T) {
	const residents = 2000
	w := newTownship(t)
	w.down.MostWalks = 50
	w.register(residents)
	w.assign(residents)
	for w.down.Fresh().Unwalked < residents/2 {
		w.step()
	}
	asked := resident(residents / 2) // the walks begin at both ends
	if _, err := w.Note(t.Context(), protocol.Order{Action: "test.view", Subject: asked}, protocol.Done, ""); err != nil {
		t.Fatal(err)
	}
	for fetched := false; !fetched; w.step() {
		err := w.Snapshot(t.Context(), func(s *store.Snapshot) (err error) {
			fetched, err = s.Fetched(protocol.PersonScope(asked))
			return err
		})
		if err != nil {
			t.Fatal(err)
		}
	}
	left := w.down.Fresh().Unwalked
	walks, err := w.Walks()
	if err != nil {
		t.Fatal(err)
	}
	for _, walk := range walks {
		if walk.Scope == protocol.PersonScope(resident(residents/2-1)) && walk.Done {
			t.Errorf("the resident waited for their turn: %d scopes are left", left)
		}
		if !walk.Done {
			left--
		}
	}
	if left != 0 {
		t.Errorf("the progress is off by %d scopes", left)
	}
	w.load(residents)
}

package care_test

import (
	"context"
	"errors"
	"io"
	"log/slog"
	"slices"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// batchFeed gives batches of some sizes, and numbers its snapshots.
type batchFeed struct {
	countyFeed
	batches           []int
	snapshot, damaged int
}

func (f *batchFeed) View(ctx context.Context, look func(protocol.Reader) error) error {
	err := f.countyFeed.View(ctx, look)
	if f.snapshot++; f.snapshot == f.damaged+1 && f.damaged > 0 {
		return errors.New("damaged rows")
	}
	return err
}

func (f *batchFeed) Last() (last protocol.Cursor) {
	for _, n := range f.batches {
		last += protocol.Cursor(n)
	}
	return last
}

func (f *batchFeed) Next(_ context.Context, at protocol.Cursor, _ int, _ func(*protocol.Change) bool) (items []protocol.Item, _ error) {
	if f.read++; f.read > len(f.batches) {
		return nil, io.EOF
	}
	for range f.batches[f.read-1] {
		at++
		items = append(items, protocol.Item{Cursor: at, Change: protocol.Change{Outcome: protocol.Done}})
	}
	return items, nil
}

func (f *batchFeed) run(t *testing.T, r care.Reactor) {
	t.Helper()
	r.Engine, r.Store, r.Log = &care.Engine{}, f, slog.New(slog.DiscardHandler)
	if err := r.Run(t.Context()); !errors.Is(err, io.EOF) {
		t.Fatal(err)
	}
}

func TestReactionsShareASnapshotUntilOneActsOrItIsDamaged(t *testing.T) {
	for damaged, want := range [][]int{{1, 1, 2, 2}, {1, 1, 2, 3, 4, 4}} {
		feed := &batchFeed{batches: []int{1}, damaged: damaged}
		var seen []int
		asking := func(requests ...care.Request) care.Reaction {
			return care.Reaction{Do: func(protocol.Reader, protocol.Change) ([]care.Request, error) {
				seen = append(seen, feed.snapshot)
				return requests, nil
			}}
		}
		feed.run(t, care.Reactor{Reactions: []care.Reaction{asking(), asking(care.Request{}), asking(), asking()}})
		if !slices.Equal(seen, want) {
			t.Errorf("reactions ran on the snapshots %v, want %v", seen, want)
		}
	}
}

func TestReactorReportsTheEndOfABacklogOfWholeBatches(t *testing.T) {
	var told []bool
	feed := &batchFeed{batches: []int{3, 256, 256}}
	feed.run(t, care.Reactor{Behind: func(behind bool) { told = append(told, behind) }})
	if want := []bool{false, true, true, false}; !slices.Equal(told, want) {
		t.Errorf("told %v, want %v", told, want)
	}
}

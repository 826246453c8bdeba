package traffic

import (
	"context"
	"fmt"
	"log/slog"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/delivery"
)

// slowCommits takes a second for each write, however many are under way.
type slowCommits struct {
	protocol.Store
	done atomic.Int64
}

func (s *slowCommits) Do(ctx context.Context, o protocol.Order, act func(protocol.Tx) error) (protocol.Change, error) {
	time.Sleep(time.Second)
	defer s.done.Add(1)
	return s.Store.Do(ctx, o, act)
}

func TestEntriesOfParallelConnectorsShareCommits(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		services := []care.Service{delivery.Service()}
		store := &slowCommits{Store: caretest.NewModel(protocol.County, 1, care.Kinds(services), time.Now)}
		engine, err := care.NewEngine(store, care.InCounty, nil, services)
		if err != nil {
			t.Fatal(err)
		}
		r := New(engine, store, time.Now, slog.New(slog.DiscardHandler))
		const entries = 2 * maxBatch
		for i := range entries {
			r.Add(Entry{Message: delivery.Message{System: care.Platform, Outcome: delivery.Succeeded}, Key: fmt.Sprint(i)})
		}
		ctx, cancel := context.WithTimeout(t.Context(), 3*time.Second)
		defer cancel()
		_ = r.Run(ctx) // ends with the context
		if got := store.done.Load(); got != entries {
			t.Errorf("%d of %d entries are stored", got, entries)
		}
	})
}

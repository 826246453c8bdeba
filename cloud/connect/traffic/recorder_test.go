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
	"xiangyi/protocol/care/service/operations/delivery"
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

// failingCommits refuses every write after some.
type failingCommits struct {
	protocol.Store
	left int
}

func (s *failingCommits) Do(ctx context.Context, o protocol.Order, act func(protocol.Tx) error) (protocol.Change, error) {
	if s.left == 0 {
		return protocol.Change{}, protocol.ErrSpace
	}
	s.left--
	return s.Store.Do(ctx, o, act)
}

// Retention finds content only through its entry.
func TestInterruptedMessageHasAnEntryInTheLog(t *testing.T) {
	services := []care.Service{delivery.Service()}
	store := &failingCommits{Store: caretest.NewModel(protocol.County, 1, care.Kinds(services), time.Now), left: 2}
	engine, err := care.NewEngine(store, care.InCounty, nil, services)
	if err != nil {
		t.Fatal(err)
	}
	r := New(engine, store, time.Now, slog.New(slog.DiscardHandler))
	const size = 4 * delivery.ChunkBytes
	e := Entry{Key: "m1", Content: delivery.Content{Data: make([]byte, size)}}
	e.Message = delivery.Message{System: care.Hospital, Outcome: delivery.Refused, Size: size, Kept: size}
	logged := func() (m delivery.Message) {
		err := store.View(t.Context(), func(rd protocol.Reader) (err error) {
			m, err = delivery.Logged(rd, e.ID(rd))
			return err
		})
		if err != nil {
			t.Fatal(err)
		}
		return m
	}
	if err := r.write(t.Context(), &e); err == nil {
		t.Fatal("the write was not interrupted")
	}
	if m := logged(); m.System == "" || m.Kept != 0 {
		t.Errorf("after the interruption the log has %+v", m)
	}
	store.left = -1
	if err := r.write(t.Context(), &e); err != nil {
		t.Fatal(err)
	}
	if m := logged(); m.Kept != size || m.Copies != 1 {
		t.Errorf("after the repeat the log has %+v", m)
	}
}

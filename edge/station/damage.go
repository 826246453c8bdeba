package station

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"path/filepath"
	"sync/atomic"
	"time"

	"xiangyi/protocol"
	"xiangyi/replication/store"
)

// ErrReopen ends Run when the station is to be closed and opened again: its storage was found damaged, the
// replacement of a damaged store is ready, an import is done, its devices were changed, or its files are to be
// encrypted.
var ErrReopen = errors.New("the station must open its store again")

// openDespiteDamage falls back to an empty store when the damaged one lacks what a station needs to start.
func openDespiteDamage(c Config) (*Station, error) {
	s, err := open(c)
	if errors.Is(err, store.ErrDamaged) { // a table beyond the start's check is repaired by the next one
		s, err = open(c)
	}
	if !errors.Is(err, store.ErrDamaged) {
		return s, err
	}
	c.Log.Error("the damaged store cannot serve, and is set aside", "err", err)
	if err := store.Abandon(filepath.Join(c.Dir, "store"), err, c.Now()); err != nil {
		return nil, err
	}
	return open(c)
}

func (s *Station) damaged() bool { return s.repair.Health().State == store.Damaged }

// damagePause is how long background work rests after it has met lost rows.
const damagePause = 30 * time.Second

// despiteDamage starts background work again that has met lost rows, so that the station goes on serving.
func (s *Station) despiteDamage(ctx context.Context, work func(context.Context) error) error {
	for {
		err := work(ctx)
		if failed := s.repair.Err(); errors.Is(failed, store.ErrDamaged) {
			return fmt.Errorf("%w: %w", ErrReopen, failed)
		}
		if !errors.Is(err, store.ErrDamaged) || !s.damaged() {
			return err
		}
		s.Log.Warn("background work met lost rows", "err", err)
		if err := protocol.Pause(ctx, damagePause); err != nil {
			return err
		}
	}
}

// repairStore refills a damaged store, and deletes the one that it replaced when that is safe.
func (s *Station) repairStore(ctx context.Context) error {
	for pause := time.Second; ; {
		done, err := false, error(nil)
		if s.damaged() {
			if err = s.refill(ctx); err == nil {
				return ErrReopen
			}
		} else if done, err = s.repair.Finish(ctx); done {
			<-ctx.Done()
		}
		if err != nil && ctx.Err() == nil {
			s.Log.Error("the damaged store is not replaced yet", "err", err)
			pause = damagePause
		}
		if err := protocol.Pause(ctx, pause); err != nil {
			return err
		}
	}
}

// drainTime is how long a finished refill waits for receipts. What has none by then is carried over and sent again.
const drainTime = 10 * time.Second

// refill has the county fill a replacement while the damaged store serves. It returns nil when that is to take over.
func (s *Station) refill(ctx context.Context) error {
	next, err := s.repair.OpenReplacement()
	if err != nil {
		return err
	}
	pulling, stop := context.WithCancel(ctx)
	defer stop()
	var equal atomic.Bool
	ended := make(chan error, 1)
	go func() { ended <- s.uplink.Refill(pulling, next, func() { equal.Store(true) }) }()
	const step = 250 * time.Millisecond
	for waited := time.Duration(0); ; {
		select {
		case err := <-ended:
			return errors.Join(err, next.Close())
		case <-time.After(step):
		}
		if !equal.Load() || !s.uplink.State().Up {
			continue
		}
		if waiting, err := s.store.Waiting(); err == nil && waiting == (store.Waiting{}) || waited >= drainTime {
			break
		}
		waited += step
	}
	stop()
	<-ended
	if err := next.Close(); err != nil {
		return err
	}
	return s.repair.Promote()
}

const refillingPage = "本站硬盘损坏，记录暂时读不出来；读不出来不等于没有。联网后会自动从县中心补齐，请联系运维人员。急事请直接找村医或拨打 120。 / " +
	"This station's disk is damaged. Its records are unknown, not absent, until the county has refilled it. " +
	"Tell the operator. In an emergency go to the doctor or call 120."

// unlessEmpty serves no page from a store that began empty after damage, where every record would seem absent.
func (s *Station) unlessEmpty(pages http.Handler) http.Handler {
	if !s.repair.Health().Empty {
		return pages
	}
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if !s.repair.Health().Empty {
			pages.ServeHTTP(w, r)
			return
		}
		w.Header().Set("Refresh", "10")
		http.Error(w, refillingPage, http.StatusServiceUnavailable)
	})
}

package station

import (
	"context"
	"errors"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/operations/nodes"
)

// strandedAfter is how long a station without an uplink dials only the addresses that it believes to be in use.
const strandedAfter = 10 * time.Second

// doors are where this station finds the county: what its configuration says, and what the
// county's own records have changed since. The records are here after a restart, too.
func (s *Station) doors(ctx context.Context) ([]string, error) {
	var d nodes.Doors
	err := s.store.View(ctx, func(r protocol.Reader) (err error) {
		d, _, err = care.Read(r, nodes.DoorsKind, nodes.DoorsRef.ID)
		return err
	})
	if err != nil && !errors.Is(err, protocol.ErrNotFound) {
		return nil, err
	}
	if s.stranded.Load() {
		d.Gone = nil
	}
	return d.Servers(s.County), nil
}

// watchDoors follows a county whose nodes come and go.
func (s *Station) watchDoors(ctx context.Context) error {
	for lastPull := (time.Time{}); ; lastPull = s.uplink.State().Fresh.Heard {
		if err := s.awaitLevel(ctx, lastPull); err != nil {
			return err
		}
		connected, cancel := context.WithCancel(ctx)
		go func() {
			defer cancel()
			s.awaitOutage(connected)
		}()
		err := s.watch(connected, nodes.DoorsRef.Kind, s.reachDoors)
		failed := connected.Err() == nil
		cancel()
		if failed {
			return err
		}
		if err := ctx.Err(); err != nil {
			return err
		}
	}
}

// awaitOutage returns when the uplink is down or ctx ends.
func (s *Station) awaitOutage(ctx context.Context) {
	for protocol.Pause(ctx, strandedAfter) == nil {
		if !s.uplink.State().Up {
			return
		}
	}
}

// awaitLevel waits until the records say where the county is now. Meanwhile it falls back on configured addresses that
// the county once gave up: it may be at one again, after a move that was taken back, a return to an older image or a
// recovery with a former node's kit. What lastPull, the one before an outage, found does not count.
func (s *Station) awaitLevel(ctx context.Context, lastPull time.Time) error {
	defer s.stranded.Store(false)
	for waited := time.Duration(0); ; waited += time.Second {
		if fresh := s.uplink.State().Fresh; fresh.Level && !fresh.Heard.Equal(lastPull) {
			return nil
		}
		if waited == strandedAfter {
			s.stranded.Store(true)
			if err := s.reachDoors(ctx); err != nil {
				s.Log.Warn("the county's former addresses are not tried", "err", err)
			}
		}
		if err := protocol.Pause(ctx, time.Second); err != nil {
			return err
		}
	}
}

func (s *Station) reachDoors(ctx context.Context) error {
	doors, err := s.doors(ctx)
	if err != nil {
		return err
	}
	if err := s.uplink.Reach(doors); err != nil { // a wrong address in the county's records ends no station
		s.Log.Warn("the county is looked for where it was", "err", err)
	}
	return nil
}

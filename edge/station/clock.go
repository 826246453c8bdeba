package station

import (
	"context"
	"time"

	"xiangyi/edge/clock"
	"xiangyi/protocol"
	"xiangyi/protocol/host/ops"
	"xiangyi/protocol/host/timefile"
	"xiangyi/protocol/host/web"
	"xiangyi/replication/link"
)

// openClock replaces s.Now with the checked time, so that no age or date comes from a clock that is known to be wrong.
func (s *Station) openClock() {
	machine := s.Now
	started := machine()
	s.clock = clock.New(machine, func() time.Duration { return machine().Sub(started) }) // monotonic
	s.Now = s.clock.Now
	s.resumeClock(time.Time{}) // opening the store may write
	s.heardBefore = timefile.Heard(s.Dir)
}

// checkCertificatesBySiteTime keeps a wrong clock from cutting the uplink, its renewal or the tunnel below them.
func (s *Station) checkCertificatesBySiteTime() {
	s.TLS = ops.WithFallbackTime(s.TLS, s.Now)
	if s.Papers != nil {
		s.Papers.Now = s.Now
	}
	road := s.Road
	if network, ok := road.(*link.Network); ok {
		road = network.Tunnel
	}
	if tunnel, ok := road.(interface{ ExpireBy(func() time.Time) }); ok {
		tunnel.ExpireBy(func() time.Time { return ops.ExpiryTime(s.TLS, time.Now(), s.Now()) })
	}
}

// resumeClock gives the clock its last trusted time. newest is the time of the journal's newest Change.
func (s *Station) resumeClock(newest time.Time) {
	machine, _ := s.clock.Reading()
	last, err := timefile.Last(s.Dir, newest, machine)
	if err != nil {
		s.Log.Warn("time is reckoned from the newest record", "err", err)
	}
	s.clock.Was(last)
	if !s.clock.Unconfirmed().IsZero() { // saveTime ends it
		s.holdTrustedTime()
	}
}

func (s *Station) holdTrustedTime() {
	if err := timefile.Hold(s.Dir, s.clock.Unconfirmed()); err != nil {
		s.Log.Warn("a restart will not know whether the date was confirmed", "err", err)
	}
}

func (s *Station) saveTime(ctx context.Context) error {
	held := true
	return timefile.Keep(ctx, s.Dir, func() time.Time {
		if held && s.clock.Unconfirmed().IsZero() {
			held = false
			s.holdTrustedTime()
		}
		return s.Now()
	}, s.Log)
}

// saveHeard keeps the minute that pages show after 截至, for a start without an uplink, and the week's outages.
func (s *Station) saveHeard(ctx context.Context) error {
	var saved time.Time
	for {
		exact := s.onSiteTime(s.uplink.State().Fresh.Heard)
		if heard := exact.Truncate(time.Minute); !heard.Equal(saved) {
			saved = heard
			if err := s.contacts.note(exact, s.Now()); err != nil {
				s.Log.Warn("a restart will forget the last outage", "err", err)
			}
			if err := timefile.SaveHeard(s.Dir, heard); err != nil {
				s.Log.Warn("a restart will date pages by the newest head", "err", err)
			}
		}
		if err := protocol.Pause(ctx, time.Second); err != nil {
			return err
		}
	}
}

// onSiteTime converts a moment that the uplink noted by the machine's clock. Zero stays zero.
func (s *Station) onSiteTime(at time.Time) time.Time {
	if at.IsZero() {
		return at
	}
	return s.Now().Add(-time.Since(at))
}

// clockWarning is the desk's warning in zh-CN, or empty.
func (s *Station) clockWarning() string {
	switch state := s.clock.State(); {
	case state.Suspect:
	case state.Unconfirmed:
		return web.DateUnconfirmed
	default:
		return ""
	}
	if _, unchecked := s.clock.Reading(); unchecked {
		return web.ClockUnchecked().Words
	}
	return web.ClockWrong().Words
}

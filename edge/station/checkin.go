package station

import (
	"context"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/screening"
	"xiangyi/protocol/retry"
)

const (
	// ticketInterval is how long an unlock ticket is used, and so how long a copy of a running host's disk has a valid one.
	ticketInterval = 24 * time.Hour
	// checkInInterval is the least time between two check-ins, which bounds their traffic on an unsteady uplink.
	checkInInterval = time.Minute
	// checkInPoll is between two looks at the uplink; nothing is sent for one.
	checkInPoll = 250 * time.Millisecond
)

// checkIn keeps the county able to unlock this station. A new source address shows as a new connection.
func (s *Station) checkIn(ctx context.Context) error {
	const never = -1
	var renewed, due time.Time
	var stored []string // the county's addresses, which a locked station cannot read from its records
	reported := never   // the uplink's count of connections at the last check-in
	for fails := 0; ; {
		county := s.known(ctx)
		if time.Since(renewed) >= ticketInterval || !slices.Equal(county, stored) {
			s.noteAddress(ctx)
			if err := s.Unlock.Renew(county, s.Now()); err != nil {
				s.Log.Error("the unlock ticket is not renewed", "err", err)
			}
			renewed, stored, reported = time.Now(), county, never
		}
		line := s.uplink.State()
		unreported := line.Up && line.Connections != reported
		if unreported && time.Now().After(due) {
			s.noteAddress(ctx)
			err := s.Unlock.CheckIn(ctx, county, s.Now())
			if err == nil {
				reported, due, fails = line.Connections, time.Now().Add(checkInInterval), 0
			} else if ctx.Err() == nil {
				s.Log.Warn("the county may not be able to unlock this station", "err", err)
				due = time.Now().Add(retry.Delay(lookTime, mostDoubt, fails))
				fails++
			}
		}
		if err := protocol.Pause(ctx, checkInPoll); err != nil {
			return err
		}
	}
}

// noteAddress gives the locked kiosk what the open one shows on its emergency page. Without records it keeps the name.
func (s *Station) noteAddress(ctx context.Context) {
	for _, danger := range care.Contributions[screening.DangerScreen](s.roster) {
		visitor := care.Actor{Role: care.Visitor, Terminal: s.Terminal}
		shown, _ := s.engine.Show(ctx, care.Request{Actor: visitor, Name: danger.AddressView})
		if address, _ := shown.(screen.Address); address.Name != "" {
			s.Unlock.Address = address
		}
	}
}

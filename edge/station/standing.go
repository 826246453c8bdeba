package station

import (
	"context"
	"time"

	"xiangyi/edge/credentials"
	"xiangyi/protocol"
)

// A station that is not let in says so, and what to do: without this its page would wait
// for a line that will never come. It asks the county when it has heard nothing though
// it should have, and renews its certificate in time.

const (
	// lookTime is between two looks at the line; nothing is sent for one.
	lookTime = 2 * time.Second
	// doubtTime is how long the county may be silent before it is asked why.
	doubtTime = 20 * time.Second
	// mostDoubt is the most between two questions while there is a reason to ask; it
	// begins with lookTime.
	mostDoubt = 10 * time.Minute
	// routineTime is between two questions while all is well: a station that was closed
	// still has its line.
	routineTime = 12 * time.Hour
)

// watchStanding asks when there is a reason to.
func (s *Station) watchStanding(ctx context.Context) error {
	var receipt time.Time
	var renewal renewalSchedule
	quiet, routine := time.Duration(0), time.Minute // since the county was heard; until it is asked all the same
	wait, patience := time.Duration(0), lookTime    // until the next question, and from then to the one after
	well, barred := false, false
	for {
		if err := protocol.Pause(ctx, lookTime); err != nil {
			return err
		}
		quiet, routine, wait = quiet+lookTime, routine-lookTime, wait-lookTime
		if s.Papers != nil && renewal.due(lookTime, s.Papers.Due()) {
			err := s.renewPapers(ctx)
			renewal.tried(err)
			s.heard(err)
		}
		line, was := s.uplink.State(), well
		if well = line.Up && (line.Receipt != receipt || s.left() == 0); well {
			quiet, receipt = 0, line.Receipt
		} else if line.Barred {
			quiet = max(quiet, doubtTime)
		}
		if well != was || line.Barred && !barred { // what was said may be over
			wait, patience = 0, lookTime
		}
		barred = line.Barred
		reason := s.standing.Load() != nil || quiet >= doubtTime || well && routine <= 0
		if !reason || wait > 0 {
			continue
		}
		given, err := credentials.Standing(ctx, s.Rand, s.known(ctx), s.TLS, s.Road)
		if s.heard(err); s.Papers != nil && err == nil {
			s.Papers.Told(given)
		}
		renewal.told(err)
		routine, wait, patience = routineTime, patience, min(2*patience, mostDoubt)
	}
}

// renewPapers gets the next certificate, and with it the secret of the line that the county gives now.
func (s *Station) renewPapers(ctx context.Context) error {
	if err := s.Papers.Renew(ctx, s.known(ctx)); err != nil {
		return err
	}
	now, _, err := s.Papers.Secrets()
	if err == nil && now.Line.Box != 0 {
		s.keys.Given(now.Line)
	}
	return err
}

// known is where the county may be asked.
func (s *Station) known(ctx context.Context) []string {
	if doors, err := s.doors(ctx); err == nil {
		return doors
	}
	return s.County
}

// left is how much waits to be sent.
func (s *Station) left() (n uint64) {
	waiting, err := s.store.Waiting()
	if err != nil {
		return 0
	}
	for _, lane := range waiting.Count {
		n += lane
	}
	return n
}

// heard keeps what the county said of this station. A line that is only down says
// nothing.
func (s *Station) heard(err error) {
	refusal, refused := protocol.AsRefusal(err)
	switch {
	case refused:
		if old := s.standing.Swap(refusal); old == nil || old.Code != refusal.Code {
			s.Log.Error("the county does not take this station's records", "code", string(refusal.Code), "do", refusal.Words)
		}
	case err == nil:
		s.standing.Store(nil)
	case !unanswered(err):
		s.Log.Warn("the county cannot be asked how this station stands", "err", err)
	}
}

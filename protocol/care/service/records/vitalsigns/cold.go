package vitalsigns

import (
	"errors"
	"slices"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/observation"
)

// ErrNotAwaited ends exam.record without a Change for a cold value that no turn waits for.
var ErrNotAwaited = errors.New("exam: no turn waits for this temperature")

// holdCold rings once for a cold value that has stayed during a turn which waits for a temperature. It may be of clothes
// or of somebody who stands too far away, so it is not filed, and the turn stays open. Outside such a turn it is the
// room's. The device's clock does not count: a stream reports the present.
func holdCold(d *care.Deed, m Message, o *observation.Observation, id care.ID, s *Session) error {
	during := id != "" && s.Ended.IsZero() && !m.ColdSince.Before(s.Started) && !o.Received.After(s.Until)
	forDevice := s.Device == "" || s.Device == o.Device
	if !during || !forDevice || !s.askedFor(o) {
		return ErrNotAwaited
	}
	answer, err := s.answer(d, id)
	if err != nil {
		return err
	}
	if answer != "" {
		return ErrNotAwaited
	}
	for _, state := range []HeldState{Waiting, Assigned, Discarded} {
		held, err := heldSince(d, s.Site, state, s.Started)
		if err != nil {
			return err
		}
		if slices.ContainsFunc(held, func(h care.Found[Held]) bool { return h.Value.coldIn(id) }) {
			return ErrNotAwaited
		}
	}
	return hold(d, Held{Why: heldCold, Reading: *o, Turns: []care.ID{id}})
}

func (h *Held) coldIn(session care.ID) bool {
	return h.Why == heldCold && slices.Contains(h.Turns, session)
}

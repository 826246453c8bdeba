package exam

import (
	"errors"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

const (
	// maxTurnsBack bounds the search for a device's earlier turns among those of its terminal.
	maxTurnsBack = 20
	// recentTurn is how long after a turn ran out a held reading may still be taken for its answer.
	recentTurn = 10 * time.Minute
)

// undatable reports whether nothing in a message says when, or for whom, it was measured. Live does not: a serial
// converter or a cuff that is still deflating can deliver a result after its turn.
func (m Message) undatable() bool { return m.DeviceTime.IsZero() && !m.namesSession() }

// owedTurns lists other people's turns before s that asked for a reading such as o, and since whose start its device
// has sent nothing. The latest comes first.
func owedTurns(r protocol.Reader, s *Session, o *Observation) ([]care.Found[Session], error) {
	var owed []care.Found[Session]
	for id, n := s.Previous, 0; id != "" && n < maxTurnsBack; n++ {
		earlier, err := care.ReadOrNone[Session](r, SessionRef(id))
		if err != nil {
			return nil, err
		}
		forDevice := earlier.Device == "" || earlier.Device == o.Device
		if earlier.Person != "" && forDevice && earlier.askedFor(o) {
			answered, err := care.Exists(r, Ref(id))
			if err != nil {
				return nil, err
			}
			if answered {
				break
			}
			if earlier.Person != s.Person {
				owed = append(owed, care.Found[Session]{Record: protocol.Record{Ref: SessionRef(id)}, Value: earlier})
			}
		}
		id = earlier.Previous
	}
	if len(owed) == 0 {
		return nil, nil
	}
	arrivals, err := heldSince(r, o, owed[len(owed)-1].Value.Started)
	return slices.DeleteFunc(owed, func(f care.Found[Session]) bool {
		return slices.ContainsFunc(arrivals, func(at time.Time) bool { return !at.Before(f.Value.Started) && at.Before(s.Started) })
	}), err
}

// maybeLate says why a reading without a time is held, or returns "". Each owed turn accounts for one reading.
func maybeLate(r protocol.Reader, s *Session, owed []care.Found[Session], o *Observation) (why string, _ error) {
	if len(owed) == 0 {
		return "", nil
	}
	arrivals, err := heldSince(r, o, s.Started)
	if err != nil {
		return "", err
	}
	if len(arrivals) >= len(owed) {
		return "", nil
	}
	return heldMaybeLate, nil
}

// heldSince gives the arrival times of the held readings of o's device, whatever became of them.
func heldSince(r protocol.Reader, o *Observation, since time.Time) (arrivals []time.Time, _ error) {
	for _, state := range []HeldState{Waiting, Assigned, Discarded} {
		q := protocol.Query{
			Kind:   KindHeld,
			Index:  "state",
			Match:  []string{string(o.Site), string(state)},
			From:   since.Truncate(time.Second),
			Latest: true,
		}
		found, _, err := care.First[Held](r, q, maxRepeatScan) // one that is missed can only get a reading held
		if errors.Is(err, protocol.ErrNoIndex) {
			return nil, nil // while it is built, a doubtful reading is held
		}
		if err != nil {
			return nil, err
		}
		for i := range found {
			h := &found[i].Value
			if h.Reading.Device == o.Device && h.Why != heldUnreadable && !h.Reading.Received.Before(since) {
				arrivals = append(arrivals, h.Reading.Received)
			}
		}
	}
	return arrivals, nil
}

// noteTurns records whose the reading may be: the terminal's last turn, s, and those that it is owed to. A turn that
// ran out long ago counts only if it is why the reading is held.
func (h *Held) noteTurns(id care.ID, s *Session, owed []care.Found[Session]) {
	recent := func(s *Session) bool { return h.Reading.Received.Before(s.Until.Add(recentTurn)) }
	if recent(s) {
		h.Turns = append(h.Turns, id)
	}
	for i := range owed {
		if h.Why == heldMaybeLate || recent(&owed[i].Value) {
			h.Turns = append(h.Turns, owed[i].Ref.ID)
		}
	}
}

// candidates lists the people who had the reading's turns.
func (h *Held) candidates(r protocol.Reader) (people []care.ID, _ error) {
	for _, id := range h.Turns {
		s, err := care.ReadOrNone[Session](r, SessionRef(id))
		if err != nil {
			return nil, err
		}
		if s.Person != "" && !slices.Contains(people, s.Person) {
			people = append(people, s.Person)
		}
	}
	return people, nil
}

// assess applies the limits for an unknown person, and adds what is critical for one of the candidates.
func (h *Held) assess(r protocol.Reader) error {
	sent := h.Reading
	sent.Values = slices.Clone(sent.Values)
	h.Reading.assess(nil)
	people, err := h.candidates(r)
	if err != nil {
		return err
	}
	for _, person := range people {
		p, err := personOf(r, person)
		if err != nil {
			return err
		}
		theirs := sent
		theirs.Person, theirs.Values = person, slices.Clone(sent.Values)
		if err := theirs.notePregnancy(r, p); err != nil {
			return err
		}
		theirs.assess(p)
		h.Reading.addCritical(&theirs)
	}
	return nil
}

// addCritical takes over the critical values of another assessment of the same message. It keeps neither that
// person's ranges nor their pregnancy.
func (o *Observation) addCritical(other *Observation) {
	for i, v := range other.Values {
		if !v.Flag.Alarming() || o.Values[i].Flag.Alarming() {
			continue
		}
		v.Range = o.Values[i].Range
		o.Values[i] = v
		if !o.Flag.Alarming() {
			o.Flag = v.Flag
		}
	}
}

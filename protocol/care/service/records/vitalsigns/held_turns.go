package vitalsigns

import (
	"errors"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/observation"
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

// recent reports whether a reading that arrives at some time may still be the turn's answer, whatever else has come.
func (s *Session) recent(at time.Time) bool { return at.Before(s.Until.Add(recentTurn)) }

// owedTurns lists other people's turns before s that asked for a reading such as o and got none, the latest first. An
// old turn is left out once the device has caught up: it has answered a later turn, or sent something else.
func owedTurns(r protocol.Reader, s *Session, o *observation.Observation) (owed []care.Found[Session], _ error) {
	caughtUp := false
	for next, n := s.Previous, 0; next != "" && n < maxTurnsBack; n++ {
		id := next
		earlier, err := care.ReadOrNone(r, SessionKind, id)
		if err != nil {
			return nil, err
		}
		next = earlier.Previous
		recent := earlier.recent(o.Received)
		if caughtUp && !recent {
			break
		}
		forDevice := earlier.Device == "" || earlier.Device == o.Device
		if earlier.Person == "" || !forDevice || !earlier.askedFor(o) {
			continue
		}
		answer, err := earlier.answer(r, id)
		if err != nil {
			return nil, err
		}
		if answer != "" {
			caughtUp = true
			continue
		}
		if !recent {
			if sent, err := sentSince(r, o, earlier.Started); sent || err != nil {
				return owed, err
			}
		}
		if earlier.Person != s.Person {
			owed = append(owed, care.Found[Session]{Record: protocol.Record{Ref: SessionKind.Ref(id)}, Value: earlier})
		}
	}
	return owed, nil
}

// answer is the ID of the turn's observation: one that was filed at once, or held first. It is empty if there is none.
func (s *Session) answer(r protocol.Reader, id care.ID) (care.ID, error) {
	filed, err := care.Exists(r, observation.ObservationKind.Ref(id))
	if err != nil {
		return "", err
	}
	if filed {
		return id, nil
	}
	assigned, err := heldSince(r, s.Site, Assigned, s.Started)
	if err != nil {
		return "", err
	}
	for i := range assigned {
		if assigned[i].Value.Reading.Session == id {
			return assigned[i].Ref.ID, nil
		}
	}
	return "", nil
}

// sentSince reports whether a reading of o's device was held after some time. One that may itself be late does not
// count: the device may still be a reading behind.
func sentSince(r protocol.Reader, o *observation.Observation, since time.Time) (bool, error) {
	for _, state := range []HeldState{Waiting, Assigned, Discarded} {
		found, err := heldSince(r, o.Site, state, since)
		if err != nil {
			return false, err
		}
		for i := range found {
			h := &found[i].Value
			counts := h.Why != heldUnreadable && h.Why != heldMaybeLate
			if counts && h.Reading.Device == o.Device && !h.Reading.Received.Before(since) {
				return true, nil
			}
		}
	}
	return false, nil
}

// heldSince gives the latest held readings in a state.
func heldSince(r protocol.Reader, site protocol.Site, state HeldState, since time.Time) ([]care.Found[Held], error) {
	q := HeldByState.Where(string(site), string(state)).Since(since.Truncate(time.Second)).NewestFirst()
	found, _, err := care.First(r, HeldKind, q, maxRepeatScan) // one that is missed can only get a reading held
	if errors.Is(err, protocol.ErrNoIndex) {
		return nil, nil // while it is built, a doubtful reading is held
	}
	return found, err
}

// turnOf is the latest of a person's turns that a reading without a time may answer, if any.
func (h *Held) turnOf(r protocol.Reader, person care.ID) (care.ID, error) {
	if !h.Reading.DeviceTime.IsZero() {
		return "", nil
	}
	for _, id := range h.Turns {
		s, err := care.ReadOrNone(r, SessionKind, id)
		if err != nil {
			return "", err
		}
		if s.Person == person && s.askedFor(&h.Reading) {
			return id, nil
		}
	}
	return "", nil
}

// noteTurns records whose the reading may be: the terminal's last turn, s, and those that it is owed to. A turn that
// ran out long ago counts only if it is why the reading is held.
func (h *Held) noteTurns(id care.ID, s *Session, owed []care.Found[Session]) {
	if s.recent(h.Reading.Received) {
		h.Turns = append(h.Turns, id)
	}
	for i := range owed {
		if h.Why == heldMaybeLate || owed[i].Value.recent(h.Reading.Received) {
			h.Turns = append(h.Turns, owed[i].Ref.ID)
		}
	}
}

// candidates lists the people who had the reading's turns.
func (h *Held) candidates(r protocol.Reader) (people []care.ID, _ error) {
	for _, id := range h.Turns {
		s, err := care.ReadOrNone(r, SessionKind, id)
		if err != nil {
			return nil, err
		}
		if s.Person != "" && !slices.Contains(people, s.Person) {
			people = append(people, s.Person)
		}
	}
	return people, nil
}

// assess applies the limits for an unknown person, and adds what is critical for one of the candidates, or for
// whom the reading was typed.
func (h *Held) assess(r protocol.Reader) error {
	sent := h.Reading
	sent.Values = slices.Clone(sent.Values)
	assessObservation(&h.Reading, nil)
	people, err := h.candidates(r)
	if err != nil {
		return err
	}
	if sent.Person != "" {
		people = append(people, sent.Person)
	}
	for _, person := range people {
		p, err := personOf(r, person)
		if err != nil {
			return err
		}
		theirs := sent
		theirs.Person, theirs.Values = person, slices.Clone(sent.Values)
		if err := notePregnancy(r, &theirs, p); err != nil {
			return err
		}
		assessObservation(&theirs, p)
		h.Reading.AddCritical(&theirs)
	}
	return nil
}

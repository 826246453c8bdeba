package vitalsigns

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/observation"
)

// Rooms lets a station's queue and visit page use the instruments of its rooms.
type Rooms struct{}

// Critical reports whether a person has a critical reading of today.
func (Rooms) Critical(r protocol.Reader, person care.ID) (bool, error) {
	found, err := care.All(r, observation.ObservationKind, care.QueryToday(r, observation.ObservationsByPerson.For(person)))
	critical := func(o care.Found[observation.Observation]) bool { return o.Value.Counts() && o.Value.Flag.Alarming() }
	return slices.ContainsFunc(found, critical), err
}

// Turn names a person's session that waits for its reading at a terminal, if there is one.
func (Rooms) Turn(r protocol.Reader, terminal, person care.ID) (care.ID, error) {
	id, s, err := currentTurn(r, terminal)
	if s.Person != person {
		return "", err
	}
	care.RepaintAt(r, s.Until)
	return unanswered(r, id)
}

// Clear ends anybody else's turn at a terminal, so that it cannot take the next patient's reading.
func (Rooms) Clear(d *care.Deed, terminal, next care.ID) error {
	id, s, err := turnOfAnother(d, terminal, next)
	if id == "" {
		return err
	}
	s.Ended = d.Now()
	_, err = care.Write(d, SessionKind, protocol.Draft{Ref: SessionKind.Ref(id)}, &s)
	return err
}

// needFreeRoom keeps a measurement that is under way in a room from being filed for the person who starts next.
func needFreeRoom(r protocol.Reader, terminal, person care.ID) error {
	id, _, err := turnOfAnother(r, terminal, person)
	if id != "" {
		return protocol.Refuse("monitor-busy", "这间诊室的仪器正在给另一位患者测量，请等测完，最多 3 分钟")
	}
	return err
}

func turnOfAnother(r protocol.Reader, terminal, person care.ID) (care.ID, Session, error) {
	id, s, err := currentTurn(r, terminal)
	if id == "" || s.Person == person {
		return "", s, err
	}
	id, err = unanswered(r, id)
	return id, s, err
}

// currentTurn is empty unless a terminal's session has neither ended nor run out.
func currentTurn(r protocol.Reader, terminal care.ID) (care.ID, Session, error) {
	t, err := care.ReadOrNone(r, PlaceKind, turnID(r.Site(), terminal))
	if t.Session == "" {
		return "", Session{}, err
	}
	s, err := care.ReadOrNone(r, SessionKind, t.Session)
	if !s.Ended.IsZero() || !r.Now().Before(s.Until) {
		return "", Session{}, err
	}
	return t.Session, s, err
}

func unanswered(r protocol.Reader, session care.ID) (care.ID, error) {
	answered, err := care.Exists(r, observation.ObservationKind.Ref(session))
	if answered {
		return "", err
	}
	return session, err
}

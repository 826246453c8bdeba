package simulate

import (
	"context"
	"errors"
	"slices"

	"xiangyi/protocol"
	"xiangyi/replication"
	"xiangyi/replication/store"
)

// newOvertaker takes the last Change of one lane for an alarm, whatever it wrote. The lane changes with each start.
func (s *station) newOvertaker() *replication.Overtaker {
	db, lane := s.db, protocol.Lane(s.life%protocol.Lanes)
	ringing := func(protocol.Reader) ([]protocol.Position, error) {
		lines, err := db.Lines()
		for _, l := range slices.Backward(lines) {
			if l.Lane == lane {
				return []protocol.Position{{Site: s.name, Incarnation: l.Incarnation, Lane: lane, Seq: l.Tail}}, err
			}
		}
		return nil, err
	}
	alone := func(_ protocol.Reader, id protocol.ID) ([]protocol.ID, error) { return []protocol.ID{id}, nil }
	return &replication.Overtaker{Site: s.name, Store: db, Alarms: replication.Alarms{Ringing: ringing, Linked: alone},
		Keys: s.keys, Rand: s.random(), MinPassed: 1}
}

// overtake sends an alarm ahead of the journal. It does not in a run with stations that keep their incarnation: after
// their forks, what overtook would stand in the county twice.
func (s *station) overtake() {
	for range 3 { // a backlog to pass
		s.work()
	}
	if s.db == nil || s.model.resumed {
		return
	}
	if s.overtaker == nil {
		s.overtaker = s.newOvertaker()
	}
	overtaker, line := s.overtaker, puller{station: s, life: s.life}
	due, err := overtaker.Due(context.Background())
	if err != nil && !s.failed(err) {
		s.breaks("%s: %v", s, err)
	}
	for _, x := range due {
		s.tell("%s sends an alarm ahead", s)
		answer, err := line.Pull(context.Background(), x.Request)
		if errors.Is(err, errWrong) {
			s.breaks("%s: overtake: %v", s, err)
		}
		if overtaker.Answered(x, answer, err) {
			s.counts.Overtakes++
		}
	}
}

// anyDiskHas reports whether some station still has a Change in a journal that it sends.
func (w *world) anyDiskHas(p protocol.Position) bool {
	return slices.ContainsFunc(w.stations, func(s *station) bool {
		lines, err := s.db.Lines()
		if err != nil {
			w.breaks("%s: %v", s, err)
		}
		return s.name == p.Site && slices.ContainsFunc(lines, func(l store.Line) bool {
			return l.Incarnation == p.Incarnation && l.Lane == p.Lane && l.Tail >= p.Seq
		})
	})
}

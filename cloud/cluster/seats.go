package cluster

import (
	"xiangyi/cloud/ledger"
	"xiangyi/protocol/care/service/operations/nodes"
)

// seat is all that the leader knows of one node: what people want, what the group has,
// and what the node said lately.
type seat struct {
	nodes.Node        // its record; only a name when there is none
	there      bool   // in the group
	votes      bool   // with a vote
	raft       string // its address there
	self       bool   // it leads
	word       *word  // nil: silent
	early      bool   // nobody had the time to say anything to the one that leads

	notedWhy nodes.Why // as stored, before next replaced Why
}

// sit notes that the group has the node. One that had gone came back with a county that was restored from a
// backup: that it was to go is over.
func (s *seat) sit(raft string, votes bool) {
	s.there, s.votes, s.raft = true, votes, raft
	if s.State == nodes.Gone {
		s.Wish, s.After = "", ""
	}
}

// alive reports whether its vote can be counted on.
func (s *seat) alive() bool { return s.self || s.word != nil && !s.word.Learning }

// whole reports whether it has every photo that it should have.
func (s *seat) whole() bool { return s.word != nil && s.word.Whole }

// move is one change of the group.
type move struct {
	what moving
	peer ledger.Peer
}

type moving int

const (
	stay moving = iota
	admit
	giveVote
	dismiss
)

// next finds the one change that is due and safe now, and notes on each seat what it
// waits for. Nobody joins or goes if the nodes that answer were no majority then.
func next(seats []seat) move {
	out := move{}
	for i := range seats {
		s := &seats[i]
		s.notedWhy, s.Why = s.Why, ""
		if out.what != stay {
			continue
		}
		switch {
		case s.Wish == nodes.In && (!s.there || s.raft != s.Raft):
			out = move{admit, ledger.Peer{ID: string(s.Name), Addr: s.Raft}}
		case s.Wish == "" && s.moved() && s.raft != s.word.Raft:
			out = move{admit, ledger.Peer{ID: string(s.Name), Addr: s.word.Raft}}
		case s.Wish == nodes.In && !s.votes:
			out = s.join(seats)
		case s.Wish == nodes.Out && s.there:
			out = s.leave(seats)
		}
	}
	for i := range seats { // what a member suffers from is said, too
		switch s := &seats[i]; {
		case s.Why != "" || !s.there || s.word == nil:
		case !s.self && s.word.behind():
			s.Why = nodes.WhyBehind
		case s.word.Storage != "":
			s.Why = nodes.WhyDamaged
		}
	}
	return out
}

// join gives a vote to who is level. The node in whose place it comes goes first if it is
// dead: its vote is only missing.
func (s *seat) join(seats []seat) move {
	switch {
	case s.word == nil:
		s.Why = nodes.WhySilent
		return move{}
	case !s.word.level():
		s.Why = nodes.WhyBehind
		return move{}
	case !s.whole():
		s.Why = nodes.WhyPhotos
		return move{}
	}
	for i := range seats {
		if old := &seats[i]; old.After == s.Name && old.votes && !old.alive() && bears(seats, old, nil) {
			return move{dismiss, ledger.Peer{ID: string(old.Name)}}
		}
	}
	if !bears(seats, nil, s) {
		s.Why = nodes.WhyQuorum
		return move{}
	}
	return move{giveVote, ledger.Peer{ID: string(s.Name), Addr: s.Raft}}
}

// leave lets a node go when the others can do without it: in votes, and in photos that
// only it may still have.
func (s *seat) leave(seats []seat) move {
	gone := move{dismiss, ledger.Peer{ID: string(s.Name)}}
	if !s.votes {
		return gone
	}
	for i := range seats {
		o := &seats[i]
		switch {
		case o.Name == s.After && !o.votes:
			s.Why = nodes.WhyAfter
			return move{}
		case o != s && o.votes && o.alive() && s.alive() && !o.whole():
			s.Why = nodes.WhyPhotos
		}
	}
	if !bears(seats, s, nil) {
		s.Why = nodes.WhyQuorum
	}
	if s.Why != "" {
		return move{}
	}
	return gone
}

// bears reports whether the nodes that answer are a majority without one and with
// another.
func bears(seats []seat, without, with *seat) bool {
	votes, silent := 0, 0
	for i := range seats {
		s := &seats[i]
		if s == without || !s.votes && s != with {
			continue
		}
		votes++
		if !s.alive() {
			silent++
		}
	}
	return votes > 0 && nodes.Spare(votes, silent) >= 0
}

// sight is how the seat is to be written down.
func (s *seat) sight() nodes.Seen {
	out := s.Sight()
	out.Leads, out.Silent, out.State = s.self, s.word == nil, s.state()
	if s.early && s.word == nil {
		out.Silent = s.Silent
	}
	if s.there {
		out.Raft = s.raft
	}
	if s.Wish != "" {
		out.Raft = s.Raft // what an operator said stands
	}
	if s.Wish == nodes.In && s.moved() && s.Raft != s.word.Raft {
		out.Raft, out.Moved = s.word.Raft, true
	}
	if w := s.word; w != nil {
		out.Routes, out.Stations, out.Program, out.Level = w.Routes, w.Stations, w.Program, w.Level
		if out.Raft == "" || out.State == nodes.Asks {
			out.Raft = w.Raft
		}
	}
	return out
}

// changed reports whether the stored record differs from what is known now.
func (s *seat) changed() bool { return s.sight() != s.Sight() || s.Why != s.notedWhy }

func (s *seat) state() nodes.State {
	switch {
	case s.there && s.Wish == nodes.Out:
		return nodes.Leaves
	case s.there && s.votes:
		return nodes.Votes
	case s.there || s.Wish == nodes.In:
		return nodes.Joins
	case s.word != nil && !s.word.Belongs:
		return nodes.Asks
	}
	return nodes.Gone
}

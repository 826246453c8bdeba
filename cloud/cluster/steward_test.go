package cluster

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/operations/nodes"
	"xiangyi/replication/store"
)

// county reads seats from a line such as "n1* n2 n3- n4:in+", where * leads, - is silent,
// ~ is behind, ' has not all photos; a name with a wish and + does not vote yet, and one in
// brackets is not in the group.
func county(line string) []seat {
	var out []seat
	for _, text := range strings.Fields(line) {
		s := seat{there: true, votes: true, word: &word{report: report{Whole: true}}}
		text, s.After = cut(text, "<")
		text, wish := cut(text, ":")
		s.Wish = nodes.Wish(strings.TrimSuffix(string(wish), "+"))
		s.votes = !strings.HasSuffix(string(wish), "+")
		if name, outside := strings.CutPrefix(text, "("); outside {
			text, s.there, s.votes = strings.TrimSuffix(name, ")"), false, false
		}
		for _, mark := range text[2:] {
			switch mark {
			case '*':
				s.self = true
			case '-':
				s.word = nil
			case '~':
				s.word.late = 2
			case '\'':
				s.word.Whole = false
			}
		}
		s.Name = care.ID(text[:2])
		s.Raft = string(s.Name) + ":1"
		if s.there {
			s.raft = s.Raft
		}
		out = append(out, s)
	}
	return out
}

func cut(text, by string) (string, care.ID) {
	a, b, _ := strings.Cut(text, by)
	return a, care.ID(b)
}

func TestTheGroupChangesOneSafeStepAtATime(t *testing.T) {
	for _, c := range []struct{ seats, want string }{
		{"n1* n2 n3", "stay"},
		{"n1* n2 n3 (n4):in", "admit n4"},
		{"n1* n2 n3 n4-:in+", "stay n4=silent"},
		{"n1* n2 n3 n4~:in+", "stay n4=behind"},
		{"n1* n2 n3 n4':in+", "stay n4=photos"},
		{"n1* n2 n3 n4:in+", "vote n4"},
		{"n1* n2 n3- n4:in+", "vote n4"},
		{"n1* n2- n3- n4:in+", "stay n4=quorum"}, // it could not be written anyway
		{"n1* n2 n3:out<n4 n4~:in+", "stay n3=after n4=behind"},
		{"n1* n2 n3:out<n4 n4:in+", "vote n4"},
		{"n1* n2 n3-:out<n4 n4:in+", "dismiss n3"}, // its vote is only missing
		{"n1* n2 n3:out<n4 n4:in", "dismiss n3"},
		{"n1*:out<n4 n2 n3 n4:in", "dismiss n1"},
		{"n1* n2 n3:out", "dismiss n3"},
		{"n1* n2- n3:out", "stay n3=quorum"},
		{"n1* n2' n3:out", "stay n3=photos"},
		{"n1* n2' n3-:out", "dismiss n3"}, // what only it had cannot be had from it
		{"n1* n2 n3 n4-:out+", "dismiss n4"},
		{"n1* n2 n3 n4 n5-:out", "dismiss n5"},
		{"n1* n2 (n3):out (n4):in", "admit n4"},
		{"n1* n2~ n3", "stay n2=behind"},
		{"n1* n2 n3- n4- n5:out", "stay n5=quorum"}, // of five, two may be dead, and then nobody may go
		{"n1* n2 n3- n4-:out n5", "dismiss n4"},
		{"n1* n2 n3 n4 n5:out<n6 n6:in+", "vote n6"},
	} {
		seats := county(c.seats)
		m := next(seats)
		got := [...]string{"stay", "admit", "vote", "dismiss"}[m.what]
		if m.what != stay {
			got += " " + m.peer.ID
		}
		for i := range seats {
			if w := seats[i].Why; w != "" && m.what == stay {
				got += fmt.Sprintf(" %s=%s", seats[i].Name, w)
			}
		}
		if got != c.want {
			t.Errorf("%s: %s, want %s", c.seats, got, c.want)
		}
	}
}

func TestAMemberThatHadGoneBeforeTheCountyBurntStays(t *testing.T) {
	seats := county("n1* n2")
	back := seat{Node: nodes.Node{Name: "n3", Wish: nodes.Out, State: nodes.Gone}, word: &word{report: report{Whole: true}}}
	back.sit("n3:1", true)
	if m := next(append(seats, back)); m.what != stay {
		t.Errorf("it is sent away again: %+v", m)
	}
	if seen := back.sight(); seen.State != nodes.Votes {
		t.Errorf("it is written down as %+v", seen)
	}
}

func TestAMovedNodeIsReachedAtItsNewAddress(t *testing.T) {
	seats := county("n1* n2 n3-:in")
	seats[2].Raft = "n3.new:1"
	if m := next(seats); m.what != admit || m.peer.Addr != "n3.new:1" {
		t.Errorf("%+v", m)
	}
}

func TestHowANodeIsWrittenDown(t *testing.T) {
	for line, want := range map[string]nodes.State{"n1": nodes.Votes, "n1:in+": nodes.Joins, "(n1):in": nodes.Joins, "n1:out": nodes.Leaves, "n1:out+": nodes.Leaves,
		"(n1)": nodes.Asks, "(n1-)": nodes.Gone, "(n1-):out": nodes.Gone} {
		if got := county(line)[0].state(); got != want {
			t.Errorf("%s is %s, want %s", line, got, want)
		}
	}
}

func TestANodeIsLevelWhenItHasWhatTheLeaderHadBefore(t *testing.T) {
	var h hearsay
	now := time.Date(2031, 3, 1, 12, 0, 0, 0, time.UTC)
	h.begin(now)
	if h.listened(now) || h.of("n2", now) != nil {
		t.Error("who had no time to speak is silent already")
	}
	for _, w := range []struct {
		has, leader   uint64
		level, behind bool
	}{{10, 90, false, false}, {50, 120, false, true}, {121, 150, true, false}, {149, 160, false, false}, {170, 170, true, false}} {
		h.take(report{Node: "n2", Command: w.has}, w.leader, now)
		if got := h.of("n2", now); got.level() != w.level || got.behind() != w.behind {
			t.Errorf("at %d of %d it is level %v, behind %v", w.has, w.leader, got.level(), got.behind())
		}
	}
	if h.of("n2", now.Add(stale)) != nil || !h.listened(now.Add(stale)) {
		t.Error("who said nothing for long is not silent")
	}
}

func TestANodesDamageIsWrittenDownAndCleared(t *testing.T) {
	seats := county("n1* n2 n3")
	n3 := &seats[2]
	n3.State = nodes.Votes
	for i, c := range []struct {
		storage store.HealthState
		changed bool
	}{{"", false}, {store.Repaired, true}, {store.Repaired, false}, {"", true}} {
		n3.word.Storage = c.storage
		if next(seats); n3.changed() != c.changed {
			t.Errorf("round %d: changed is %v: %+v, stored %+v", i, !c.changed, n3.sight(), n3.Sight())
		}
	}
}

func TestTheLeaderNamesDamagedNodes(t *testing.T) {
	var h hearsay
	now := time.Date(2031, 3, 1, 12, 0, 0, 0, time.UTC)
	h.take(report{Node: "n2"}, 0, now)
	h.take(report{Node: "n3", Storage: store.Refilling}, 0, now)
	if got := h.damaged(now); len(got) != 1 || got["n3"] != store.Refilling {
		t.Errorf("damaged nodes: %v", got)
	}
}

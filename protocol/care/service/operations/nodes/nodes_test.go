package nodes

import (
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/operations/catalogue"
)

var (
	operator   = care.Actor{ID: "o01", Role: care.Operator, Terminal: "portal"}
	supervisor = care.Actor{ID: "s01", Role: care.Supervisor, Terminal: "portal"}
	steward    = care.Machine("steward")
)

// three is a county of so many nodes that stand well, and understand changes.
func three(t *testing.T, level int) (*caretest.World, *caretest.Site) {
	t.Helper()
	w := caretest.New(t, Service(), catalogue.Service(), ledger())
	c := w.County()
	c.Do(steward, "ledger.level", protocol.LedgerLevel{Level: level})
	for _, name := range []care.ID{"n1", "n2", "n3"} {
		c.Do(steward, Note, at(name, Votes))
	}
	return w, c
}

// ledger stands for who raises the level.
func ledger() care.Service {
	raise := care.Action{Name: "ledger.level", Title: "level", Roles: []care.Role{care.System}, Purpose: care.ForOperations, Lane: protocol.Administrative, Place: care.InCounty}
	return care.Service{Name: "ledger", Title: "ledger", Actions: []care.Action{care.Do(raise, func(d *care.Deed, in protocol.LedgerLevel) error {
		return care.Put(d, care.LevelKind, protocol.LevelRef.ID, &in)
	})}}
}

func at(name care.ID, s State) Seen {
	return Seen{Node: name, Raft: string(name) + ":7400", Stations: string(name) + ":4222", State: s, Leads: name == "n1", Program: "2031-01-01 a"}
}

func silent(s Seen) Seen {
	s.Silent = true
	return s
}

func doors(s *caretest.Site) (d Doors) {
	s.Look(func(r protocol.Reader) (err error) {
		d, _, err = care.Read(r, DoorsKind, DoorsRef.ID)
		return err
	})
	return d
}

func TestANodeJoinsInPlaceOfAnother(t *testing.T) {
	w, c := three(t, 1)
	station := w.Station("v01")
	c.Refused("role", supervisor, Add, Newcomer{Node: "n4", Raft: "n4:7400"})
	c.Refused("bad-name", operator, Add, Newcomer{Node: "N 4", Raft: "n4:7400"})
	c.Refused("bad-address", operator, Add, Newcomer{Node: "n4", Raft: "n4"})
	c.Refused("same-address", operator, Add, Newcomer{Node: "n4", Raft: "n3:7400"})
	c.Refused("same-name", operator, Add, Newcomer{Node: "n3", Raft: "n4:7400"})
	c.Refused("no-node", operator, Replace, Exchange{Node: "n9", By: "n4", Raft: "n4:7400"})
	c.Do(operator, Replace, Exchange{Node: "n3", By: "n4", Raft: "n4:7400"})
	c.Refused("one-at-a-time", operator, Add, Newcomer{Node: "n5", Raft: "n5:7400"})
	c.Refused("one-at-a-time", operator, Remove, Which{Node: "n2", Sure: "yes"})
	w.Settle()
	if d := doors(station); strings.Join(d.Open, " ") != "n1:4222 n2:4222 n3:4222" {
		t.Errorf("before, stations go to %+v", d)
	}
	c.Do(steward, Note, at("n4", Votes))
	c.Do(steward, Note, at("n3", Gone))
	w.Settle()
	d := doors(station)
	if strings.Join(d.Open, " ") != "n1:4222 n2:4222 n4:4222" || strings.Join(d.Gone, " ") != "n3:4222" {
		t.Errorf("afterwards stations go to %+v", d)
	}
	if got := strings.Join(d.Servers([]string{"n3:4222", "forwarder:1", "n1:4222"}), " "); got != "forwarder:1 n1:4222 n2:4222 n4:4222" {
		t.Errorf("a station that was told by hand goes to %s", got)
	}
	c.Do(steward, Note, at("n3", Asks))                        // the machine was emptied, and is back
	c.Do(operator, Add, Newcomer{Node: "n3", Raft: "n3:7400"}) // it may, and holds nobody up meanwhile
}

func TestAJoiningThatCannotSucceedIsTakenBack(t *testing.T) {
	_, c := three(t, 1)
	c.Do(operator, Replace, Exchange{Node: "n3", By: "n4", Raft: "wrong:7400"})
	c.Do(operator, Remove, Which{Node: "n4"})
	c.Look(func(r protocol.Reader) error {
		all, err := All(r)
		if n := county(all).named("n3"); n.Moving() || n.Wish != In {
			t.Errorf("n3 was to be replaced and is %+v", n)
		}
		return err
	})
}

// The county burnt down, and was restored on machines one of which has the name of a node that had been removed.
func TestANodeThatIsBackWithTheWholeCountyMayStay(t *testing.T) {
	_, c := three(t, 1)
	c.Do(operator, Remove, Which{Node: "n3", Sure: "yes"})
	c.Do(steward, Note, at("n3", Gone))
	c.Do(steward, Note, at("n3", Votes))
	c.Look(func(r protocol.Reader) error {
		all, err := All(r)
		if n := county(all).named("n3"); n.Moving() || n.Wish != "" {
			t.Errorf("n3 votes and is to go: %+v", n)
		}
		return err
	})
}

func TestNobodyTakesTheCountysQuorumByAccident(t *testing.T) {
	_, c := three(t, 1)
	c.Refused("no-spare", operator, Remove, Which{Node: "n2"})
	c.Do(steward, Note, silent(at("n3", Votes)))
	c.Refused("quorum", operator, Remove, Which{Node: "n2", Sure: "yes"})
	c.Do(operator, Remove, Which{Node: "n3"}) // it is not there anyway
	c.Do(steward, Note, at("n3", Gone))
	c.Refused("no-node", operator, Remove, Which{Node: "n3"})
	c.Refused("no-spare", operator, Remove, Which{Node: "n2"})
}

func TestANodeMovesOnlyWhenItsOldMachineIsOff(t *testing.T) {
	_, c := three(t, 1)
	c.Refused("still-runs", operator, Replace, Exchange{Node: "n3", Raft: "n3.new:7400"})
	c.Do(steward, Note, silent(at("n3", Votes)))
	c.Do(operator, Replace, Exchange{Node: "n3", Raft: "n3.new:7400"})
	c.Do(steward, Note, at("n3", Votes)) // the group still has the old address
	c.Look(func(r protocol.Reader) error {
		all, err := All(r)
		if n := county(all).named("n3"); n.Raft != "n3.new:7400" {
			t.Errorf("n3 is at %s", n.Raft)
		}
		return err
	})
}

func TestNodesStayUntilAllUnderstandAChange(t *testing.T) {
	_, c := three(t, 0)
	c.Refused("upgrade-first", operator, Add, Newcomer{Node: "n4", Raft: "n4:7400"})
}

func TestOneThatAsksIsLetInByName(t *testing.T) {
	_, c := three(t, 1)
	c.Do(steward, Note, at("n4", Asks))
	page := caretest.Show[WhoPage](c, operator, "nodes.who", nil)
	if b := page.Nodes.Rows[3].Cells[6].Buttons; len(b) != 1 || b[0].Action != "/do/nodes.add" {
		t.Errorf("its row offers %+v", b)
	}
	if page = caretest.Show[WhoPage](c, supervisor, "nodes.who", nil); len(page.Nodes.Rows[3].Cells[6].Buttons) != 0 {
		t.Error("a supervisor may let it in")
	}
	c.Do(operator, Add, Newcomer{Node: "n4"})
	one := caretest.Show[OnePage](c, operator, "nodes.one", ExchangeForm{Node: "n2"})
	if !one.May || one.Spare != "yes" {
		t.Errorf("the page of n2 says %+v", one)
	}
}

func TestTheCounselOfAnUpgrade(t *testing.T) {
	node := func(name care.ID, program string) Node {
		return Node{Name: name, State: Votes, Program: program, Leads: name == "n1"}
	}
	old, now := "2031-01-01 a", "2031-02-01 b"
	for _, c := range []struct {
		say   string
		all   []Node
		about care.ID
	}{
		{"begin", []Node{node("n1", old), node("n2", old), node("n3", old)}, "n2"},
		{"upgrade", []Node{node("n1", old), node("n2", now), node("n3", old)}, "n3"},
		{"upgrade", []Node{node("n1", old), node("n2", now), node("n3", now)}, "n1"}, // the one that leads is the last
		{"wait-for", []Node{node("n1", old), {Name: "n2", State: Votes, Silent: true}, node("n3", old)}, "n2"},
		{"catch-up", []Node{node("n1", old), {Name: "n2", State: Votes, Why: WhyBehind}, node("n3", old)}, "n2"},
		{"settle", []Node{node("n1", old), node("n2", old), node("n3", old), {Name: "n4", Wish: In, State: Joins}}, "n4"},
		{"too-few", []Node{node("n1", old), node("n2", old)}, "n1"},
		{"who-leads", []Node{node("n2", old), node("n3", old), node("n4", old)}, ""},
	} {
		if say, about := Advise(c.all); string(say) != c.say || about != c.about {
			t.Errorf("%+v: %s %s, want %s %s", c.all, say, about, c.say, c.about)
		}
	}
}

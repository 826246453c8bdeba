package cluster

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care/service/operations/fleet"
	"xiangyi/protocol/seal"
)

func TestTheLeaderFinishesOnlyWithoutStationsThatAreBehind(t *testing.T) {
	c := newAgingCounty(t)
	n := bareNode(c)
	n.local, n.keys, n.carry = c.engine, seal.Derived(seal.Secrets{}), n.couriers()
	n.Sites, n.board = []protocol.Site{"current", "old", "sending", "unheard"}, newBoard(c.now())
	current := protocol.SupportedLevel()
	c.must(c.ledger.Raise(t.Context(), current-1))
	report := func(site string, level int, waiting uint64) {
		raw, err := json.Marshal(fleet.Health{Clock: c.now(), Level: level, Waiting: waiting})
		c.must(err)
		n.board.hear(machineID{Name: site}, raw, c.now().Add(-time.Second))
	}
	finish := func(leave, want string, wantLevel int) {
		t.Helper()
		raw, err := n.answerFinish(t.Context(), ParseSites(leave))
		c.must(err)
		var answer finishAnswer
		c.must(json.Unmarshal(raw, &answer))
		level, err := c.ledger.Level()
		c.must(err)
		got := fmt.Sprint(answer.Status.Unfinished, answer.Status.Awaited.Behind, answer.Status.Awaited.Sending, answer.Obstacle)
		if !strings.Contains(got, want) || level != wantLevel {
			t.Fatalf("leaving %q: %s at level %d; want %s at level %d", leave, got, level, want, wantLevel)
		}
	}
	report("current", current, 0)
	report("old", 0, 0)
	report("sending", current, 5)
	finish("", "true [old unheard] [sending]", current-1)
	finish("old, unheard", "true [] [sending]", current-1)
	report("sending", current, 0)
	finish("old,unheard,n1", `"n1", which is no station`, current-1)
	finish("old,unheard", "false [] []", current)

	n.board = newBoard(c.now()) // as after a restore
	all, err := n.survey(t.Context())
	c.must(err)
	if behind, _ := awaitedAmong(all, nil); fmt.Sprint(behind.Behind) != "[old unheard]" {
		t.Errorf("after finish, behind are %v", behind)
	}
}

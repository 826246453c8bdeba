package cluster

import (
	"context"
	"log/slog"
	"reflect"
	"slices"
	"strings"
	"testing"

	"xiangyi/cloud/ledger"
	"xiangyi/cloud/nodeapi"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/operations/fleet"
	"xiangyi/protocol/seal"
)

type risingGroup struct{ turns }

func (g *risingGroup) Raise(_ context.Context, to int) error {
	g.level = to
	return nil
}

// upgraded makes seats whose nodes run this release, but for the one named old.
func upgraded(layout string, old protocol.ID) []seat {
	seats := county(layout)
	for i := range seats {
		switch s := &seats[i]; {
		case s.word == nil:
		case s.Name == old:
			s.word.Level = protocol.SupportedLevel() - 1
		default:
			s.word.Level = protocol.SupportedLevel()
		}
	}
	return seats
}

func TestOnlyANewCountyReachesTheCurrentLevelByItself(t *testing.T) {
	for from, want := range map[int]int{
		0:                         protocol.SupportedLevel(),
		ledger.AutomaticLevel - 1: ledger.AutomaticLevel,
		ledger.AutomaticLevel:     ledger.AutomaticLevel,
		7:                         7, // the programs of that level can be put back
		9:                         9,
		protocol.SupportedLevel(): protocol.SupportedLevel(),
	} {
		g := &risingGroup{turns{level: from}}
		s := steward{group: g, log: slog.New(slog.DiscardHandler)}
		if err := s.raise(t.Context(), upgraded("n1* n2 n3", "")); err != nil {
			t.Fatal(err)
		}
		if g.level != want {
			t.Errorf("level %d became %d, want %d", from, g.level, want)
		}
	}
}

func TestAnUpgradeIsFinishedOnlyWhenEveryMemberRunsThisRelease(t *testing.T) {
	for _, tt := range []struct {
		layout string
		old    protocol.ID
		want   string
	}{
		{"n1* n2 n3", "", ""},
		{"n1* n2 (n3-)", "", ""},
		{"n1* n2 n3", "n2", "node n2 still runs an earlier release"},
		{"n1* n2 n3-", "", "node n3 does not answer"},
	} {
		if got, _, _ := strings.Cut(finishObstacle(upgraded(tt.layout, tt.old)), ":"); got != tt.want {
			t.Errorf("%s: got %q, want %q", tt.layout, got, tt.want)
		}
	}
}

func TestFinishWaitsForEveryDecisionExceptAtStationsThatAreLeft(t *testing.T) {
	current := fleet.Contact{Health: &fleet.Health{Level: protocol.SupportedLevel()}}
	all := []fleet.Machine{
		{Name: "n1", Node: true, Contact: current, Problems: []fleet.Problem{fleet.DiskLow, fleet.CAKeyMissing}},
		{Name: "n2", Node: true, Contact: fleet.Contact{Health: &fleet.Health{}}},
		{Name: "v01", Contact: current, Problems: []fleet.Problem{fleet.DeviceUnprotected}},
		{Name: "v02", Contact: current, Problems: []fleet.Problem{fleet.DeviceUnprotected}},
		{Name: "v03", Contact: current, Problems: []fleet.Problem{fleet.Offline}},
	}
	got, _ := awaitedAmong(all, []protocol.Site{"v02"})
	want := nodeapi.Awaited{
		Unheard:   []string{"n2"},
		Decisions: map[fleet.Problem][]string{fleet.CAKeyMissing: {"n1"}, fleet.DeviceUnprotected: {"v01"}},
	}
	if !reflect.DeepEqual(got, want) {
		t.Errorf("got %+v, want %+v", got, want)
	}
	for i, waits := range []bool{true, true, true, true, false} {
		if got, _ := awaitedAmong(all[i:i+1], nil); got.Any() != waits {
			t.Errorf("waits for %s: %t", all[i].Name, got.Any())
		}
	}
}

func TestFinishWaitsForRecordsThatNeedADecision(t *testing.T) {
	items := []care.UpgradeItem{{Note: "batch A"}}
	pending := func(protocol.Reader) ([]care.UpgradeItem, error) { return items, nil }
	c := newAgingCounty(t)
	n := bareNode(c)
	n.local, n.keys, n.carry = c.engine, seal.Derived(seal.Secrets{}), n.couriers()
	n.board = newBoard(c.now())
	n.roster = []care.Service{{Contributes: []care.Contribution{care.UpgradePass{Name: "unlisted", Pending: pending, Awaited: true}}}}
	c.must(c.ledger.Raise(t.Context(), protocol.SupportedLevel()-1))
	for _, waits := range []bool{true, false} {
		answer, err := n.answerFinish(t.Context(), nil)
		c.must(err)
		status, err := n.upgradeStatus(t.Context())
		c.must(err)
		if status.Unfinished != waits || strings.Contains(string(answer), "batch A") != waits {
			t.Errorf("want it to wait: %t; it answers %s", waits, answer)
		}
		items = nil
	}
}

func TestFinishRunsEachPassAboveTheCountysLevelOnce(t *testing.T) {
	var ran []string
	const seven, nine, ten = "identity.takeovers", "identity.narrowed-accounts", "unlisted"
	pass := func(name string) care.UpgradePass {
		return care.UpgradePass{Name: name, Pending: func(protocol.Reader) ([]care.UpgradeItem, error) {
			ran = append(ran, name)
			return nil, nil
		}}
	}
	c := newAgingCounty(t)
	n := bareNode(c)
	n.local, n.keys, n.carry = c.engine, seal.Derived(seal.Secrets{}), n.couriers()
	n.board = newBoard(c.now())
	n.roster = []care.Service{{Contributes: []care.Contribution{pass(ten), pass(nine), pass(seven)}}}
	finish := func() {
		_, err := n.answerFinish(t.Context(), nil)
		c.must(err)
	}
	expect := func(when string, wantDone bool, want ...string) {
		t.Helper()
		ran = nil
		done, err := n.runDuePasses(t.Context())
		c.must(err)
		if done != wantDone || !slices.Equal(ran, want) {
			t.Errorf("%s: ran %v, done %t; want %v, %t", when, ran, done, want, wantDone)
		}
	}
	for level, want := range map[int][]string{6: {seven, nine, ten}, 7: {nine, ten}, 9: {ten}} {
		c.must(c.ledger.Raise(t.Context(), level))
		c.must(c.ledger.View(t.Context(), func(r protocol.Reader) error {
			finished, err := care.MigrationNamed(seven).Reached(r)
			if finished != (level >= 7) {
				t.Errorf("at level %d Reached is %t", level, finished)
			}
			return err
		}))
		expect("before finish", false)
		finish()
		expect("after finish", true, want...)
		finish()
		expect("after a second finish", true)
	}

	c.must(c.ledger.Raise(t.Context(), 6))
	c.must(c.ledger.FinishUpgrade(t.Context(), []string{seven}))
	c.must(c.ledger.Raise(t.Context(), 8))
	finish()
	expect("with a pass that the last upgrade left", true, seven, nine, ten)
}

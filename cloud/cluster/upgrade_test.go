package cluster

import (
	"context"
	"log/slog"
	"strings"
	"testing"

	"xiangyi/cloud/ledger"
	"xiangyi/protocol"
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
			s.word.Level = protocol.CurrentLevel
		default:
			s.word.Level = protocol.NewestLevel
		}
	}
	return seats
}

func TestOnlyANewCountyReachesTheCurrentLevelByItself(t *testing.T) {
	for from, want := range map[int]int{
		0:                     protocol.NewestLevel,
		ledger.Level - 1:      ledger.Level,
		ledger.Level:          ledger.Level,
		protocol.CurrentLevel: protocol.CurrentLevel, // release 0.4 can be put back
		protocol.NewestLevel:  protocol.NewestLevel,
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

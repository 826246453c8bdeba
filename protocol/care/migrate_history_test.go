package care_test

import (
	"errors"
	"io"
	"log/slog"
	"slices"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
)

// A reaction of each ledger level, by its name in migrations.txt.
var reactionOfLevel = map[int]string{
	6:  "conflict",
	7:  "alarm.arrived",
	8:  "record.reconcile-vitals",
	9:  "conflict-joins",
	10: "appointment-leave",
	11: "unlisted",
}

// answered starts the county's reactor with the reaction of a level, and lists the residents whose Changes it answers.
func answered(t *testing.T, county *caretest.Site, level int) (seen []care.ID) {
	t.Helper()
	note := func(_ protocol.Reader, c protocol.Change) ([]care.Request, error) {
		if about := c.About(); about.Kind == care.KindResident {
			seen = append(seen, about.ID)
		}
		return nil, nil
	}
	r := care.Reactor{
		Engine:    county.Engine,
		Store:     finiteFeed{county.Model},
		Name:      care.CountyReactor,
		Log:       slog.New(slog.DiscardHandler),
		FeedEnd:   county.Last(),
		Reactions: []care.Reaction{{Name: reactionOfLevel[level], On: []protocol.ActionName{"test.seed"}, Do: note}},
	}
	if err := r.Run(t.Context()); !errors.Is(err, io.EOF) {
		t.Fatal(err)
	}
	return seen
}

func TestAReactionSkipsOnlyWhatPrecedesItsLevel(t *testing.T) {
	for _, countyLevel := range []int{0, 6, 7, 8, 9, 10, 11} {
		w := caretest.New(t, caretest.People())
		county, offline := w.County(), w.Station("v01")
		county.Seed(protocol.LevelRef, "", &protocol.LedgerLevel{Level: countyLevel})
		county.Seed(care.ResidentKind.Ref("old"), "old", &care.Person{})
		offline.Seed(care.ResidentKind.Ref("late"), "late", &care.Person{})
		w.Advance(time.Minute)
		answered(t, county, 6) // the first start of this program
		w.Settle()
		for level := range reactionOfLevel {
			want := []care.ID{"old", "late"}
			if isNew := countyLevel != 0 && level > countyLevel; isNew {
				want = []care.ID{"late"}
			}
			if seen := answered(t, county, level); !slices.Equal(seen, want) {
				t.Errorf("in a county of level %d, a reaction of level %d answers %v, want %v", countyLevel, level, seen, want)
			}
		}
	}
}

func TestStoredStartsOfEarlierLevelsAreKept(t *testing.T) {
	const stored = `{"at":"2026-12-30T00:00:00Z","cursor":0,"follower":"county.reactions",` +
		`"later":[{"after":30,"at":"2026-12-30T00:00:00Z","level":9}],"reconcileFrom":21,` +
		`"release":{"after":10,"at":"2026-12-10T00:00:00Z","level":7}}`
	var p care.Progress
	if err := protocol.Decode(protocol.Value(stored), &p); err != nil {
		t.Fatal(err)
	}
	county := caretest.New(t, caretest.People()).County()
	county.Seed(protocol.LevelRef, "", &protocol.LedgerLevel{Level: 9})
	county.Seed(protocol.Ref{Kind: care.KindCursor, ID: care.CountyReactor}, "", &p)
	answered(t, county, 10)
	county.Look(func(r protocol.Reader) error {
		for name, want := range map[string]protocol.Cursor{"identity.takeovers": 10, "identity.team-roles": 30} {
			start, err := care.MigrationNamed(name).StartAt(r, protocol.County)
			if err != nil {
				return err
			}
			if start.After != want {
				t.Errorf("%s starts after %d, want %d", name, start.After, want)
			}
		}
		return nil
	})
}

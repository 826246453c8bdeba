package caretest

import (
	"context"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// oldestLevel is the ledger level of the first releases.
const oldestLevel = 6

// BeforeUpgrade runs history as if at the oldest ledger level: later reactions answer it with OnHistory.
// It leaves the world a second later, with the programs replaced and the upgrade unfinished.
func (w *World) BeforeUpgrade(history func()) {
	w.t.Helper()
	w.County().Seed(protocol.LevelRef, "", &protocol.LedgerLevel{Level: oldestLevel})
	w.history = true
	history()
	w.Settle()
	w.history = false
	w.Advance(time.Second)
	for _, s := range w.sites {
		name := string(s.site) + ".reactions"
		s.seed(protocol.Draft{Ref: care.CursorKind.Ref(care.ID(name))}, &care.Progress{
			Follower:    name,
			LevelStarts: care.LevelStarts{Seventh: care.LevelStart{Level: oldestLevel + 1, After: s.Last(), At: w.now}},
		})
	}
}

// UpgradePreview returns what `xyctl upgrade check` lists for a pass.
func (w *World) UpgradePreview(name string) (items []care.UpgradeItem) {
	w.t.Helper()
	for _, pass := range care.UpgradePasses(w.roster) {
		if pass.Name == name {
			w.County().Look(func(r protocol.Reader) (err error) {
				items, err = pass.Pending(w.County().Engine.Linked(r))
				return err
			})
			return items
		}
	}
	w.t.Fatalf("there is no upgrade pass %s", name)
	return nil
}

// FinishUpgrade does what `xyctl upgrade finish` does in a county of the oldest release: it runs the passes of every
// level, and settles. No request may be refused.
func (w *World) FinishUpgrade() {
	w.t.Helper()
	w.County().Seed(protocol.LevelRef, "", &protocol.LedgerLevel{Level: protocol.SupportedLevel()})
	for _, pass := range care.UpgradePasses(w.roster) {
		refused, err := w.County().Engine.RunUpgradePass(context.Background(), pass)
		if err != nil {
			w.t.Fatal(err)
		}
		if len(refused) > 0 {
			w.t.Fatalf("upgrade pass %s was refused for %v", pass.Name, refused)
		}
	}
	w.Settle()
}

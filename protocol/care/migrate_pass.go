package care

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"xiangyi/protocol"
)

// UpgradePass is the Contribution that applies a new rule to old records. `xyctl upgrade check` prints its items, and
// the county runs their requests after `xyctl upgrade finish`. A new county runs none. migrations.txt gives its level.
type UpgradePass struct {
	Name   string // "ending.settle"
	Effect string // English, for the operator: what happens to the items
	// Pending lists what is left to do. It is asked again after an interruption, so it leaves out what is done, or
	// gives each request a Key.
	Pending func(r protocol.Reader) ([]UpgradeItem, error)
	// Awaited marks items that a person must decide: `xyctl upgrade finish` waits until Pending lists none. Effect
	// then says how.
	Awaited bool
}

func (UpgradePass) IsContribution() {}

// UpgradePasses lists the passes of a roster in the order of migrations.txt.
func UpgradePasses(roster []Service) []UpgradePass {
	passes := Contributions[UpgradePass](roster)
	slices.SortStableFunc(passes, func(a, b UpgradePass) int {
		return cmp.Compare(migrationOf(migrationPass, a.Name).place, migrationOf(migrationPass, b.Name).place)
	})
	return passes
}

// DueFrom reports whether a county at a ledger level runs the pass when it finishes its upgrade.
func (p UpgradePass) DueFrom(level int) bool {
	return !reached(level, migrationOf(migrationPass, p.Name).Level)
}

// UpgradeItem is one record that an UpgradePass concerns.
type UpgradeItem struct {
	About   protocol.Ref
	Note    string  // printed for the operator, who may read no name or diagnosis of a patient
	Request Request // without a Name, the item is only listed
}

// RunUpgradePass runs the requests of a pass, and returns the records whose request was refused.
func (e *Engine) RunUpgradePass(ctx context.Context, pass UpgradePass) (refused []protocol.Ref, err error) {
	var items []UpgradeItem
	err = e.store.View(ctx, func(r protocol.Reader) (err error) {
		items, err = pass.Pending(e.Linked(r))
		return err
	})
	if err != nil {
		return nil, fmt.Errorf("list upgrade pass %s: %w", pass.Name, err)
	}
	for _, item := range items {
		if item.Request.Name == "" {
			continue
		}
		_, err := e.Do(ctx, item.Request)
		if _, ok := protocol.AsRefusal(err); ok {
			refused = append(refused, item.About)
			continue
		}
		if err != nil {
			return nil, fmt.Errorf("run upgrade pass %s: %w", pass.Name, err)
		}
	}
	return refused, nil
}

package onboarding

import (
	"os"
	"slices"
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
)

// The whole flow is tested with its host, in protocol/host/bulkimport.

func TestTheScreensAreSound(t *testing.T) {
	caretest.SoundScreens(t, screens, os.DirFS("."), "columns.go") // headings stay Chinese
	for _, c := range slices.Concat(Columns, StaffColumns) {
		caretest.HasEnglish(t, screens, c.Note)
	}
}

func TestABatchAsksForNoOtherRoleAndEachRoleDecidesOnlyItsStep(t *testing.T) {
	c := caretest.New(t, Service(Ports{})).County()
	as := func(role care.Role) care.Actor { return care.Actor{ID: "x1", Role: role, Assurance: 2} }
	rows := func(role care.Role) []Row { return []Row{{Line: 2, Cells: map[string]string{"role": string(role)}}} }
	c.Refused("no-batch", as(care.Operator), Stage, Staging{"b1", 0, rows(care.Security)})
	c.Do(as(care.Operator), Stage, Staging{"b1", 0, rows(care.Doctor)})
	c.Refused("no-batch", as(care.Operator), Open, Opening{"b1", 2})
	c.Do(as(care.Operator), Open, Opening{"b1", 1})
	c.Refused("not-waiting", as(care.Supervisor), Decide, Deciding{Batch: "b1", Step: Roles})
	c.Do(as(care.Security), Decide, Deciding{Batch: "b1", Step: Roles})
	c.Refused("not-waiting", as(care.Security), Decide, Deciding{Batch: "b1", Step: Roles})
}

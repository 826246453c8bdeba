package staffhome

import (
	_ "embed"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

//go:embed access.txt
var accessTable string

func init() {
	care.Register(care.Policy{Service: "today", Access: accessTable, Exceptions: accessExceptions})
}

var accessExceptions = []care.Exception{
	// Work that waits for a doctor stays listed, without its clinical content, so that it is finished or declined.
	{
		Name:   "worklist",
		Waives: care.WaiveRelationship,
		Kinds:  []protocol.Kind{"task", "resident"},
		For:    []protocol.ActionName{"today.waiting", "today.crossings"},
	},
	// These check for themselves that the task is for the actor, also where its type does not open the chart.
	{
		Name:   "worklist",
		Waives: care.WaiveRelationship,
		Kinds:  []protocol.Kind{"task"},
		For:    []protocol.ActionName{"today.count", "today.take", "today.give-back", "today.close", "today.decide"},
	},
	// A refund's card prices the order, and shows only its payments.
	{
		Name:   "payment",
		Waives: care.WaiveInChecks,
		Roles:  []care.Role{care.Finance},
		For:    []protocol.ActionName{"today.crossings"},
	},
	// These read in order to warn or to count, and show nothing of what they read.
	{
		Name:   "safety-check",
		Waives: care.WaiveConsent | care.WaiveRelationship,
		Unseen: true,
		For:    []protocol.ActionName{"today.waiting", "today.menu"},
	},
}

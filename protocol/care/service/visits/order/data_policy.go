package order

import (
	_ "embed"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

//go:embed fields.txt
var fieldTable string

//go:embed names.json
var nameTable []byte

//go:embed access.txt
var accessTable string

func init() {
	care.Register(care.Policy{
		Service:    "order",
		Access:     accessTable,
		Fields:     fieldTable,
		Names:      nameTable,
		Labels:     kindLabels,
		Exceptions: accessExceptions,
	})
}

var kindLabels = map[protocol.Kind]care.KindLabel{
	"service-request": {Name: "检查申请单"},
}

var accessExceptions = []care.Exception{
	// Whoever matches a result to its order need not treat the patient, and so cannot open their records.
	{
		Name:   "incoming",
		Waives: care.WaiveOpening,
		For:    []protocol.ActionName{"order.link"},
	},

	// Work that waits for a doctor stays listed, without its clinical content, so that it is finished or declined.
	{
		Name:   "worklist",
		Waives: care.WaiveConsent,
		Kinds:  []protocol.Kind{"service-request", "order-application", "order-withdrawal"},
		For:    []protocol.ActionName{"order.work"},
	},
	{
		Name:   "worklist",
		Waives: care.WaiveRelationship,
		Kinds:  []protocol.Kind{"service-request", "order-application", "order-withdrawal", "resident"},
		For:    []protocol.ActionName{"order.work"},
	},
	// An alarm reaches a doctor and is dealt with, whatever the patient agreed to.
	{
		Name:   "alarm",
		Waives: care.WaiveConsent | care.WaiveOpening,
		Roles:  []care.Role{care.Doctor, care.CountyDoctor},
		For:    []protocol.ActionName{"order.follow-up"},
	},
	// Care that has begun can be ended or handed on after a withdrawal.
	{
		Name:   "ending",
		Waives: care.WaiveConsent,
		For:    []protocol.ActionName{"order.cancel", "order.decline"},
	},
	// Quality control is a legal duty.
	{
		Name:   "quality",
		Waives: care.WaiveConsent | care.WaiveRelationship,
		Roles:  []care.Role{care.Supervisor},
		For:    []protocol.ActionName{"order.sheet", "order.reconciliation", "order.reconcile"},
	},
}

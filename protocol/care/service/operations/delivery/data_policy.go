package delivery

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
		Service:    "delivery",
		Access:     accessTable,
		Fields:     fieldTable,
		Names:      nameTable,
		Exceptions: accessExceptions,
	})
}

var accessExceptions = []care.Exception{
	// Quality control is a legal duty.
	{
		Name:   "quality",
		Waives: care.WaiveConsent | care.WaiveRelationship,
		Roles:  []care.Role{care.Supervisor},
		For:    []protocol.ActionName{"delivery.content"},
	},
	// Control totals count everybody, and show nothing of what they read.
	{
		Name:   "statistics",
		Waives: care.WaiveConsent | care.WaiveRelationship,
		Unseen: true,
		For:    []protocol.ActionName{"delivery.totals"},
	},
}

package compliance

import (
	_ "embed"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

//go:embed fields.txt
var fieldTable string

//go:embed access.txt
var accessTable string

func init() {
	care.Register(care.Policy{
		Service:    "compliance",
		Access:     accessTable,
		Fields:     fieldTable,
		Exceptions: accessExceptions,
	})
}

var accessExceptions = []care.Exception{
	// Statistics count everybody.
	{
		Name:   "statistics",
		Waives: care.WaiveConsent | care.WaiveRelationship,
		Roles:  []care.Role{care.Supervisor, care.Security, care.Auditor},
		For:    []protocol.ActionName{"compliance.report"},
	},
}

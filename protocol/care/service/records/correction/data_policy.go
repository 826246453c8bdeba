package correction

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
		Service:    "correction",
		Access:     accessTable,
		Fields:     fieldTable,
		Names:      nameTable,
		Exceptions: accessExceptions,
	})
}

var accessExceptions = []care.Exception{
	// A wrong record must go even without consent. The view asks everybody but the author for it.
	{
		Name:   "withdrawal",
		Waives: care.WaiveConsent,
		Roles:  care.Clinicians,
		For:    []protocol.ActionName{"correction.withdraw", "correction.record"},
	},
	// A supervisor withdraws what its author cannot, and sees its type, time and author but no content.
	{
		Name:   "supervised",
		Waives: care.WaiveConsent | care.WaiveRelationship | care.WaiveOpening,
		Roles:  []care.Role{care.Supervisor},
		For: []protocol.ActionName{
			"correction.withdraw", "correction.record", "correction.person", "correction.recent",
		},
	},
}

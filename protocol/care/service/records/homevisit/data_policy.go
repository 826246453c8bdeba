package homevisit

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
		Service:    "homevisit",
		Access:     accessTable,
		Fields:     fieldTable,
		Names:      nameTable,
		Statements: []care.StatementAdapter{heldAdapter},
		Exceptions: accessExceptions,
	})
}

var accessExceptions = []care.Exception{
	// The law has a doctor record what they did and found (医师法 24). Filing the entry still needs consent.
	{
		Name:   "note",
		Waives: care.WaiveConsent,
		Kinds:  []protocol.Kind{KindHeld},
		For:    []protocol.ActionName{"homevisit.held"},
	},
	{
		Name:   "note",
		Waives: care.WaiveConsent | care.WaiveOpening,
		Kinds:  []protocol.Kind{KindHeld},
		For:    []protocol.ActionName{"homevisit.discard"},
	},
}

package media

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
		Service:     "media",
		Access:      accessTable,
		Fields:      fieldTable,
		Protections: protections,
		Exceptions:  accessExceptions,
	})
}

var protections = map[protocol.Kind]care.Protection{
	"media": {Document: true},
}

var accessExceptions = []care.Exception{
	// The law has a doctor record what they did and found (医师法 24), and correct it.
	{
		Name:   "note",
		Waives: care.WaiveConsent,
		For:    []protocol.ActionName{"media.entered-in-error"},
	},
}

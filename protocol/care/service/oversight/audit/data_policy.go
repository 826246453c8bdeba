package audit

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
		Service:     "audit",
		Access:      accessTable,
		Fields:      fieldTable,
		Protections: protections,
	})
}

var protections = map[protocol.Kind]care.Protection{
	"audit-watch": {Addressed: true},
}

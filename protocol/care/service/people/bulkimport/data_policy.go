package bulkimport

import (
	_ "embed"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

//go:embed access.txt
var accessTable string

//go:embed fields.txt
var fieldTable string

//go:embed names.json
var nameTable []byte

func init() {
	care.Register(care.Policy{
		Service:     "roll",
		Access:      accessTable,
		Fields:      fieldTable,
		Names:       nameTable,
		Protections: map[protocol.Kind]care.Protection{KindImportedRow: {Coded: []string{"items[].code"}, Flag: "protected"}},
		Statements:  []care.StatementAdapter{historyAdapter, heldAdapter},
		Exceptions:  importExceptions,
	})
}

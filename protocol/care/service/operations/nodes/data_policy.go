package nodes

import (
	_ "embed"

	"xiangyi/protocol/care"
)

//go:embed fields.txt
var fieldTable string

//go:embed access.txt
var accessTable string

func init() {
	care.Register(care.Policy{Service: "nodes", Access: accessTable, Fields: fieldTable})
}

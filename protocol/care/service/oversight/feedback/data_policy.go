package feedback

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
	care.Register(care.Policy{Service: "feedback", Access: accessTable, Fields: fieldTable, Names: nameTable, Protections: protections})
}

var protections = map[protocol.Kind]care.Protection{
	"visit-comment": {Addressed: true},
}

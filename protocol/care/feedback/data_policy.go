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

func init() {
	care.Register(care.Policy{Service: "feedback", Fields: fieldTable, Names: nameTable, Protections: protections})
}

var protections = map[protocol.Kind]care.Protection{
	"visit-comment": {Addressed: true},
}

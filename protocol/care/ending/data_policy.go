package ending

import (
	_ "embed"

	"xiangyi/protocol/care"
)

//go:embed fields.txt
var fieldTable string

//go:embed names.json
var nameTable []byte

func init() {
	care.Register(care.Policy{Service: "ending", Fields: fieldTable, Names: nameTable})
}

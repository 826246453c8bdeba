package visiting

import (
	_ "embed"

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
		Service: "visiting",
		Access:  accessTable,
		Fields:  fieldTable,
		Names:   nameTable,
	})
}

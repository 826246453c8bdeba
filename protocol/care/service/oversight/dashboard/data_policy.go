package dashboard

import (
	_ "embed"

	"xiangyi/protocol/care"
)

//go:embed fields.txt
var fieldTable string

//go:embed access.txt
var accessTable string

func init() {
	care.Register(care.Policy{
		Service: "dashboard",
		Access:  accessTable,
		Fields:  fieldTable,
	})
}

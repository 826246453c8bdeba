package recheck

import (
	_ "embed"

	"xiangyi/protocol/care"
)

//go:embed access.txt
var accessTable string

func init() { care.Register(care.Policy{Service: "recheck", Access: accessTable}) }

package conflict

import (
	_ "embed"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

//go:embed names.json
var names []byte

//go:embed access.txt
var accessTable string

func init() {
	care.Register(care.Policy{Service: "conflict", Access: accessTable, Names: names, Exceptions: accessExceptions})
}

var accessExceptions = []care.Exception{
	// Whoever a kind names as its decider compares two versions of a record.
	{
		Name:   "conflict",
		Waives: care.WaiveConsent | care.WaiveRelationship | care.WaiveOpening,
		For:    []protocol.ActionName{"conflict.one", "conflict.decide"},
	},
}

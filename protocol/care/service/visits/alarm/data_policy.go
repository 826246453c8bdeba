package alarm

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
	care.Register(care.Policy{Service: "alarm", Access: accessTable, Fields: fieldTable, Exceptions: accessExceptions})
}

var accessExceptions = []care.Exception{
	// The list checks for itself that a task is for the viewer, and names no patient.
	{
		Name:   "worklist",
		Waives: care.WaiveRelationship,
		Kinds:  []protocol.Kind{care.KindTask},
		For:    []protocol.ActionName{"alarm.review"},
	},
}

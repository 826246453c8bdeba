package medicationlist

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
	care.Register(care.Policy{Service: "taking", Access: accessTable, Fields: fieldTable, Exceptions: accessExceptions, Labels: labels, Names: nameTable})
}

var labels = map[protocol.Kind]care.KindLabel{
	KindPrint: {Name: "用药清单"},
	KindDay:   {Relayed: "您的家人到吃药的时间了，请先看“我的通知”，按医生说的用。"},
}

var accessExceptions = []care.Exception{
	// An alarm reaches a doctor and is dealt with, whatever the patient agreed to.
	{
		Name:   "alarm",
		Waives: care.WaiveConsent,
		Kinds:  []protocol.Kind{"taking"},
		For:    []protocol.ActionName{"taking.recalled"},
	},
	// Care that has begun can be ended or handed on after a withdrawal. The view then shows only the stops that the
	// viewer has to tell the patient of.
	{
		Name:   "ending",
		Waives: care.WaiveConsent,
		For:    []protocol.ActionName{"taking.stop", "taking.person"},
	},
}

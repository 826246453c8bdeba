package vitalsigns

import (
	_ "embed"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

//go:embed fields.txt
var fieldTable string

//go:embed names.json
var names []byte

//go:embed access.txt
var accessTable string

func init() {
	care.Register(care.Policy{
		Service: "exam", Access: accessTable, Fields: fieldTable, Names: names, Exceptions: accessExceptions,
		Labels: map[protocol.Kind]care.KindLabel{KindPrint: {Name: "测量结果"}},
	})
}

var accessExceptions = []care.Exception{
	// Alarms and doubtful readings reach a doctor and are dealt with. The list withholds other values itself.
	{
		Name:   "alarm",
		Waives: care.WaiveConsent,
		Kinds:  []protocol.Kind{"observation"},
		For:    []protocol.ActionName{"exam.readings"},
	},
	{
		Name:   "alarm",
		Waives: care.WaiveConsent | care.WaiveOpening,
		Roles:  []care.Role{care.Doctor, care.CountyDoctor},
		For:    []protocol.ActionName{"exam.attend"},
	},
	{
		Name:   "alarm",
		Waives: care.WaiveConsent,
		Kinds:  []protocol.Kind{"observation"},
		For:    []protocol.ActionName{"exam.reading"},
	},
	// The law has a doctor record what they did and found (医师法 24), and correct it.
	{
		Name:   "note",
		Waives: care.WaiveConsent,
		For:    []protocol.ActionName{"exam.entered-in-error"},
	},
	// Staff find a person before any relationship exists. Numbers are masked.
	{
		Name:   "directory",
		Waives: care.WaiveRelationship,
		Roles:  []care.Role{care.Doctor, care.CountyDoctor, care.Pharmacist},
		Kinds:  []protocol.Kind{"resident"},
		For:    []protocol.ActionName{"exam.assigning"},
	},
}

package safety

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
	care.Register(care.Policy{
		Service:     "safety",
		Access:      accessTable,
		Fields:      fieldTable,
		Names:       nameTable,
		Protections: protections,
		Exceptions:  accessExceptions,
	})
}

var protections = map[protocol.Kind]care.Protection{
	"safety-matter": {Addressed: true},
}

var accessExceptions = []care.Exception{
	// Complaints and data breaches are handled by whom they are assigned to.
	{
		Name:   "incident",
		Waives: care.WaiveRelationship,
		Roles:  []care.Role{care.Doctor, care.CountyDoctor, care.Pharmacist},
		Kinds:  []protocol.Kind{"safety-matter", "leak-person", "task", "notice"},
		For:    []protocol.ActionName{"safety.list", "safety.matter", "safety.result", "safety.photo", "safety.report"},
	},
	{
		Name:   "incident",
		Waives: care.WaiveRelationship,
		Kinds:  []protocol.Kind{"safety-matter"},
		For:    []protocol.ActionName{"safety.plans"},
	},
}

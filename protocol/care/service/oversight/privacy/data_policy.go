package privacy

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
		Service:     "privacy",
		Access:      accessTable,
		Fields:      fieldTable,
		Names:       nameTable,
		Protections: protections,
		Exceptions:  accessExceptions,
	})
}

var protections = map[protocol.Kind]care.Protection{
	"data-request": {Addressed: true},
	"legal-hold":   {Addressed: true},
}

var accessExceptions = []care.Exception{
	// Staff find a person before any relationship exists. Numbers are masked.
	{
		Name:   "directory",
		Waives: care.WaiveRelationship,
		Roles:  []care.Role{care.Doctor, care.CountyDoctor, care.Pharmacist},
		Kinds:  []protocol.Kind{"resident"},
		For:    []protocol.ActionName{"privacy.tie-form", "privacy.special-form"},
	},
	// These give access, with a reason that the patient and a reviewer read.
	{
		Name:   "opening",
		Waives: care.WaiveRelationship,
		Kinds:  []protocol.Kind{"resident", "emergency", "notice", "care-tie"},
		For:    []protocol.ActionName{"privacy.tie", "privacy.open-special"},
	},
	// Rates, research extracts and registers count everybody. Extracts check consent themselves.
	{
		Name:   "statistics",
		Waives: care.WaiveConsent | care.WaiveRelationship,
		Roles:  []care.Role{care.Supervisor, care.Security, care.Auditor},
		For: []protocol.ActionName{
			"privacy.extract-page", "privacy.extract-file", "privacy.shares", "privacy.over", "privacy.tables-page",
		},
	},
}

package triage

import (
	_ "embed"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
)

//go:embed fields.txt
var fieldTable string

//go:embed names.json
var nameTable []byte

//go:embed access.txt
var accessTable string

func init() {
	care.Register(care.Policy{
		Service:     "triage",
		Access:      accessTable,
		Fields:      fieldTable,
		Names:       nameTable,
		Protections: protections,
		Exceptions:  accessExceptions,
		RedFlags:    []string{taskReason},
	})
}

var protections = map[protocol.Kind]care.Protection{
	// The urgency, the red flag and the cards with first aid stay.
	"triage": {Together: true, Removed: []string{"symptoms", "reasons"}, Filtered: "cards"},
}

var accessExceptions = []care.Exception{
	// A resident's to-dos include their wards'. The relation is about the ward.
	{
		Name:   "proxy",
		Waives: care.WaiveRelationship,
		Roles:  []care.Role{care.Resident},
		Kinds:  []protocol.Kind{care.KindRelation},
		For:    []protocol.ActionName{"triage.todo"},
	},
	// An alarm reaches a doctor and is dealt with, whatever the patient agreed to.
	{
		Name:   "alarm",
		Waives: care.WaiveConsent | care.WaiveOpening,
		Roles:  []care.Role{care.Doctor, care.CountyDoctor},
		For:    []protocol.ActionName{"triage.review"},
	},
	// Any county doctor may answer an alarm: read what raised it, get the number to call, and close it. Notes are read
	// only for the allergies in the patient banner.
	{
		Name:   "alarm",
		Waives: care.WaiveDuringAlarm,
		Roles:  []care.Role{care.CountyDoctor},
		Kinds: []protocol.Kind{
			"alarm", "task", "resident", "previsit-alarm", "triage", "advice-inquiry", "consult-case", "consult-entry",
			"consult-stop", "allergies", "visit-note", chart.KindSkinTest,
		},
		For: []protocol.ActionName{"triage.person"},
	},
	{
		Name:   "alarm",
		Waives: care.WaiveDuringAlarm,
		Roles:  []care.Role{care.CountyDoctor},
		For:    []protocol.ActionName{"triage.review"},
	},
}

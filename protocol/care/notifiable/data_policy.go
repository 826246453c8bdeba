package notifiable

import (
	_ "embed"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

//go:embed fields.txt
var fieldTable string

//go:embed names.json
var nameTable []byte

func init() {
	care.Register(care.Policy{
		Service:    "notifiable",
		Fields:     fieldTable,
		Names:      nameTable,
		Exceptions: accessExceptions,
	})
}

var accessExceptions = []care.Exception{
	// Reporting a notifiable disease is a legal duty (传染病防治法). The pages show the card, and nothing else of the note.
	{
		Name:   "notifiable",
		Waives: care.WaiveConsent,
		Roles:  care.Clinicians,
		Kinds:  []protocol.Kind{"disease-card", "disease-filing", "visit-note", "task"},
		For:    []protocol.ActionName{"notifiable.card", "notifiable.list", "notifiable.complete", "notifiable.file"},
	},
	{
		Name:   "notifiable",
		Waives: care.WaiveRelationship,
		Roles:  []care.Role{care.CountyDoctor},
		Kinds:  []protocol.Kind{"disease-card", "disease-filing", "visit-note", "resident"},
		For:    []protocol.ActionName{"notifiable.card", "notifiable.list", "notifiable.complete", "notifiable.file"},
	},
}

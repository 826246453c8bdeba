package notifiable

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
		Service:    "notifiable",
		Access:     accessTable,
		Fields:     fieldTable,
		Names:      nameTable,
		Exceptions: accessExceptions,
	})
}

var cardRequests = []protocol.ActionName{
	"notifiable.card", "notifiable.list", "notifiable.complete", "notifiable.file", "notifiable.open",
}

var accessExceptions = []care.Exception{
	// Reporting a notifiable disease is a legal duty (传染病防治法). The pages show the card, and nothing else of the note.
	{
		Name:   "notifiable",
		Waives: care.WaiveConsent,
		Roles:  care.Clinicians,
		Kinds:  []protocol.Kind{"disease-card", "disease-filing", "visit-note", "task"},
		For:    cardRequests,
	},
	{
		Name:   "notifiable",
		Waives: care.WaiveRelationship,
		Roles:  []care.Role{care.CountyDoctor},
		Kinds:  []protocol.Kind{"disease-card", "disease-filing", "visit-note", "resident", care.KindTie},
		For:    cardRequests,
	},

	// A named filer opens one card with a reason. The note of the same ID stays closed on its own page.
	{
		Name:   "filer",
		Waives: care.WaiveIfRecordOpened,
		Roles:  []care.Role{care.CountyDoctor},
		Kinds:  []protocol.Kind{KindCard, KindFiling, chart.KindVisitNote},
		For:    []protocol.ActionName{"notifiable.card", "notifiable.complete", "notifiable.file"},
	},
	{
		Name:   "filer",
		Waives: care.WaiveOpening,
		Kinds:  []protocol.Kind{care.KindTie},
		For:    []protocol.ActionName{"notifiable.open"},
	},
}

package othercounty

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
	care.Register(care.Policy{
		Service:     "away",
		Access:      accessTable,
		Fields:      fieldTable,
		Labels:      kindLabels,
		Protections: protections,
		Exceptions:  accessExceptions,
	})
}

var kindLabels = map[protocol.Kind]care.KindLabel{
	"away-visit": {Name: "在外县的就诊"},
}

var protections = map[protocol.Kind]care.Protection{
	"away-ask": {Addressed: true},
}

var accessExceptions = []care.Exception{
	// A visitor's home county checks their consent. This county holds none.
	{
		Name:   "other-county",
		Waives: care.WaiveConsent | care.WaiveRelationship,
		Kinds:  []protocol.Kind{"away-ask", "away-answer"},
		For:    []protocol.ActionName{"away.ask", "away.note", "away.asking", "away.answer"},
	},
	{
		Name:   "other-county",
		Waives: care.WaiveConsent | care.WaiveRelationship,
		Kinds:  []protocol.Kind{"away-visit"},
		For:    []protocol.ActionName{"away.asking"},
	},
}

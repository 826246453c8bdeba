package medicine

import (
	_ "embed"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
)

//go:embed fields.txt
var fieldTable string

//go:embed access.txt
var accessTable string

func init() {
	care.Register(care.Policy{Service: "medicine", Access: accessTable, Fields: fieldTable, Protections: protections})
}

var protections = map[protocol.Kind]care.Protection{
	chart.KindMedicationStatement: {
		Source:   care.Source{Kind: chart.KindPrescription, Field: "because", Assumed: true},
		Also:     []string{"name"},
		Together: true,
		Removed:  []string{"medicine", "dose", "route", "often", "amount", "times"},
	},
}

package advice

import (
	_ "embed"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/screening"
)

//go:embed fields.txt
var fieldTable string

//go:embed names.json
var nameTable []byte

//go:embed access.txt
var accessTable string

func init() {
	care.Register(care.Policy{
		Service:     "advice",
		Access:      accessTable,
		Fields:      fieldTable,
		Names:       nameTable,
		Protections: protections,
		Exceptions:  accessExceptions,
	})
}

var protections = map[protocol.Kind]care.Protection{
	"advice-inquiry": {Together: true, Removed: []string{"chosen", "article", "version", "related", "traits", "forGroup"}},
}

var accessExceptions = []care.Exception{
	// Any county doctor may answer an alarm: read what raised it, get the number to call, and close it. Notes are read
	// only for the allergies in the patient banner.
	{
		Name:   "alarm",
		Waives: care.WaiveDuringAlarm,
		Roles:  []care.Role{care.CountyDoctor},
		Kinds: []protocol.Kind{
			"alarm", "task", "resident", "previsit-alarm", "triage", "advice-inquiry", "consult-case", "consult-entry",
			"consult-stop", "allergies", "visit-note", chart.KindSkinTest, screening.KindScreening,
		},
		For: []protocol.ActionName{"advice.inquiry"},
	},
	{
		Name:   "alarm",
		Waives: care.WaiveDuringAlarm,
		Roles:  []care.Role{care.CountyDoctor},
		For:    []protocol.ActionName{"advice.reply"},
	},
}

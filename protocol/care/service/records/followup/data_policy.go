package followup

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
		Service:     "followup",
		Access:      accessTable,
		Fields:      fieldTable,
		Names:       nameTable,
		Labels:      kindLabels,
		Protections: protections,
		Statements:  []care.StatementAdapter{registerAdapter},
		Exceptions:  accessExceptions,
	})
}

var kindLabels = map[protocol.Kind]care.KindLabel{
	"chronic-visit": {Name: "随访记录||upload"},
}

var protections = map[protocol.Kind]care.Protection{
	"chronic-visit": {Document: true},
}

var accessExceptions = []care.Exception{
	// An alarm reaches a doctor and is dealt with, whatever the patient agreed to.
	{
		Name:   "alarm",
		Waives: care.WaiveConsent | care.WaiveOpening,
		Roles:  []care.Role{care.Doctor, care.CountyDoctor},
		For:    []protocol.ActionName{"followup.resolve"},
	},
	// The law has a doctor record what they did and found (医师法 24), and correct it.
	{
		Name:   "note",
		Waives: care.WaiveConsent,
		For:    []protocol.ActionName{"followup.void"},
	},
	// Care that has begun can be ended or handed on after a withdrawal.
	{
		Name:   "ending",
		Waives: care.WaiveConsent,
		For:    []protocol.ActionName{"followup.end"},
	},
	// These read in order to warn or to count, and show nothing of what they read.
	{
		Name:   "safety-check",
		Waives: care.WaiveConsent,
		Unseen: true,
		Kinds:  []protocol.Kind{"chronic-enrolment", "chronic-visit", "chronic-call"},
		For:    []protocol.ActionName{"followup.list", "followup.list-file"},
	},
	// It lists only its own village's residents who have consented, and counts the others.
	{
		Name:   "safety-check",
		Waives: care.WaiveInChecks,
		Unseen: true,
		For:    []protocol.ActionName{"followup.proposed"},
	},
	// Statistics count everybody.
	{
		Name:   "statistics",
		Waives: care.WaiveConsent | care.WaiveRelationship,
		Unseen: true,
		For:    []protocol.ActionName{"followup.rates", "followup.rates-file"},
	},
}

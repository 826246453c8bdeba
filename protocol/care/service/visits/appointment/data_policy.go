package appointment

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
		Service:     "appointment",
		Access:      accessTable,
		Fields:      fieldTable,
		Names:       nameTable,
		Labels:      kindLabels,
		Protections: protections,
		Exceptions:  accessExceptions,
	})
}

var kindLabels = map[protocol.Kind]care.KindLabel{
	"appointment": {Name: "预约||matter", Slip: "预约凭条", News: "您的预约有新消息"},
	"slot":        {Name: "号源||matter"},
}

var protections = map[protocol.Kind]care.Protection{
	KindPrevisit: {Health: true}, // held for a booking, but it is the patient's history
}

var accessExceptions = []care.Exception{
	// An alarm reaches a doctor and is dealt with, whatever the patient agreed to.
	{
		Name:   "alarm",
		Waives: care.WaiveConsent | care.WaiveOpening,
		Roles:  []care.Role{care.Doctor, care.CountyDoctor},
		For:    []protocol.ActionName{"appointment.answer", "appointment.clear-alarm"},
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
		For: []protocol.ActionName{"appointment.person"},
	},
	{
		Name:   "alarm",
		Waives: care.WaiveDuringAlarm,
		Roles:  []care.Role{care.CountyDoctor},
		For:    []protocol.ActionName{"appointment.clear-alarm"},
	},
	// These read in order to warn or to count, and show nothing of what they read.
	{
		Name:   "safety-check",
		Waives: care.WaiveConsent | care.WaiveRelationship,
		Unseen: true,
		Kinds:  []protocol.Kind{"previsit"},
		For:    []protocol.ActionName{"appointment.done", "appointment.queue"},
	},
	// The questions before a visit rest on the booking's consent. The views withhold the answers after a withdrawal of
	// health consent, and from the scheduler.
	{
		Name:   "previsit",
		Waives: care.WaiveConsent | care.WaiveRelationship,
		Kinds:  []protocol.Kind{"previsit"},
		For:    []protocol.ActionName{"appointment.one"},
	},
	{
		Name:   "previsit",
		Waives: care.WaiveConsent,
		Roles:  []care.Role{care.Doctor, care.CountyDoctor},
		Kinds:  []protocol.Kind{"previsit"},
		For:    []protocol.ActionName{"appointment.form"},
	},
	// A resident's notices include their wards'. The relation is about the ward.
	{
		Name:   "proxy",
		Waives: care.WaiveRelationship,
		Roles:  []care.Role{care.Resident},
		Kinds:  []protocol.Kind{care.KindRelation},
		For:    []protocol.ActionName{"appointment.notices"},
	},
	// Whoever runs a queue sees who waits in it. The public board, and another department's queue, mask names.
	{
		Name:   "queue",
		Waives: care.WaiveRelationship,
		Kinds:  []protocol.Kind{"appointment", "resident"},
		For: []protocol.ActionName{
			"appointment.board", "appointment.boards", "appointment.queue", "appointment.my-day",
			"appointment.session", "appointment.emergency",
		},
	},
}

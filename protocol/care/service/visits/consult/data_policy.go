package consult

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
		Service:     "consult",
		Access:      accessTable,
		Fields:      fieldTable,
		Names:       nameTable,
		Labels:      kindLabels,
		Protections: protections,
		Statements:  []care.StatementAdapter{allergyAdapter, hospitalAdapter, heldAdapter},
		Exceptions:  accessExceptions,
	})
}

var kindLabels = map[protocol.Kind]care.KindLabel{
	"consult-case": {
		Name:    "会诊记录||upload",
		News:    "您的问诊有新消息",
		Relayed: "您替家人发起的问诊有新消息，请在手机上查看。",
	},
}

var protections = map[protocol.Kind]care.Protection{
	"consult-case":           {Opener: "by"},
	"consult-document":       {Document: true, Coded: []string{"diagnosis", "code", "facts[].code"}},
	"consult-invitation":     {Document: true, Coded: []string{"diagnosis"}},
	"consult-opinion":        {Document: true, Coded: []string{"diagnosis"}},
	"consult-decision":       {Document: true, Coded: []string{"diagnosis"}},
	"consult-entry":          {Document: true, Inline: true},
	"consult-interpretation": {Document: true},
	"consult-call-review":    {Addressed: true},
}

var accessExceptions = []care.Exception{
	// A resident's cases include their wards'. The relation is about the ward.
	{
		Name:   "proxy",
		Waives: care.WaiveRelationship,
		Roles:  []care.Role{care.Resident},
		Kinds:  []protocol.Kind{care.KindRelation},
		For:    []protocol.ActionName{"consult.mine"},
	},
	// Work that waits for a doctor stays listed, without its clinical content, so that it is finished or declined.
	{
		Name:   "worklist",
		Waives: care.WaiveConsent,
		Kinds: []protocol.Kind{
			"consult-case", "consult-entry", "consult-receipt", "consult-stop", "consult-invitation",
			"consult-schedule",
		},
		For: []protocol.ActionName{"consult.workbench", "consult.centre", "consult.list"},
	},
	{
		Name:   "worklist",
		Waives: care.WaiveRelationship,
		Roles:  []care.Role{care.CountyDoctor},
		Kinds: []protocol.Kind{
			"consult-case", "consult-invitation", "consult-schedule", "consult-stop", "resident",
		},
		For: []protocol.ActionName{"consult.centre"},
	},
	// An alarm reaches a doctor and is dealt with, whatever the patient agreed to.
	{
		Name:   "alarm",
		Waives: care.WaiveConsent | care.WaiveOpening,
		Roles:  []care.Role{care.Doctor, care.CountyDoctor},
		For:    []protocol.ActionName{"consult.alarm", "consult.alarm-handled"},
	},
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
		For: []protocol.ActionName{"consult.alarm"},
	},
	{
		Name:   "alarm",
		Waives: care.WaiveDuringAlarm,
		Roles:  []care.Role{care.CountyDoctor},
		For:    []protocol.ActionName{"consult.alarm-handled"},
	},
	// The law has a doctor record what they did and found (医师法 24), and correct it.
	{
		Name:   "note",
		Waives: care.WaiveConsent,
		For:    []protocol.ActionName{"consult.note"},
	},
	// Care that has begun can be ended or handed on after a withdrawal.
	{
		Name:   "ending",
		Waives: care.WaiveConsent,
		For: []protocol.ActionName{
			"consult.cancel", "consult.decline", "consult.terminate", "consult.close", "consult.hand-over",
			"consult.withdraw-invitation", "consult.acknowledge",
		},
	},
	// A station admitted its doctor to the call of a visiting patient, and the county checks that ticket.
	{
		Name:   "call",
		Waives: care.WaiveRelationship,
		Roles:  []care.Role{care.Doctor},
		Kinds:  []protocol.Kind{"consult-case", "consult-stop", "consult-call-consent", "consent"},
		For:    []protocol.ActionName{"consult.call-admission"},
	},
	// An invited expert has no relationship until they join the teleconsultation.
	{
		Name:   "invitation",
		Waives: care.WaiveRelationship,
		Roles:  []care.Role{care.CountyDoctor},
		For:    []protocol.ActionName{"consult.attend", "consult.attend-form"},
	},
	// The hospital's office arranges teleconsultations and referrals, and tells the patient.
	{
		Name:   "scheduling",
		Waives: care.WaiveConsent | care.WaiveRelationship | care.WaiveOpening,
		Roles:  []care.Role{care.Scheduler},
		For:    []protocol.ActionName{"consult.centre", "consult.schedule-form", "consult.schedule", "consult.reject"},
	},
	// Quality control is a legal duty.
	{
		Name:   "quality",
		Waives: care.WaiveConsent | care.WaiveRelationship,
		Roles:  []care.Role{care.Supervisor},
		For: []protocol.ActionName{
			"consult.list", "consult.case", "consult.file", "consult.evidence", "consult.decision", "consult.minutes",
			"consult.call-recording", "consult.call-review", "consult.reassign", "consult.reassign-form",
		},
	},
}

package referral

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
		Service:     "referral",
		Access:      accessTable,
		Fields:      fieldTable,
		Labels:      kindLabels,
		Protections: protections,
		Statements:  []care.StatementAdapter{allergyAdapter, mentionAdapter},
		Exceptions:  accessExceptions,
	})
}

var kindLabels = map[protocol.Kind]care.KindLabel{
	"referral": {Name: "转诊单"},
	"transfer": {Name: "转诊记录||upload"},
}

var protections = map[protocol.Kind]care.Protection{
	"referral":         {Document: true, Coded: []string{"diagnosis"}},
	"referral-summary": {Document: true, Coded: []string{"diagnosis"}},
	"transfer-remark":  {Document: true},
}

var accessExceptions = []care.Exception{
	// Work that waits for a doctor stays listed, without its clinical content, so that it is finished or declined.
	{
		Name:   "worklist",
		Waives: care.WaiveConsent,
		Kinds:  []protocol.Kind{"transfer", "transfer-remark", "referral", "referral-summary"},
		For:    []protocol.ActionName{"referral.list", "referral.sheet"},
	},
	{
		Name:   "worklist",
		Waives: care.WaiveRelationship,
		Roles:  []care.Role{care.Doctor, care.CountyDoctor},
		Kinds:  []protocol.Kind{"transfer", "referral", "resident"},
		For:    []protocol.ActionName{"referral.list"},
	},
	// Emergency access replaces consent for an urgent referral. Each of these asks for one or the other: see needConsent.
	{
		Name:   "emergency",
		Waives: care.WaiveConsent,
		Roles:  care.Clinicians,
		For:    []protocol.ActionName{"referral.write", "referral.print", "referral.book"},
	},
	// Care that has begun can be ended or handed on after a withdrawal.
	{
		Name:   "ending",
		Waives: care.WaiveConsent,
		For:    []protocol.ActionName{"referral.decline", "referral.remark"},
	},
	// The hospital's office arranges teleconsultations and referrals, and tells the patient.
	{
		Name:   "scheduling",
		Waives: care.WaiveConsent | care.WaiveRelationship | care.WaiveOpening,
		Roles:  []care.Role{care.Scheduler},
		For:    []protocol.ActionName{"referral.list", "referral.sheet", "referral.book", "referral.decline"},
	},
	// Quality control is a legal duty.
	{
		Name:   "quality",
		Waives: care.WaiveConsent | care.WaiveRelationship,
		Roles:  []care.Role{care.Supervisor},
		For:    []protocol.ActionName{"referral.list", "referral.sheet"},
	},
}

package identity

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
		Service:    "identity",
		Access:     accessTable,
		Fields:     fieldTable,
		Names:      nameTable,
		Labels:     kindLabels,
		Exceptions: accessExceptions,
	})
}

var kindLabels = map[protocol.Kind]care.KindLabel{
	care.KindStaff:    {Name: "医生信息"},
	care.KindResident: {Name: "居民登记||upload"},
	care.KindRelation: {News: "您的代办人有变动"},
}

var accessExceptions = []care.Exception{
	// Any county doctor may get the number to call during an alarm.
	{
		Name:   "alarm",
		Waives: care.WaiveDuringAlarm,
		Roles:  []care.Role{care.CountyDoctor},
		For:    []protocol.ActionName{"identity.reveal"},
	},
	// The law has a doctor record what they did and found (医师法 24), and correct it.
	{
		Name:   "note",
		Waives: care.WaiveConsent,
		For:    []protocol.ActionName{"identity.pregnancy"},
	},
	// Care that has begun can be ended or handed on after a withdrawal.
	{
		Name:   "ending",
		Waives: care.WaiveConsent,
		For:    []protocol.ActionName{"identity.death"},
	},
	// These read in order to warn or to count, and show nothing of what they read.
	{
		Name:   "safety-check",
		Waives: care.WaiveConsent | care.WaiveRelationship,
		Unseen: true,
		Kinds:  []protocol.Kind{"pregnancy"},
		For:    []protocol.ActionName{"identity.person"},
	},
	// Staff find a person, and see who they are and what they agreed to, before any relationship exists. Numbers are
	// masked.
	{
		Name:   "directory",
		Waives: care.WaiveRelationship,
		Roles:  []care.Role{care.Doctor, care.CountyDoctor, care.Pharmacist},
		Kinds:  []protocol.Kind{"resident"},
		For: []protocol.ActionName{
			"identity.find", "identity.lookup-form", "identity.register-form", "identity.emergency-form",
		},
	},
	{
		Name:   "directory",
		Waives: care.WaiveRelationship,
		Kinds: []protocol.Kind{
			"resident", "consent", "relation", "same-person", "credential", "sign-in", "reveal",
		},
		For: []protocol.ActionName{
			"identity.person", "identity.person-registration", "identity.person-consents", "identity.person-endings",
		},
	},
	{
		Name:   "directory",
		Waives: care.WaiveRelationship,
		Kinds:  []protocol.Kind{"resident", "task"},
		For:    []protocol.ActionName{"identity.register"},
	},
	// These give access, with a reason that the patient and a reviewer read.
	{
		Name:   "opening",
		Waives: care.WaiveRelationship,
		Kinds:  []protocol.Kind{"resident", "emergency", "notice", "care-tie"},
		For:    []protocol.ActionName{"identity.break-glass", "identity.emergency-form"},
	},
	// A resident sees whom they may act for, and begins or ends it. The relation is about the ward.
	{
		Name:   "proxy",
		Waives: care.WaiveRelationship,
		Roles:  []care.Role{care.Resident},
		Kinds:  []protocol.Kind{"resident", "relation", "sign-in", "notice"},
		For: []protocol.ActionName{
			"identity.act-for", "identity.wards", "identity.mine", "identity.helpers", "identity.entrust",
			"identity.end-relation",
		},
	},
	// A relative who holds an invitation's token answers it, before there is any relation.
	{
		Name:   "proxy",
		Waives: care.WaiveRelationship,
		Roles:  []care.Role{care.Resident},
		Kinds:  []protocol.Kind{"resident", "proxy-invitation"},
		For:    []protocol.ActionName{"identity.invited", "identity.answer-invitation"},
	},
}

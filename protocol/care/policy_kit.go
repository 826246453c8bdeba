package care

import (
	_ "embed"

	"xiangyi/protocol"
)

//go:embed fields.txt
var fieldTable string

func init() {
	Register(Policy{Fields: fieldTable, Labels: kindLabels, Protections: protections, RedFlags: []string{AlarmReason}})
}

var kindLabels = map[protocol.Kind]KindLabel{
	KindNotice: {Name: "通知||matter"},
	KindSame:   {Name: "档案合并||upload"},
}

var protections = map[protocol.Kind]Protection{
	"screening": {Together: true, Removed: []string{"complaint.symptoms", "reasons"}},
	KindStatement: {
		Flag:     "protected",
		Coded:    []string{"code"},
		Together: true,
		Removed:  []string{"key", "order.medicine", "order.strength", "order.dose", "order.amount"},
	},
	KindPregnancy: {ForSafety: true},
	KindOpening:   {Addressed: true},
	KindTie:       {Addressed: true},
	KindEmergency: {Addressed: true},
}

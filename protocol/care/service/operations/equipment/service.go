package equipment

import (
	"embed"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

//go:embed screens words
var screens embed.FS

// Service is the stations' devices.
func Service() care.Service {
	return care.Service{
		Name: "equipment", Title: "设备", Screens: screens, Chores: chores,
		Kinds:       []care.Kind{DeviceKind.Kind(), RepairKind.Kind(), settingKind.Kind(), brokerKind.Kind()},
		Reactions:   []care.Reaction{watchHosts()},
		Contributes: []care.Contribution{editForms, taskTypes},
		Actions:     []care.Action{report(), handle(), escalate(), configure(), keepBrokerIdentity(), forgetHost()},
		Views:       []care.View{listPage(), one()},
		Pages: []care.Page{
			{Path: "/equipment", Channels: "desk,portal", View: "equipment.list", Template: "equipment/list", Title: "设备", Live: []protocol.Kind{KindDevice, KindRepair},
				Entry: &care.Entry{Icon: "settings", Label: "设备", Order: 82}},
			{Path: "/equipment/{id}", Channels: "desk,portal", View: "equipment.one", Template: "equipment/one", Title: "设备故障", Back: "/equipment"},
		},
	}
}

var editForms = care.EditForms{
	{Action: "equipment.handle", Kind: KindRepair},
}

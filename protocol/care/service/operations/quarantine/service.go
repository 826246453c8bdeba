package quarantine

import (
	"embed"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

//go:embed screens words
var screens embed.FS

// Service is the quarantine.
func Service() care.Service {
	return care.Service{
		Name: "quarantine", Title: "同步异常", Screens: screens,
		Kinds:       []care.Kind{ParkedKind.Kind(), DifferenceKind.Kind()},
		Actions:     []care.Action{note(), again(), aside(), differ()},
		Views:       []care.View{open(), one()},
		Contributes: []care.Contribution{care.WorkCounts{Count: stuckCount}},
		Pages: []care.Page{
			{Path: "/quarantine", Channels: "portal", View: "quarantine.open", Template: "quarantine/open",
				Title: "同步异常", Live: []protocol.Kind{KindParked, KindDifference},
				Entry: &care.Entry{Group: care.MenuSystem, Icon: "triangle-alert", Label: "同步异常", Order: 86}},
			{Path: "/quarantine/{id}", Channels: "portal", View: "quarantine.one", Template: "quarantine/one",
				Title: "搁置", Back: "/quarantine"},
		},
	}
}

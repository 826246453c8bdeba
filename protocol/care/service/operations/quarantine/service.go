package quarantine

import (
	"embed"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/parts"
)

//go:embed screens words
var screens embed.FS

// consolePath is the integration console, which shows this service's lists.
const consolePath = "/delivery"

// Service is the quarantine.
func Service() care.Service {
	return care.Service{
		Name: "quarantine", Title: "同步异常", Screens: screens,
		Kinds:   []care.Kind{ParkedKind.Kind(), DifferenceKind.Kind()},
		Actions: []care.Action{note(), again(), aside(), differ()},
		Views:   []care.View{one()},
		Contributes: []care.Contribution{
			care.WorkCounts{Count: stuckCount, Page: consolePath},
			parts.ConsoleList(showParked), parts.ConsoleList(showDifferences),
		},
		Pages: []care.Page{
			{Path: "/quarantine/{id}", Channels: "portal", View: "quarantine.one", Template: "quarantine/one",
				Title: "搁置", Back: consolePath},
		},
	}
}

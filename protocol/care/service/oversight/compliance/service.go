package compliance

import (
	"embed"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

//go:embed screens words
var screens embed.FS

// Service stands behind all others: it asks each for its account.
func Service(roster []care.Service) care.Service {
	all := append(roster[:len(roster):len(roster)], care.Service{}) // the last is this one
	s := care.Service{
		Name: "compliance", Title: "合规审计", Screens: screens, Chores: chores,
		Contributes: []care.Contribution{taskTypes},
		Kinds:       []care.Kind{AuditsKind.Kind()},
		Actions:     []care.Action{begin(), file(), due()},
		Views:       []care.View{page(), report(all)},
		Pages: []care.Page{{Path: "/compliance", Channels: "portal", View: "compliance.page", Template: "compliance/page", Title: "合规审计", Live: []protocol.Kind{KindAudits},
			Aliases: []string{"/checklist"},
			Entry:   &care.Entry{Icon: "clipboard-list", Label: "合规审计", Detail: "合规清单", Order: 89}}},
	}
	all[len(roster)] = s
	return s
}

package delivery

import (
	"embed"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

//go:embed screens words
var screens embed.FS

// Service is the delivery ledger.
func Service() care.Service {
	return withConsole(care.Service{
		Name: "delivery", Title: "接口消息", Screens: screens,
		Kinds:       []care.Kind{JoinedKind.Kind()},
		Actions:     []care.Action{mark(), retry(), join(), refile()},
		Reactions:   []care.Reaction{findMisfiled()},
		Contributes: []care.Contribution{licenceTask, separationTask},
		Views:       []care.View{undelivered()},
		Shares:      shares, Partners: partners, Waits: waits, Moves: []protocol.Kind{care.KindDelivery},
		Pages: []care.Page{{
			Path: consolePath, Channels: "portal", View: "delivery.open", Template: "delivery/open", Title: "集成控制台",
			Aliases: []string{"/delivery/console", "/quarantine"},
			Live:    []protocol.Kind{care.KindDelivery, care.KindUse, KindQueue},
			Entry:   &care.Entry{Icon: "send", Label: "集成控制台", Detail: "接口消息、未送达消息、同步异常", Order: 85},
		}},
	})
}

package nodes

import (
	"embed"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

//go:embed screens words
var screens embed.FS

// Service is the county's nodes.
func Service() care.Service {
	return care.Service{
		Name: "nodes", Title: "县中心节点", Screens: screens, Kinds: kinds(),
		Actions: []care.Action{add(), remove(), replace(), note(), configure(), issueToken(), revokeToken(), admit()},
		Views:   []care.View{who(), one()},
		Pages: []care.Page{
			{Path: "/nodes", Channels: "portal", View: "nodes.who", Template: "nodes/who", Title: "县中心节点", Live: []protocol.Kind{KindNode},
				Entry: &care.Entry{Icon: "server", Label: "县中心节点", Order: 89}},
			{Path: "/nodes/{node}", Channels: "portal", View: "nodes.one", Template: "nodes/one", Title: "更换或移除节点", Back: "/nodes"},
		},
	}
}

package bulkimport

import (
	"embed"

	"xiangyi/protocol/care"
)

//go:embed screens words
var screens embed.FS

// Service is lists from spreadsheets.
func Service() care.Service {
	const office care.Channels = "desk,portal"
	return care.Service{
		Name: "roll", Title: "批量导入", Screens: screens, Views: []care.View{listView(), one(), model(), fees()},
		Pages: []care.Page{
			{Path: "/roll", Channels: office, View: "roll.list", Template: "roll/list", Title: "批量导入",
				Entry: &care.Entry{Icon: "clipboard-list", Label: "批量导入", Order: 94}},
			{Path: FeesPath, Channels: "portal", View: ViewFees, Template: "roll/fees", Title: "卫生站常用收费项目", Back: "/roll"},
			{Path: "/roll/{table}", Channels: office, View: "roll.one", Template: "roll/one", Title: "批量导入", Back: "/roll"},
			{Path: "/roll/{table}/model", Channels: office, View: "roll.model", Title: "模板"},
		},
	}
}

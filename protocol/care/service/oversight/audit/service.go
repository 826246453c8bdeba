package audit

import (
	"embed"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

//go:embed screens words
var screens embed.FS

// Service tells who had to do with whose records, of the services that are given.
func Service(services []care.Service) care.Service {
	t := titlesOf(services)
	alertsLive := []protocol.Kind{KindAlert}
	return care.Service{
		Name: "audit", Title: "访问日志", Screens: screens, Reactions: []care.Reaction{judge()}, Chores: lapsed,
		Seen: Seen, Accounts: accounts, Waits: waits, Moves: alertsLive,
		// Evidence is never combined, so none of these merges by field.
		Kinds:       []care.Kind{DayKind.Kind(), AlertKind.Kind(), WatchKind.Kind()},
		Contributes: []care.Contribution{editForms, taskTypes, alertsToday, care.TaskReads(taskReads)},
		Actions:     []care.Action{note(), alert(), review(), watch(), askBulk(), decideBulk(), lapseBulk(), limitBulk()},
		Views:       []care.View{t.mine(), t.person(), t.staff(), alerts(), bulkPage()},
		Pages: []care.Page{
			{Path: "/audit/mine", Channels: "kiosk", View: "audit.mine", Template: "audit/mine", Title: "每天谁看过我的资料", Back: "/identity/me/looks"},
			{Path: "/audit", Channels: "portal", View: "audit.alerts", Template: "audit/alerts", Title: "访问日志", Live: alertsLive,
				Entry: &care.Entry{Icon: "eye", Label: "访问日志", Order: 84}},
			{Path: "/audit/bulk", Channels: "desk,portal", View: "audit.bulk", Template: "audit/bulk", Title: "批量调阅", Live: []protocol.Kind{care.KindBulk, care.KindBulkLimit},
				Entry: &care.Entry{Icon: "list-checks", Label: "批量调阅", Order: 85}},
			{Path: "/audit/person/{person}", Channels: "portal", View: "audit.person", Template: "audit/days", Title: "档案访问记录", Back: "/audit"},
			{Path: "/audit/staff", Channels: "portal", View: "audit.staff", Template: "audit/days", Title: "员工访问记录", Back: "/audit"},
		},
	}
}

var editForms = care.EditForms{
	{Action: "audit.limit-bulk", Kind: care.KindBulkLimit},
}

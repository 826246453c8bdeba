package safety

import (
	"embed"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

//go:embed screens words
var screens embed.FS

// WithPhotos builds the service of incidents and complaints. looked tells whom a member of staff saw on a day: whoever
// took their account saw the same. attach stores the photo of a complaint.
func WithPhotos(looked care.AccessHistory, attach Attach) care.Service {
	return care.Service{
		Name: "safety", Title: "质量与安全", Screens: screens, Chores: seen(looked).chores, Accounts: accounts, Watched: watched,
		Kinds: []care.Kind{
			MatterKind.Kind(),
			PlanKind.Kind(),
			LeakKind.Kind(),
			ReachedKind.Kind(),
		},
		Actions: []care.Action{
			report(), complain(attach), take(), overdue(), check(), plan(), drill(), drillDue(),
			describeLeak(), reach(), listReached(), tellPeople(), tellReached(), told(),
			care.Do(act("safety.assign", "转办投诉", care.InCounty, care.Supervisor), assign),
			care.Do(act("safety.result", "提交办理结果", care.InCounty, ownerRoles...), recordResult),
			care.Do(act("safety.escalate", "督办投诉", care.InCounty, care.System), escalate),
		},
		Views: []care.View{mine(), listPage(), one(), plansPage(), export(), leakPage(), letter(), toldPage(), visits(), photo()},
		Pages: pages(),

		Contributes: []care.Contribution{editForms, taskTypes, care.WorkCounts{Count: countOpen}},
	}
}

func pages() []care.Page {
	const office care.Channels = "desk,portal"
	matters := []protocol.Kind{KindMatter}
	return []care.Page{
		{Path: "/safety/mine", Channels: "kiosk", View: "safety.mine", Template: "safety/mine", Title: "投诉和建议", Live: matters,
			Entry: &care.Entry{Icon: "message-circle", Label: "投诉和建议", Detail: "有不满意的地方，告诉我们", Order: 95}},
		{Path: "/safety/sent", Channels: "kiosk", View: "safety.mine", Template: "safety/sent", Title: "投诉和建议"},
		{Path: "/safety", Channels: office, View: "safety.list", Template: "safety/list", Title: "质量与安全", Live: matters,
			Entry: &care.Entry{Icon: "triangle-alert", Label: "质量与安全", Order: 80}},
		{Path: "/safety/matter/{matter}", Channels: office, View: "safety.matter", Template: "safety/one", Title: "质量与安全", Back: "/safety"},
		{Path: "/safety/plans", Channels: office, View: "safety.plans", Template: "safety/plans", Title: "应急预案", Back: "/safety"},
		{Path: "/safety/leak/{matter}", Channels: "portal", View: "safety.leak", Template: "safety/leak", Title: "信息泄露告知", Live: []protocol.Kind{KindLeak, KindReached}, Back: "/safety"},
		{Path: "/safety/letter/{matter}", Channels: "portal", View: "safety.letter", Template: "safety/letter", Title: "个人信息泄露报告", Back: "/safety"},
		{Path: "/safety/told/{leak}", Channels: "kiosk", View: "safety.told-page", Template: "safety/told", Title: "您的信息可能泄露了"},
		{Path: "/safety/visits", Channels: "desk", View: "safety.visits", Template: "safety/visits", Title: "要当面告知的人", Live: []protocol.Kind{KindReached}, Back: "/safety"},
		{Path: "/safety/photo/{matter}", Channels: office, View: "safety.photo", Title: "照片"},
		{Path: "/safety/export", Channels: "portal", View: "safety.export", Title: "导出"},
	}
}

var editForms = care.EditForms{
	{Action: "safety.describe-leak", Kind: KindLeak},
}

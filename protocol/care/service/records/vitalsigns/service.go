package vitalsigns

import (
	"embed"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/observation"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/screening"
)

//go:embed screens words
var screens embed.FS

// Service is measured vital signs.
func Service() care.Service {
	return care.Service{
		Name: "exam", Title: "测量", Screens: screens, Kinds: kinds(), Pages: pages(), Tell: outward,
		Contributes: []care.Contribution{
			taskTypes, retractable, visitPart, glucometer, chartVitals, chartTimeline, measuredToday,
			chart.LatestVitals(latestVitals), chart.FactReader(weightFact), homeTimeline, offlineForm(), offlineAdvice(),
			chart.FactReader(vitalFacts), chart.HeldFactReader(heldVitals),
			screening.HandledVitals(handledVitals),
		},
		Actions: []care.Action{
			record(), enter(), start(), stop(), assign(), discard(), attend(), withdraw(), move(), instrument(),
			answer(), unreadable(), requestPrint, reportHome, withdrawHome, reportChestPain, confirm, holdCritical,
		},
		Views: []care.View{
			menu(), instructions(), waits(), one("exam.result"), one("exam.urgent"), mine(), history(),
			readings(), personPage(), enterPage(), heldList(), assignPage(), readingPage(),
			slipFile, care.Show(homeView("exam.home"), homeForm), care.Show(homeView("exam.home-result"), homeResult),
		},
	}
}

const office care.Channels = "desk,portal"

func pages() []care.Page {
	tile := &care.Entry{
		Icon: "heart-pulse", Label: "测量身体指标", Detail: "血压、脉搏、体温", Order: 30,
		Roles: []care.Role{care.Visitor, care.Resident}, Item: "measure",
	}
	readings := []protocol.Kind{observation.KindObservation, KindHeld, screen.LiveReceipts}
	receipts := []protocol.Kind{screen.LiveReceipts}
	waiting := []protocol.Kind{observation.KindObservation, KindHeld, care.KindTask, screen.LiveReceipts}
	staff := &care.Entry{Icon: "heart-pulse", Label: "体征监测", Order: 30}
	held := &care.Entry{Icon: "heart-pulse", Label: "待匹配读数", Order: 31, Roles: care.Roles(care.Nurse)}
	return []care.Page{
		{Path: "/exam", Channels: "kiosk", View: "exam.menu", Template: "exam/menu", Title: "测什么", Entry: tile},
		{Path: "/exam/measure/{what}", Channels: "kiosk", View: "exam.instructions", Template: "exam/measure", Title: "准备测量", Back: "/exam"},
		{Path: "/exam/wait/{session}", Channels: "kiosk", View: Waits, Template: "exam/wait", Title: "这次测量", Live: readings, Back: "/exam"},
		{Path: "/exam/result/{observation}", Channels: "kiosk", View: "exam.result", Template: "exam/result", Title: "测量结果", Live: receipts, Back: "/exam/mine"},
		{Path: "/exam/urgent/{observation}", Channels: "kiosk", View: "exam.urgent", Template: "exam/urgent", Title: "请马上找医生", Live: receipts, Back: "/exam/mine"},
		{Path: "/exam/mine", Channels: "kiosk", View: "exam.mine", Template: "exam/mine", Title: "我的测量记录", Back: "/exam"},
		{Path: "/exam/mine/{what}", Channels: "kiosk", View: "exam.history", Template: "exam/history", Title: "最近几次", Back: "/exam/mine"},
		{Path: "/exam/home/{what}", Channels: "phone", View: "exam.home", Template: "exam/home",
			Title: selfReported, NamesPatient: true, Back: "/exam/mine"},
		{Path: "/exam/home-result/{observation}", Channels: "phone", View: "exam.home-result", Template: "exam/home-result",
			Title: selfReported, NamesPatient: true, Back: "/exam/mine"},

		{Path: "/exam", Channels: office, View: "exam.readings", Template: "exam/readings", Title: "体征监测", Live: waiting, Entry: staff},
		{Path: "/exam/person/{person}", Channels: office, View: "exam.person", Template: "exam/person", Title: "体征记录", Live: receipts, Back: "/exam"},
		{Path: "/exam/enter/{person}", Channels: office, View: "exam.entering", Template: "exam/enter", Title: "体征录入", Back: "/exam"},
		{Path: "/exam/reading/{observation}", Channels: office, View: "exam.reading", Template: "exam/reading", Title: "测量详情", Live: receipts, Back: "/exam"},
		{Path: "/exam/unassigned", Channels: "desk", View: "exam.unassigned", Template: "exam/unassigned", Title: "待匹配读数", Back: "/exam", Entry: held},
		{Path: "/exam/unassigned/{reading}", Channels: "desk", View: "exam.assigning", Template: "exam/assign", Title: "匹配患者", Back: "/exam/unassigned"},
	}
}

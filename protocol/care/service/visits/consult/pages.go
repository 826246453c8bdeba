package consult

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/records/consultation"
	"xiangyi/protocol/care/screening"
)

// listKinds change what a list of cases shows.
var listKinds = []protocol.Kind{consultation.KindCase, KindEntry, consultation.KindStop, KindReceipt, screening.KindScreening}

func casePages(chart Chart) care.Service {
	public := []care.Role{care.Visitor, care.Resident}
	live := append([]protocol.Kind{"media", "drug-review", "visit-survey", billing.KindPayment, billing.KindRefund}, listKinds...)
	live = append(live, care.KindStatement)
	return care.Service{
		Views:       []care.View{startView(), mineView(), doctorsView(), caseView(chart), fileView(chart), concludeView(chart)},
		Contributes: []care.Contribution{care.ToDoList(caseToDos)},
		Pages: []care.Page{{
			Path: "/consult", Channels: "kiosk", View: "consult.start", Template: "consult/start", Title: "网上问医生",
			Entry: &care.Entry{
				Icon: "message-circle", Label: "网上问医生", Detail: "图文问诊、报告解读", Order: 80, Roles: public, Item: string(consultation.Question),
			},
		}, {
			Path: "/consult/mine", Channels: "kiosk", View: "consult.mine", Template: "consult/mine", Title: "我的问诊",
			Entry: &care.Entry{Icon: "history", Label: "我的问诊", Detail: "看医生的回复", Order: 83, Roles: public},
			Back:  "/consult",
		}, {
			Path: "/consult/doctors/{type}", Channels: "kiosk", View: "consult.doctors", Template: "consult/doctors",
			Title: "问哪位医生？", Back: "/consult",
		}, {
			Path: "/consult/case/{case}", Channels: "kiosk,desk,portal", View: "consult.case", Template: "consult/case",
			Title: "网上问诊", Live: live, NamesPatient: true,
		}, {
			Path: "/consult/file/{entry}", Channels: "kiosk,desk,portal", View: "consult.file", Title: "照片",
		}, {
			Path: "/consult/conclude/{case}", Channels: "portal", View: "consult.conclude", Template: "consult/conclude",
			Title: "写病历，结束问诊",
		}},
	}
}

func staffPages() care.Service {
	return care.Service{
		Views: []care.View{workbenchView(), listView(), personView(), alarmView()},
		Contributes: []care.Contribution{
			care.WorkCounts{Count: queueCount, Live: []protocol.Kind{consultation.KindCase}},
			care.HomeQueue{Role: care.CountyDoctor, Replaces: []string{workbenchPath, "/consult/centre"}, Rows: homeRows},
			care.ChartLink{Label: "问诊记录", Icon: "message-circle", Path: "/consult/person/"},
		},
		Pages: []care.Page{{
			Path: "/consult/workbench", Channels: "portal", View: "consult.workbench", Template: "consult/workbench",
			Title: "问诊工作台", Live: listKinds,
			Entry: &care.Entry{Icon: "message-circle", Label: "问诊工作台", Order: 15},
		}, {
			Path: "/consult/list", Channels: "desk,portal", View: "consult.list", Template: "consult/list", Title: "问诊记录",
			Entry: &care.Entry{Icon: "message-circle", Label: "问诊记录", Order: 47},
		}, {
			Path: "/consult/person/{person}", Channels: "desk,portal", View: "consult.person", Template: "consult/list",
			Title: "问诊记录",
		}, {
			Path: "/consult/alarm/{case}", Channels: "desk,portal", View: "consult.alarm", Template: "consult/alarm",
			Title: "处理急症提示",
		}},
	}
}

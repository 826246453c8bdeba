// Package triage guides a resident from a complaint to a department (智能导诊), and then through the visit: care path,
// to-do list and routes. The clinical rules are in xiangyi/protocol/triage.
package triage

import (
	"embed"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/internal/wayfinding"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/records/riskassessment"
	"xiangyi/protocol/care/screening"
)

//go:embed screens words
var screens embed.FS

// Item is the catalogue item that switches new assessments on.
const Item = "triage"

// service holds the other services, whose contributions supply readings, steps and charges.
type service struct {
	others []care.Service
	media  Media
}

// WithVoice builds the triage service.
func WithVoice(others []care.Service, media Media) care.Service {
	s := service{others, media}
	return care.Service{
		Name:    "triage",
		Title:   "智能导诊",
		Screens: screens,
		Kinds: []care.Kind{
			riskassessment.AssessmentKind.Kind(),
			wayfinding.RouteKind.Kind(),
		},
		Actions: append(s.actions(), s.confirmActions()...),
		Chores:  overdue,
		Views:   s.views(),
		Pages:   pages(),
		Contributes: []care.Contribution{
			editForms,
			chartTimeline,
			reviewTask,
			screening.Enquiry{Kind: riskassessment.KindAssessment, Resubmit: s.resubmit, Files: voiceFiles, Unconfirmed: true},
			care.AfterRetraction(screening.EndToday),
			screening.DangerScreen{AddressView: addressView.Name},
			care.ChartLink{Label: "导诊记录", Icon: "clipboard-list", Path: staffPath},
		},
	}
}

func (s service) actions() []care.Action {
	resident := func(name protocol.ActionName, title string, asks care.Sensitive) care.Action {
		return care.Action{
			Name: name, Title: title, Asks: asks, Triaged: asks != "", ForAnybody: name != "triage.choose",
			Roles: care.Roles(care.Resident), Errand: care.ErrandBooking, Purpose: care.ForCare, Lane: protocol.Clinical,
		}
	}
	return []care.Action{
		care.Do(resident("triage.describe", "描述不舒服", care.AsksHealth), s.describe),
		care.Do(resident("triage.leave-voice", "录音留给医生", care.AsksHealth), s.leaveVoice),
		care.Do(resident("triage.answer", "回答导诊问题", care.AsksHealth), s.answer),
		care.Do(resident("triage.personalise", "选择导诊是否参考档案", ""), s.personalise),
		care.Do(resident("triage.choose", "选定就医科室", ""), choose),
		care.Do(care.Action{
			Name: "triage.review", Title: "处理导诊提示", Roles: care.Clinicians, Purpose: care.ForCare, Lane: protocol.Clinical,
		}, s.review),
		care.Do(care.Action{
			Name: "triage.outcome", Title: "记录筛查转归", Roles: care.Clinicians, Purpose: care.ForCare, Lane: protocol.Clinical,
		}, recordOutcome),
		care.Do(care.Action{
			Name: "triage.set-route", Title: "修改路线指引", Roles: care.Roles(care.Scheduler),
			Purpose: care.ForOperations, Lane: protocol.Administrative, Place: care.InCounty,
		}, setRoute),
	}
}

func (s service) views() []care.View {
	resident := func(name protocol.ActionName, personal bool) care.View {
		return care.View{
			Name: name, Personal: personal, Roles: care.Roles(care.Resident), Errand: care.ErrandBooking, Purpose: care.ForCare,
		}
	}
	scheduler := func(name protocol.ActionName) care.View {
		return care.View{Name: name, Roles: care.Roles(care.Scheduler), Purpose: care.ForOperations, Place: care.InCounty}
	}
	start, entry := resident("triage.start", false), resident("triage.entry", false)
	start.Roles = care.Roles(care.Visitor, care.Resident)
	entry.Roles = start.Roles
	home, toDo := resident(parts.WaitingView, true), resident("triage.todo", true)
	home.Errand, toDo.Errand = care.ErrandAny, care.ErrandAny // each lists only what a relative may open
	return []care.View{
		care.Show(start, entryPage),
		care.Show(home, waiting),
		confirmView,
		resubmissionView,
		addressView,
		care.Show(entry, entryPage),
		care.Show(resident("triage.voice", false), voicePage),
		care.Show(resident("triage.checks", false), checksPage),
		care.Show(resident("triage.mine", true), minePage),
		care.Show(resident("triage.assessment", true), assessmentPage),
		care.Show(resident("triage.path", true), s.pathPage),
		care.Show(toDo, s.toDoPage),
		care.Show(care.View{
			Name: "triage.person", Roles: care.Clinicians, Purpose: care.ForCare, Consent: care.ConsentHealth, Personal: true,
		}, staffPage),
		care.Show(care.View{
			Name: "triage.screenings", Roles: care.Clinicians, Purpose: care.ForCare, Consent: care.ConsentHealth, Personal: true,
		}, screeningsPage),
		care.Show(care.View{Name: "triage.recording", Roles: care.Clinicians, Purpose: care.ForCare, Personal: true}, s.recording),
		care.Show(scheduler("triage.routes"), routesPage),
		care.Show(scheduler("triage.route"), routePage),
	}
}

// progressKinds are other services' records that tick off steps.
var progressKinds = []protocol.Kind{
	"appointment", "report", "report-read", "drug-review", "drug-choice", "drug-stop", "drug-right", billing.KindPayment,
}

func pages() []care.Page {
	page := func(channels care.Channels, path string, view protocol.ActionName, template, title, back string) care.Page {
		return care.Page{Path: path, Channels: channels, View: view, Template: "triage/" + template, Title: title, Back: back}
	}
	everybody := care.Roles(care.Visitor, care.Resident)
	start := page("kiosk", "/triage", "triage.start", "start", "智能导诊", "")
	start.Entry = &care.Entry{Icon: "stethoscope", Label: "智能导诊", Detail: "不知道看哪科，问一问", Order: 81, Item: Item}
	toDo := page("kiosk", "/triage/todo", "triage.todo", "todo", "我的待办", "")
	toDo.Entry = &care.Entry{Icon: "list-checks", Label: "我的待办", Detail: "接下来做什么，怎么走", Order: 82, Roles: everybody}
	path := page("kiosk", "/triage/path/{id}", "triage.path", "path", "就医流程", "/triage/mine")
	toDo.Live, path.Live, path.NamesPatient = progressKinds, progressKinds, true
	routes := page("portal", "/triage/routes", "triage.routes", "routes", "路线指引", "")
	routes.Entry = &care.Entry{Icon: "map-pin", Label: "路线指引", Order: 60}
	return []care.Page{
		start, toDo, path, routes,
		page("kiosk", "/triage/describe", "triage.entry", "describe", "写下哪里不舒服", "/triage"),
		page("kiosk", "/triage/body", "triage.entry", "body", "点一下不舒服的地方", "/triage"),
		page("kiosk", "/triage/body/{region}", "triage.entry", "options", "最不舒服的是哪一样？", "/triage/body"),
		page("kiosk", "/triage/voice", "triage.voice", "voice", "录音留给医生", "/triage"),
		page("kiosk", "/triage/checks", "triage.checks", "options", "疾病自查", "/triage"),
		page("kiosk", "/triage/mine", "triage.mine", "mine", "导诊记录", "/triage"),
		page("kiosk", screening.ConfirmPath("{id}"), "triage.question", "confirm", "确认危险信号", ""),
		page("kiosk", "/triage/case/{id}", "triage.assessment", "assessment", "导诊建议", "/triage"),
		page("desk,portal", staffPath+"{person}", "triage.person", "person", "导诊记录", ""),
		page("desk,portal", staffPath+"{person}/screenings", "triage.screenings", "screenings", "危险征象筛查", ""),
		{Path: "/triage/recording/{id}", Channels: "desk,portal", View: "triage.recording", Title: "录音"},
		page("portal", "/triage/routes/{org}/{stage}", "triage.route", "route", "修改路线指引", "/triage/routes"),
	}
}

var editForms = care.EditForms{
	{Action: "triage.set-route", Kind: wayfinding.KindRoute},
}

package order

import (
	"embed"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/internal/bedside"
	"xiangyi/protocol/care/records/servicerequest"
)

//go:embed screens words
var screens embed.FS

// Kinds of records, beside KindRequest.
const (
	KindSchedule    protocol.Kind = "order-schedule"
	KindSlot        protocol.Kind = "order-slot"
	KindApplication protocol.Kind = "order-application"
	KindWithdrawal  protocol.Kind = "order-withdrawal"
	KindPrint       protocol.Kind = "order-print"
)

// The catalogue items that switch the two functions on.
const (
	TestItem    = "order"
	CheckupItem = "exam"
)

// Actions that programs run or follow.
const (
	ActEvent   protocol.ActionName = "order.hospital-event"
	ActPrint   protocol.ActionName = "order.print"
	actAdvance protocol.ActionName = "order.advance"
	actMatch   protocol.ActionName = "order.match"

	actRestored protocol.ActionName = "order.restored"
)

const (
	sheetPath     = "/order/sheet/"
	personPath    = "/order/person/"
	workPath      = "/order/work"
	cataloguePath = "/order/catalogue"
)

// Ports is what other services do for an order. The roster supplies it.
type Ports struct {
	ReportKind protocol.Kind
	// HandledKind records a doctor's decision about a report, and ReviewReason is the task that asks for a routine one.
	HandledKind  protocol.Kind
	ReviewReason string
	// Review records that decision for a version, unless it has to be made on the report's own page.
	Review func(d *care.Deed, report care.ID, version int64, note string) error
	// Result describes a report, by its panels with the placer order number if it has any. Empty if it is not here.
	Result func(r protocol.Reader, report care.ID, number string) (Result, error)
	// Department gives the name of a department.
	Department func(r protocol.Reader, id care.ID) (string, error)
	// MayFollow refuses unless who signed this teleconsultation decision to examine the person further.
	MayFollow func(r protocol.Reader, who care.Actor, decision, person care.ID) error
	// Link adds an order's page to the timeline of the decision's case.
	Link func(d *care.Deed, decision care.ID, path string) error
}

var (
	resident     = care.Roles(care.Resident)
	requesters   = care.Roles(care.Resident, care.Clinicians)
	stationUsers = care.Roles(care.Resident, care.Doctor)
	countyDoctor = care.Roles(care.CountyDoctor)
	editors      = care.Roles(care.CountyDoctor, care.Scheduler, care.Supervisor)
	reconcilers  = care.Roles(care.CountyDoctor, care.Supervisor)
	system       = care.Roles(care.System)
)

// Service is self-ordered tests and check-ups.
func Service(p Ports) care.Service {
	return care.Service{
		Name: "order", Title: "检查申请", Screens: screens, Kinds: kinds(), Actions: p.actions(), Views: p.views(),
		Pages: pages(), Chores: due, Contributes: append(contributions(), editForms, p.taskType(), p.reviewCloser(),
			retractable, care.AfterRetraction(p.reopen),
			bedside.Requester{Find: p.findTest}),
		Reactions: []care.Reaction{{Name: "order", Place: care.InCounty, Unread: true, Do: p.react}},
	}
}

func kinds() []care.Kind {
	form, withdrawal := ApplicationKind.Kind(), WithdrawalKind.Kind()
	form.Signs = []care.Signing{{
		As: "countersigner", Title: "检查申请审签", Roles: countyDoctor, Page: sheetPath,
		Lines: signedLines, May: maySign, Then: countersign,
	}}
	return []care.Kind{
		servicerequest.RequestKind.Kind(),
		form, withdrawal, PrintKind.Kind(),
		servicerequest.OfferingKind.Kind(),
		ScheduleKind.Kind(),
		SlotKind.Kind(),
	}
}

func (p Ports) actions() []care.Action {
	county := func(name protocol.ActionName, title string, roles []care.Role) care.Action {
		return care.Action{
			Name: name, Title: title, Roles: roles, Place: care.InCounty, Purpose: care.ForCare, Lane: protocol.Clinical,
		}
	}
	request := func(name protocol.ActionName, title string) care.Action {
		a := county(name, title, requesters)
		a.Place, a.Errand = care.Everywhere, care.ErrandBooking
		return a
	}
	setting := func(name protocol.ActionName, title string) care.Action {
		a := county(name, title, editors)
		a.Purpose, a.Lane = care.ForOperations, protocol.Administrative
		return a
	}
	start, reply := request("order.start", "填写检查申请"), request("order.answer", "回答适用性问题")
	paper, note := request(ActPrint, "打印注意事项"), county("order.follow-up", "记录核实结果", care.Clinicians)
	start.Consent, reply.Asks = care.ConsentHealth, care.AsksHealth
	paper.Roles, paper.Place, note.Place = stationUsers, care.AtStation, care.Everywhere
	return []care.Action{
		care.Do(start, p.start), care.Do(reply, answer), care.Do(paper, printNotice), care.Do(note, p.followUp),
		care.Do(request("order.submit", "提交检查申请"), p.submit),
		care.Do(request("order.cancel", "取消检查申请"), withdraw),
		care.Do(county("order.assess", "核实适用性", countyDoctor), assess),
		care.Do(county("order.decline", "退回检查申请", countyDoctor), decline),
		care.Do(county("order.record", "登记执行状态", countyDoctor), recordEvent),
		care.Do(county("order.link", "核对报告和申请", countyDoctor), p.link),
		care.Do(county(ActEvent, "登记执行状态", system), hospitalEvent),
		care.Do(county(actAdvance, "更新检查申请", system), advance),
		care.Do(county(actMatch, "核对报告和申请", system), p.match),
		care.Do(county(actRestored, reconcileTitle, system), openReconciliations),
		care.Do(county("order.reconcile", reconcileTitle, reconcilers), reconcile),
		care.Do(setting("order.set-offering", "编辑项目或套餐"), setOffering),
		care.Do(setting("order.set-schedule", "设置检查时段"), setSchedule),
	}
}

func (p Ports) views() []care.View {
	browse := func(name protocol.ActionName) care.View {
		// The lists and an offering's page start from the viewer's earlier orders, which are health records.
		return care.View{Name: name, Roles: resident, Purpose: care.ForCare, Errand: care.ErrandBooking, Personal: true}
	}
	personal := func(name protocol.ActionName, roles []care.Role) care.View {
		return care.View{Name: name, Roles: roles, Purpose: care.ForCare, Personal: true}
	}
	setting := func(name protocol.ActionName) care.View {
		return care.View{Name: name, Roles: editors, Purpose: care.ForOperations, Place: care.InCounty}
	}
	mine, person := browse("order.mine"), personal("order.person", care.Clinicians)
	sheet := personal("order.sheet", care.Roles(care.Resident, care.Clinicians, care.Supervisor))
	work, match := personal("order.work", countyDoctor), personal("order.matching", countyDoctor)
	work.Shared = true
	sheet.Errand, person.Consent = care.ErrandBooking, care.ConsentHealth
	work.Place, match.Place = care.InCounty, care.InCounty
	restored := care.View{Name: "order.reconciliation", Roles: reconcilers, Purpose: care.ForCare, Place: care.InCounty}
	return []care.View{
		browserFile(),
		care.Show(browse("order.tests"), testList), care.Show(browse("order.packages"), packageList),
		care.Show(browse("order.offering"), p.offeringPage), care.Show(mine, myOrders), care.Show(sheet, p.sheet),
		care.Show(person, personPage), care.Show(work, workList), care.Show(match, p.matchPage),
		care.Show(setting("order.catalogue"), cataloguePage), care.Show(setting("order.offering-form"), offeringForm),
		care.Show(setting("order.schedule-form"), scheduleForm), care.Show(restored, reconcilePage),
	}
}

func pages() []care.Page {
	anyone := care.Roles(care.Visitor, care.Resident)
	return []care.Page{{
		Path: "/order", Channels: "kiosk", View: "order.tests", Template: "order/browse", Title: "自助开单",
		Entry: &care.Entry{
			Icon: "flask-conical", Label: "自助开单", Detail: "自己申请检查检验", Order: 82, Roles: anyone, Item: TestItem,
		},
	}, {
		Path: "/checkup", Channels: "kiosk", View: "order.packages", Template: "order/browse", Title: "健康体检",
		Entry: &care.Entry{
			Icon: "clipboard-check", Label: "健康体检", Detail: "体检预约和结果", Order: 83, Roles: anyone, Item: CheckupItem,
		},
	}, {
		Path: "/order/item/{id}", Channels: "kiosk", View: "order.offering", Template: "order/item", Title: "项目说明",
		NamesPatient: true, Restart: care.SamePage,
	}, {
		Path: "/order/mine", Channels: "kiosk", View: "order.mine", Template: "order/mine", Title: "我的检查和体检",
	}, {
		Path: sheetPath + "{id}", Channels: "kiosk,desk,portal", View: "order.sheet", Template: "order/sheet",
		Title: "检查申请单", Live: []protocol.Kind{servicerequest.KindRequest, billing.KindPayment, billing.KindRefund}, NamesPatient: true,
	}, {
		Path: personPath + "{person}", Channels: "desk,portal", View: "order.person", Template: "order/office", Title: "检查申请",
	}, {
		Path: workPath, Channels: "portal", View: "order.work", Template: "order/office", Title: "检查申请审签",
		Entry: &care.Entry{Icon: "flask-conical", Label: "检查申请审签", Order: 42},
	}, {
		Path: "/order/match/{id}", Channels: "portal", View: "order.matching", Template: "order/office",
		Title: "核对报告和申请", Back: workPath,
	}, {
		Path: reconcilePath, Channels: "portal", View: "order.reconciliation", Template: "order/office", Title: reconcileTitle,
	}, {
		Path: cataloguePath, Channels: "portal", View: "order.catalogue", Template: "order/office", Title: "检查体检目录",
		Entry: &care.Entry{Icon: "clipboard-list", Label: "检查体检目录", Order: 62},
	}, {
		Path: "/order/edit/{org}", Channels: "portal", View: "order.offering-form", Template: "order/office",
		Title: "编辑项目或套餐", Back: cataloguePath,
	}, {
		Path: "/order/schedule/{org}/{category}", Channels: "portal", View: "order.schedule-form", Template: "order/office",
		Title: "设置检查时段", Back: cataloguePath,
	}}
}

var editForms = care.EditForms{
	{Action: "order.set-offering", Kind: servicerequest.KindOffering},
	{Action: "order.set-schedule", Kind: KindSchedule},
}

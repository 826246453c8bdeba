package medicationlist

import (
	"embed"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/dosechange"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/internal/usealert"
	"xiangyi/protocol/care/screen"
)

//go:embed screens words
var screens embed.FS

// WithChecks takes medicine.JudgeInUse, within prescription.WithHerbs, and prescription.AcceptedAlerts.
func WithChecks(
	judge func(protocol.Reader, chart.Course, []*summary.Statement) ([]chart.Finding, error),
	approval func(protocol.Reader, summary.Order, *chart.Finding) (protocol.HLC, int, error),
) care.Service {
	k := checker{judge, approval}
	review := decision(actReview, "在用药品复核")
	review.Roles, review.Consent = care.Roles(care.System), ""
	s := care.Service{
		Name: "taking", Title: "用药提醒", Screens: screens, Kinds: []care.Kind{PrintKind.Kind(), DayKind.Kind()},
		Chores: chores, Tell: outward, Waits: waits, Moves: []protocol.Kind{KindDay},
		Contributes: []care.Contribution{
			k.taskTypes(), retractable, visitPart, usealert.AfterStop{Tell: askDoctorToTell}, commitments,
			chart.FactReader(chart.MedicationFacts),
			chart.PanelItems{Panel: chart.PanelMedicines, Items: k.currentMedicines},
			chart.PanelItems{Panel: chart.PanelDue, Items: dueRenewals},
			chart.SummarySection(k.section),
			chart.SummarySection(k.mentionsTable),
			offlineForm(),
			chart.SummaryQuestions(k.questions),
			care.ToDoList(changeToDos),
			dosechange.InUse{Check: k.checkAdjusted},
			usealert.AtCounter{Accept: k.acceptAtCounter},
			usealert.Handled{List: k.handledAlerts},
			usealert.Standing{List: k.standingAlerts},
		},
		Reactions: []care.Reaction{{
			Name:   string(actReview),
			Place:  care.InCounty,
			Unread: true,
			Do:     reviewAfter,
		}, {
			Name:   "taking.review-at-station",
			Place:  care.AtStation,
			Unread: true,
			Do:     reviewAtStationAfter,
		}},
		Actions: []care.Action{
			note(), stop(), remind(), say(), tell(), recall(), acknowledge, requestPrint,
			care.Do(decision("taking.decide", "核定在用药品"), decide),
			care.Do(decision("taking.adjust", "调整用法"), k.adjust),
			care.Do(decision("taking.continue", "知晓警示并继续用药"), k.accept),
			care.Do(review, k.review),
		},
		Views: []care.View{
			mine(), missed(), one(), k.personView(), late(), recallPage(),
			care.Show(staffView("taking.change"), changeForm),
			care.Show(staffView("taking.sheet"), shownList),
			care.Show(sharedView("taking.list"), ownList),
			care.Show(care.View{Name: File, Roles: care.Roles(care.System), Purpose: care.ForPrint, Personal: true}, file),
		},
		Pages: []care.Page{
			{Path: "/taking", Channels: "kiosk", View: "taking.mine", Template: "taking/mine", Title: "用药提醒",
				Entry: &care.Entry{Icon: "pill", Label: "用药提醒", Detail: "怎么用药，吃了没有", Order: 81, Roles: []care.Role{care.Visitor, care.Resident}}},
			{Path: "/taking/missed", Channels: "kiosk", View: "taking.missed", Template: "taking/mine", Title: "哪一次没吃？", Back: "/taking"},
			{Path: "/taking/one/{taking}", Channels: "kiosk", View: "taking.one", Template: "taking/one", Title: "一种药", Back: "/taking"},
			{Path: "/taking/person/{person}", Channels: "desk,portal", View: "taking.person", Template: "taking/person", Title: "正在用的药"},
			{Path: "/taking/change/{person}/{order}", Channels: "desk,portal", View: "taking.change", Template: "taking/change",
				Title: "调整或停用"},
			{Path: sheetPath("{person}"), Channels: "desk,portal", View: "taking.sheet", Template: "taking/sheet",
				Title: "用药清单", Live: []protocol.Kind{screen.LivePrintJobs}},
			{Path: listPath, Channels: "kiosk", View: "taking.list", Template: "taking/list", Title: "用药清单", Back: "/taking"},
			{Path: "/taking/late", Channels: "desk", View: "taking.late", Template: "taking/late", Title: "漏服药患者"},
			{Path: "/taking/recall/{medicine}", Channels: "desk", View: "taking.recalled", Template: "taking/late", Title: "在用患者"},
		},
	}
	return care.WithTimedRules(care.WithDerivation(s, medicationList), disputeTask, alertTask)
}

func staffView(name protocol.ActionName) care.View {
	return care.View{Name: name, Roles: care.Clinicians, Purpose: care.ForCare, Personal: true, Consent: care.ConsentHealth}
}

// medicationList keeps the list in step with the summary. A note is an input because its withdrawal voids its decisions.
var medicationList = care.Derivation{
	Kind:      chart.KindMedicationStatement,
	Source:    care.KindResident,
	Inputs:    []protocol.Kind{care.KindStatement, chart.KindMedicationStatement, chart.KindVisitNote},
	Immediate: true,
	Action:    care.Action{Name: "taking.reconcile", Title: "按医嘱更新用药清单", Purpose: care.ForCare, Lane: protocol.Clinical},
	Reconcile: reconcile,
}

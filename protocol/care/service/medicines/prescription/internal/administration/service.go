package administration

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/bedside"
	"xiangyi/protocol/care/internal/taskoutcome"
	"xiangyi/protocol/care/records/medicationadministration"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/medicines/prescription/internal/paths"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	"xiangyi/protocol/care/service/medicines/prescription/internal/safety"
)

// paperOffer adds the buttons for a prescription's infusion sheet and labels to its page.
type paperOffer func(*care.Look, *rx.Case, *Treatment) error

// performers work in a station's treatment room.
var performers = []care.Role{care.Doctor, care.Nurse}

// AddTo adds treatments, bedside tests, skin tests and doses to the service.
func AddTo(k *safety.Checker, s care.Service, papers paperOffer) care.Service {
	s.Kinds = append(s.Kinds, chart.SkinTestKind.Kind(), medicationadministration.DoseKind.Kind())
	s.Kinds = append(s.Kinds, TreatmentPlanKind.Kind(),
		performanceKind.Kind())
	s.Actions = append(s.Actions, recordSkinTest(), administer(k), perform(), checkDoses())
	s.Reactions = append(s.Reactions, excessDoses())
	s.Views = append(s.Views, treatmentView(k, papers), ordersView(k), injectionList())
	s.Pages = append(s.Pages, care.Page{
		Path: paths.Treatment("{prescription}"), Channels: "desk,portal", Title: "皮试和给药记录",
		View: "prescription.treatment", Template: "prescription/treatment", Back: "/prescription/injections",
		Live: []protocol.Kind{screen.LivePrintJobs},
	}, care.Page{
		Path: paths.Orders("{note}"), Channels: "desk", Title: "治疗和检查记录",
		View: "prescription.orders", Template: "prescription/treatment", Back: "/prescription/injections",
	}, care.Page{
		Path: "/prescription/injections", Channels: "desk", Title: "皮试和注射输液",
		View: "prescription.injections", Template: "prescription/list",
		Live:  []protocol.Kind{chart.KindSkinTest, medicationadministration.KindDose, KindTreatmentPlan, KindPerformance},
		Entry: &care.Entry{Icon: "syringe", Label: "注射输液", Order: 45},
	})
	s.Contributes = append(s.Contributes, DoseExcessTask, care.HomeQueue{Role: care.Nurse, Rows: nurseRows},
		care.WorkCounts{Count: dueCount, Live: []protocol.Kind{medicationadministration.KindDose}, HomeOnly: true},
		care.WorkCounts{Count: returnCount, Live: []protocol.Kind{chart.KindSkinTest, billing.KindSale}, HomeOnly: true},
		care.HomeQueue{Role: care.Pharmacist, Rows: returnRows},
		care.Retractable{Kind: chart.KindSkinTest, Label: "皮试", AnyClinician: true, DependsOn: chart.KindPrescription, DependsBy: "prescription"},
		care.Retractable{Kind: medicationadministration.KindDose, Label: "给药记录", AnyClinician: true},
		care.Retractable{Kind: KindTreatmentPlan, Label: "治疗项目", DependsOn: chart.KindVisitNote},
		care.Retractable{
			Kind: KindPerformance, Label: "治疗和检查记录", AnyClinician: true,
			DependsOn: chart.KindVisitNote, DependsBy: "note", Cancel: voidOwnReading,
		},
		bedside.Orders{Text: ordersText, Given: givenAt}, bedside.Requester{Find: findTest}, resultTask(), stoppedTask,
		taskoutcome.Check{Reason: stoppedTask.Reason, Verify: needCourseEnded},
		chart.Timeline(chart.TimelineSource{Label: "治疗和检查", Icon: "clipboard-check", Kind: KindPerformance}, performanceItem),
		chart.Timeline(chart.TimelineSource{Label: "皮试", Icon: "syringe", Kind: chart.KindSkinTest}, skinTestItem),
		chart.Timeline(chart.TimelineSource{Label: "给药记录", Icon: "syringe", Kind: medicationadministration.KindDose}, doseItem))
	s.Contributes = append(s.Contributes, visitParts...)
	return care.WithDerivation(withReturnTasks(s), allergicPlans)
}

func skinTestItem(_ protocol.Reader, _ care.ID, t *chart.SkinTest) (chart.Item, error) {
	item := chart.Item{At: t.At, Title: "皮试", Detail: t.Name, Path: paths.Treatment(t.Prescription)}
	return item.Marked(skinMark(t.Result)), nil
}

func doseItem(_ protocol.Reader, _ care.ID, a *medicationadministration.Administration) (chart.Item, error) {
	item := chart.Item{At: a.At, Title: "给药记录", Detail: a.Name, Path: paths.Treatment(a.Prescription)}
	return item.Marked(doseMark(a.Outcome)), nil
}

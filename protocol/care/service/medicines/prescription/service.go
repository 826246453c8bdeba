package prescription

import (
	"embed"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/dosechange"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/records/medicationadministration"
	"xiangyi/protocol/care/records/medicationdispense"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/medicines/prescription/internal/administration"
	"xiangyi/protocol/care/service/medicines/prescription/internal/appraisal"
	"xiangyi/protocol/care/service/medicines/prescription/internal/counter"
	"xiangyi/protocol/care/service/medicines/prescription/internal/paper"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	"xiangyi/protocol/care/service/medicines/prescription/internal/safety"
	"xiangyi/protocol/care/service/medicines/prescription/internal/shipping"
	"xiangyi/protocol/care/service/medicines/prescription/internal/stock"
)

//go:embed screens words
var screens embed.FS

// Service is prescriptions. judge is the medicine service's; roster are the services that know of allergies.
func Service(judge chart.CheckMedicines, roster []care.Service) care.Service {
	k := &safety.Checker{Judge: judge, Roster: roster}
	s := care.Service{
		Name:    "prescription",
		Title:   "处方",
		Screens: screens,
		Kinds:   kinds(k),
		Pages:   pages(),
		Waits:   waits,
		Moves:   []protocol.Kind{medicationrequest.KindReview, KindStop, KindOffline},
		Cares:   cares,
		Tell:    outward,
		Watched: watched,
		Actions: []care.Action{
			compose(), settle(), giveBack(), stop(), choose(), pass(), carry(), paper.PrintAction(),
			contacted(), reconcile(), takeOver(),
		},
		Views: []care.View{
			written(), ofPerson(), sheetView(k), queue(), refillsView(k), reviewedByViewer(), mine(), readMine(),
			placesView(k), check(), paper.FileView(k), paper.BrowserFileView(k), medicineSuggestions(), previewView(k),
		},
		Reactions: []care.Reaction{follows(), afterwards(), reconciler()},
		Contributes: []care.Contribution{
			stock.LocalStops,
			editForms, taskTypes, retractable, care.AfterRetraction(tellWithdrawn), chartTimeline, chartMedicines,
			parts.CareSteps(careSteps), care.RegulatorData(used), commitments, shipments, uncollectedMedicines,
			givenAfterEnding(medicationdispense.KindHandout, "发药"), givenAfterEnding(medicationadministration.KindDose, "给药记录"),
			care.HomeQueue{Role: care.Pharmacist, Replaces: []string{queuePath}, Rows: reviewRows(k)},
			care.HomeQueue{Role: care.Pharmacist, Rows: counter.HomeRows},
			care.WaitingWork{Role: care.Pharmacist, Query: awaitingReview, May: mayBeReviewer},
			care.HomeQueue{Role: care.CountyDoctor, Replaces: []string{returnedPath}, Rows: returnedRows},
			care.HomeQueue{Role: care.CountyDoctor, Rows: overruledRows},
			care.HomeQueue{Role: care.Doctor, Rows: overruledRows},
			decisionPart, prescriptionPart(k), counter.SalePart,
			Documents, signedInQueue(k), signedInList(k), rosterChecker{Checker: k}, parts.UrgentVisit(paper.UrgentVisit),
			dosechange.AsPrescribed{Check: rosterChecker{Checker: k}.checkListedDose, Dose: listedDose},
			rx.NewAlerts{SinceReview: k.AlertedSinceReview},
		},
	}
	s = care.WithDerivation(s, k.SheetAlerts())
	s = counter.AddTo(k, s)
	s = k.WithHistoryCheck(s)
	s = care.WithTimedRules(s, contactType)
	s = stock.AddTo(s)
	s = shipping.AddTo(k, s)
	s = administration.AddTo(k, s, paper.OfferInfusionPapers)
	s.Views = append(s.Views, paper.InfusionFiles(k)...)
	s = appraisal.AddTo(s)
	s = withHandover(s)
	return s
}

// WithStockReport adds the month's stock report, which must know whether the stations have uploaded the month.
func WithStockReport(s care.Service, unsynced stock.SyncWarnings) care.Service {
	return stock.WithReport(s, unsynced)
}

func pages() []care.Page {
	const office care.Channels = "desk,portal"
	moves := []protocol.Kind{medicationrequest.KindReview, KindStop, KindRight, KindOffline, rx.KindShipment, counter.KindSupply, chart.KindPharmacyChoice, medicationdispense.KindHandout}
	return []care.Page{
		{Path: "/prescription", Channels: office, View: "prescription.written", Template: "prescription/list", Title: "已开处方", Live: moves,
			Entry: &care.Entry{Icon: "pill", Label: "处方", Order: 44}},
		{Path: "/prescription/person/{person}", Channels: office, View: "prescription.person", Template: "prescription/list", Title: "患者处方", Live: moves},
		{Path: "/prescription/sheet/{prescription}", Channels: office, View: "prescription.sheet", Template: "prescription/sheet", Title: "处方详情",
			Live: []protocol.Kind{medicationrequest.KindReview, screen.LivePrintJobs, screen.LiveReceipts}},
		{Path: "/prescription/options", Channels: office, View: "prescription.options", Title: "药品"},
		{Path: "/prescription/preview", Channels: office, View: "prescription.preview", Template: "prescription/preview", Title: "用药提示"},
		{Path: queuePath, Channels: office, View: "prescription.queue", Template: "prescription/queue", Title: "待审核处方", Live: append(moves, care.KindTask),
			Entry: &care.Entry{Icon: "clipboard-check", Label: "审核处方", Order: 43}},
		{Path: RefillsPath, Channels: office, View: "prescription.refills", Template: "prescription/refills", Title: "续方批量审核", Back: queuePath},
		{Path: reviewedPath, Channels: "portal", View: "prescription.reviewed", Template: "prescription/list", Title: "处方查询",
			Entry: &care.Entry{Icon: "printer", Label: "处方查询", Order: 44}},
		{Path: "/prescription/check", Channels: "kiosk,desk,portal", View: "prescription.check", Template: "prescription/check", Title: "核对纸质处方"},

		{Path: "/prescription", Channels: "kiosk", View: "prescription.mine", Template: "prescription/mine", Title: "我的处方",
			Entry: &care.Entry{Icon: "pill", Label: "我的处方", Detail: "医生开的药，到哪里取", Order: 82, Roles: []care.Role{care.Visitor, care.Resident}}},
		{Path: "/prescription/read/{prescription}", Channels: "kiosk", View: "prescription.read", Template: "prescription/read", Title: "医生开的药", Live: moves, Back: "/prescription",
			NamesPatient: true},
		{Path: "/prescription/places/{prescription}", Channels: "kiosk,desk", View: "prescription.places", Template: "prescription/places", Title: "到哪里取药",
			NamesPatient: true},
		{Path: "/prescription/places/{prescription}/{villages}", Channels: "kiosk,desk", View: "prescription.places", Template: "prescription/places", Title: "别的村卫生站"},
	}
}

var editForms = care.EditForms{
	{Action: "prescription.offline-policy", Kind: KindOfflinePolicy},
	{Action: administration.ActFeePolicy, Kind: administration.KindFeePolicy},
}

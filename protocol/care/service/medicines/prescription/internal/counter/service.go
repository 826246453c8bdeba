package counter

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/service/medicines/prescription/internal/administration"
	"xiangyi/protocol/care/service/medicines/prescription/internal/paths"
	"xiangyi/protocol/care/service/medicines/prescription/internal/safety"
)

// AddTo adds checkout, returns and dispensing before review to the service.
func AddTo(k *safety.Checker, s care.Service) care.Service {
	s.Kinds = append(s.Kinds,
		billing.BillKind.Kind(),
		billing.SaleKind.Kind(),
		SaleRefundKind.Kind(),
		OfflinePolicyKind.Kind(),
		administration.FeePolicyKind.Kind(),
		OfflineKind(),
		SupplyKind.Kind())
	s.Pages = append(s.Pages, counterPages()...)
	s.Actions = append(s.Actions, checkoutAction(k), handOut(k), handOutOffline(k), takeBack(), returnSale(), applyRefund(),
		endReturned(), followChoice(), remind(), setOfflinePolicy(), administration.SetFeePolicy())
	s.Views = append(s.Views, counterView(k), checkoutView(k), requoteView(k), backForm(), saleView(), salesView(),
		chargeView(k), offlinePolicyForm(), administration.FeePolicyForm())
	s.Reactions = append(s.Reactions, refundApplier(), returnedCourses(), choiceFollower)
	s.Chores = func(r protocol.Reader) ([]care.Request, error) { return followRequests(r) }
	s.Contributes = append(s.Contributes, Billing, VisitBilling, debts, dispensedTwice, withdrawnSale,
		administration.InjectionFeesPass,
		care.HomeQueue{Role: care.Cashier, Rows: deskRows}, care.WorkCounts{Count: lastReceipt, HomeOnly: true},
		care.ChartLink{Label: "退药退费", Icon: "undo-2", Path: "/prescription/sales/"})
	return care.WithDerivation(s, withdrawnBills)
}

func counterPages() []care.Page {
	return []care.Page{
		{Path: "/prescription/quote", Channels: "desk,portal", View: ViewRequote, Title: "收费发药"},
		{Path: "/prescription/sale/{sale}", Channels: "desk,portal", View: "prescription.sale",
			Template: "prescription/sale", Title: "退药退费", Live: checkoutKinds},
		{Path: "/prescription/sales/{person}", Channels: "desk,portal", View: "prescription.sales",
			Template: "prescription/sales", Title: "收费发药记录"},
		{Path: "/prescription/offline-rules", Channels: "portal", View: "prescription.offline-rules",
			Template: "prescription/offline-rules", Title: "断网发药",
			Entry: &care.Entry{Icon: "wifi-off", Label: "断网发药", Order: 78}},
		{Path: "/prescription/fee-rules", Channels: "portal", View: "prescription.fee-rules",
			Template: "prescription/fee-rules", Title: "一般诊疗费包含的项目", Back: "/catalogue/prices"},
		{Path: "/prescription/offline/{prescription}", Channels: "desk", View: "prescription.offline",
			Template: "prescription/offline", Title: "断网时先发药", Back: "/prescription", Live: checkoutKinds},
		{Path: paths.Checkout("{prescription}"), Channels: "desk", View: "prescription.offline",
			Template: "prescription/offline", Title: "收费发药", Back: "/", Live: checkoutKinds},
		{Path: paths.Charge("{note}"), Channels: "desk", View: ViewCharge,
			Template: "prescription/charge", Title: "收费", Back: "/", Live: checkoutKinds},
		{Path: "/prescription/counter", Channels: "desk,portal", View: "prescription.counter", Template: "prescription/counter", Title: "发药", Live: checkoutKinds,
			Entry: &care.Entry{Icon: "pill", Label: "发药", Order: 46}},
		{Path: "/prescription/back/{handout}", Channels: "desk,portal", View: "prescription.back", Template: "prescription/back", Title: "发药差错退回", Back: "/prescription/counter"},
	}
}

// checkoutKinds make a page live. It also repaints for whatever else it read, such as an estimate.
var checkoutKinds = []protocol.Kind{billing.KindSale}

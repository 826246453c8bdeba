package stock

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
)

const (
	ActStockIn        protocol.ActionName = "prescription.stock-in"
	ActStockImport    protocol.ActionName = "prescription.stock-import"
	ActReverseReceipt protocol.ActionName = "prescription.reverse-receipt"
	ActCostReceipt    protocol.ActionName = "prescription.cost-receipt"
	actAnswerTransfer protocol.ActionName = "prescription.answer-transfer"
	actReissue        protocol.ActionName = "prescription.reissue-transfer"
)

func lotsPath(medicine care.ID) string { return "/prescription/stock/" + string(medicine) }

func ReceiptPath(receipt care.ID) string { return "/prescription/receipt/" + string(receipt) }

// AddTo adds the stock ledger with its pages to the service.
func AddTo(s care.Service) care.Service {
	s.Kinds = append(s.Kinds, MovementKind.Kind())
	s.Kinds = append(s.Kinds,
		StockKind.Kind().WithMergeHistory(mergeStock),
		ReceiptKind.Kind(),
		TraceKind.Kind())
	s.Pages = append(s.Pages, []care.Page{
		{Path: "/prescription/stock", Channels: "desk,portal", View: "prescription.stock", Template: "prescription/stock",
			Title: "药品库存", Entry: &care.Entry{Icon: "inbox", Label: "药品库存", Order: 47}},
		{Path: "/prescription/stock/{medicine}", Channels: "desk,portal", View: "prescription.lots",
			Template: "prescription/lots", Title: "盘点和台账", Back: "/prescription/stock"},
		{Path: "/prescription/pack", Channels: "desk,portal", View: "prescription.pack", Title: "追溯码"},
	}...)
	s.Actions = append(s.Actions, stockIn(), stocktake(), stopBatch(), resumeBatch(), reverseReceipt(), checkReceipt(), stockImport())
	s.Views = append(s.Views, listView(), lotsView(), packView(), receiptView(), stockPreview(), orderList(),
		care.Show(addPage(&s, "receiving", "/prescription/receiving", "药品入库", listPath), showDelivery),
		care.Show(addPage(&s, "count-sheet", stocktakePath, "盘点", listPath), showSheet))
	s.Actions = append(s.Actions, checkCrossing(), costReceipt())
	s.Reactions = append(s.Reactions, receiptChecker(), crossingChecker())
	s.Contributes = append(s.Contributes, ReceivedTwice, recount, stoppedBatchGiven)
	s.Pages = append(s.Pages, care.Page{
		Path:     ReceiptPath("{receipt}"),
		Channels: "desk,portal",
		View:     "prescription.receipt",
		Template: "prescription/stock-receipt",
		Title:    "入库记录",
		Back:     "/prescription/stock",
	}, care.Page{Path: "/prescription/order-list", Channels: "desk,portal", View: "prescription.order-list", Title: "订货单"})
	addTransfers(&s)
	addRecalls(&s)
	return s
}

// addPage adds a page for dispensers, whose template has the name of its view, and returns that view's declaration.
func addPage(s *care.Service, name, path, title, back string) care.View {
	v := care.View{Name: protocol.ActionName("prescription." + name), Roles: rx.CounterRoles, Purpose: care.ForOperations}
	s.Pages = append(s.Pages, care.Page{
		Path: path, Channels: "desk,portal", View: v.Name, Template: "prescription/" + name, Title: title, Back: back,
	})
	return v
}

func addRecalls(s *care.Service) {
	s.Kinds = append(s.Kinds,
		stopKind.Kind(),
		RecallOutcomeKind.Kind())
	s.Actions = append(s.Actions, recordRecall(),
		care.Do(forms.AdminAction(actFollowStop, "同步批号停售", care.InCounty, care.System), followStop))
	s.Views = append(s.Views, recallView())
	s.Pages = append(s.Pages, care.Page{
		Path:     recallPath("{task}"),
		Channels: "desk,portal",
		View:     ViewRecall,
		Template: "prescription/recall",
		Title:    "停售批号的患者",
		Back:     "/prescription/stock",
	})
	s.Contributes = append(s.Contributes, recallType(),
		care.HomeQueue{Role: care.Pharmacist, Rows: sharedRecalls},
		care.HomeQueue{Role: care.Doctor, Rows: sharedRecalls})
}

func addTransfers(s *care.Service) {
	action := func(name protocol.ActionName, title string) care.Action {
		return forms.AdminAction(name, title, care.Everywhere, rx.CounterRoles...)
	}
	s.Kinds = append(s.Kinds, transferKind.Kind())
	s.Actions = append(s.Actions,
		care.Do(action("prescription.send-order", "发送订货单"), sendOrder),
		care.Do(action("prescription.issue-transfer", "调拨出库"), issueTransfer),
		care.Do(action(actAnswerTransfer, "调拨收货、退回或撤销"), answerTransfer),
		care.Do(forms.AdminAction(actReissue, "按实收补记调拨出库", care.Everywhere, care.System), reissueTransfer))
	s.Views = append(s.Views,
		care.Show(addPage(s, "transfers", transfersPath, "药品调拨", listPath), showTransfers),
		care.Show(addPage(s, "transfer-order", orderPath("{supplier}"), "订货", transfersPath), showOrder),
		care.Show(addPage(s, "transfer-issue", transfersPath+"/{station}", "调拨出库", transfersPath), showIssue),
		care.Show(addPage(s, "transfer", transferPath("{transfer}"), "调拨单", transfersPath), showTransfer))
	s.Contributes = append(s.Contributes, care.WorkCounts{Count: transferCounts, Live: []protocol.Kind{kindTransfer}, HomeOnly: true})
	s.Reactions = append(s.Reactions, care.Reaction{
		Name: "prescription-transfers", Place: care.Everywhere, On: []protocol.ActionName{actAnswerTransfer},
		Unread: true, Do: reissuesDue,
	})
}

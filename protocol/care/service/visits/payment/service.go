package payment

import (
	"embed"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/screen"
)

//go:embed screens words
var screens embed.FS

// Actions of the connector, and the one that a station's printer follows.
const (
	ActOffer     protocol.ActionName = "payment.offer"
	ActResult    protocol.ActionName = "payment.result"
	ActRefunded  protocol.ActionName = "payment.refund-result"
	ActMandate   protocol.ActionName = "payment.mandate-result"
	ActReject    protocol.ActionName = "payment.reject"
	ActFlag      protocol.ActionName = "payment.flag"
	ActStatement protocol.ActionName = "payment.statement"
	ActPrint     protocol.ActionName = "payment.print"
	ActClaim     protocol.ActionName = "payment.claim-step"
	ActCovers    protocol.ActionName = "payment.covers"
	ActUpload    protocol.ActionName = "payment.upload-step"
	ActFiling    protocol.ActionName = "payment.filing-step"

	actSettle      protocol.ActionName = "payment.settle"
	actPost        protocol.ActionName = "payment.post"
	actApply       protocol.ActionName = "payment.apply"
	actCheckClose  protocol.ActionName = "payment.check-close"
	actQueueUpload protocol.ActionName = "payment.queue-upload"
)

// What the import of a bureau's list reads and writes through.
const (
	ViewCodes   protocol.ActionName = "payment.codes"
	ActMapCodes protocol.ActionName = "payment.map-codes"
)

var (
	residents    = []care.Role{care.Resident}
	finance      = []care.Role{care.Finance}
	payers       = care.Roles(care.Resident, billing.Cashiers)
	deskCashiers = []care.Role{care.Doctor, care.Pharmacist, care.Cashier}
)

// Service takes payment for the services of roster that contribute a billing.Billable.
func Service(roster []care.Service) care.Service {
	b := BooksOf(roster)
	s := care.Service{
		Name: "payment", Title: "便捷支付", Screens: screens,
		Kinds: kinds(), Actions: b.actions(), Views: b.views(), Pages: pages(), Chores: expired,
		Reactions: []care.Reaction{
			{Name: "payment", Place: care.InCounty, Unread: true, Do: b.react}, b.followOrders(),
		},
		Contributes: []care.Contribution{
			editForms,
			care.WaitingWork{Role: care.Finance, Query: func(protocol.Reader) protocol.Query { return differencesIn(differenceOpen) }},
			care.ConsentEffect(waitingSettlements),
			b.taskTypes(roster),
			homeSummary, ordersToday, mandates, tills,
			b.reviewOldOrders(),
			care.ChartLink{Label: "收费和退费", Icon: "wallet", Path: "/payment/person/"},
			care.WorkCounts{Count: workCounts, Live: []protocol.Kind{KindDifference, billing.KindTill}},
			care.WorkCounts{Count: b.kioskFeeCount, HomeOnly: true},
			care.HomeQueue{Role: care.Cashier, Rows: b.testFeeRows},
			care.HomeQueue{Role: care.Doctor, Rows: b.testFeeRows},
			care.ToDoList(b.reclaimToDos),
			care.ToDoList(b.debtToDos),
			billing.AfterSale(authoriseSale),
			billing.ClaimCheck(checkClaim),
			care.Recipients(recipients),
			care.Disclosures(disclosures),
		},
	}
	return care.WithDerivation(s, settledClaims)
}

func (b Books) actions() []care.Action {
	as := func(a care.Action) func(protocol.ActionName, string) care.Action {
		return func(name protocol.ActionName, title string) care.Action {
			a.Name, a.Title, a.Purpose, a.Lane = name, title, care.ForPayment, protocol.Administrative
			return a
		}
	}
	payer := as(care.Action{Roles: payers, Errand: care.ErrandAny})
	atStation := as(care.Action{Roles: care.Roles(care.Resident, deskCashiers), Errand: care.ErrandAny, Place: care.AtStation})
	holder := as(care.Action{Roles: residents, Assured: ownCredentials})
	cashier := as(care.Action{Roles: billing.Cashiers})
	officer := as(care.Action{Roles: finance, Place: care.InCounty})
	doctor := as(care.Action{Roles: care.Roles(care.Doctor), Place: care.AtStation})
	claimant := as(care.Action{Roles: care.Roles(care.Doctor, care.Cashier), Place: care.AtStation})
	coder := as(care.Action{Roles: CodeKeepers, Place: care.InCounty})
	system := as(care.Action{Roles: care.Roles(care.System), Place: care.InCounty})
	anySite := as(care.Action{Roles: care.Roles(care.System)})
	return []care.Action{
		care.Do(payer("payment.start", "发起支付"), b.start),
		care.Do(payer("payment.confirm-insurance", "确认医保结算"), b.confirmInsurance),
		care.Do(payer("payment.self-pay", "不用医保，改为自费"), b.selfPay),
		care.Do(claimant("payment.await-insurance", "记为待医保结算"), b.awaitInsurance),
		care.Do(doctor("payment.correct-cover", "更正待遇类别"), b.correctCover),
		care.Do(coder("payment.map-code", "保存对码"), mapCode),
		care.Do(coder(ActMapCodes, "导入医保目录"), mapCodes),
		care.Do(system(ActClaim, "记录医保结算进度"), b.recordClaim),
		care.Do(system(ActCovers, "记录慢特病备案"), recordCovers),
		care.Do(system(actQueueUpload, "排队上传追溯码"), queueUpload),
		care.Do(system(ActUpload, "记录追溯码上传进度"), recordUploads),
		care.Do(coder("payment.file-catalogue", "上传目录对照"), fileCatalogue),
		care.Do(coder("payment.file-department", "上传科室信息"), fileDepartment),
		care.Do(system(ActFiling, "记录医保目录和科室上传进度"), recordFiling),
		care.Do(atStation(ActPrint, "打印缴费凭证"), b.print),
		care.Do(holder("payment.code", "输入银行验证码"), b.giveCode),
		care.Do(holder("payment.bind", "申请绑卡或信用额度"), bind),
		care.Do(holder("payment.end-mandate", "解绑或结算"), endMandate),
		care.Do(cashier("payment.tender", "收款、退款或核销"), b.tender),
		care.Do(anySite(actPost, "计入日结"), b.post),
		care.Do(cashier("payment.cash", "收取现金"), b.takeCash),
		care.Do(cashier("payment.return-cash", "退还现金"), b.returnCash),
		care.Do(cashier("payment.close-till", "现金日结"), b.closeTill),
		care.Do(officer("payment.refund", "办理退款"), b.refund),
		care.Do(officer("payment.resolve", "处理对账差异"), b.resolve),
		care.Do(officer("payment.reconcile", "现在对账"), reconcile),
		care.Do(system(actSettle, "核算订单"), b.settleOrder),
		care.Do(system(actApply, "转交支付指令"), b.applyInstruction),
		care.Do(system(actCheckClose, "核对现金日结"), checkClose),
		care.Do(system(ActOffer, "公布支付方式"), offer),
		care.Do(system(ActResult, "记录支付结果"), b.recordResult),
		care.Do(system(ActRefunded, "记录退款结果"), b.recordRefund),
		care.Do(system(ActMandate, "记录绑卡或授信结果"), recordMandate),
		care.Do(system(ActReject, "拒收支付通知"), reject),
		care.Do(system(ActFlag, "记录对账差异"), flag),
		care.Do(system(ActStatement, "记录对账结果"), recordStatement),
	}
}

func (b Books) views() []care.View {
	view := func(name protocol.ActionName, v care.View) care.View {
		v.Name, v.Purpose, v.Personal = name, care.ForPayment, true
		return v
	}
	// Prices come from clinical records, of which these views show a generic title and the amount.
	priced := func(name protocol.ActionName, v care.View) care.View {
		v.Reads, v.Unseen = 4, true
		return view(name, v)
	}
	holder := care.View{Roles: residents, Assured: ownCredentials}
	coder := care.View{Roles: CodeKeepers, Place: care.InCounty}
	officer := care.View{Roles: finance, Place: care.InCounty}
	figures := care.View{Roles: care.Roles(care.Finance, care.Director), Place: care.InCounty}
	return []care.View{
		care.Show(priced("payment.mine", care.View{Roles: residents, Errand: care.ErrandAny}), b.mine),
		care.Show(priced("payment.order", care.View{Roles: payers, Errand: care.ErrandAny}), b.orderPage),
		care.Show(priced(BrowserFile, care.View{Roles: deskCashiers, Place: care.AtStation}), b.browserFile),
		care.Show(priced(SavedFile, care.View{Roles: residents, Errand: care.ErrandAny, Place: care.InCounty}), b.savedFile),
		care.Show(view("payment.cards", holder), mandatePage(billing.PayUnionPay)),
		care.Show(view("payment.credit", holder), mandatePage(billing.PayCredit)),
		care.Show(priced("payment.person", care.View{Roles: care.Roles(care.Doctor, care.Cashier), Place: care.AtStation}), b.personPage),
		care.Show(priced("payment.till", care.View{Roles: billing.Cashiers}), tillPage),
		care.Show(view("payment.till-history", care.View{Roles: billing.Cashiers}), historyPage),
		care.Show(view("payment.claims", figures), claimsPage),
		care.Show(view("payment.month", officer), showMonth),
		care.Show(view("payment.revenue", figures), revenuePage),
		care.Show(view("payment.month-rows", officer), showMonthRows),
		care.Show(view("payment.month-export", officer), exportMonth),
		care.Show(priced("payment.debts", care.View{Roles: billing.Cashiers}), b.debtsPage),
		care.Show(priced("payment.orders", officer), b.ordersPage),
		care.Show(view("payment.differences", officer), reconciliationPage),
		care.Show(priced("payment.difference", officer), b.differencePage),
		care.Show(view("payment.filings", coder), filingsPage),
		care.Show(view("payment.filing", coder), filingPage),
		care.Show(view(ViewCodes, coder), codesPage),
		care.Show(view("payment.code-entry", coder), codePage),
	}
}

func pages() []care.Page {
	page := func(channels care.Channels, path, view, template, title, back string, live ...protocol.Kind) care.Page {
		return care.Page{
			Path: "/payment" + path, Channels: channels, View: protocol.ActionName("payment." + view),
			Template: "payment/" + template, Title: title, Back: back, Live: live, NamesPatient: view == "order",
		}
	}
	entry := func(p care.Page, icon, detail string, order int, item string, roles ...care.Role) care.Page {
		p.Entry = &care.Entry{Icon: icon, Label: p.Title, Detail: detail, Order: order, Item: item, Roles: roles}
		return p
	}
	alsoAt := func(alias string, p care.Page) care.Page {
		p.Aliases = []string{"/payment" + alias}
		return p
	}
	const item = billing.PaymentItem
	errand := []protocol.Kind{billing.KindPayment, billing.KindRefund, onlineCase, bookingKind, testKind}
	return []care.Page{
		entry(page("kiosk", "", "mine", "mine", "缴费和退款", ""), "wallet", "交挂号费、药费，查记录", 83, item),
		page("kiosk", "/order/{order}", "order", "order", "缴费", "/payment", errand...),
		page("kiosk", "/for/{kind}/{id}", "order", "order", "缴费", "/", errand...),
		page("kiosk", "/code/{order}", "order", "code", "输入银行验证码", "/payment"),
		page("kiosk", "/cards", "cards", "mandates", "我的银行卡", "/payment", KindMandate),
		page("kiosk", "/credit", "credit", "mandates", "信用就医", "/payment", KindMandate),

		page("desk", "/person/{person}", "person", "tables", "收费和退费", ""),
		page("desk,portal", "/order/{order}", "order", "order", "缴费", "", billing.KindPayment, billing.KindRefund, screen.LivePrintJobs),
		entry(page("desk", "/till", "till", "till", "现金日结", ""), "wallet", "清点现金并交账", 47, ""),
		page("desk,portal", "/till/history", "till-history", "tables", "日结记录", tillPath),
		entry(page("portal", "/claims", "claims", "claims", "医保月度应收", ""), "shield-check", "", 56, ""),
		entry(page("portal", "/month", "month", "month", "收费月报", ""), "calendar-check", "", 49, ""),
		entry(page("portal", "/revenue", "revenue", "tables", "收入和欠款", ""), "chart-line", "", 57, ""),
		page("portal", "/month/rows", "month-rows", "month", "收费月报明细", monthPath),
		{Path: monthExportPath, Channels: "portal", View: "payment.month-export", Title: "导出收费月报"},
		entry(page("portal", "/filings", "filings", "tables", "医保信息上传", ""), "shield-check", "", 57, ""),
		page("portal", "/filings/{place}", "filing", "filing", "医保信息上传", filingsPath, KindFiling),
		entry(page("desk", "/debts", "debts", "tables", "欠款和待结算", tillPath), "hourglass", "", 48, "", care.Cashier),
		page("portal", "/debts", "debts", "tables", "欠款和待结算", tillPath),
		alsoAt("/closes", entry(page("portal", "/till", "till", "till", "现金日结", ""), "wallet", "清点现金并交账", 54, "", care.Pharmacist, care.Finance)),
		entry(page("portal", "/orders", "orders", "tables", "缴费订单", ""), "receipt", "查询和退款", 50, ""),
		alsoAt("/differences", entry(page("portal", "/statements", "differences", "statements", "每日对账", "", KindStatement), "list-checks", "", 51, "")),
		page("portal", "/differences/{difference}", "difference", "difference", "处理对账差异", statementsPath),
		entry(page("portal", "/codes", "codes", "codes", "医保对码", ""), "shield-check", "", 55, ""),
		page("portal", "/codes/{entry}", "code-entry", "code-entry", "医保对码", CodesPath),
	}
}

var editForms = care.EditForms{
	{Action: "payment.map-code", Kind: KindMapping},
	{Action: "payment.file-department", Kind: KindFiling},
}

package payment

import (
	"cmp"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/screen"
)

var methodNames = map[billing.PayMethod]string{
	billing.PayCash:      "现金",
	billing.PayQR:        "收款码",
	billing.PayTerminal:  "医保终端",
	billing.PayWriteOff:  "欠款核销",
	billing.PayWeChat:    "微信支付",
	billing.PayAlipay:    "支付宝",
	billing.PayUnionPay:  "银联",
	billing.PayInsurance: "医保结算",
	NationalInsurance:    "医保直连结算",
	billing.PayECNY:      "数字人民币",
	billing.PayCredit:    "信用就医",
	byFund:               "医保统筹",
	byPersonal:           "医保个人账户",
	byFinance:            "财务已另行退还",
}

// MethodLabel is what staff call a payment method.
func MethodLabel(m billing.PayMethod) string { return methodNames[m] }

var orderMarks = map[billing.OrderState]*screen.Mark{
	billing.OrderUnpaid:       {Kind: screen.Info, Text: "待缴费"},
	billing.OrderPartPaid:     {Kind: screen.Warn, Text: "还没缴清"},
	billing.OrderPaid:         {Kind: screen.Good, Text: "缴费成功"},
	billing.OrderRefunding:    {Kind: screen.Calm, Text: "退款中"},
	billing.OrderPartRefunded: {Kind: screen.Good, Text: "已缴费，部分已退回"},
	billing.OrderRefunded:     {Kind: screen.Good, Text: "已退款"},
	billing.OrderExpired:      {Kind: screen.Info, Text: "已过缴费时间"},
	billing.OrderClosed:       {Kind: screen.Info, Text: "不用在这里缴费"},
}

// orderMark is the status in a list of orders.
func orderMark(v *billing.Invoice) *screen.Mark {
	switch step := v.Step(); {
	case reclaimable(v):
		return &screen.Mark{Kind: screen.Warn, Text: reclaimLabel}
	case step.Waits:
		return &screen.Mark{Kind: screen.Calm, Text: step.Words}
	case step.State == "" && v.WrittenOff > 0:
		return &screen.Mark{Kind: screen.Info, Text: "欠的钱不用再交了"}
	case v.State() == billing.OrderPartRefunded && onlyCorrected(v):
		return orderMarks[billing.OrderPaid]
	}
	return orderMarks[v.State()]
}

// onlyCorrected reports whether the patient got nothing back by an order's refunds. Each then cancels a settlement of
// the total that is still charged, as a corrected cover does, or reverses a counter's entry that was then made again.
func onlyCorrected(v *billing.Invoice) bool {
	for _, r := range v.Refunds {
		resettled := func(p billing.Payment) bool {
			return r.Method == billing.PayInsurance && p.Number == r.Payment && p.Fen == v.Total()-v.Waived()
		}
		reversed := func(p billing.Payment) bool { return p.Number == r.Payment && p.Fen == r.Fen && enteredAt(&p, p.Site) }
		paidSince := func(p billing.Payment) bool { return v.Held(&p) > 0 && !p.Settled.Before(r.At) }
		reentered := slices.ContainsFunc(v.Payments, reversed) && slices.ContainsFunc(v.Payments, paidSince)
		if !reentered && !slices.ContainsFunc(v.Payments, resettled) {
			return false
		}
	}
	return true
}

func refundMark(s billing.RefundState) *screen.Mark {
	switch s {
	case billing.RefundPending:
		return orderMarks[billing.OrderRefunding]
	case billing.RefundDone:
		return orderMarks[billing.OrderRefunded]
	case billing.RefundManual:
		return &screen.Mark{Kind: screen.Good, Text: "财务已另行退还"}
	}
	return &screen.Mark{Kind: screen.Warn, Text: "退款未成功，财务在处理"}
}

var causeTexts = map[string]string{
	CauseExpired:         "上一次支付超时了，请重新选择。如果重复扣了钱，会自动退回。",
	CauseDeclined:        "上一次支付没有成功，请重新选择。如果重复扣了钱，会自动退回。",
	CauseEstimateChanged: "医保试算结果变了，这次没有结算。请重新选择医保结算。",
	CauseUnavailable:     "这种支付方式还没有开通，请换一种",
}

var mandateMarks = map[MandateState]screen.Mark{
	MandateRequested: {Kind: screen.Calm, Text: "正在联系支付平台"},
	MandatePending:   {Kind: screen.Calm, Text: "等您在手机上确认"},
	MandateFailed:    {Kind: screen.Warn, Text: "上一次申请没有办成"},
	MandateActive:    {Kind: screen.Good, Text: "可以用来缴费"},
	MandateEnding:    {Kind: screen.Calm, Text: "已停用，等支付平台确认"},
	MandateDue:       {Kind: screen.Warn, Text: "待还款"},
	MandateOverdue:   {Kind: screen.Bad, Text: "还款已逾期"},
	MandateEnded:     {Kind: screen.Good, Text: "已结清"},
}

// differenceTexts give each type's name and what to do about it.
var differenceTexts = map[DifferenceType]screen.Notice{
	BillOnly:       {Title: "渠道有，本方无", Text: "请到商户平台按单号查明这笔交易；不该收的在那里退回。"},
	BooksOnly:      {Title: "本方有，渠道无", Text: "跨日的交易出现在次日账单后会自动核销；否则请向渠道查询。"},
	WrongAmount:    {Title: "金额不一致", Text: "请向渠道查询，并记录调账结果。"},
	Duplicate:      {Title: "渠道重复入账", Text: "请向渠道查询，并记录调账结果。"},
	NoBill:         {Title: "没有取到账单", Text: "这一天尚未对账。系统会继续重试，请系统管理员检查渠道配置。"},
	Stalled:        {Title: "长时间没有结果", Text: "系统会继续查询。请到商户平台核实，不要另行退款。"},
	NoFunds:        {Title: "商户余额不足，退款未退出", Text: "请向商户账户充值或暂停自动提现。系统会在三天内自动重试，不要另行退款。"},
	RefundDelayed:  {Title: "渠道暂时不能退款", Text: "渠道退还手续费时出错，居民尚未收到钱。系统会在三天内自动重试，不要另行退款。"},
	RefundFailed:   {Title: "退款失败", Text: "居民尚未收到钱。排除原因后重新退款，或另行退还。"},
	RefundedTwice:  {Title: "可能重复退款", Text: "人工处理以后，渠道又报告原退款成功。请核实居民收到了几次。"},
	CashCount:      {Title: "现金长短款", Text: "请与收款人核实，并记录调账结果。"},
	Underpaid:      {Title: "已服务，未缴清", Text: "请联系居民补缴；缴清后自动核销。"},
	InDoubt:        {Title: "医保结算结果不明", Text: "结算没有应答，冲正也未获确认。请按报文号到医保平台核实；如已结算，先请医保撤销。确认后系统才会继续。"},
	LeftRegistered: {Title: "医保挂号结果不明", Text: "挂号没有应答，不涉及资金。医保平台如有这个门诊号的未结算挂号，请撤销。"},
	TotalsDiffer:   {Title: "医保日对账不平", Text: "请先处理当天结果不明的结算，再重新对账；仍不平时，请与医保经办机构核对明细。"},
	UploadFailed:   {Title: "追溯码上传未成功", Text: "请按批次流水号到医保平台核实。平台没有这条记录的，排除原因后重新上传。"},
	WrongInsured:   {Title: "医保结算的参保人有误", Text: "结算后，居民的证件号已更正或档案已分开。撤销后费用恢复为未缴，由收费的卫生站或药房重新结算或收款。"},
	Disputed:       {Title: "可能重复收费", Text: "订单已有缴费，窗口又登记了其他付款方式。核实后如有多收，请在订单里退款。"},

	wrongDiagnosis: {
		Title: "医保结算的诊断已更正",
		Text:  "病历的诊断编码与报给医保的不同，请向接诊医生核实。撤销后费用恢复为未缴，由收费的卫生站或药房重新结算或收款。",
	},
	DiscountReduced: {
		Title: "退款冲减了优惠",
		Text:  "少发或退药后，退款里扣除了原来的优惠。账面是仍在享受的优惠，核对数是原来的优惠。应当保留的，请另行退还并记录。",
	},
	WithdrawnPaid: {
		Title: "已收费的服务被作废",
		Text:  "服务完成后，记录因录入有误被作废。请向医生核实；不该收的，在缴费记录里全额退款后自动核销。",
	},
	UploadOutdated: {
		Title: "追溯码对应的结算已撤销",
		Text:  "药品追溯码已按原结算上传，系统不会重传。请联系医保经办机构更正，并记录结果。",
	},
	Restored: {
		Title: "从备份恢复后医保结算待核对",
		Text:  "备份以后的医保结算可能不在账上，恢复以前的费用已暂停结算。请向医保经办机构核对，账上没有的先请其撤销。核销这条差异后继续结算。",
	},
	RefundedWithoutReturn: {
		Title: "升级前的退款未冲减收入",
		Text:  "账面是日结和月报里的收入，核对数是退款后的金额。同一项目如果又退过药，就是重复退款。请核实并记录调账结果；系统不会自动追收或退款。",
	},
	StillOwed: {Title: "升级前核销的差异仍有欠款", Text: "卫生站仍在收这笔欠款。如果不再收取，请在缴费记录里核销欠款。"},
}

// yuan formats an amount that may be negative.
func yuan(f care.Fen) string { return f.Signed() }

// cashierName falls back to identifiers if the names cannot be read.
func cashierName(r protocol.Reader, site protocol.Site, id care.ID) string {
	staff, _ := care.ReadOrNone(r, care.StaffKind, id)
	place, _ := care.PlaceName(r, site)
	return strings.TrimSpace(place + " " + cmp.Or(staff.Name, string(id)))
}

// table makes an empty table. Columns of amounts are set right.
func table(caption, empty string, labels ...string) screen.Table {
	t := screen.Table{Caption: caption, Empty: &screen.Empty{Icon: "receipt", Title: empty}}
	for _, label := range labels {
		t.Columns = append(t.Columns, screen.Column{Label: label, Numeric: strings.HasSuffix(label, "）")})
	}
	return t
}

// addRow appends a row of texts and amounts, and returns its cells for links and marks.
func addRow(t *screen.Table, texts ...string) []screen.Cell {
	cells := make([]screen.Cell, len(t.Columns))
	for i, text := range texts {
		cells[i].Text = text
	}
	t.Rows = append(t.Rows, screen.Row{Cells: cells})
	return cells
}

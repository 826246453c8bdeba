package billing

import (
	"slices"
	"strconv"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
)

// TenderForm is the form of a Tender, for the template "ui/tender".
type TenderForm struct {
	Whole   bool   // a form of its own, not a part of a sale's
	Words   string // zh-CN, with one %s for Yuan
	Yuan    string
	Hidden  []screen.Hidden
	Fields  []screen.Field
	Buttons []screen.Button

	// The rarer methods, folded away unless Open.
	More        []screen.Field
	MoreButtons []screen.Button
	Open        bool

	order care.ID
}

// On puts back what was typed into the form if the page shows its refusal.
func (f TenderForm) On(page screen.Page) TenderForm {
	_, submitted := page.Given["paid"]
	if !submitted || page.Given["order"] != string(f.order) {
		return f
	}
	f.Fields, f.More = slices.Clone(f.Fields), slices.Clone(f.More)
	for _, fields := range [][]screen.Field{f.Fields, f.More} {
		for i := range fields {
			if fields[i] = page.Fill(fields[i]); fields[i].Error != "" {
				fields[i].Apart = "" // the error summary links to it
			}
		}
	}
	f.Open = slices.ContainsFunc(f.More, func(field screen.Field) bool { return field.Error != "" || field.Value != "" })
	return f
}

func tenderButton(label, icon, method string) screen.Button {
	return screen.Button{Label: label, Icon: icon, Name: "paid", Value: method}
}

func (f *TenderForm) hide(name, value string) {
	f.Hidden = append(f.Hidden, screen.Hidden{Name: name, Value: value})
}

// field keeps its ID apart, since a page may have a form for each order of an account.
func (f *TenderForm) field(name, label string, width, length int) screen.Field {
	return screen.Field{Name: name, Apart: string(f.order), Label: label, Width: width, MaxLength: length}
}

func (f *TenderForm) addAmount(label string) {
	field := f.field("amount", label, 8, 12)
	field.Type, field.Value, field.Optional = "number", f.Yuan, f.Yuan == ""
	f.Fields = append(f.Fields, field)
}

func (f *TenderForm) addCashAndCode(cash, code string) {
	f.Buttons = []screen.Button{tenderButton(cash, "wallet", SoldCash), tenderButton(code, "smartphone", SoldQR)}
	f.Buttons[0].Look = screen.Primary
}

func (f *TenderForm) addMore(field screen.Field, button screen.Button) {
	field.Optional = true
	f.More, f.MoreButtons = append(f.More, field), append(f.MoreButtons, button)
}

func (f *TenderForm) addTerminal() {
	field := f.field("settlement", "医保终端的结算单号", 20, 40)
	f.addMore(field, tenderButton("医保终端已结算", "shield-check", SoldTerminal))
	copay, method := f.field("copay", "自付金额（元）", 8, 12), f.field("copayQR", "自付方式", 0, 0)
	copay.Type, copay.Optional = "number", true
	method.Type, method.Optional = "select", true
	method.Options = []screen.Option{{Label: "现金"}, {Value: "true", Label: "收款码"}}
	f.More = append(f.More, copay, method)
}

// SaleTender is the part of a checkout's form that takes the money. e may be nil.
func SaleTender(e *Estimate) *TenderForm {
	f := &TenderForm{}
	f.addCashAndCode("现金", "收款码")
	f.Buttons[0].Key = "F8"
	f.Buttons = append(f.Buttons, tenderButton("记账", "hourglass", SoldOnAccount))
	f.addAmount("只收一部分（元）")
	if e != nil && e.State == EstimateReady {
		f.Words, f.Yuan = "待收自付 %s 元", e.Due.Yuan()
		f.hide("estimate", string(e.ID))
		return f
	}
	f.addTerminal()
	f.MoreButtons = append(f.MoreButtons, tenderButton("免费", "hand-heart", SoldFree))
	return f
}

// TenderForm collects or refunds what is open on the order, and then leads to next. It is nil if a cashier at the site
// has nothing to do.
func (v *Invoice) TenderForm(site protocol.Site, next string) *TenderForm {
	f := &TenderForm{Whole: true, order: v.ID}
	fen := v.SurplusAt(site)
	switch {
	case fen > 0:
		f.Words, f.Yuan = "请退 %s 元", fen.Yuan()
		f.hide("refund", "true")
		f.addAmount("实退（元）")
		if v.refundable(site, PayCash) > 0 {
			f.addCashAndCode("已退现金", "已用收款码退")
		}
		if v.refundable(site, PayTerminal) > 0 {
			f.Buttons = append(f.Buttons, tenderButton("已在医保终端退", "shield-check", SoldTerminal))
		}
	case v.Payable() && !v.Step().Waits:
		fen = v.Due
		f.Words, f.Yuan = "应收 %s 元", fen.Yuan()
		f.addAmount("实收（元）")
		f.addCashAndCode("现金", "收款码")
		if v.mayUseTerminal() {
			f.addTerminal()
		}
		if v.mayWriteOff() {
			f.addMore(f.field("reason", "核销原因", 0, maxWriteOffReason), tenderButton("核销欠款", "pencil", string(PayWriteOff)))
		}
	default:
		return nil
	}
	f.hide("order", string(v.ID))
	f.hide("shown", strconv.FormatInt(int64(fen), 10))
	f.hide("next", next)
	return f
}

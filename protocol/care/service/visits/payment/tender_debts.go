package payment

import (
	"slices"
	"strconv"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/screen"
)

// maxDebtsAtOnce keeps one payment, which writes several records for each order, within one Change.
const maxDebtsAtOnce = 6

// stationDebts lists the known amounts that a person owes at this station, oldest first. The county lists none.
func stationDebts(r protocol.Reader, roster []care.Service, person care.ID) ([]billing.MoneyStep, error) {
	if r.Site() == protocol.County {
		return nil, nil
	}
	debts, err := billing.DebtsOf(r, roster, person)
	notOwed := func(s billing.MoneyStep) bool {
		return s.State != billing.MoneyOwed && s.State != billing.MoneyOwnShare
	}
	return slices.DeleteFunc(debts, notOwed), err
}

func sumDebts(debts []billing.MoneyStep) (sum care.Fen) {
	for _, debt := range debts {
		sum += debt.Fen
	}
	return sum
}

// collectDebts applies one payment to the patient's oldest orders first.
func (b Books) collectDebts(d *care.Deed, in TenderInput) error {
	if in.Refund || in.Paid != billing.SoldCash && in.Paid != billing.SoldQR {
		return protocol.Refuse("paid-missing", "请写明怎么付的钱").OnField("paid")
	}
	v, err := b.invoiceFor(d, d.Actor, in.Order)
	if err != nil {
		return err
	}
	debts, err := stationDebts(d, d.Roster(), v.Person)
	if err != nil {
		return err
	}
	total := sumDebts(debts)
	if total == 0 || total != in.Shown {
		return protocol.Refuse("amount-changed", "应缴金额现在是 %s 元，请核对后再付", total.Yuan())
	}
	left, valid := total, true
	if typed := strings.TrimSpace(in.Amount); typed != "" {
		left, valid = care.ParseYuan(typed)
	}
	debts = debts[:min(len(debts), maxDebtsAtOnce)]
	most := sumDebts(debts)
	if !valid || left <= 0 || left > total {
		return protocol.Refuse("cash-wrong", "请按元填写金额，最多 %s 元", total.Yuan()).OnField("amount")
	}
	if left > most {
		return protocol.Refuse("too-many-debts", "欠款笔数多，请先收 %s 元，再收余下的", most.Yuan()).OnField("amount")
	}
	for i := 0; left > 0; i++ {
		part := min(left, debts[i].Fen)
		err := b.tender(d, TenderInput{Order: debts[i].Order, Shown: debts[i].Fen, Paid: in.Paid, Amount: part.Yuan()})
		if err != nil {
			return err
		}
		left -= part
	}
	return nil
}

// debtsForm collects all that an order's patient owes at this station.
type debtsForm struct {
	Others []billing.MoneyStep
	Tender billing.TenderForm
}

// addDebts offers the form if the patient owes on another order.
func (p *OrderPage) addDebts(l *care.Look, v *billing.Invoice) error {
	debts, err := stationDebts(l, l.Roster(), v.Person)
	if err != nil {
		return err
	}
	total := sumDebts(debts)
	others := slices.DeleteFunc(debts, func(s billing.MoneyStep) bool { return s.Order == v.ID })
	if len(others) == 0 {
		return nil
	}
	amount := screen.Field{
		Name: "amount", Apart: "all", Label: "合并实收（元）", Type: "number", Value: total.Yuan(), Width: 8, MaxLength: 12,
	}
	p.debts = &debtsForm{Others: others, Tender: billing.TenderForm{
		Words:  "在本站共欠 %s 元",
		Yuan:   total.Yuan(),
		Hidden: hidden("order", string(v.ID), "allDebts", "true", "shown", strconv.FormatInt(int64(total), 10), "next", p.Href),
		Fields: []screen.Field{amount},
		Buttons: []screen.Button{
			{Label: "合并收现金", Icon: "wallet", Name: "paid", Value: billing.SoldCash},
			{Label: "合并用收款码", Icon: "smartphone", Name: "paid", Value: billing.SoldQR},
		},
	}}
	return nil
}

// Debts is the body of the template "payment/all-debts", with what was typed if the page shows that form's refusal.
func (p OrderPage) Debts(page screen.Page) any {
	if p.debts == nil {
		return nil
	}
	form := *p.debts
	if page.Given["allDebts"] != "" {
		amount := page.Fill(form.Tender.Fields[0])
		if amount.Error != "" {
			amount.Apart = "" // the error summary links to it
		}
		form.Tender.Fields = []screen.Field{amount}
	}
	return form
}

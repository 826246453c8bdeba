package payment

import (
	"cmp"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/screen"
)

// Print is the latest receipt of an order that a station was asked to print. ID: receipt number and site.
type Print struct {
	parts.BrowserPrint
	Number string        `json:"number"`
	Copy   int           `json:"copy"` // 0 for the first
	Lines  []PrintLine   `json:"lines"`
	Rest   protocol.Rest `json:",unknown"`
}

var PrintKind = care.Declare[Print](KindPrint, protocol.ClassPersonal, protocol.RetainClinical,
	care.Kind{Decider: care.Finance})

// PrintLine is one line of a printed receipt.
type PrintLine struct {
	Label string `json:"label"`
	Value string `json:"value"`

	// The line of a sale whose name is printed in place of Label. The name is health data, so only the sale keeps it.
	Sale care.ID `json:"sale,omitempty"`
	Key  string  `json:"key,omitempty"`
}

type printInput struct {
	ByOrder
	parts.BrowserPrint
}

func printID(r protocol.Reader, order care.ID) care.ID {
	return care.ID(orderNumber(r, order) + "." + string(r.Site()))
}

func (b Books) print(d *care.Deed, in printInput) error {
	v, err := b.invoiceFor(d, d.Actor, in.Order)
	if err != nil {
		return err
	}
	if v.Received == 0 {
		return noReceipt()
	}
	p := Print{BrowserPrint: in.BrowserPrint, Number: orderNumber(d, v.ID)}
	id := printID(d, v.ID)
	before, err := care.ReadOrNone(d, PrintKind, id)
	if err != nil {
		return err
	}
	if before.Number != "" {
		p.Copy = before.Copy + 1
	}
	if p.Lines, err = printLines(d, d.Actor, v); err != nil {
		return err
	}
	return put(d, PrintKind, id, v.Person, &p, protocol.SiteScope(d.Site()))
}

func printLines(r protocol.Reader, who care.Actor, v *billing.Invoice) (out []PrintLine, _ error) {
	var note care.ID
	if v.About.Kind == billing.KindBill {
		note = v.About.ID
	}
	header, err := parts.ReadPaperHeader(r, v.Person, note, v.At)
	if err != nil {
		return nil, err
	}
	header.Patient.Name = cmp.Or(header.Patient.Name, v.PatientName)
	for _, fact := range header.SlipFacts() {
		out = append(out, PrintLine{Label: fact[0], Value: fact[1]})
	}
	items, err := itemLines(r, who, v)
	if err != nil {
		return nil, err
	}
	summary, err := receipt(r, v)
	if err != nil {
		return nil, err
	}
	var subtotals []PrintLine // they follow the total, so that none reads as one more item
	for _, row := range summary.Rows {
		line := PrintLine{Label: row.Key, Value: row.Value}
		switch row.Key {
		case numberLabel:
		case chargedLabel:
			out = append(append(out, line), items...)
		case visitFeeLabel, medicinesLabel, treatmentsLabel, materialsLabel:
			if repeatsItem := row.Key == visitFeeLabel && len(items) > 0; !repeatsItem {
				subtotals = append(subtotals, PrintLine{Label: "其中" + row.Key, Value: row.Value})
			}
		case totalLabel:
			out = append(append(out, line), subtotals...)
		default:
			out = append(out, line)
		}
	}
	return slices.Concat(out, refundedMethods(v), counterEntries(v), collectors(r, v)), nil
}

// counterEntries dates the money that crossed a counter, if a bill was not paid when it was charged.
func counterEntries(v *billing.Invoice) (out []PrintLine) {
	paidLater := func(p billing.Payment) bool { return p.Method.AtCounter() && screen.Stamp(p.At) != screen.Stamp(v.At) }
	if v.About.Kind != billing.KindBill || !slices.ContainsFunc(v.Payments, paidLater) {
		return nil
	}
	add := func(label string, at time.Time, method billing.PayMethod, fen care.Fen) {
		if method.AtCounter() {
			out = append(out, PrintLine{Label: label, Value: screen.Stamp(at) + " " + methodNames[method] + " " + fen.Yuan()})
		}
	}
	for _, p := range v.Payments {
		add("收款", p.At, p.Method, p.Fen)
	}
	for _, r := range v.Refunds {
		add("退款", r.At, r.Method, r.Fen)
	}
	return out
}

// collectors names who took money at a counter.
func collectors(r protocol.Reader, v *billing.Invoice) (out []PrintLine) {
	for _, p := range v.Payments {
		line := PrintLine{Label: "收款人", Value: care.StaffLabel(r, p.By)}
		if p.Method.AtCounter() && !slices.Contains(out, line) {
			out = append(out, line)
		}
	}
	return out
}

// BrowserFile is the view from which a host makes the PDF of a receipt that the doctor's browser prints.
const BrowserFile protocol.ActionName = "payment.browser-file"

func (b Books) browserFile(l *care.Look, in ByOrder) (parts.Slip, error) {
	v, err := b.invoiceFor(l, l.Actor, in.Order)
	if err != nil {
		return parts.Slip{}, err
	}
	p, err := care.ReadOrNone(l, PrintKind, printID(l, v.ID))
	if err != nil {
		return parts.Slip{}, err
	}
	lines, err := printLines(l, l.Actor, v)
	if err != nil {
		return parts.Slip{}, err
	}
	if !slices.Equal(lines, p.Lines) { // money has moved since that copy was counted
		p.Browser = false
	}
	if err := p.NeedBrowser(); err != nil {
		return parts.Slip{}, err
	}
	if p.Copy, err = parts.CopyNumber(l, PrintKind.Ref(printID(l, v.ID)), true, p.Copy); err != nil {
		return parts.Slip{}, err
	}
	l.Saw(v.Person, 1)
	return p.slip(l)
}

// SavedFile is the view from which a host makes the PDF of a receipt that a resident keeps.
const SavedFile protocol.ActionName = "payment.saved-file"

func (b Books) savedFile(l *care.Look, in ByOrder) (parts.Slip, error) {
	v, err := b.invoiceFor(l, l.Actor, in.Order)
	if err != nil {
		return parts.Slip{}, err
	}
	if v.Received == 0 {
		return parts.Slip{}, noReceipt()
	}
	l.Saw(v.Person, 1)
	p := Print{Number: orderNumber(l, v.ID)}
	if p.Lines, err = printLines(l, l.Actor, v); err != nil {
		return parts.Slip{}, err
	}
	return p.slip(l)
}

func noReceipt() error {
	return protocol.Refuse("not-paid", "还没有缴费，没有凭证可以打印")
}

// addPrinting offers the receipt on paper at a station, and as a file on a phone.
func (p *OrderPage) addPrinting(l *care.Look, v *billing.Invoice) (err error) {
	if v.Received > 0 && l.Actor.Terminal == care.PhoneTerminal {
		p.Buttons = append(p.Buttons, screen.Button{Label: "保存缴费凭证", Icon: "download", Href: "/payment/file/" + string(v.ID)})
	}
	if v.Received == 0 || l.Site() == protocol.County {
		return nil
	}
	button := screen.Button{Label: "打印缴费凭证", Icon: "printer", Action: "/do/" + string(ActPrint)}
	switch id := string(v.ID); l.Actor.Role {
	case care.Resident:
		button.Fields = hidden("order", id, "next", "/printing/"+string(KindPrint)+"/{about}")
		p.Buttons = append(p.Buttons, button)
	case care.Doctor, care.Pharmacist, care.Cashier:
		button.Fields = hidden("order", id, "next", p.Href)
		browser := screen.BrowserPrintButton("本机打印", string(ActPrint), "/payment/pdf/"+id, hidden("order", id)...)
		p.Buttons = append(p.Buttons, button, browser)
		p.Printed, err = parts.PrintStatusOf(l, PrintKind.Ref(printID(l, v.ID)))
	}
	return err
}

// refundedMethods names the online payments that go back in full. The receipt's net amounts leave them out, and paper
// has no list of entries to tell the payer where to look for the refund.
func refundedMethods(v *billing.Invoice) (out []PrintLine) {
	for _, p := range v.Payments {
		if paidOnline(&p) && v.Held(&p) <= v.Surplus[p.Number] {
			out = append(out, PrintLine{Label: "原支付方式", Value: methodNames[p.Method]})
		}
	}
	return out
}

func paidOnline(p *billing.Payment) bool {
	return !p.Method.AtCounter() && p.Method != billing.PayInsurance && p.Received() > 0
}

// SlipOf is the paper of a Print.
func SlipOf(r protocol.Reader, id care.ID) (parts.Slip, error) {
	p, _, err := care.Read(r, PrintKind, id)
	if err != nil {
		return parts.Slip{}, err
	}
	return p.slip(r)
}

func (p *Print) slip(r protocol.Reader) (parts.Slip, error) {
	slip := parts.Slip{Title: "缴费凭证", Number: p.Number, Copy: p.Copy, Notes: []string{"这是缴费凭证，不是报销用的票据。"}}
	for _, line := range p.Lines {
		label, err := line.printedLabel(r)
		if err != nil {
			return parts.Slip{}, err
		}
		slip.Facts = append(slip.Facts, [2]string{label, line.Value})
	}
	return slip, nil
}

const (
	numberLabel     = "订单号"
	chargedLabel    = "收费时间" // a bill's time is that of its first sale
	visitFeeLabel   = "一般诊疗费（元）"
	treatmentsLabel = "治疗费（元）"
	medicinesLabel  = "药费（元）"
	materialsLabel  = "材料费（元）"
	totalLabel      = "金额（元）"
)

// receipt lists the facts of an order, for the screen and for paper.
func receipt(r protocol.Reader, v *billing.Invoice) (out screen.Summary, err error) {
	add := func(key, value string) { out.Rows = append(out.Rows, screen.SummaryRow{Key: key, Value: value}) }
	amount := func(key string, fen care.Fen) {
		if fen > 0 {
			add(key, fen.Yuan())
		}
	}
	add("缴费项目", v.Title)
	if v.Payee != "" {
		payee, err := care.ReadOrNone(r, care.OrganisationKind, v.Payee)
		if err != nil {
			return out, err
		}
		add("收费单位", payee.Name)
	}
	if v.About.Kind != billing.KindBill {
		add("就诊时间", screen.Stamp(v.At))
	} else {
		add(chargedLabel, screen.Stamp(v.At))
		byType := map[billing.LineType]care.Fen{}
		for _, item := range v.Items {
			byType[item.Type] += item.Fen
		}
		amount(visitFeeLabel, byType[billing.LineVisitFee])
		amount(medicinesLabel, byType[billing.LineMedicine]+byType[billing.LineHerb])
		amount(treatmentsLabel, byType[billing.LineTreatment])
		amount(materialsLabel, byType[billing.LineMaterial])
	}
	amount(totalLabel, v.Total())
	amount("减免（元）", min(v.Waived(), v.Total()))
	if p := v.Settlement; p != nil {
		out.Rows = append(out.Rows, p.Split()...)
		if p.Direct {
			add("医保结算号", p.Reference)
		}
	}
	if v.AwaitsInsurance() {
		add("医保结算", "待医保结算")
	}
	if v.Received+v.WrittenOff == 0 {
		return out, nil
	}
	for _, p := range v.Payments {
		if paidOnline(&p) {
			amount(methodNames[p.Method], v.Held(&p)-v.Surplus[p.Number])
		}
	}
	b := v.ByPayer()
	b.Fund, b.Personal, b.Borne, b.Online, b.Awaiting = 0, 0, 0, 0, 0 // named above
	out.Rows = append(out.Rows, b.Rows()...)
	if v.Paid == 0 { // else the amounts above are net
		toPatient := refundedToPatient(v)
		if toInsurer := v.Refunded - toPatient; toInsurer > 0 {
			amount("已退合计（元）", v.Refunded)
			amount("其中退回医保（元）", toInsurer)
			amount("其中退给本人（元）", toPatient)
		} else {
			amount("已退（元）", toPatient)
		}
	}
	amount("退款中（元）", v.Refunding-b.ToRefund)
	add(numberLabel, care.ShowPaperCode(orderNumber(r, v.ID)))
	return out, nil
}

// refundedToPatient leaves out cancelled settlements, which go back to the insurer.
func refundedToPatient(v *billing.Invoice) (sum care.Fen) {
	for _, r := range v.Refunds {
		done := r.State == billing.RefundDone || r.State == billing.RefundManual
		own := !paidByInsurer(r.Method) && r.Method != billing.PayWriteOff
		if done && own {
			sum += r.Fen
		}
	}
	return sum
}

package payment

import (
	"cmp"
	"encoding/base64"
	"fmt"
	"html/template"
	"net/url"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/codec/qr"
)

// Checkout leads the payer to a provider: by a link on their phone, by a QR code elsewhere.
type Checkout struct {
	Link template.URL // empty if a browser cannot open it
	QR   template.URL
}

func checkout(address string) (*Checkout, error) {
	if address == "" {
		return nil, nil
	}
	picture, err := qr.PNG(address, 7)
	out := &Checkout{QR: template.URL("data:image/png;base64," + base64.StdEncoding.EncodeToString(picture))}
	if u, err := url.Parse(address); err == nil && slices.Contains([]string{"https", "http", "alipays"}, u.Scheme) {
		out.Link = template.URL(address)
	}
	return out, err
}

// Attempt is the payment in progress.
type Attempt struct {
	billing.Payment
	Name     string
	OwnShare care.Fen // what the insurer's estimate leaves to the patient
	Checkout *Checkout
}

// CashEntry is an entry that the viewer can void.
type CashEntry struct {
	Payment care.ID
	Fen     care.Fen
	Void    bool
	Method  string // zh-CN
}

// OrderPage is an order: the price, the ways to pay, and afterwards the receipt.
type OrderPage struct {
	ID         care.ID
	Href       string
	Status     screen.Notice
	WhyLowered string // for a resident; see billing.Charge
	Summary    screen.Summary
	Entries    screen.Table
	Due        care.Fen // zero unless it can be paid now
	Attempt    *Attempt
	Insurance  Insurance
	Cashier    bool
	Tender     *billing.TenderForm
	CashBack   []CashEntry
	Refundable care.Fen // for finance staff
	RefundNote string   // zh-CN: what the refund leaves as it is
	Buttons    []screen.Button
	Back       *screen.Button // to the consultation or prescription that was paid for
	Printed    *screen.Notice // the latest receipt at the station's printer

	Next   *parts.Pending  // the errand's ending, once it is paid
	Onward []screen.Button // below Next
	Paid   care.Fen        // set if a resident's receipt is folded

	awaitsDoctor bool              // it is for a resident's open consultation
	remainder    billing.PayMethod // proposed for what insurance has left
	methods      []screen.Tile
	page         int
	debts        *debtsForm
}

// Methods is one page of the ways to pay.
func (p OrderPage) Methods(size int) screen.Tiles {
	out := screen.Tiles{Label: "支付方式"}
	out.Items, out.Pager = screen.Window(p.methods, size, p.page, func(n int) string {
		return fmt.Sprintf("%s?page=%d", p.Href, n)
	})
	return out
}

// Frame keeps the kiosk signed in while the payer is busy with their phone.
func (p OrderPage) Frame(c *screen.Chrome) {
	if p.Attempt != nil || p.Insurance.underWay {
		c.Rest = phoneTime
	}
}

// onlineCase is paid for from afar: there is no counter at which to show the receipt.
const onlineCase protocol.Kind = "consult-case"

// prescriptionKind is collected with the code on its own page.
const prescriptionKind protocol.Kind = "prescription"

const phoneTime = 2 * time.Minute

// CodeField takes the bank's one-time code.
func (OrderPage) CodeField() screen.Field {
	return screen.Field{
		Name: "code", Label: "银行验证码", Hint: "请输入银行短信里的 6 位数字",
		Width: 8, MaxLength: 6, Numpad: true, Autocomplete: "one-time-code",
	}
}

// RefundFields are those of payment.refund.
func (OrderPage) RefundFields() []screen.Field {
	return []screen.Field{
		{Name: "amount", Label: "退款金额（元）", Type: "number", Width: 10},
		{Name: "reason", Label: "退款原因", MaxLength: maxNote},
	}
}

type orderInput struct {
	Order care.ID `json:"order,omitempty"`
	Page  int     `json:"page,omitzero"` // of the methods; shows them in place of the attempt in progress

	// The record that is charged for, in place of Order.
	Kind protocol.Kind `json:"kind,omitempty"`
	ID   care.ID       `json:"id,omitempty"`
}

func (b Books) orderPage(l *care.Look, in orderInput) (OrderPage, error) {
	v, err := b.invoiceFor(l, l.Actor, cmp.Or(in.Order, care.OrderID(protocol.Ref{Kind: in.Kind, ID: in.ID})))
	if err != nil {
		return OrderPage{}, err
	}
	l.Saw(v.Person, 1)
	p := OrderPage{ID: v.ID, Href: billing.OrderPath(v.ID), Status: status(v, l.Actor.Role), Entries: entries(v, l.Actor.Role), page: in.Page}
	if p.Summary, err = receipt(l, v); err != nil {
		return p, err
	}
	if err := p.addPrinting(l, v); err != nil {
		return p, err
	}
	if l.Actor.Role != care.Resident {
		err = p.addStaff(l, v)
	} else {
		err = b.addErrand(l, &p, v)
	}
	if err != nil {
		return p, err
	}
	if p.Insurance.Remarks, err = claimRemarks(l, v); err != nil {
		return p, err
	}
	if err := p.addCover(l, v); err != nil {
		return p, err
	}
	if err := p.addInsurance(l, v); err != nil || p.Insurance.underWay {
		return p, err
	}
	open, err := care.ItemOpen(l, billing.PaymentItem)
	if err != nil {
		return p, err
	}
	switchedOff := !open && v.Paid == 0 && !v.Sold
	if switchedOff || !v.Payable() && !reclaimable(v) {
		return p, nil
	}
	if p.Due = v.Due; p.Cashier && p.Due > 0 {
		p.Tender = v.TenderForm(l.Site(), p.Href)
	}
	if p.Tender != nil {
		p.Tender.Open = p.Insurance.atTerminal
	}
	if attempt := current(v, l.Now()); attempt != nil && in.Page == 0 {
		p.Attempt, err = attemptOf(l, attempt)
	} else {
		p.methods, err = p.methodTiles(l, v)
	}
	return p, err
}

func hidden(pairs ...string) (out []screen.Hidden) {
	for pair := range slices.Chunk(pairs, 2) {
		out = append(out, screen.Hidden{Name: pair[0], Value: pair[1]})
	}
	return out
}

func status(v *billing.Invoice, viewer care.Role) screen.Notice {
	mark := orderMark(v)
	out := screen.Notice{Kind: mark.Kind, Title: mark.Text}
	cashBack := func(p billing.Payment) bool { return p.Method.AtCounter() && v.Surplus[p.Number] > 0 }
	switch n := len(v.Payments); {
	case reclaimable(v):
		out.Text = cmp.Or(causeTexts[v.Payments[n-1].Cause], reclaimAdvice)
	case slices.ContainsFunc(v.Payments, cashBack):
		out.Text = "这笔钱要到交钱的地方退"
	case v.Payable() && n > 0:
		out.Text = causeTexts[v.Payments[n-1].Cause]
	case v.Due > 0 && v.WhyClosed != "":
		out.Text = v.WhyClosed
	case viewer != care.Resident: // the remaining texts address the payer
	case v.Refunding > 0:
		out.Text = "该退的钱会原路退回，退好了这里会显示。"
	case v.Payable() && v.About.Kind == onlineCase:
		out.Kind, out.Title, out.Text = screen.Info, "申请已存好", "缴了诊查费，医生就能接诊"
	}
	return out
}

// entries lists the money that moved. Finance staff also see the numbers that providers know.
func entries(v *billing.Invoice, role care.Role) screen.Table {
	t := table("收退款明细", "", "时间", "支付方式", "金额（元）", "状态")
	add := func(number care.ID, at time.Time, m billing.PayMethod, fen care.Fen, mark *screen.Mark) {
		cells := addRow(&t, screen.Stamp(at), methodNames[m], yuan(fen))
		if cells[3].Mark = mark; role == care.Finance {
			cells[1].Note = string(number)
		}
	}
	for _, p := range v.Payments {
		if p.Method == billing.PayWriteOff {
			add(p.Number, p.Settled, p.Method, p.Fen, &screen.Mark{Kind: screen.Info, Text: "未收款"})
		} else if p.State == billing.PaymentPaid {
			add(p.Number, p.Settled, p.Method, p.Received(), &screen.Mark{Kind: screen.Good, Text: "已收款"})
		}
	}
	for _, r := range v.Refunds {
		reversal := r.Method == billing.PayWriteOff || r.Method == billing.PayInsurance
		if reversal && r.State == billing.RefundDone {
			add(r.Number, r.At, r.Method, -r.Fen, &screen.Mark{Kind: screen.Info, Text: "已撤销"})
		} else if r.State != billing.RefundReplaced {
			add(r.Number, r.At, r.Method, -r.Fen, refundMark(r.State))
		}
	}
	return t
}

func (p *OrderPage) addStaff(l *care.Look, v *billing.Invoice) error {
	p.Cashier = true
	person, err := care.ReadOrNone(l, care.ResidentKind, v.Person)
	if err != nil {
		return err
	}
	if name := cmp.Or(person.Name, v.PatientName); name != "" {
		p.Summary.Rows = slices.Insert(p.Summary.Rows, 0, screen.SummaryRow{Key: "居民", Value: name})
	}
	if v.Order.Reason != "" {
		p.Summary.Rows = append(p.Summary.Rows, screen.SummaryRow{Key: "退款原因", Value: v.Order.Reason})
	}
	if v.SurplusAt(l.Site()) > 0 {
		p.Tender = v.TenderForm(l.Site(), p.Href)
	}
	if err := p.addDebts(l, v); err != nil {
		return err
	}
	p.addLinks(l, v)
	for _, paid := range v.Payments {
		if paid.Method == billing.PayWriteOff && v.Held(&paid) > 0 {
			p.Summary.Rows = append(p.Summary.Rows, screen.SummaryRow{Key: "核销原因", Value: paid.Detail, Recorded: true})
		}
		fen, err := voidable(l, l.Actor, v, &paid)
		if err != nil {
			return err
		}
		if fen > 0 && v.Surplus[paid.Number] == 0 {
			p.CashBack = append(p.CashBack, CashEntry{Payment: paid.Number, Fen: fen, Void: true, Method: methodNames[paid.Method]})
		}
	}
	return nil
}

// addLinks leads finance staff to a refund, and a village doctor back to their work.
func (p *OrderPage) addLinks(l *care.Look, v *billing.Invoice) {
	switch officer := l.Actor.Role == care.Finance && l.Site() == protocol.County; {
	case officer && refundedByLine(v):
		for _, sale := range v.Sales {
			p.Buttons = append(p.Buttons, screen.Button{Label: "按项目退费", Icon: "undo-2", Href: salePath(sale)})
		}
	case officer:
		p.Refundable = v.Paid
		if underWay := !v.Closed && !v.Delivered; v.About.Kind == onlineCase && underWay {
			p.RefundNote = "医生接诊前全额退款的，问诊随之取消。部分退款或接诊后退款，问诊照常进行。"
		}
	case l.Actor.Role == care.Doctor && v.About.Kind == billing.KindBill && v.SoldAt == l.Site():
		p.Buttons = append(p.Buttons,
			screen.Button{Label: "返回就诊", Icon: "file-text", Href: "/visit/note/" + string(v.Visit)},
			screen.Button{Label: "下一位", Href: "/"})
	case (l.Actor.Role == care.Doctor || l.Actor.Role == care.Cashier) && v.SoldAt == l.Site(): // the station may have neither visit nor chart
		for _, sale := range v.Sales {
			p.Buttons = append(p.Buttons, screen.Button{Label: "退药退费", Icon: "undo-2", Href: salePath(sale)})
		}
	}
}

func attemptOf(r protocol.Reader, p *billing.Payment) (*Attempt, error) {
	out := &Attempt{Payment: *p, Name: methodNames[p.Method], OwnShare: p.OwnShare()}
	given, err := care.Exists(r, billing.PayInstructionKind.Ref(p.Number))
	if err != nil {
		return nil, err
	}
	if given {
		out.State = billing.PaymentPending
	}
	out.Checkout, err = checkout(p.URL)
	return out, err
}

var methodIcons = map[billing.PayMethod]string{
	billing.PayWeChat: "message-circle", billing.PayAlipay: "scan-line", billing.PayUnionPay: "credit-card", billing.PayECNY: "wallet",
}

func (p *OrderPage) methodTiles(l *care.Look, v *billing.Invoice) (out []screen.Tile, err error) {
	settings, err := care.ReadOrNone(l, SettingsKind, SettingsRef.ID)
	if err != nil {
		return nil, err
	}
	add := func(m billing.PayMethod, mandate care.ID, label, icon, note string) {
		if slices.Contains(settings.Methods, m) && amountFor(v, m) > 0 {
			out = append(out, screen.Tile{Label: label, Icon: icon, Note: note, Action: "/do/payment.start", Fields: hidden(
				"order", string(v.ID), "shown", fmt.Sprint(int64(v.Due)), "method", string(m), "mandate", string(mandate),
				"next", billing.OrderPath(v.ID),
			)})
		}
	}
	if out, err = p.insuranceTiles(l, v, &settings); err != nil {
		return nil, err
	}
	for _, method := range []billing.PayMethod{billing.PayCredit, billing.PayUnionPay} {
		mandates, err := mandatesOf(l, v.Person, method)
		if err != nil {
			return nil, err
		}
		for _, m := range mandates {
			switch {
			case m.State != MandateActive || mayDebit(l, l.Actor) != nil:
			case method == billing.PayCredit:
				add(method, m.Number, methodNames[method], "hand-heart", "先看病，后付费")
			default:
				add(method, m.Number, "已绑定的银行卡", "credit-card", "**** "+m.Tail)
			}
		}
	}
	for _, m := range []billing.PayMethod{billing.PayWeChat, billing.PayAlipay, billing.PayUnionPay, billing.PayECNY} {
		add(m, "", methodNames[m], methodIcons[m], "")
	}
	return out, nil
}

package hospital

import (
	"cmp"
	"slices"
	"strconv"
	"time"

	"xiangyi/cloud/connect"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/records/servicerequest"
	"xiangyi/protocol/care/service/operations/delivery"
	orders "xiangyi/protocol/care/service/visits/order"
	"xiangyi/protocol/codec/hl7"
	"xiangyi/protocol/seal"
)

// Invoices says what an order is for and who is paid. payment.Books implements it.
type Invoices interface {
	Invoice(r protocol.Reader, order care.ID, also ...care.ID) (*billing.Invoice, error)
}

// posting is money that has moved: a payment, or a refund of the payment named by reverses.
type posting struct {
	number, reverses care.ID
	method           billing.PayMethod
	amount           care.Fen
	at               time.Time
}

func (h *Hospital) charge(r protocol.Reader, it connect.Item) (connect.Letter, error) {
	p, err := firstRevision(r, it, func(p *billing.Payment) bool { return p.Received() > 0 })
	if err != nil || p == nil {
		return nil, err
	}
	invoice, err := h.Invoices.Invoice(r, p.Order)
	switch {
	case err != nil:
		return nil, err
	case h.Organisation == "":
		return nil, noOrganisation()
	case invoice.Payee == "":
		return nil, protocol.Refuse("no-payee", "还不知道这笔费用的收款机构，请稍后再送一次")
	case invoice.Payee != h.Organisation && !it.Sent:
		return nil, nil
	}
	return h.dft(r, it, invoice, posting{p.Number, "", p.Method, p.Received(), cmp.Or(p.Settled, p.At)})
}

// refund follows its payment: the hospital is never credited with money that it did not post.
func (h *Hospital) refund(r protocol.Reader, it connect.Item) (connect.Letter, error) {
	v, err := firstRevision(r, it, func(v *billing.Refund) bool { return v.State == billing.RefundDone || v.State == billing.RefundManual })
	if err != nil || v == nil {
		return nil, err
	}
	sent, err := deliveriesTo(r, care.Hospital, billing.PaymentKind.Ref(v.Payment))
	if err != nil || !slices.ContainsFunc(sent, func(d care.Delivery) bool { return d.State != delivery.Overtaken }) {
		return nil, err
	}
	if !slices.ContainsFunc(sent, acknowledged) {
		return nil, protocol.Refuse("payment-undelivered", "医院还没有确认原来的缴费，请先送缴费，再送退款")
	}
	invoice, err := h.Invoices.Invoice(r, v.Order)
	if err != nil {
		return nil, err
	}
	return h.dft(r, it, invoice, posting{v.Number, v.Payment, v.Method, v.Fen, cmp.Or(v.Settled, v.At)})
}

// dft writes two lines that balance: a charge and its payment, or a credit and a negative payment. It names no item,
// because billing staff may not see medicines or tests.
func (h *Hospital) dft(r protocol.Reader, it connect.Item, invoice *billing.Invoice, p posting) (connect.Letter, error) {
	if invoice.About.Kind == orders.KindApplication { // several tests are posted under the first, which names their group
		invoice.About = servicerequest.RequestKind.Ref(invoice.About.ID)
	}
	patient, patientErr := readPID(r, invoice.Person)
	filler, err := fillerNumber(r, invoice.About)
	if err := cmp.Or(patientErr, err); err != nil {
		return nil, err
	}
	placer := string(invoice.About.ID)
	if invoice.About.Kind == servicerequest.KindRequest {
		order, _, err := care.Read(r, servicerequest.RequestKind, invoice.About.ID)
		if err != nil {
			return nil, err
		}
		placer = order.Number
	}
	m := h.header("DFT", "P03", "DFT_P03", it.Rev)
	m.Add(h.evn("P03"), patient,
		segmentOf("PV1", map[int]hl7.Field{1: hl7.Text("1"), 2: hl7.Text("O"), 19: hl7.Text(placer)}))
	line := func(kind string, what hl7.Field, amount string) {
		const maxTransactionID = 12
		m.Add(segmentOf("FT1", map[int]hl7.Field{
			1:  hl7.Text(strconv.Itoa(len(m.All("FT1")) + 1)),
			2:  hl7.Text(care.PaperCode(seal.Sum([]byte(p.number), []byte(kind)))[:maxTransactionID]),
			4:  hl7.Text(localTime(p.at)),
			6:  hl7.Text(kind),
			7:  what,
			8:  hl7.Text(string(p.number)),
			9:  hl7.Text(string(p.reverses)),
			10: hl7.Text("1"),
			11: hl7.Text(amount),
			23: hl7.Text(filler),
		}))
	}
	kind, sign := "CG", ""
	if p.reverses != "" {
		kind, sign = "CD", "-"
	}
	line(kind, hl7.Parts(string(invoice.About.Kind), invoice.Title, "L"), p.amount.Yuan())
	line("PY", hl7.Parts(string(p.method), "", "L"), sign+p.amount.Yuan())
	return &notification{h: h, messages: []*hl7.Message{m}}, nil
}

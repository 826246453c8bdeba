package visit_test

import (
	"net/url"
	"strconv"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/visits/payment"
)

func (c staffedClinic) returns(who care.Actor, sale care.ID, fields string) error {
	form, _ := url.ParseQuery("why=不用了&sale=" + string(sale) + "&" + fields)
	action, _ := c.station.Engine.Action("prescription.return-sale")
	input, err := action.FromForm(form)
	if err != nil {
		return err
	}
	_, err = c.station.Engine.Do(c.t.Context(), care.Request{Actor: who, Name: action.Name, Input: input})
	return err
}

func previewPath(sale care.ID, fields string) string {
	return "/prescription/sale/" + string(sale) + "?form=" + url.QueryEscape(fields)
}

func TestRefundGoesThroughTheTillThatTookTheMoney(t *testing.T) {
	for _, role := range care.Roles(care.Pharmacist, care.Doctor) {
		for tender, paid := range map[string]billing.Balance{"cash": {Cash: 2040}, "qr": {QR: 2040}} {
			t.Run(string(role)+" "+tender, func(t *testing.T) {
				c := newStaffedClinic(t)
				who := map[care.Role]care.Actor{care.Pharmacist: c.dispenser, care.Doctor: doctor}[role]
				note := c.reviewed(twoPacks)
				c.charge(note, "paid="+tender)
				c.handOut(note, "")
				s := c.wantAccount(note, paid)
				c.sees(who, previewPath(s.ID, "packs=1"), "应退居民 5.20 元", "请居民找原收款人（丁收费）退款", "!改退现金")
				c.must(c.returns(who, s.ID, "packs=1"))
				c.wantAccount(note, paid.Plus(billing.Balance{ToRefund: 520}))
				c.sees(who, "/prescription/sale/"+string(s.ID), "待退 5.20 元", "请居民找原收款人（丁收费）退款")
				c.sees(c.cashier, "/", "待退费")
				c.sees(c.cashier, "/prescription/charge/"+string(note), "请退 5.20 元", "!原收款人", "!不用退现金")
				c.station.Do(c.cashier, "payment.tender", map[string]any{"order": s.Order, "shown": 520, "refund": true, "paid": tender})
				if till := c.till(who); till.Entries > 0 || till.Out > 0 {
					t.Errorf("who took the goods has the till %+v", till)
				}
				if till := c.till(c.cashier); till.Takings.Revenue() != 1520 || till.Posted != (billing.Balance{}) {
					t.Errorf("the cashier's till is %+v", till)
				}
			})
		}
	}
}

func TestWhoTookTheMoneyRefundsItWithTheReturn(t *testing.T) {
	c := newStaffedClinic(t)
	note := c.reviewed(twoPacks)
	c.post(c.dispenser, "paid=cash&note="+string(note), "")
	s := c.wantAccount(note, billing.Balance{Cash: 2040})
	c.sees(c.dispenser, previewPath(s.ID, "packs=1"), "应退居民 5.20 元", "退现金 5.20 元", "!原收款人")
	c.must(c.returns(c.dispenser, s.ID, "packs=1"))
	c.wantAccount(note, billing.Balance{Cash: 1520})
}

func TestOnePressReturnsEverything(t *testing.T) {
	for name, tt := range map[string]struct {
		sell   func(c staffedClinic) care.ID
		button string
		kept   care.Fen
	}{
		"tablets":   {func(c staffedClinic) care.ID { return c.paidInCash(c.reviewed(twoPacks), "") }, "全部退回，共 20.40 元", 0},
		"a formula": {func(c staffedClinic) care.ID { return c.paidInCash(c.reviewed(formula), "") }, "全部退回，共 34.00 元", 0},
		"the rest after a return": {func(c staffedClinic) care.ID {
			note := c.paidInCash(c.reviewed(twoPacks), "")
			c.must(c.returns(doctor, c.wantAccount(note, billing.Balance{Cash: 2040}).ID, "packs=1"))
			return note
		}, "全部退回，共 15.20 元", 0},
		"an infusion of which one dose was given": {func(c staffedClinic) care.ID {
			note, id := c.approvedBag("", chart.SkinNegative)
			c.charge(note, "paid=account")
			c.handOut(note, "")
			c.station.Do(doctor, "payment.cash", map[string]any{"order": care.OrderID(billing.BillKind.Ref(note)), "shown": 3880})
			c.station.Do(doctor, "prescription.administer", map[string]any{"prescription": id, "medicine": "saline", "number": 1, "outcome": "given"})
			return note
		}, "未用的药全部退回，共 13.40 元", 2540},
	} {
		t.Run(name, func(t *testing.T) {
			c := newStaffedClinic(t)
			note := tt.sell(c)
			var sales []billing.NetSale
			c.station.Look(func(r protocol.Reader) (err error) {
				sales, err = billing.SalesOf(r, note)
				return err
			})
			page := "/prescription/sale/" + string(sales[0].ID)
			c.sees(doctor, page, tt.button)
			c.must(c.returns(doctor, sales[0].ID, "all=true&seen="+strconv.Itoa(len(sales[0].Returns))))
			c.wantAccount(note, billing.Balance{Cash: tt.kept})
			c.sees(doctor, page, "!全部退回")
		})
	}
}

func (c staffedClinic) paidInCash(note care.ID, fields string) care.ID {
	c.payCash(note, fields)
	return note
}

func TestInsuredReturnPreviewsThePatientsAmount(t *testing.T) {
	c := newStaffedClinic(t)
	insured := care.Person{Name: "王样例", Sex: "2", Birth: "1955-03-07", Home: "v01"}
	insured.Document.Number = "990101195803020024"
	c.station.Seed(care.ResidentKind.Ref("p1"), "p1", &insured)
	c.insure()
	note := c.reviewed("code=I10" + twoPacks)
	c.charge(note, "insure=ask")
	c.insurerEstimates(note)
	c.charge(note, "paid=cash")
	c.handOut(note, "")
	s := c.wantAccount(note, billing.Balance{Cash: 840, Awaiting: 1200})
	c.insurerSettles(s.Order)
	c.wantAccount(note, billing.Balance{Cash: 840, Fund: 1200})
	c.sees(c.dispenser, previewPath(s.ID, "packs=1"), "医保答复后最多退给居民 5.20 元", "!→ 0.00")
	c.sees(c.dispenser, previewPath(s.ID, "packs=2&packs=1"), "应退居民 8.40 元", "原收款人（丁收费）")
}

// insurerSettles answers the county's claim of an order: the fund pays 12.00.
func (c staffedClinic) insurerSettles(order care.ID) {
	c.t.Helper()
	c.Chores()
	var v *billing.Invoice
	c.County().Look(func(r protocol.Reader) (err error) {
		v, err = billing.InvoiceOf(r, c.services, order)
		return err
	})
	for _, p := range v.Payments {
		if p.Method == billing.PayInsurance && p.State != billing.PaymentClosed {
			result := payment.Result{Number: p.Number, Method: p.Method, State: billing.PaymentPaid, Fen: p.Fen, Fund: 1200}
			c.County().Do(care.Machine("payment"), payment.ActResult, result)
		}
	}
}

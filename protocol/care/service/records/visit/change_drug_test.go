package visit_test

import (
	"fmt"
	"html"
	"net/url"
	"regexp"
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/records/visit"
	"xiangyi/protocol/care/service/visits/payment"
)

var (
	ambroxol    = line(1, "盐酸氨溴索片", 30, 3)
	cancelForm  = regexp.MustCompile(`(?s)action="/do/prescription.cancel".*?</form>`)
	hiddenField = regexp.MustCompile(`name="(\w+)" value="(.*?)"`)
)

func (c staffedClinic) testsPositive(id care.ID) {
	reading := prescription.SkinReading{Prescription: id, Medicine: "penicillin", Result: chart.SkinPositive}
	c.station.Do(c.nurse, "prescription.skin-test", reading)
	c.Settle()
}

// pressChangeDrug gives the order form that the button leads to.
func (c staffedClinic) pressChangeDrug(note care.ID) *prescription.OrderForm {
	c.t.Helper()
	form := cancelForm.FindString(c.get(care.Desk, doctor, "/visit/note/"+string(note)))
	shows(c.t, form, "更换药品")
	fields := url.Values{}
	for _, m := range hiddenField.FindAllStringSubmatch(form, -1) {
		fields.Set(m[1], html.UnescapeString(m[2]))
	}
	next, err := url.Parse(fields.Get("next"))
	c.must(err)
	c.station.Do(doctor, "prescription.cancel", map[string]any{"prescription": fields.Get("prescription"), "why": fields.Get("why")})
	c.Settle()
	in := map[string]any{"note": note, "open": true, "copy": next.Query().Get("copy")}
	return orderForm(caretest.Show[visit.Page](c.station, doctor, "visit.review", in))
}

func TestChangingTheDrugSettlesOnlyTheDifference(t *testing.T) {
	for name, tt := range map[string]struct {
		days       int // of amlodipine, at 5.20 for 14
		says       []string
		difference care.Fen
		row        []string // on the cashier's home
	}{
		"cheaper": {14, []string{"合计 0.00 元", "抵扣后应退 21.60 元"}, -2160, []string{"待退费", "21.60", "!待收费"}},
		"dearer":  {84, []string{"合计 4.40 元", "!抵扣后应退"}, 440, []string{"待收费", "4.40", "!待退费"}},
	} {
		t.Run(name, func(t *testing.T) {
			c := newStaffedClinic(t)
			note, id := c.approvedBag(ambroxol, chart.SkinNegative)
			c.charge(note, "paid=cash")
			paid := c.till(c.cashier).In
			c.testsPositive(id) // a late reaction, which is no second test

			form := c.pressChangeDrug(note)
			shows(t, form.Lines[0][0].Value, "氨溴索")
			shows(t, form.Bags[0].Lines[0][0].Value+form.Bags[0].Lines[1][0].Value, "!氯化钠", "!青霉素")
			c.amend(note, "rx.where=here&rx.asked=true&rx.valid=1&rx.why=病情需要"+ambroxol+line(2, "苯磺酸氨氯地平片", 5, tt.days))
			c.signVisit(note)
			c.sees(doctor, "/visit/note/"+string(note), "!更换药品")
			c.dispenserApproves(note)

			c.sees(c.cashier, "/", append(tt.row, "!现金要退还", "!26.80")...)
			page := "/prescription/charge/" + string(note)
			c.sees(c.cashier, page, append(tt.says, "!待退", "!请退费")...)
			c.charge(note, "paid=cash")
			c.handOut(note, "")
			c.wantAccount(note, billing.Balance{Cash: paid + max(tt.difference, 0), ToRefund: max(-tt.difference, 0)})
			c.sees(c.dispenser, "/", "!待发药")
			till := caretest.Show[payment.TillPage](c.station, c.cashier, "payment.till", nil)
			shows(t, fmt.Sprint(till.Summary.Rows), "退款笔数 0")
		})
	}
}

// dispenserApproves reviews a visit's latest prescription.
func (c staffedClinic) dispenserApproves(note care.ID) {
	c.t.Helper()
	id := orderForm(c.visitPage(note)).Saved[0].ID
	c.approveFirst(func(f care.Found[chart.Prescription]) bool { return f.Ref.ID == id })
}

func TestPositiveTestOffersTheChangeToThePrescriberAlone(t *testing.T) {
	c := newStaffedClinic(t)
	note, id := c.approvedBag("", chart.SkinDoubtful)
	c.sees(doctor, "/visit/note/"+string(note), "!更换药品")
	c.testsPositive(id) // which cancels it, since nothing else is on it
	for _, path := range []string{"/visit/note/" + string(note), "/prescription/treatment/" + string(id)} {
		shows(t, c.get(care.Desk, doctor, path), "更换药品", "copy="+string(id))
	}
	c.sees(c.nurse, "/prescription/treatment/"+string(id), "!更换药品")
}

func TestCashierIsToldWhatAPrepaymentGivesBack(t *testing.T) {
	for name, tt := range map[string]struct{ tablets, says string }{
		"the tablets go out": {ambroxol, "多缴的药费 23.60 元，发药后按原支付方式退回"},
		"nothing is left":    {"", "23.60 元原路退回，不用退现金"},
	} {
		t.Run(name, func(t *testing.T) {
			c := newSelfPayer(t, "")
			c.nurse, c.cashier = caretest.Staff("n01", care.Nurse), caretest.Staff("k01", care.Cashier)
			c.station.Do(doctor, "prescription.cancel", map[string]any{"prescription": c.rx, "why": "改输液"})
			c.note = c.reviewed(noAllergy + penicillinBag + tt.tablets)
			c.rx = c.latest()
			c.station.Do(c.who, prescription.Choose, map[string]any{"prescription": c.rx, "place": "v01"})
			c.Settle()
			read := "/prescription/read/" + string(c.rx)
			shows(t, c.get(care.Kiosk, c.who, read), "!收费处")
			c.hire(c.nurse, "丙护士", "255")
			c.hire(c.cashier, "丁收费", "")
			c.pay(c.station, care.OrderID(chart.PrescriptionKind.Ref(c.rx)), billing.PayWeChat, c.page(c.station).Due)
			for _, channel := range []care.Channel{care.Kiosk, care.Phone} {
				shows(t, c.get(channel, c.who, read), "请到收费处交", "!看病的村医")
			}
			c.testsPositive(c.rx)
			c.sees(c.cashier, "/prescription/charge/"+string(c.note), "合计 12.00 元", tt.says, "!青霉素", "!阳性")
		})
	}
}

func TestCashierRefundsCashPrepaidForACancelledPrescription(t *testing.T) {
	c := newStaffedClinic(t)
	note, id := c.approvedBag("", chart.SkinDoubtful)
	order := care.OrderID(chart.PrescriptionKind.Ref(id))
	c.station.Do(c.cashier, "payment.cash", map[string]any{"order": order, "shown": 2360})
	c.testsPositive(id)
	c.sees(c.cashier, "/", "待退费")
	c.sees(c.cashier, "/prescription/charge/"+string(note), "请退 23.60 元", "!不用退现金")
	c.station.Do(c.cashier, "payment.tender", map[string]any{"order": order, "shown": 2360, "refund": true, "paid": "cash"})
	c.sees(c.cashier, "/", "!待退费")
}

package visit_test

import (
	"encoding/json"
	"fmt"
	"net/url"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/visits/payment"
)

// staffedClinic has a nurse, a cashier and a pharmacist beside its doctor.
type staffedClinic struct {
	*clinic
	nurse, cashier, dispenser care.Actor
}

// twoPacks cost 10.40, and 20.40 with the visit fee.
var twoPacks = line(1, "苯磺酸氨氯地平片", 5, 28)

func newStaffedClinic(t *testing.T) staffedClinic {
	c := staffedClinic{
		orderClinic(t), caretest.Staff("n01", care.Nurse), caretest.Staff("k01", care.Cashier), caretest.Staff("y09", care.Pharmacist),
	}
	c.County().Seed(care.ItemRef(billing.PaymentItem), "", &care.Item{State: care.ItemOnline})
	c.County().Seed(care.UseKind.Ref(payment.Insurer), "", &care.Use{Terms: []care.Term{{Since: c.Now(), Until: "2199-01-01"}}})
	c.hire(c.nurse, "丙护士", "255")
	c.hire(c.cashier, "丁收费", "")
	c.hire(c.dispenser, "戊药师", "244")
	return c
}

func (c staffedClinic) hire(who care.Actor, name, title string) {
	c.County().Seed(care.StaffKind.Ref(who.ID), "", &care.StaffMember{Name: name, Title: title, Organisation: "v01", Roles: []care.Role{who.Role}})
	c.Settle()
}

func (c staffedClinic) sees(who care.Actor, path string, phrases ...string) {
	c.t.Helper()
	_, page, _ := strings.Cut(c.get(care.Desk, who, path), "<main")
	shows(c.t, strings.Join(strings.Fields(markup.ReplaceAllString(page, " ")), " "), phrases...)
}

func (c staffedClinic) post(who care.Actor, fields string, want protocol.Code) {
	c.t.Helper()
	form, _ := url.ParseQuery(fields)
	action, _ := c.station.Engine.Action("prescription.checkout")
	input, err := action.FromForm(form)
	c.must(err)
	_, err = c.station.Engine.Do(c.t.Context(), care.Request{Actor: who, Name: action.Name, Input: input})
	if no, refused := protocol.AsRefusal(err); refused && no.Code == want {
		return
	}
	if err != nil || want != "" {
		c.t.Fatalf("%s: %v, want %q", fields, err, want)
	}
}

// chargeForm has the fields of somebody's page of a visit's charge.
func (c staffedClinic) chargeForm(who care.Actor, note care.ID) string {
	c.t.Helper()
	p := caretest.Show[prescription.CounterPage](c.station, who, "prescription.charge", map[string]any{"note": note}).Checkout
	form := formOf(p.Hidden)
	for _, l := range p.Extras {
		form.Add("extra", l.Code)
		form.Add("count", fmt.Sprint(l.Quantity))
	}
	if p.Estimate != nil {
		form.Set("estimate", string(p.Estimate.ID))
	}
	return form.Encode()
}

func (c staffedClinic) charge(note care.ID, tender string) {
	c.t.Helper()
	c.post(c.cashier, c.chargeForm(c.cashier, note)+"&"+tender, "")
}

func (c staffedClinic) handOut(note care.ID, fields string) {
	c.t.Helper()
	c.post(c.dispenser, "paid=prepaid&note="+string(note)+fields, "")
}

// wantAccount compares the visit's balance at both sites, and gives its latest sale.
func (c staffedClinic) wantAccount(note care.ID, want billing.Balance) (last billing.NetSale) {
	c.t.Helper()
	c.Settle()
	want.Charged = want.Sum()
	for _, site := range []*caretest.Site{c.station, c.County()} {
		var a *billing.VisitAccount
		site.Look(func(r protocol.Reader) (err error) {
			a, err = billing.ReadAccount(r, c.services, note)
			return err
		})
		if last = a.Sales[len(a.Sales)-1]; a.ByPayer() != want {
			c.t.Errorf("the account is %+v, want %+v", a.ByPayer(), want)
		}
	}
	return last
}

func (c staffedClinic) till(who care.Actor) (till billing.Till) {
	c.station.Look(func(r protocol.Reader) (err error) {
		till, err = care.ReadOrNone(r, billing.TillKind, billing.TillRef("v01", who.ID).ID)
		return err
	})
	return till
}

func (c staffedClinic) refundUndispensed(sale care.ID) {
	c.station.Do(c.cashier, "prescription.return-sale", prescription.SaleReturn{Sale: sale, Undispensed: true, Why: "不要了"})
}

func TestCashierTakesOnePaymentByEveryTender(t *testing.T) {
	for tender, want := range map[string]billing.Balance{
		"paid=cash":                             {Cash: 2040},
		"paid=qr":                               {QR: 2040},
		"paid=account&amount=5":                 {Cash: 500, Owed: 1540},
		"paid=free":                             {},
		"paid=terminal&settlement=S123&copay=4": {Cash: 400, Terminal: 1640},
		"insure=later":                          {Awaiting: 2040},
	} {
		t.Run(tender, func(t *testing.T) {
			c := newStaffedClinic(t)
			c.insure()
			note := c.reviewed(twoPacks)
			c.charge(note, tender)
			c.wantAccount(note, want)
			c.handOut(note, "")
			if s := c.wantAccount(note, want); s.Advance || len(s.Lines[0].Lots) != 1 || len(s.Returns) > 0 {
				t.Errorf("the sale is %+v", s)
			}
			if c.till(c.cashier).In != want.Cash || c.till(c.dispenser).Entries > 0 {
				t.Error("the money is not in the cashier's till alone")
			}
		})
	}
}

func TestPaidVisitIsNotChargedAgain(t *testing.T) {
	c := newStaffedClinic(t)
	note := c.reviewed(twoPacks)
	open := c.chargeForm(c.cashier, note) + "&paid=cash"
	c.charge(note, "paid=cash")
	c.post(c.cashier, open, "amount-changed")
	c.post(doctor, open, "amount-changed")
	c.post(doctor, "paid=cash&note="+string(note), "already-paid")
	s := c.wantAccount(note, billing.Balance{Cash: 2040})
	c.station.Refused("order-closed", doctor, "payment.cash", map[string]any{"order": "prescription." + s.Prescription, "shown": 1040})
	c.station.Refused("not-dispensed", doctor, "prescription.return-sale", prescription.SaleReturn{Sale: s.ID, Packs: []string{"1"}, Why: "不要了"})
	c.sees(doctor, "/visit/note/"+string(note), "已缴费，发药")
	c.post(doctor, "paid=prepaid&note="+string(note), "")
	c.station.Do(c.dispenser, "prescription.take-back", map[string]any{"handout": s.ID, "why": "拿错了"})
	c.handOut(note, "")
	c.wantAccount(note, billing.Balance{Cash: 2040})
}

func TestShortHandOutLeavesTheRefundToTheCashier(t *testing.T) {
	c := newStaffedClinic(t)
	note, _ := c.approvedBag("", chart.SkinNegative)
	c.charge(note, "paid=cash")
	c.handOut(note, "&packs=1&packs=2&why=缺药")
	s := c.wantAccount(note, billing.Balance{Cash: 3880, ToRefund: 1340}) // one dose, with its fee and giving set
	c.sees(c.cashier, "/", "待退", "王样例")
	c.station.Do(c.cashier, "payment.tender", map[string]any{"order": s.Order, "shown": 1340, "refund": true, "paid": "cash"})
	c.wantAccount(note, billing.Balance{Cash: 2540})
	c.sees(c.cashier, "/", "!待退")
	if till := c.till(c.cashier); till.In-till.Out != 2540 || till.Posted != (billing.Balance{}) || c.till(c.dispenser).Entries > 0 {
		t.Errorf("the cashier's till is %+v", till)
	}
	c.station.Do(c.cashier, "payment.close-till", map[string]any{"counted": "25.40", "entries": c.till(c.cashier).Entries})
}

func TestPaidPrescriptionThatEndsIsRefunded(t *testing.T) {
	for name, end := range map[string]func(staffedClinic, care.ID){
		"stopped": func(c staffedClinic, id care.ID) {
			c.station.Do(doctor, "prescription.cancel", map[string]any{"prescription": id, "why": "换药"})
		},
		"expired": func(c staffedClinic, _ care.ID) { c.Advance(20 * day) },
		"collected elsewhere": func(c staffedClinic, id care.ID) {
			c.County().Seed(care.OrganisationKind.Ref("c1"), "", &care.Organisation{Name: "示范县医院", Type: "county-hospital"})
			c.Settle()
			c.station.Do(doctor, prescription.Choose, prescription.Wanted{Prescription: id, Place: "c1"})
		},
	} {
		t.Run(name, func(t *testing.T) {
			c := newStaffedClinic(t)
			note := c.reviewed(twoPacks)
			c.charge(note, "paid=cash")
			s := c.wantAccount(note, billing.Balance{Cash: 2040})
			end(c, s.Prescription)
			c.sees(c.cashier, "/", "待退费")
			c.sees(c.dispenser, "/", "!待发药")
			c.sees(c.cashier, "/prescription/charge/"+string(note), "未发的药全部退费")
			c.refundUndispensed(s.ID)
			c.wantAccount(note, billing.Balance{Cash: 2040, ToRefund: 1040})
		})
	}
}

func TestLaterDayOfACourseGoesThroughTheCashier(t *testing.T) {
	for _, refunded := range []bool{false, true} {
		c := newStaffedClinic(t)
		note, id := c.approvedBag("", chart.SkinNegative)
		c.charge(note, "paid=cash")
		c.handOut(note, "")
		c.giveFirstDay(id)
		c.sees(c.cashier, "/", "待收费")
		c.charge(note, "paid=qr")
		s := c.wantAccount(note, billing.Balance{Cash: 3880, QR: 2680})
		c.sees(c.nurse, "/", "!待治疗")
		if refunded {
			c.refundUndispensed(s.ID)
			c.post(doctor, "paid=cash&note="+string(note), "remainder-refunded")
			c.wantAccount(note, billing.Balance{Cash: 3880, QR: 2680, ToRefund: 2680})
			continue
		}
		c.handOut(note, "")
		c.sees(c.nurse, "/", "待治疗")
		c.wantAccount(note, billing.Balance{Cash: 3880, QR: 2680})
	}
}

func TestPartOfAPaidFormula(t *testing.T) {
	c := newStaffedClinic(t)
	note := c.reviewed(formula)
	c.charge(note, "paid=cash")
	c.handOut(note, "&doses=3&why=缺药")
	c.wantAccount(note, billing.Balance{Cash: 3400, ToRefund: 960})
}

func TestVisitWithoutMedicineReachesCounterAndNurse(t *testing.T) {
	c := newStaffedClinic(t)
	for _, who := range []care.Actor{c.dispenser, c.cashier} {
		c.Advance(day) // a day has one visit fee
		note := c.review(dressings).Note
		c.sees(who, "/", "待收费")
		c.sees(c.nurse, "/", "待治疗（未缴费）")
		c.post(who, c.chargeForm(who, note)+"&paid=cash", "")
		s := c.wantAccount(note, billing.Balance{Cash: 2600})
		c.sees(who, "/", "!待收费")
		c.sees(c.nurse, "/prescription/orders/"+string(note), "记为已做")
		c.station.Do(c.nurse, "prescription.perform", map[string]any{"note": note, "code": "HY", "number": 1, "outcome": "not-done", "remark": "不做了"})
		c.sees(c.cashier, "/", "待退费")
		c.station.Do(c.cashier, "prescription.return-sale", prescription.SaleReturn{Sale: s.ID, Packs: []string{"", "1"}, Why: "未做"})
		c.wantAccount(note, billing.Balance{Cash: 1800})
		c.sees(c.cashier, "/", "!待退费")
	}
}

// scanCashiersViews opens every view of the role with every ID in every field, and reads its data or its refusal.
func (c staffedClinic) scanCashiersViews(ids []care.ID, markers ...string) {
	c.t.Helper()
	for _, s := range c.services {
		for _, v := range s.Views {
			for i := 0; i < len(ids) && slices.Contains(v.Roles, care.Cashier); i++ {
				form := url.Values{}
				for _, f := range reflect.VisibleFields(v.Input()) {
					if name, _, _ := strings.Cut(f.Tag.Get("json"), ","); f.Type.Kind() == reflect.String && f.Type != reflect.TypeFor[string]() || name == "code" {
						form.Set(name, string(ids[i]))
					}
				}
				input, err := v.FromForm(form)
				c.must(err)
				out, err := c.station.Engine.Show(c.t.Context(), care.Request{Actor: c.cashier, Name: v.Name, Input: input})
				data, unreadable := json.Marshal(out)
				c.must(unreadable)
				for _, marker := range markers {
					if strings.Contains(fmt.Sprint(string(data), err), marker) {
						c.t.Errorf("%s of %s tells the cashier of %s", v.Name, ids[i], marker)
					}
				}
			}
		}
	}
}

func TestCashierSeesNoDiagnosis(t *testing.T) {
	for diagnosis, markers := range map[string][]string{
		"原发性高血压&code=I10":  {"高血压", "I10", "艾滋病", "限发热"},
		"精神分裂症&code=F20.9": {"分裂", "F20.9", "氨氯地平"},
	} {
		c := newStaffedClinic(t)
		insured := care.Person{Name: "王样例", Sex: "2", Birth: "1955-03-07", Home: "v01"}
		insured.Document.Number = "990101195803020024"
		c.station.Seed(care.ResidentKind.Ref("p1"), "p1", &insured)
		c.insure()
		c.openProtected()
		c.station.Do(c.dispenser, "privacy.open-special", map[string]any{"person": "p1", "why": "本次发药"})
		note := c.reviewed("diagnosis=" + diagnosis + twoPacks)
		c.sees(c.cashier, "/", "待收费")
		c.charge(note, "insure=ask")
		c.insurerRemarks(note)
		c.scanCashiersViews([]care.ID{"p1", note}, markers...)
		c.charge(note, "insure=ask") // under the cover that the first answer named
		c.insurerEstimates(note)
		quote := map[string]any{"action": "prescription.checkout", "form": c.chargeForm(c.cashier, note)}
		shows(t, string(caretest.Show[care.File](c.station, c.cashier, "prescription.quote", quote).Data), `"total":"20.40"`)
		c.charge(note, "paid=cash")
		c.handOut(note, "")
		s := c.wantAccount(note, billing.Balance{Cash: 840, Awaiting: 1200})
		c.station.Do(c.cashier, "payment.print", map[string]any{"order": s.Order, "browser": true})
		shows(t, fmt.Sprint(caretest.Show[parts.Slip](c.station, c.cashier, "payment.browser-file", map[string]any{"order": s.Order})), "收款人 丁收费")
		c.sees(c.cashier, "/prescription/sale/"+string(s.ID), "只退费")
		c.sees(c.cashier, "/payment/person/p1", "20.40")
		c.sees(c.cashier, "/payment/debts", "王样例")
		var review medicationrequest.Review
		c.station.Look(func(r protocol.Reader) (err error) {
			review, err = care.ReadOrNone(r, medicationrequest.ReviewKind, s.Prescription)
			return err
		})
		c.scanCashiersViews([]care.ID{"p1", note, s.ID, s.Order, s.Prescription, care.ID(review.Code)}, markers...)
	}
}

func TestTitlesThatNeitherPrescribeNorReview(t *testing.T) {
	c := newStaffedClinic(t)
	page := c.review("rx.why=病情需要" + twoPacks)
	ref := page.Orders.Records()[0]
	c.hire(doctor, "石医生", "255")
	if no, refused := protocol.AsRefusal(c.station.ApplySignature(c.services, doctor, ref)); !refused || no.Code != "nursing-title" {
		t.Errorf("a nurse's signature: %v", no)
	}
	c.hire(doctor, "石医生", "")
	c.signVisit(page.Note)
	c.sees(c.dispenser, "/", "王样例")
	c.hire(c.dispenser, "戊药士", "245")
	c.sees(c.dispenser, "/", "!待审核处方 王样例")
	c.sees(c.dispenser, "/prescription/sheet/"+string(ref.ID), "!退回给医生")
	c.station.Refused("assistant-pharmacist", c.dispenser, "prescription.return", c.station.ReturnForm(ref.ID, "剂量不对"))
	c.pharmacistApproves(page.Note)
	c.post(c.dispenser, "paid=cash&note="+string(page.Note), "")
}

func TestNurseAnswersAnAlarm(t *testing.T) {
	c := newStaffedClinic(t)
	c.criticalReport("电解质")
	home := c.get(care.Desk, c.nurse, "/")
	shows(t, home, "我来接手", "王样例", "叫医生")
	shows(t, c.get(care.Desk, c.cashier, "/"), "有紧急呼叫", "!我来接手", "!电解质")
	task := map[string]any{"task": regexp.MustCompile(`name="task" value="(.*?)"`).FindStringSubmatch(home)[1]}
	c.station.Refused("not-your-task", c.cashier, "today.take", task)
	c.station.Do(c.nurse, "today.take", task)
	c.sees(doctor, "/", "丙护士")
}

func TestAssigningTeamRoles(t *testing.T) {
	c, security := newStaffedClinic(t), caretest.Staff("s1", care.Security)
	rights := map[string]any{"id": c.cashier.ID, "roles": []string{"cashier", "pharmacist"}}
	c.BeforeUpgrade(func() {})
	c.County().Refused("roles-upgrade", security, "identity.assign-roles", rights)
	c.FinishUpgrade()
	c.County().Do(security, "identity.assign-roles", rights)
	c.County().Look(func(r protocol.Reader) error {
		member, err := care.ReadOrNone(r, care.StaffKind, c.cashier.ID)
		shows(t, fmt.Sprint(member.Roles), "[pharmacist cashier]")
		return err
	})
	shows(t, c.get(care.Portal, c.cashier, "/"), "在本单位的工作台办理")
	c.sees(caretest.Staff("z01", care.Director), "/", "在县平台办理")
	c.employ(c.cashier, "t9", false)
	c.County().Refused("roles-no-station", security, "identity.assign-roles", rights)
}

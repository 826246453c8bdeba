package visit_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/records/record"
	"xiangyi/protocol/care/service/visits/payment"
	"xiangyi/protocol/host/web/webtest"
	"xiangyi/protocol/host/web/webtest/pagetest"
	"xiangyi/protocol/seal"
)

// selfPayer is a patient whose reviewed prescription costs 10.40, and 20.40 with the visit fee.
type selfPayer struct {
	staffedClinic
	who            care.Actor
	note, rx, bill care.ID
}

func newSelfPayer(t *testing.T, fields string) selfPayer {
	c := selfPayer{staffedClinic: staffedClinic{clinic: orderClinic(t)}, who: caretest.Resident("p1")}
	c.County().Seed(care.ItemRef(billing.PaymentItem), "", &care.Item{State: care.ItemOnline})
	c.County().Seed(care.UseKind.Ref(payment.Insurer), "", &care.Use{Terms: []care.Term{{Since: c.Now(), Until: "2199-01-01"}}})
	c.County().Seed(care.OrganisationKind.Ref("shop"), "", &care.Organisation{Name: "一心药店"})
	c.insure()
	c.County().Seed(payment.SettingsRef, "", &payment.Settings{National: true, Methods: []billing.PayMethod{billing.PayWeChat}})
	opening := care.Reason{Person: "p1", By: doctor.ID, At: c.Now(), Until: c.Now().Add(time.Hour)}
	c.station.Seed(protocol.Ref{Kind: care.KindOpening, ID: "opening"}, "p1", &opening)
	c.note = c.reviewed(twoPacks + fields)
	c.rx, c.bill = c.latest(), care.OrderID(billing.BillKind.Ref(c.note))
	return c
}

func (c selfPayer) latest() care.ID {
	var ids []care.ID
	c.station.Look(func(r protocol.Reader) (err error) {
		ids, err = care.IDs(r, chart.AllPrescriptions.NewestFirst())
		return err
	})
	return ids[0]
}

func (c selfPayer) request() map[string]any {
	return map[string]any{"prescription": c.rx, "place": "v01", "total": 2040}
}

func (c selfPayer) ask(at *caretest.Site) {
	c.t.Helper()
	at.Do(c.who, prescription.Choose, c.request())
	c.Settle()
}

func (c selfPayer) pay(at *caretest.Site, order care.ID, method billing.PayMethod, fen care.Fen) {
	c.t.Helper()
	number := at.Do(c.who, "payment.start", payment.Start{Order: order, Shown: fen, Method: method}).About.ID
	c.Settle()
	result := payment.Result{Number: number, Method: method, State: billing.PaymentPaid, Fen: fen}
	if method == billing.PayInsurance {
		result.Fund = 1200
	}
	c.County().Do(care.Machine("payment"), payment.ActResult, result)
	c.Settle()
}

func (c selfPayer) page(at *caretest.Site) prescription.ReadPage {
	return caretest.Show[prescription.ReadPage](at, c.who, "prescription.read", map[string]any{"prescription": c.rx})
}

func (c selfPayer) checkOut(paid string, want protocol.Code) {
	c.t.Helper()
	c.post(doctor, "paid="+paid+"&note="+string(c.note), want)
}

func (c selfPayer) wantRefund(order care.ID, want care.Fen) {
	c.t.Helper()
	c.County().Look(func(r protocol.Reader) error {
		v, err := billing.InvoiceOf(r, c.services, order)
		c.must(err)
		if len(v.Refunds) != 1 || v.Refunds[0].Fen != want {
			c.t.Errorf("refunds %+v, want one of %d", v.Refunds, want)
		}
		return nil
	})
}

func (c selfPayer) slipSays(words string) {
	c.t.Helper()
	c.station.Look(func(r protocol.Reader) error {
		slip, err := prescription.SlipOf(r, c.rx)
		shows(c.t, fmt.Sprint(slip), words)
		return err
	})
}

func TestSelfServicePaysFeeAndMedicinesOnce(t *testing.T) {
	for _, how := range []string{"kiosk", "phone", "relative", "protected"} {
		t.Run(how, func(t *testing.T) {
			c := newSelfPayer(t, map[string]string{"protected": "&protected=true"}[how])
			at := c.station
			switch how {
			case "phone":
				at = c.County()
			case "relative":
				c.who = c.relative(care.ErrandResults)
			}
			if offer := c.page(at).Joint; offer == nil || offer.Total != 2040 {
				t.Fatalf("the offer is %+v", offer)
			}
			c.ask(at)
			c.station.Refused("amount-changed", c.who, prescription.Choose, c.request())
			c.ask(c.County())
			c.slipSays("还要缴 20.40")
			c.pay(at, c.bill, billing.PayWeChat, c.page(at).Due)
			c.slipSays("已缴 ")
			shows(t, c.get(care.Kiosk, c.who, "/prescription/read/"+string(c.rx)), "已缴费 20.40", "!去缴费")
			c.checkOut("cash", "already-paid")
			c.checkOut("prepaid", "")
			c.Chores()
			if s := c.wantAccount(c.note, billing.Balance{Online: 2040}); s.Advance || s.Handout == "" {
				t.Errorf("the sale is %+v", s)
			}
			if till := c.till(doctor); till.In != 0 || till.Posted != (billing.Balance{Online: 2040}) {
				t.Errorf("the doctor's till is %+v", till)
			}
		})
	}
}

func (c selfPayer) relative(errand care.Errand) care.Actor {
	c.station.Register("son", care.Person{Name: "王小样", Sex: "1", Birth: "1980-01-01"}, care.ConsentBasic, care.ConsentHealth)
	c.relate("son", "p1", errand)
	who := caretest.Resident("son")
	who.For = "p1"
	return who
}

func TestSelfServiceClaimsTheWholeBill(t *testing.T) {
	c := newSelfPayer(t, "&code=I10")
	c.ask(c.station)
	c.pay(c.station, c.bill, billing.PayInsurance, 2040)
	c.sees(doctor, "/visit/note/"+string(c.note), "待收自付 8.40", "!已缴费")
	c.pay(c.station, c.bill, billing.PayWeChat, 840)
	c.checkOut("prepaid", "")
	c.wantAccount(c.note, billing.Balance{Fund: 1200, Online: 840})
}

func TestSelfServiceCrossesTheDesk(t *testing.T) {
	for name, play := range map[string]func(c selfPayer) billing.Balance{
		"the desk takes the fee first": func(c selfPayer) billing.Balance {
			c.checkOut("cash&only=true", "")
			c.station.Refused("amount-changed", c.who, prescription.Choose, c.request())
			c.ask(c.County())
			return billing.Balance{Cash: 1000}
		},
		"the desk's form is stale": func(c selfPayer) billing.Balance {
			c.ask(c.station)
			c.checkOut("cash&shown=2040", "amount-changed")
			c.checkOut("cash&only=true", "nothing-to-charge")
			c.checkOut("prepaid", "")
			return billing.Balance{Owed: 2040}
		},
		"an offline desk takes the bill too": func(c selfPayer) billing.Balance {
			c.ask(c.station)
			c.station.Cut()
			c.pay(c.County(), c.bill, billing.PayWeChat, 2040)
			c.station.Do(doctor, "payment.cash", payment.Cash{Order: c.bill, Shown: 2040})
			c.checkOut("prepaid", "")
			c.station.Restore()
			c.Settle()
			c.wantRefund(c.bill, 2040)
			return billing.Balance{Cash: 2040}
		},
		"an offline desk has not heard the request": func(c selfPayer) billing.Balance {
			c.station.Cut()
			c.ask(c.County())
			c.checkOut("cash", "")
			c.station.Restore()
			return billing.Balance{Cash: 2040}
		},
		"the medicines are paid alone during an outage": func(c selfPayer) billing.Balance {
			c.station.Cut()
			c.ask(c.County())
			c.Advance(time.Minute)
			c.pay(c.County(), care.OrderID(chart.PrescriptionKind.Ref(c.rx)), billing.PayWeChat, c.page(c.County()).Due)
			c.station.Restore()
			c.Settle()
			c.checkOut("cash", "")
			return billing.Balance{Online: 1040, Cash: 1000}
		},
		"a late request makes no bill": func(c selfPayer) billing.Balance {
			c.station.Cut()
			c.ask(c.County())
			c.Advance(time.Minute)
			c.station.Restore()
			c.Settle()
			c.checkOut("cash", "")
			return billing.Balance{Cash: 2040}
		},
	} {
		t.Run(name, func(t *testing.T) {
			c := newSelfPayer(t, "")
			c.wantAccount(c.note, play(c))
		})
	}
}

func TestSelfServiceKeepsOnlyTheFeeWithoutAPickup(t *testing.T) {
	for name, end := range map[string]func(c selfPayer){
		"cancelled": func(c selfPayer) {
			c.station.Do(doctor, "prescription.cancel", map[string]any{"prescription": c.rx, "why": "不用了"})
		},
		"moved": func(c selfPayer) {
			c.County().Do(c.who, prescription.Choose, prescription.Wanted{Prescription: c.rx, Place: "shop"})
		},
		"expired":   func(c selfPayer) { c.Advance(48 * time.Hour); c.Chores() },
		"withdrawn": func(c selfPayer) { c.withdraw(c.note); c.Settle(); c.Chores() },
	} {
		t.Run(name, func(t *testing.T) {
			c := newSelfPayer(t, "")
			c.ask(c.station)
			end(c)
			c.wantAccount(c.note, billing.Balance{Owed: 1000})

			c = newSelfPayer(t, "")
			c.ask(c.station)
			c.pay(c.station, c.bill, billing.PayWeChat, 2040)
			end(c)
			c.wantAccount(c.note, billing.Balance{Online: 1000})
			c.wantRefund(c.bill, 1040)
		})
	}
}

func TestSelfServiceChargesOrderedTreatmentsOnce(t *testing.T) {
	const total = 1040 + 1000 + 2*800 // the medicines, the visit and two dressings
	c := newSelfPayer(t, "&"+dressings)
	c.County().Do(c.who, prescription.Choose, map[string]any{"prescription": c.rx, "place": "v01", "total": total})
	c.Settle()
	c.pay(c.County(), c.bill, billing.PayWeChat, total)
	c.checkOut("prepaid", "")
	c.expectProposed(c.note, "0.00")
	c.wantAccount(c.note, billing.Balance{Online: total})
}

func TestSelfServiceLeavesADaysSecondFeeToTheDoctor(t *testing.T) {
	c := newSelfPayer(t, "")
	c.ask(c.station)
	c.reviewed(line(1, "盐酸氨溴索片", 30, 3))
	c.rx = c.latest()
	if c.page(c.station).Joint != nil || c.page(c.County()).Joint != nil {
		t.Error("a second fee is offered")
	}
}

func TestVisitSlipRespectsProtectionAndErrands(t *testing.T) {
	c := newSelfPayer(t, "")
	in := map[string]any{"note": c.note}
	prints := func(who care.Actor) bool {
		input, err := protocol.Encode(in)
		c.must(err)
		_, err = c.station.Engine.Do(t.Context(), care.Request{Actor: who, Name: record.ActPrint, Input: input})
		return err == nil
	}
	if prints(c.relative(care.ErrandConsult)) || !prints(c.relative(care.ErrandResults)) {
		t.Error("only a relative who may read results may print")
	}
	protected := c.review("protected=true").Note
	c.station.Look(func(r protocol.Reader) error {
		text, err := parts.CountyInstruction(r, protocol.County, protected)
		shows(t, text, "!按时服药")
		return err
	})
	in["note"] = protected
	if prints(c.who) {
		t.Error("a protected note is printed")
	}
}

func TestSelfServiceInBrowser(t *testing.T) {
	tab := webtest.Browser(t, 800, 600)
	for _, display := range []pagetest.Display{
		pagetest.ElderKiosk(), pagetest.On(care.Kiosk, screen.English), pagetest.On(care.Phone, screen.Chinese),
	} {
		c := newSelfPayer(t, "")
		sites := pagetest.Sites{Services: c.services, Station: c.station, County: c.County(), Now: c.Now, Names: strings.Fields(
			"苯磺酸氨氯地平片 王样例 王*例 石医生 青石村卫生站 按时服药 原发性高血压 复诊 同前 青霉素 神清")}
		b := sites.Serve(t, tab, display, c.who)
		b.Open("/prescription/read/" + string(c.rx))
		b.Check("offer", "一共 20.40", "20.40 yuan")
		b.Press(`[action="/do/prescription.choose"] button`)
		c.Settle()
		if display.Channel == care.Phone {
			b.Await(`document.body.innerText.includes('待缴费 20.40')`)
			b.Check("billed", "一起缴", "")
			b.Press(`main .primary`)
			desk := sites.Serve(t, tab, pagetest.On(care.Desk, screen.Chinese), doctor)
			desk.Open("/prescription/checkout/" + string(c.rx))
			desk.Check("unpaid", "请先收款，再发药", "")
		}
		b.Check("bill", "20.40", "20.40")
		c.pay(c.station, c.bill, billing.PayWeChat, 2040)
		b.Open(billing.OrderPath(c.bill))
		b.Check("paid", "取药码", "code")
		if display.Channel == care.Kiosk {
			b.Open("/record/read/" + string(c.note))
			b.Check("note", "打印诊断和医嘱", "Print diagnosis")
			b.Press(`[action="/do/record.print"] button`)
			b.Check("printing", "打印", "rint")
		}
	}
}

func TestSelfServiceOnAPhoneWaitsForTheStationsBill(t *testing.T) {
	c := newSelfPayer(t, "")
	c.station.Cut()
	c.ask(c.County())
	if p := c.page(c.County()); p.Due != 0 || p.Pay != nil {
		t.Errorf("the phone asks for %d at once", p.Due)
	}
	c.Advance(time.Minute)
	if p := c.page(c.County()); p.Due != 1040 || p.VisitFee != 1000 {
		t.Errorf("the phone asks for %d, and names a fee of %d", p.Due, p.VisitFee)
	}
}

func TestSelfServiceIncludesARestrictedMedicine(t *testing.T) {
	c := newSelfPayer(t, "")
	const amlodipine = "XZ990000000000000000002"
	restriction := protocol.Ref{Kind: payment.KindRestriction, ID: care.ID(care.PaperCode(seal.Sum([]byte(amlodipine))))}
	c.County().Seed(restriction, "", &payment.Restriction{Code: amlodipine, Applies: true})
	c.Settle()
	if offer := c.page(c.station).Joint; offer == nil || offer.Total != 2040 {
		t.Errorf("the offer is %+v", offer)
	}
}

func TestARestrictionOfPrepaidMedicinesIsConfirmedAfterTheHandOut(t *testing.T) {
	for _, place := range []care.ID{"v01", "v02", "c1"} {
		t.Run(string(place), func(t *testing.T) { confirmRestrictionAfterHandOut(t, place) })
	}
}

func confirmRestrictionAfterHandOut(t *testing.T, place care.ID) {
	c := newSelfPayer(t, "&code=J06.9")
	order, county := care.OrderID(chart.PrescriptionKind.Ref(c.rx)), care.Machine("payment")
	handOut := c.counterAt(place)
	c.station.Do(c.who, prescription.Choose, prescription.Wanted{Prescription: c.rx, Place: place})
	c.Settle()
	number := c.station.Do(c.who, "payment.start", payment.Start{Order: order, Shown: 1040, Method: billing.PayInsurance}).About.ID
	c.Settle()
	invoice := func() (v *billing.Invoice) {
		c.Settle()
		c.County().Look(func(r protocol.Reader) (err error) {
			v, err = billing.InvoiceOf(r, c.services, order)
			return err
		})
		return v
	}
	medicine := invoice().Items[0].Code
	c.County().Do(county, payment.ActClaim, payment.ClaimStep{
		Claim:        payment.Claim{Number: number, Step: 1, Stage: payment.ClaimSettled},
		Payment:      &payment.Result{Number: number, Method: billing.PayInsurance, State: billing.PaymentPaid, Fen: 1040},
		Answer:       &billing.ClaimAnswer{Lines: []billing.LineVerdict{{Code: medicine, Restricted: true, Excluded: 1040}}},
		Restrictions: []payment.Restriction{{Code: "XZ990000000000000000002", Applies: true}},
	})
	c.Settle()
	c.pay(c.station, order, billing.PayWeChat, 1040)
	c.sees(doctor, "/", "!可能少报了")
	handOut()
	c.Settle()
	c.sees(doctor, "/", "可能少报了")
	c.sees(doctor, billing.OrderPath(order), "苯磺酸氨氯地平片：符合医保限定支付条件")

	c.station.Do(doctor, "payment.correct-cover", map[string]any{
		"order": order, "payment": number, "restricted": []string{medicine}, "indicated": []string{medicine},
	})
	again := invoice().LastClaim().Number
	c.County().Do(county, payment.ActResult, payment.Result{
		Number: again, Method: billing.PayInsurance, State: billing.PaymentPaid, Fen: 1040, Fund: 728,
	})
	if got := invoice().ByPayer(); again == number || got != (billing.Balance{Charged: 1040, Fund: 728, Online: 312}) {
		t.Errorf("the balance is %+v", got)
	}
	c.sees(doctor, "/", "!可能少报了")
}

package visit_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/service/medicines/prescription"
)

func TestADayHasOneVisitFeeInEitherOrderOfPayment(t *testing.T) {
	for _, earlierPaysFirst := range []bool{true, false} {
		c := newStaffedClinic(t)
		earlier := c.review("").Note
		c.signVisit(earlier)
		later := c.reviewed(twoPacks)
		if earlierPaysFirst {
			c.charge(earlier, "paid=cash")
			shows(t, c.get(care.Desk, doctor, newVisit), "!data-fee=")
		}
		c.charge(later, "paid=cash")
		c.post(c.cashier, "paid=cash&note="+string(earlier), "nothing-to-charge")
		if got := c.till(c.cashier).In; got != 2040 {
			t.Errorf("the day costs %d, want 2040", got)
		}
		c.Advance(day)
		c.sees(c.cashier, "/", "!待收费")
		shows(t, c.get(care.Desk, doctor, newVisit), "data-fee=")
	}
}

func TestALateVisitFeeLeavesTodaysDue(t *testing.T) {
	c := newStaffedClinic(t)
	yesterday := c.review("").Note
	c.Advance(day)
	c.charge(yesterday, "paid=cash")
	today := c.review("").Note
	c.charge(today, "paid=cash")
	c.wantAccount(today, billing.Balance{Cash: 1000})

	again := c.review("diagnosis=头痛").Note
	bill := caretest.Show[prescription.CounterPage](c.station, c.cashier, "prescription.charge", map[string]any{"note": again}).Checkout
	fee := slices.IndexFunc(bill.Prices, func(p billing.Price) bool { return p.Name == "一般诊疗费" })
	c.charge(again, "paid=cash&count=1&extra="+bill.Prices[fee].Code) // on purpose
	c.wantAccount(again, billing.Balance{Cash: 1000})
}

func TestAReactionIsAddedToAGivenDose(t *testing.T) {
	c := newStaffedClinic(t)
	note, id := c.approvedBag("", chart.SkinNegative)
	c.charge(note, "paid=cash")
	c.handOut(note, dayOfBags)
	c.station.Cut()
	page := "/prescription/treatment/" + string(id)
	late := prescription.DoseEntry{Prescription: id, Medicine: "saline", Number: 1, Outcome: "late-reaction", Remark: "全身皮疹"}
	c.station.Refused("changed", c.nurse, "prescription.administer", late)
	c.sees(c.nurse, page, "!补记不良反应")

	dose := prescription.DoseEntry{Prescription: id, Medicine: "saline", Number: 1, Outcome: "given"}
	c.station.Do(c.nurse, "prescription.administer", dose)
	c.sees(c.nurse, page, "补记不良反应")
	c.station.Do(c.nurse, "prescription.administer", late)
	c.station.Refused("changed", c.nurse, "prescription.administer", late)
	if a := c.facts("p1").Summary.Allergies; len(a) != 1 || a[0].Detail != "给药时出现反应，全身皮疹" {
		t.Errorf("the allergies are %+v", a)
	}
	c.sees(c.nurse, page, "给药后疑似过敏或不良反应", "!补记不良反应")
	c.sees(doctor, "/", "疑似过敏")
	dose.Number = 2
	c.station.Refused("course-ended", c.nurse, "prescription.administer", dose)
}

func TestASuspectedReactionStopsTheCourseAndRecordsTheAllergy(t *testing.T) {
	for outcome, stops := range map[string]bool{"reaction": true, "interrupted": false} {
		c := newStaffedClinic(t)
		note, id := c.approvedBag("", chart.SkinNegative)
		c.charge(note, "paid=cash")
		c.handOut(note, dayOfBags)
		c.sees(doctor, "/taking/person/p1", "注射用青霉素钠", "!氯化钠")
		c.station.Cut()
		dose := prescription.DoseEntry{Prescription: id, Medicine: "saline", Number: 1, Outcome: outcome, Remark: "全身皮疹，予地塞米松"}
		recorded := c.station.Do(c.nurse, "prescription.administer", dose).About
		if got := len(c.facts("p1").Summary.Allergies) > 0; got != stops {
			t.Fatalf("%s: allergic is %v", outcome, got)
		}
		if !stops {
			continue
		}
		if a := c.facts("p1").Summary.Allergies; len(a) != 1 || a[0].Detail != "给药时出现反应，全身皮疹" || a[0].Reported() {
			t.Errorf("the allergies are %+v", a)
		}
		c.County().Seed(protocol.Ref{Kind: chart.KindVisitNote, ID: "county-note"}, "p1", &chart.Note{
			Person: "p1", At: c.Now(), Site: protocol.County, NoteText: chart.NoteText{Allergies: "海鲜"},
		})
		c.sees(doctor, "/taking/person/p1", "暂无在用药品记录", "!氯化钠")
		page := c.get(care.Desk, doctor, "/prescription/checkout/"+string(id))
		shows(t, page, "过敏：", "!无已知过敏", "!下次给药", "!提前发药")
		c.sees(doctor, "/", "疑似过敏")
		dose.Number, dose.Outcome = 2, "given"
		c.station.Refused("course-ended", c.nurse, "prescription.administer", dose)
		c.Advance(day)
		c.sees(c.cashier, "/", "!待收费")
		shows(t, c.visitText(c.note(line(1, "阿莫西林胶囊", 250, 3))), "对这种药或同类药过敏")
		c.station.Restore()
		c.Settle()
		c.Chores()
		c.sees(doctor, "/", "!另一处已停用")
		shows(t, c.get(care.Desk, doctor, care.RetractionPath(recorded)), "青霉素", "!只有记录人本人")
	}
}

func TestALaterVisitStopsAnOpenCourse(t *testing.T) {
	for days := range 3 {
		c := newStaffedClinic(t)
		note, id := c.approvedBag("", chart.SkinNegative)
		c.charge(note, "paid=cash")
		c.handOut(note, dayOfBags)
		c.giveFirstDay(id)
		c.Advance(time.Duration(days) * day)
		if days == 2 { // no dose can be drawn any more
			shows(t, c.shown(newVisit), "!疗程未完")
			continue
		}
		c.sees(c.cashier, "/", "待收费")
		shows(t, c.shown(newVisit), "疗程未完，还有 2 次未给药", "停用")
		today := c.review(noAllergy + c.about("青霉素", "&rx.stop=@")).Note
		shows(t, c.visitText(today), "停用注射用青霉素钠")
		c.charge(today, "paid=cash")
		shows(t, c.shown(newVisit), "!疗程未完")
		c.sees(c.cashier, "/", "!待收费")
		c.sees(c.dispenser, "/", "!待发药")
	}
}

func TestAnEarlyRenewalCarriesTheRemainderOver(t *testing.T) {
	c := heartClinic(t)
	c.dispense(line(1, amlodipine, 5, 28))
	c.Advance(20 * day)
	c.dispense(line(1, amlodipine, 5, 28))
	c.Advance(day)
	shows(t, c.shown(newVisit), "还够 35 天")
	sale := c.dispense(line(1, amlodipine, 5, 14))
	shows(t, c.shown(newVisit), "还够 49 天")
	c.giveBack(sale)
	c.Advance(34 * day)
	shows(t, c.shown(newVisit), "还够 1 天", "!可能已用完")
	c.dispense(line(1, amlodipine, 10, 14))
	shows(t, c.shown(newVisit), "还够 14 天")
}

func TestACancelledPrescriptionIsWrittenAgainWithItsLines(t *testing.T) {
	c := newStaffedClinic(t)
	note := c.reviewed(twoPacks + line(2, "盐酸氨溴索片", 30, 3))
	id := orderForm(c.visitPage(note)).Saved[0].ID
	sheet := map[string]any{"prescription": id}
	page := caretest.Show[prescription.SheetPage](c.station, doctor, "prescription.sheet", sheet)
	if page.Back != "/visit/note/"+string(note) {
		t.Errorf("返回 leads to %s", page.Back)
	}
	c.sees(doctor, "/prescription/sheet/"+string(id), "作废，带入原药品重开")
	shows(t, c.get(care.Desk, doctor, page.Rewrite), `!value="盐酸氨溴索片`) // it still stands
	c.station.Do(doctor, "prescription.cancel", map[string]any{"prescription": id, "why": "修改后重开"})
	shows(t, c.get(care.Desk, doctor, page.Rewrite), `value="苯磺酸氨氯地平片`, `value="盐酸氨溴索片`, `value="28"`, "病情需要")
	page = caretest.Show[prescription.SheetPage](c.station, doctor, "prescription.sheet", sheet)
	if alerts := slices.Concat(page.Said, page.Unchecked, page.Rows[0].Said); len(alerts) > 0 {
		t.Errorf("a cancelled prescription warns: %v", alerts)
	}
}

func TestAPharmacistsReturnWithoutMoneyStaysInTheCashiersTill(t *testing.T) {
	c := newStaffedClinic(t)
	note := c.reviewed(twoPacks)
	c.charge(note, "paid=cash")
	c.handOut(note, "")
	sale := c.wantAccount(note, billing.Balance{Cash: 2040})
	c.Advance(day)
	back := prescription.SaleReturn{Sale: sale.ID, Packs: []string{"2"}, Amount: "0", Why: "不用了"}
	c.station.Do(c.dispenser, "prescription.return-sale", back)
	c.sees(c.cashier, "/", "待退费", "!24 小时")
	refund := map[string]any{"order": sale.Order, "shown": 1040, "refund": true, "paid": "cash"}
	c.station.Do(c.cashier, "payment.tender", refund)
	till := c.till(c.cashier)
	if got := fmt.Sprintf("%d %d %d", till.Returns, till.Takings.Revenue(), till.Posted.ToRefund); got != "1 1000 0" {
		t.Errorf("the cashier's returns, revenue and open refunds are %s", got)
	}
	if till := c.till(c.dispenser); till.Entries > 0 {
		t.Errorf("the pharmacist has a till to close: %+v", till)
	}
}

func TestTheResidentSeesWhenTheNextInjectionIsDue(t *testing.T) {
	c := newStaffedClinic(t)
	note, id := c.approvedBag("", chart.SkinNegative)
	c.charge(note, "paid=cash")
	c.handOut(note, dayOfBags)
	c.station.Do(c.nurse, "prescription.administer", prescription.DoseEntry{Prescription: id, Medicine: "saline", Number: 1, Outcome: "given"})
	resident := caretest.Resident("p1")
	due := caretest.Show[prescription.ReadPage](c.station, resident, "prescription.read", map[string]any{"prescription": id}).NextDose
	steps := caretest.Show[parts.Waiting](c.station, resident, parts.WaitingView, nil).Steps
	dated := func(s parts.Pending) bool { return s.Stage == parts.StagePharmacy && s.Booked && s.Due.Equal(due) }
	if !due.After(c.Now()) || !slices.ContainsFunc(steps, dated) {
		t.Errorf("the next dose is due at %s, and the to-dos are %+v", due, steps)
	}
	shows(t, c.get(care.Kiosk, resident, steps[slices.IndexFunc(steps, dated)].Path), "下一针：")
}

func TestAReactionToABagOfTwoMedicinesConfirmsNeitherAllergy(t *testing.T) {
	c := newStaffedClinic(t)
	c.addAmbroxolInjection()
	note, id := c.approvedBag("&rx.why=病情需要&rx.bag1.3.medicine=盐酸氨溴索注射液&rx.bag1.3.dose=15", chart.SkinNegative)
	c.charge(note, "paid=cash")
	c.handOut(note, "")
	dose := prescription.DoseEntry{Prescription: id, Medicine: "saline", Number: 1, Outcome: "reaction", Remark: "休克"}
	c.station.Do(c.nurse, "prescription.administer", dose)
	all := c.facts("p1").Summary.Allergies
	if len(all) != 2 || !all[0].Reported() || !all[1].Reported() || !all[0].Severe {
		t.Errorf("the allergies are %+v", all)
	}
	c.sees(doctor, "/record/summary/p1", "同组给药时出现反应，待核实", "是，确认过敏")
}

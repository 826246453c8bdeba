package visit_test

import (
	"path"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/medicines/prescription"
)

func (c *clinic) prescribeAgain(note care.ID) {
	c.t.Helper()
	c.Advance(time.Minute)
	_, err := c.submit("prescription.compose", "rx.where=here&rx.asked=true&rx.valid=1&rx.why=换药&note="+string(note)+line(1, "苯磺酸氨氯地平片", 5, 7))
	c.must(err)
	c.signVisit(note)
}

func TestHandOnLeavesF8OnlyForGoingHome(t *testing.T) {
	c := newStaffedClinic(t)
	note := c.reviewed(twoPacks)
	check := func(direction string) {
		page := c.get(care.Desk, doctor, "/visit/note/"+string(note))
		shows(t, page, direction, `href="/" data-key="F8"`)
		if n := strings.Count(page, `data-key="F8"`); n != 1 {
			t.Errorf("%s: %d buttons take F8", direction, n)
		}
	}
	check("请患者到收费处缴费")
	c.charge(note, "paid=account")
	check("请患者到药房取药")

	c.station.Cut()
	note = c.review("rx.why=病情需要" + line(1, "盐酸氨溴索片", 30, 3)).Note
	c.signVisit(note)
	check("药师审核后")
	c.sees(doctor, "/visit/note/"+string(note), "本单位的药师", "!联网后由药师", "!联网后自动提交")

	alone := orderClinic(t)
	shows(t, alone.visitText(alone.reviewed(twoPacks)), "!收费处", "!由我收费发药")
}

func TestHandOnReturnsAPositiveSkinTest(t *testing.T) {
	c := newStaffedClinic(t)
	page := c.review(noAllergy + penicillinBag)
	reading := prescription.SkinReading{Prescription: orderForm(page).ID, Medicine: "penicillin", Result: chart.SkinPositive}
	c.signVisit(page.Note)
	c.station.Cut()
	c.station.Do(c.nurse, "prescription.skin-test", reading)
	c.charge(page.Note, "paid=cash")
	c.Advance(time.Minute)
	c.saved("")
	shows(t, c.firstRowAtHome(doctor).Cells[2].Mark.Text, "皮试阳性")
	shows(t, c.visitText(page.Note), "是否换药", "记录结果")
	c.sees(c.cashier, "/", "!阳性")
	c.prescribeAgain(page.Note)
	c.sees(doctor, "/", "!皮试阳性")
}

func TestHandOnReturnsAStoppedDose(t *testing.T) {
	for _, outcome := range []string{"interrupted", "omitted"} {
		c := newStaffedClinic(t)
		note, id := c.approvedBag("", chart.SkinNegative)
		c.payCash(note, "")
		dose := prescription.DoseEntry{Prescription: id, Medicine: "saline", Number: 1, Outcome: outcome, Remark: "皮疹"}
		c.station.Do(c.nurse, "prescription.administer", dose)
		shows(t, c.firstRowAtHome(doctor).Cells[2].Mark.Text, "给药未完成")
		c.Advance(day)
		c.sees(doctor, "/", "请查看原因")
		stop := c.visitPage(note).Sections.Treatment.(*prescription.Treatment).Stops[0]
		task := path.Base(path.Dir(stop.Action.Href))
		c.station.Refused("closed-on-its-page", doctor, "today.close", map[string]any{"task": task})
		stopped := map[string]any{"task": task, "outcome": "已查看患者，已停药或改药"}
		c.station.Refused("course-running", doctor, "today.decide", stopped)
		_, err := c.submit("taking.decide", c.about("青霉素", "person=p1&entry=@&decision=stop&why=皮疹"))
		c.must(err)
		c.station.Do(doctor, "today.decide", stopped)
		c.sees(doctor, "/", "!请查看原因")
	}
}

func TestHandOnEndsWithAWithdrawnVisit(t *testing.T) {
	c := newStaffedClinic(t)
	withdraw := func(note care.ID) {
		c.station.Do(doctor, "correction.withdraw", map[string]any{"kind": chart.KindVisitNote, "id": note, "reason": "duplicate"})
		c.Settle()
	}
	note := c.reviewed(noAllergy + twoPacks)
	withdraw(note)
	c.station.ShowRefused("entered-in-error", c.cashier, "prescription.charge", map[string]any{"note": note})

	note, id := c.approvedBag("", chart.SkinNegative)
	c.payCash(note, "")
	dose := prescription.DoseEntry{Prescription: id, Medicine: "saline", Number: 1, Outcome: "omitted", Remark: "未到"}
	c.station.Do(c.nurse, "prescription.administer", dose)
	c.Advance(day)
	c.sees(doctor, "/", "请查看原因")
	withdraw(note)
	c.sees(doctor, "/", "!请查看原因")

	note = c.addLaboratory().saved(bloodCount)
	result, _ := c.enterResult(labNurse, "item.plt.value=200&note="+string(note), "")
	c.openResultTasks(result, "test-result@v01")
	withdraw(note)
	c.openResultTasks(result, "")
}

func TestHandOnIdentifiesThePatientAndListsARefundOnce(t *testing.T) {
	c := newStaffedClinic(t)
	c.station.Do(c.nurse, "visit.check-in", map[string]any{"person": "p1"})
	identity := []string{"王样例 女 年龄：", "候诊号：1"}
	note := c.reviewed(twoPacks + dressings)
	for _, who := range []care.Actor{c.cashier, c.dispenser, c.nurse} {
		c.sees(who, "/", identity...)
	}
	c.sees(c.cashier, "/prescription/charge/"+string(note), identity...)
	c.charge(note, "paid=cash")
	sale := c.wantAccount(note, billing.Balance{Cash: 3640})
	c.sees(c.cashier, "/prescription/sale/"+string(sale.ID), append(identity, "少发")...)
	c.refundUndispensed(sale.ID)
	c.doctorsTasks()
	c.sees(c.cashier, "/today/own", "现金要退还")
	c.sees(c.cashier, "/", "待退费", "10.40", "!现金要退还")
}

func TestHandOnAfterAResultInBrowser(t *testing.T) {
	d := openOrderDesk(t)
	c := staffedClinic{clinic: d.addLaboratory(), cashier: caretest.Staff("k01", care.Cashier)}
	c.hire(c.cashier, "丁收费", "")
	note := d.saved(bloodCount)
	d.signVisit(note)
	d.open("/visit/note/" + string(note))
	d.inspectBoth("hand-on")
	d.follow("[data-key=F8]")
	d.untilText("#patients", "未收费")
	c.charge(note, "paid=cash")
	id, _ := d.enterResult(labNurse, "item.plt.value=200&note="+string(note), "")
	d.open("/visit/note/" + string(note) + "?open=true")
	d.until(`document.querySelector("#order-treatments").hidden`)
	d.until(`document.querySelector("[data-totals] [data-total]").textContent === "0.00"`)
	d.prescribeAgain(note)
	d.openResultTasks(id, "")
}

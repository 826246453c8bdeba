package visit_test

import (
	"fmt"
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/care/service/operations/catalogue"
	"xiangyi/protocol/care/service/records/report"
	"xiangyi/protocol/host/web/webtest"
)

func TestAVisitOpensWithTheStandingAlerts(t *testing.T) {
	c := newClinic(t)
	c.longTerm()
	c.station.Cut()
	shows(t, c.shown(newVisit), "盐酸二甲双胍片", "!严重")
	_, err := c.fromPaper("egfr.value=24&egfr.unit=mL/min/1.73m²")
	c.must(err)
	shows(t, c.shown("/record/summary/p1"), "低于 30 禁用")
	saysOnce(t, c.shown(newVisit), "低于 30 禁用")
	shows(t, c.shown(newVisit), "严重 · 肾功能减退", "禁用 (盐酸二甲双胍片)", "eGFR 24 mL/min")
	shows(t, c.get(care.Desk, doctor, newVisit), `data-egfr class="mark warn"`)
}

func TestCriticalResultsReachTheChecks(t *testing.T) {
	for _, tt := range []struct{ name, unit, critical, later, medicine, mg, alert string }{
		{"INR", "", "7.2", "1.1", "阿司匹林肠溶片", "100", "出血"},
		{"活化部分凝血活酶时间", "s", "不凝", "30", "布洛芬缓释胶囊", "300", "出血"},
		{"钠", "mmol/L", "118", "139", "氢氯噻嗪片", "25", "钠"},
	} {
		c := newClinic(t).addCommonMedicines()
		order := "allergies=无" + oneDaily(tt.medicine, tt.mg)
		result := func(number, value string) {
			c.laboratory(number, diagnosticreport.Final, diagnosticreport.Item{Code: "X", Name: tt.name, Value: value, Unit: tt.unit})
		}
		result("1", tt.critical)
		result("2", "标本不合格")
		p := c.sheet(order)
		shows(t, serious(p), tt.alert, "/report/staff/c1.1")
		shows(t, fmt.Sprint(p.Rows[0].Said), tt.critical)
		result("3", tt.later)
		if got := serious(c.sheet(order)); got != "" {
			t.Errorf("after %s %s: %s", tt.name, tt.later, got)
		}
	}
}

func TestAHeldCriticalResultAlertsAsUnverifiedAndClearsNothing(t *testing.T) {
	c := newClinic(t).addCommonMedicines()
	underAnotherName := func(inr string) {
		c.County().Do(care.Machine("hospital"), report.Receive, diagnosticreport.Incoming{Person: "p1", Name: "王祥例", Content: diagnosticreport.Content{
			Source: "c1", Number: inr, Version: 1, Category: diagnosticreport.Lab, Title: "凝血", Issued: c.Now(), Issuer: "示范县医院",
			Reviewer: "r1", Status: diagnosticreport.Final, Items: []diagnosticreport.Item{{Code: "6301-6", Name: "INR", Value: inr}},
		}})
		c.Settle()
		c.Advance(day)
	}
	underAnotherName("7")
	underAnotherName("1")
	shows(t, c.previewed(oneDaily("阿司匹林肠溶片", "100")), "出血倾向", "待核实", "NeedsReason:true")
}

func TestACriticalResultMarksAMedicineInUse(t *testing.T) {
	c := newClinic(t).addCommonMedicines()
	c.takes(chart.MedicationStatement{Name: "阿司匹林肠溶片", Dosage: chart.Dosage{Medicine: "acetylsalicylic-acid", Days: 90}})
	_, err := c.fromPaper("other.inr.value=7.2")
	c.must(err)
	shows(t, c.shown(newVisit), "严重 · 有出血或出血倾向", "INR · 7.2")
	c.Advance(31 * day)
	shows(t, c.shown(newVisit), "阿司匹林肠溶片", "!有出血或出血倾向")
}

func TestTheVisitsVitalSignsReachTheChecks(t *testing.T) {
	c := newClinic(t).addCommonMedicines()
	c.station.Cut()
	metoprolol := oneDaily("琥珀酸美托洛尔缓释片", "47.5")
	shows(t, c.previewed("vitals.pulse=38"+metoprolol), "心动过缓", "NeedsReason:true")
	shows(t, c.previewed("vitals.pulse=快&vitals.systolic=80"+metoprolol), "低血压")
	shows(t, c.previewed("vitals.pulse=58"+metoprolol), "!心动过缓")
	shows(t, serious(c.sheet("vitals.pulse=38"+metoprolol)), "心动过缓", "/exam/person/p1")
	shows(t, c.previewed("vitals.pulse=72"+metoprolol), "!心动过缓")
	c.Advance(2 * day)
	shows(t, serious(c.sheet(metoprolol)), "!心动过缓")
}

func TestAContraindicationInProseIsQuotedAndStopsNothing(t *testing.T) {
	c := newClinic(t).addCommonMedicines()
	c.certify()
	ibuprofen := "&allergies=无&diagnosis=膝骨关节炎" + oneDaily("布洛芬缓释胶囊", "300")
	for _, illness := range []string{"否认胃溃疡史", "父亲因胃溃疡出血住院", "无呕血、黑便", "已告知如何预防胃出血"} {
		shows(t, c.previewed("illness="+illness+ibuprofen), "!消化道出血")
		shows(t, c.visitText(c.note("illness="+illness+ibuprofen)), "!病历里写着")
	}
	bled := "illness=膝痛三天。上周因胃溃疡出血住院。无发热" + ibuprofen
	shows(t, c.previewed(bled), "上周因胃溃疡出血住院", "!无发热", "NeedsReason:false")
	note := c.saved(bled)
	saysOnce(t, c.visitText(note), "病历里写着“上周因胃溃疡出血住院”")
	shows(t, c.visitText(note), "可致出血或穿孔", "!严重")
	c.signVisit(note)

	diagnosed := c.sheet("diagnosis=胃溃疡&" + bled)
	shows(t, fmt.Sprint(diagnosed.Rows[0].Said), "可致出血或穿孔", "!病历里写着")
}

func TestAlertsAndPanelsInBrowser(t *testing.T) {
	d := openDesk(t, webtest.Browser(t, 1366, 768), false, false)
	d.addCommonMedicines().addLaboratory()
	operator := caretest.Staff("o01", care.Operator)
	d.County().Do(operator, "catalogue.price", catalogue.PriceInput{Organisation: "v01", Code: "DJZ", Name: "电解质", Unit: "次", Price: "20"})
	d.sitAt(d.clinic, care.Portal, operator)
	d.open("/catalogue/prices")
	d.follow(`main [href="/catalogue/price-types"]`)
	d.inspectBoth("price-types")
	d.follow(`[action="/do/catalogue.confirm-types"] button`)
	shows(t, d.text("main"), "电解质", "!待核对")
	d.Settle()

	d.sitAt(d.clinic, care.Desk, doctor)
	d.open("/report/transcribe/p1?back=" + newVisit)
	d.set(`[name="day"]`, d.inDays(0))
	d.set(`[name="egfr.value"]`, "24")
	d.follow(`[action="/do/report.transcribe"] .buttons button`)
	shows(t, d.text("[data-standing]"), "低于 30 禁用")
	d.inspect("standing-alert")
	d.set(`[name="vitals.pulse"]`, "38")
	d.set(`[name="illness"]`, "上周哮喘发作过")
	d.pick("rx.1.medicine", "美托洛尔")
	d.untilText("[data-alerts]", "心动过缓")
	d.untilText("[data-alerts]", "病历里写着“上周哮喘发作过”")
	d.inspect("typed-alerts")

	d.open("/report/enter?code=DJZ&number=1&note=" + string(d.saved("&rx.treatment.1.code=DJZ")))
	d.inspectBoth("entry-electrolytes")
	d.set(`[name="conclusion"]`, "INR 7.2")
	d.follow(`[action="/do/report.enter"] .primary`)
	d.untilText(".errors", "不会被判读")
	d.until(`document.querySelector('[name="item.inr.value"]').checkVisibility()`)
	d.inspect("entry-refused")
}

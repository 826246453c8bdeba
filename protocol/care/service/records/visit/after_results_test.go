package visit_test

import (
	"fmt"
	"net/url"
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/people/signature"
	"xiangyi/protocol/care/service/records/report"
	"xiangyi/protocol/care/service/visits/referral"
)

// orderFormOf is the order form of a saved visit as its page fills it, to stand after the fields that are changed.
func (c *clinic) orderFormOf(note care.ID) string {
	p := c.visitPage(note)
	orders := p.Orders.(*prescription.OrderForm)
	return "&rx.where=here&rx.asked=true&rx.valid=1&" + url.Values{
		"note": {string(note)}, "noteRevision": {p.Conclusion.Revision},
		"prescription": {string(orders.ID)}, "revision": {orders.Revision},
	}.Encode()
}

func (c *clinic) expectDiagnosis(note care.ID, want string) {
	c.t.Helper()
	c.station.Look(func(r protocol.Reader) error {
		n, _, err := care.Read(r, chart.VisitNoteKind, note)
		c.must(err)
		all, err := care.All(r, chart.PrescriptionKind, chart.PrescriptionsByPerson.Where("p1"))
		c.must(err)
		if p := all[0].Value; n.Diagnosis+" "+n.Code != want || p.Diagnosis+" "+p.Code != want {
			c.t.Errorf("the note has %s %s and the prescription %s %s, want %s", n.Diagnosis, n.Code, p.Diagnosis, p.Code, want)
		}
		return nil
	})
}

func TestTheOrderFormAmendsTheDiagnosisUnderOneSignature(t *testing.T) {
	c := orderClinic(t).addLaboratory()
	c.station.Cut()
	note := c.saved("visitType=auto&diagnosis=发热待查" + bloodCount)
	c.signVisit(note)
	c.enterResult(labNurse, "item.wbc.value=13.2&note="+string(note), "")
	shows(t, c.get(care.Desk, doctor, "/visit/note/"+string(note)), `value="发热待查"`, `value="R50.9"`, "按时服药</textarea>")

	medicine, stale := line(1, "苯磺酸氨氯地平片", 5, 7), c.orderFormOf(note)
	_, err := c.submit("prescription.compose", "diagnosis=急性扁桃体炎&code=R50.9&plan=多饮水"+medicine+stale)
	c.must(err)
	c.expectDiagnosis(note, "急性扁桃体炎 J03.9")
	for fields, want := range map[string]protocol.Code{
		"diagnosis=发热待查&code=R50.9" + stale:            "changed",
		"diagnosis=急性咽炎&code=咽炎" + c.orderFormOf(note): "code-form",
	} {
		_, err = c.submit("prescription.compose", fields+medicine)
		if no, refused := protocol.AsRefusal(err); !refused || no.Code != want {
			t.Errorf("%s: %v, want %s", fields, err, want)
		}
	}
	_, err = c.submit("prescription.compose", "diagnosis=急性咽炎"+medicine+c.orderFormOf(note))
	c.must(err)
	c.expectDiagnosis(note, "急性咽炎 J02.9")

	if batch := c.visitPage(note).Signing.(*signature.Batch); len(batch.Contents) != 2 {
		t.Fatalf("one signature covers %d records: %v", len(batch.Contents), batch.Blocked)
	}
	c.signVisit(note)
	shows(t, c.visitText(note), "本次接诊已签名", "多饮水", "!开方以后病历有更正")
	shows(t, c.get(care.Desk, doctor, "/record/note/"+string(note)), "更正以前的内容", "发热待查", "补充诊断或医嘱")
}

func TestADiagnosisAndADecisionAreSavedTogether(t *testing.T) {
	c := orderClinic(t)
	c.takes(chart.MedicationStatement{Name: "盐酸二甲双胍片", Dosage: chart.Dosage{Medicine: "metformin"}})
	note := c.saved("diagnosis=头晕待查")
	c.signVisit(note)
	stop := "&rx.stop=" + c.visitPage(note).Orders.(*prescription.OrderForm).Current.Rows[0].Handle
	_, err := c.submit("prescription.compose", "diagnosis=高血压&plan=低盐饮食"+stop+line(1, "苯磺酸氨氯地平片", 5, 7)+c.orderFormOf(note))
	c.must(err)
	c.expectDiagnosis(note, "高血压 I10")
	c.signVisit(note)
	shows(t, c.visitText(note), "本次接诊已签名", "低盐饮食", "【用药】停用盐酸二甲双胍片")
}

func TestAnUnchangedDiagnosisLeavesTheNoteSigned(t *testing.T) {
	c := orderClinic(t)
	note := c.saved("plan=休息%0A多饮水")
	c.signVisit(note)
	shows(t, c.visitText(note), "选择编码")
	_, err := c.submit("prescription.compose", "diagnosis=原发性高血压&plan=休息%0D%0A多饮水"+line(1, "苯磺酸氨氯地平片", 5, 7)+c.orderFormOf(note))
	c.must(err)
	shows(t, c.shown("/record/note/"+string(note)), "!更正以前的内容")
	shows(t, c.get(care.Desk, doctor, "/record/note/"+string(note)+"?correct=true"),
		"<details open><summary>更正病历", `name="next" value="/visit/note/`)
}

func TestAProtectedDiagnosisFromTheOrderFormProtectsNoteAndPrescription(t *testing.T) {
	c := orderClinic(t)
	note, colleague := c.saved("diagnosis=皮疹待查"), c.addColleague()
	c.signVisit(note)
	_, err := c.submit("prescription.compose", "diagnosis=二期梅毒"+line(1, "苯磺酸氨氯地平片", 5, 7)+c.orderFormOf(note))
	c.must(err)
	shows(t, c.get(care.Desk, colleague, chartPath), "!梅毒", "!氨氯地平")
}

func TestTheLastGlucoseStandsBesideTheNextVisit(t *testing.T) {
	c := orderClinic(t).addBedsideTests()
	c.perform(c.saved(glucoseTest), "code=XT&sugar=9.8&meal=fasting", "")
	c.Advance(day)
	colleague := c.addColleague()
	shows(t, c.get(care.Desk, colleague, "/visit/new/p1"), "最近检验检查", "9.8 mmol/L 空腹，8 小时")
	shows(t, c.get(care.Desk, colleague, "/record/summary/p1"), "9.8 mmol/L", "!未记录检验结果")
}

func TestAReferralCarriesRecentResultsButNoProtectedOne(t *testing.T) {
	c := orderClinic(t).addLaboratory().addBedsideTests()
	note := c.saved(glucoseTest + tracing)
	c.enterResult(labNurse, "code=ecg&conclusion=窦性心律，ST段压低&note="+string(note), "")
	c.perform(note, "code=XT&sugar=9.8", "")
	later := c.saved(bloodCount)
	c.enterResult(doctor, "item.plt.value=234&note="+string(later), "")
	results := func() string {
		return fmt.Sprint(caretest.Show[referral.FormPage](c.station, doctor, "referral.form", care.AboutPerson{Person: "p1"}).Fields)
	}
	c.Advance(day)
	shows(t, results(), "心电图：结论 窦性心律，ST段压低", "快速血糖测定 9.8 mmol/L", "234")

	revision := c.visitPage(later).Conclusion.Revision
	c.station.Do(doctor, "record.protect", map[string]any{"note": later, "revision": revision, "why": "本人要求"})
	c.station.Do(doctor, "privacy.open-special", map[string]any{"person": "p1", "why": "本人来复诊"})
	shows(t, results(), "ST段压低", "!234", "!血常规")
	c.Advance(14 * day)
	shows(t, results(), "!ST段压低", "!9.8")
}

func TestBlankAnalytesAreNamedInOneLine(t *testing.T) {
	c := orderClinic(t).addLaboratory()
	note := c.saved(bloodCount)
	c.enterResult(labNurse, "item.wbc.value=13.2&note="+string(note), "")
	page := c.shown("/record/note/" + string(note))
	if n := strings.Count(page, "未填结果"); n != 1 {
		t.Errorf("the note says %d times that a result is missing", n)
	}
	shows(t, page, "13.2", "血小板")
	shows(t, c.shown("/prescription/orders/"+string(note)), "未填结果", "血小板", "!未评估")
}

func TestAPartlyFilledReportListsOnlyWhatWasMeasured(t *testing.T) {
	c := orderClinic(t).addLaboratory()
	for fields, summary := range map[string]string{
		"item.wbc.value=13.2": "1 项里有 1 项要留意",
		"item.wbc.value=6":    "只有 1 项有结果",
	} {
		id, _ := c.enterResult(doctor, fields+"&note="+string(c.saved(bloodCount)), "")
		c.Settle()
		page := c.get(care.Phone, caretest.Resident("p1"), "/report/"+string(id))
		shows(t, page, summary, "本报告不含", "血小板", "!医院没有给出结果", "!未评估", "!都在参考范围内")

		saved := c.station.Do(doctor, "report.save", map[string]any{"report": id}).About.ID
		paper := caretest.Show[report.Paper](c.station, doctor, report.File, map[string]any{"print": saved})
		if len(paper.Rows) != 1 {
			t.Errorf("the paper has the rows %v", paper.Rows)
		}
		shows(t, fmt.Sprint(paper.Sections), "本报告不含", "血小板", "!未评估")
	}
}

func TestAConsentOnThePhoneIsNoArrival(t *testing.T) {
	c := orderClinic(t)
	c.station.Seed(care.ResidentKind.Ref("p2"), "p2", &care.Person{Name: "陈测一", Home: "v01", Registered: c.Now()})
	for terminal, want := range map[care.ID]string{care.PhoneTerminal: "!陈测一", "v01-desk": "陈测一"} {
		consent := care.Consent{Person: "p2", Purpose: care.ConsentHealth, Version: "9", Given: true, Channel: string(terminal)}
		c.station.Seed(care.ConsentRef("p2", care.ConsentHealth), "p2", &consent)
		shows(t, c.home(), want)
	}
}

func TestANurseStaysWithThePatientUntilTheLastRecord(t *testing.T) {
	c := orderClinic(t).addLaboratory().addBedsideTests()
	note := c.saved(dressings + glucoseTest)
	page := "/prescription/orders/" + string(note)
	shows(t, c.get(care.Desk, labNurse, page), `name="next" value="`+page+`"`)
	c.perform(note, "code=XT&sugar=6.1", "")
	shows(t, c.get(care.Desk, labNurse, page), `name="next" value="/"`)
}

func TestOnlyAnOrderOfTestsIsItsOwnPlan(t *testing.T) {
	c := orderClinic(t).addLaboratory()
	const note = "person=p1&complaint=发热&illness=两天&allergies=无&findings=咽红&diagnosis=发热待查&rx.where=here&rx.asked=true&rx.valid=1"
	for order, want := range map[string]string{
		bloodCount: "", "": "plan", dressings: "plan", bloodCount + line(1, "苯磺酸氨氯地平片", 5, 7): "plan",
	} {
		if got := c.formErrors("record.write", note+order); got != want {
			t.Errorf("%s: refused for %q, want %q", order, got, want)
		}
	}
}

func TestANurseStaysWithACriticalResult(t *testing.T) {
	c := orderClinic(t).addLaboratory()
	note := c.saved(bloodCount)
	c.enterResult(labNurse, "item.plt.value=12&checked=true&note="+string(note), "")
	shows(t, c.get(care.Desk, labNurse, "/prescription/orders/"+string(note)+"?saved=true"), "危急")
}

func TestASeriousPaperResultOutsideAVisitKeepsItsTask(t *testing.T) {
	c := newClinic(t)
	id, err := c.fromPaper("egfr.value=12&egfr.unit=mL/min/1.73m²")
	c.must(err)
	c.openResultTasks(id, "report-review@v01")
	id, err = c.fromPaper("inVisit=true&potassium.value=6.9&potassium.unit=mmol/L")
	c.must(err)
	c.openResultTasks(id, report.TaskCritical+"@v01")
}

package visit_test

import (
	"fmt"
	"net/url"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/people/signature"
	"xiangyi/protocol/care/service/records/visit"
)

// approved is a prescription that has passed review and is not dispensed here.
func (c *clinic) approved(fields string) {
	form := c.review(fields).Orders.(*prescription.OrderForm)
	review := medicationrequest.Review{Person: "p1", Revision: form.Revision, State: medicationrequest.Good, At: c.Now()}
	c.station.Seed(protocol.Ref{Kind: medicationrequest.KindReview, ID: form.ID}, "p1", &review)
	c.Advance(10 * day)
}

func (c *clinic) renewable() []prescription.Renewable {
	page := caretest.Show[visit.Page](c.station, doctor, "visit.renew", care.AboutPerson{Person: "p1"})
	return page.Orders.(*prescription.OrderForm).Renew
}

func TestRenewalFollowsTheMedicationList(t *testing.T) {
	c := newClinic(t)
	stop := func(id string) {
		c.station.Do(doctor, "taking.stop", map[string]any{"taking": id, "why": "不良反应"})
	}
	c.takes(chart.MedicationStatement{Dosage: chart.Dosage{Medicine: "metformin", Dose: "500"}})
	c.takes(chart.MedicationStatement{Dosage: chart.Dosage{Medicine: "atorvastatin", Dose: "20"}})
	stop("atorvastatin") // and prescribed again
	c.Advance(day)
	c.approved(line(1, "苯磺酸氨氯地平片", 5, 7) + line(2, "盐酸二甲双胍片", 500, 7) + line(3, "阿托伐他汀钙片", 20, 7))
	stop("metformin")
	c.takes(chart.MedicationStatement{Dosage: chart.Dosage{Medicine: "amlodipine", Dose: "2.5"}})
	var offered []string
	for _, r := range c.renewable() {
		offered = append(offered, fmt.Sprint(r.Medicine, " ", r.Dose))
	}
	shows(t, fmt.Sprint(offered), "[amlodipine 2.5 atorvastatin 20]")
}

func TestExtendingARenewedShortCourseNeedsItsOwnReason(t *testing.T) {
	c := newClinic(t)
	c.approved(line(1, "苯磺酸氨氯地平片", 5, 3))
	page := c.review("rx.renew=" + url.QueryEscape(c.renewable()[0].Key))
	saved := page.Orders.(*prescription.OrderForm)
	form, _ := url.ParseQuery("rx.where=here&rx.asked=true&rx.valid=1&rx.why=慢性病长期用药，续开原处方" +
		line(1, "苯磺酸氨氯地平片", 5, 28))
	form.Set("prescription", string(saved.ID))
	form.Set("revision", saved.Revision)
	action, _ := c.station.Engine.Action("prescription.compose")
	input, err := action.FromForm(form)
	c.must(err)
	c.station.Run(care.Request{Actor: doctor, Name: action.Name, Input: input})
	page = caretest.Show[visit.Page](c.station, doctor, "visit.review", map[string]any{"note": page.Note})
	shows(t, fmt.Sprint(page.Signing.(*signature.Batch).Blocked), "reason-missing")
}

func TestRenewalOmitsANoteThatWasProtectedLater(t *testing.T) {
	c := newClinic(t)
	c.approved("diagnosis=难言之隐" + line(1, "苯磺酸氨氯地平片", 5, 7))
	note := c.renewable()[0].Source.Note
	var rec protocol.Record
	c.station.Look(func(r protocol.Reader) (err error) {
		rec, err = r.Get(chart.VisitNoteKind.Ref(note))
		return err
	})
	c.station.Do(doctor, "record.protect", map[string]any{"note": note, "revision": rec.Head().String()})
	shows(t, c.get(care.Desk, doctor, "/visit/renew/p1"), "!难言")
	shows(t, c.get(care.Desk, doctor, chartPath), "!难言", "!氨氯地平")
}

func TestARenewalProposesTheDiagnosesThatStandNow(t *testing.T) {
	c := newClinic(t)
	c.approved("diagnosis=原发性高血压；2型糖尿病&code=I10,E11.9" + line(1, "盐酸二甲双胍片", 500, 7))
	note := c.renewable()[0].Source.Note
	proposed := func() string { return fmt.Sprint(c.renewable()[0].Indication) }
	shows(t, proposed(), "{2型糖尿病；原发性高血压 E11.9,I10")

	c.correctDiagnosis(note, "原发性高血压；糖耐量异常", "I10,R73.0")
	shows(t, proposed(), "{原发性高血压；糖耐量异常 I10,R73.0")
	c.station.Do(doctor, "record.mark-problem", map[string]any{"note": note, "diagnosis": "原发性高血压", "status": "entered-in-error"})
	shows(t, proposed(), "{糖耐量异常 R73.0")
	earlier := caretest.Show[visit.Page](c.station, doctor, "visit.renew", care.AboutPerson{Person: "p1"}).History.Visits[0]
	quoted, err := url.ParseQuery(earlier.Values)
	c.must(err)
	shows(t, fmt.Sprint(quoted["diagnosis"], quoted["code"], earlier.Status), "[糖耐量异常] [R73.0]", "录入有误")

	c.correctDiagnosis(note, "梅毒", "A53.9")
	shows(t, c.get(care.Desk, doctor, "/visit/renew/p1"), "!梅毒", "!A53.") // a form's random key can contain A53
}

func TestEveryCounterWarnsOfACorrectedNote(t *testing.T) {
	const warning = "开方以后病历有更正"
	c := newStaffedClinic(t)
	note := c.reviewed(noAllergy + twoPacks)
	rx := orderForm(caretest.Show[visit.Page](c.station, doctor, "visit.review", map[string]any{"note": note})).Saved[0].ID
	c.station.Do(doctor, "prescription.choose", map[string]any{"prescription": rx, "place": "v01"})
	var review medicationrequest.Review
	c.station.Look(func(r protocol.Reader) (err error) {
		review, _, err = care.Read(r, medicationrequest.ReviewKind, rx)
		return err
	})
	counters := []string{"/prescription/counter?code=" + review.Code, "/prescription/checkout/" + string(rx)}
	wantAtCounters := func(phrases ...string) {
		t.Helper()
		for _, path := range counters {
			c.sees(doctor, path, phrases...)
			c.sees(c.dispenser, path, phrases...)
		}
	}
	wantAtCounters("处方数量", "!"+warning)
	c.sees(c.cashier, "/prescription/charge/"+string(note), "合计", "!"+warning)
	c.correctDiagnosis(note, "急性鼻窦炎", "J01.9")
	wantAtCounters(warning, "诊断改过")
	c.sees(c.cashier, "/prescription/charge/"+string(note), warning, "!鼻窦炎")
}

func TestTheNurseIsWarnedOfACorrectedNote(t *testing.T) {
	c := newStaffedClinic(t)
	note, rx := c.approvedBag("", chart.SkinNegative)
	c.payCash(note, "")
	c.sees(c.nurse, "/prescription/treatment/"+string(rx), "记录给药", "!病历有更正")
	c.correctDiagnosis(note, "急性鼻窦炎", "J01.9")
	c.sees(c.nurse, "/prescription/treatment/"+string(rx), "开方以后病历有更正")
}

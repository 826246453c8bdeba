package visit_test

import (
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/records/visit"
	"xiangyi/protocol/care/service/visits/referral"
)

func (c *clinic) letterFrom(note care.ID) map[string]string {
	out := map[string]string{}
	for _, f := range caretest.Show[referral.FormPage](c.station, doctor, "referral.form", values{"person": "p1", "note": note}).Fields {
		out[f.Name] = f.Value
	}
	return out
}

func TestThePresentIllnessIsNoPastHistory(t *testing.T) {
	for name, tt := range map[string]struct{ lastMonth, morning, now, want string }{
		"none":               {now: "past=无&diagnosis=急性胃肠炎；脱水", want: "无"},
		"not asked":          {now: "diagnosis=肺炎?"},
		"newly chronic":      {now: "past=痛风3年&diagnosis=原发性高血压", want: "痛风3年"},
		"known chronic":      {lastMonth: "diagnosis=原发性高血压", now: "past=无&diagnosis=原发性高血压；脱水", want: "原发性高血压"},
		"earlier on the day": {morning: "diagnosis=脱水；2型糖尿病", now: "diagnosis=休克", want: "2型糖尿病"},
	} {
		t.Run(name, func(t *testing.T) {
			c := newClinic(t)
			if tt.lastMonth != "" {
				c.saved(tt.lastMonth)
				c.Advance(30 * day)
			}
			if tt.morning != "" {
				c.saved(tt.morning)
			}
			letter := c.letterFrom(c.saved(tt.now + "&plan=转县医院"))
			if letter["past"] != tt.want || !strings.HasSuffix(letter["treatment"], "医嘱原文：转县医院") {
				t.Errorf("the past history is %q, want %q; the treatment is %q", letter["past"], tt.want, letter["treatment"])
			}
		})
	}
}

func TestTreatmentStatesAPartialReturn(t *testing.T) {
	c := orderClinic(t)
	sale := c.dispense(noAllergy + line(1, "苯磺酸氨氯地平片", 5, 3))
	c.station.Do(doctor, "prescription.return-sale", prescription.SaleReturn{Sale: sale, Pieces: []string{"2"}, Why: "头晕"})
	shows(t, c.letterFrom(c.saved("diagnosis=头晕&plan=转县医院"))["treatment"], "（已发药，部分已退）")
}

func TestRecentTreatmentReachesTheRequestTheNoteAndTheNextVisit(t *testing.T) {
	c := orderClinic(t).addBedsideTests()
	c.dispense(noAllergy + line(1, "苯磺酸氨氯地平片", 5, 3))
	c.Advance(20 * day)
	first, rx := c.approvedBag(dressings+line(1, "盐酸氨溴索片", 30, 3), chart.SkinNegative)
	shows(t, c.letterFrom(first)["treatment"], "皮试阴性，处方已审核，无发药记录", "!换药")
	c.payCash(first, "")
	c.perform(first, "", "")
	c.station.Do(doctor, "prescription.administer", prescription.DoseEntry{Prescription: rx, Medicine: "saline", Number: 1, Outcome: "given"})
	c.Advance(3 * day)
	c.saved(line(1, "盐酸二甲双胍片", 500, 3)) // never signed
	c.Advance(day)
	today := c.saved("diagnosis=肺炎?&plan=停输液，转县医院")

	given := []string{"注射用青霉素钠", "皮试阴性，已给药 1 次", "盐酸氨溴索片", "3 天（已发药）", "换药×"}
	shows(t, c.shown("/record/note/"+string(first)), given...)
	treatment := c.letterFrom(today)["treatment"]
	shows(t, treatment, append(given, "换药×1", "停输液，转县医院", "!按时服药", "!氨氯地平", "!二甲双胍")...)
	for _, earlier := range caretest.Show[visit.Page](c.station, doctor, "visit.new", values{"person": "p1"}).History.Visits {
		if earlier.Path == "/record/note/"+string(first) {
			shows(t, earlier.Detail, "注射用青霉素钠")
		}
	}
}

func TestAProtectedPrescriptionStaysOutOfTheRequest(t *testing.T) {
	c := orderClinic(t)
	note := c.reviewed(line(1, "盐酸氨溴索片", 30, 3))
	shows(t, c.letterFrom("")["treatment"], "氨溴索")
	var revision string
	c.station.Look(func(r protocol.Reader) error {
		rec, err := r.Get(chart.VisitNoteKind.Ref(note))
		revision = rec.Head().Rev.String()
		return err
	})
	c.station.Do(doctor, "record.protect", values{"note": note, "revision": revision})
	shows(t, c.letterFrom(c.saved(""))["treatment"], "!氨溴索")
}

func TestAnAcceptedReferralProposesItsSummary(t *testing.T) {
	c := handoverClinic(t)
	id := c.station.Do(doctor, "referral.write", values{
		"person": "p1", "department": "c1-03", "agreed": true, "urgent": true,
		"diagnosis": "冠心病？", "illness": "活动后不适", "treatment": "无", "reason": "请诊治",
	}).About.ID
	c.must(c.station.ApplySignature(c.services, doctor, protocol.Ref{Kind: referral.KindLetter, ID: id}))
	c.Settle()
	path := "/referral/sheet/" + string(id)
	shows(t, c.get(care.Portal, expert, path), "接收并通知居民")
	c.County().Do(centre, "referral.book", values{"referral": id})
	seen := `value="` + c.Now().In(care.Zone).Format(time.DateOnly) + `"`
	shows(t, c.get(care.Portal, expert, path), "!接收并通知居民", "改为预约就诊", seen, `value="冠心病？"`)

	note := noteOf("不稳定型心绞痛", "I20.0")
	note["person"] = "p1"
	c.County().Do(expert, "record.write", note)
	c.Advance(2 * day)
	shows(t, c.get(care.Portal, expert, path), seen, `value="不稳定型心绞痛"`)
}

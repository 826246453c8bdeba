package visit_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/host/web/webtest"
	"xiangyi/protocol/host/web/webtest/pagetest"
)

var inspector = caretest.Staff("q01", care.Supervisor)

// treatmentClinic has penicillin, saline and herbs, which its doctor may dispense before review.
func treatmentClinic(t *testing.T) *clinic {
	c := newClinic(t)
	policy := prescription.LaterReview{OfflineRules: prescription.OfflineRules{Enabled: true, Days: 7}, Wait: 5}
	add := func(id care.ID, m chart.Medicine) {
		m.Pack, m.Fen, m.Usual, m.Most = 1, 9, m.Each, "2000"
		c.County().Seed(chart.MedicineKind.Ref(id), "", &m)
		policy.Medicines = append(policy.Medicines, id)
	}
	add("penicillin", chart.Medicine{
		Generic: "注射用青霉素钠", Strength: "0.48g", Form: "15", Unit: "g", Piece: "支", Each: "0.48", Often: "bid",
		Ingredients: []string{"青霉素"}, Routes: []string{"404"}, SkinTest: true,
	})
	add("saline", chart.Medicine{
		Generic: "氯化钠注射液", Strength: "250ml", Form: "18", Unit: "ml", Piece: "袋", Each: "250", Often: "bid",
		Ingredients: []string{"氯化钠"}, Routes: []string{"404"},
	})
	for i, name := range []string{"甘草", "海藻", "砂仁"} {
		add(care.ID(fmt.Sprint("herb-", i)), chart.Medicine{
			Generic: name, Form: chart.FormHerb, Unit: "g", Piece: "g", Each: "1", Often: "qd", Ingredients: []string{name}, Routes: []string{"1"},
		})
	}
	c.County().Do(inspector, "prescription.offline-policy", policy)
	c.certify()
	return c
}

func (c *clinic) draftAmoxicillin(note care.ID) care.ID {
	c.t.Helper()
	order := caretest.NewOrder(note, nil, c.station.Row(caretest.Daily("amoxicillin", "250", 2)))
	return c.station.Do(doctor, "prescription.compose", order).About.ID
}

// signedInfusion is penicillin in saline, and any tablets.
func (c *clinic) signedInfusion(note care.ID, tablets ...care.ID) care.ID {
	c.t.Helper()
	rows := []map[string]any{
		c.station.Row(chart.Dosage{Medicine: "penicillin", Dose: "0.96", Route: "404", Often: "bid", Days: 2}),
		c.station.Row(chart.Dosage{Medicine: "saline", Dose: "250", Route: "404", Often: "bid", Days: 2}),
	}
	rows[0]["group"], rows[1]["group"], rows[1]["rate"] = 1, 1, 50
	for _, m := range tablets {
		rows = append(rows, c.station.Row(caretest.Daily(m, "5", 2)))
	}
	id := c.station.Do(doctor, "prescription.compose", caretest.NewOrder(note, nil, rows...)).About.ID
	var rec protocol.Record
	c.station.Look(func(r protocol.Reader) (err error) {
		rec, err = r.Get(chart.PrescriptionKind.Ref(id))
		return err
	})
	c.station.Do(doctor, "signature.sign", map[string]any{
		"kind": chart.KindPrescription, "id": id, "revision": rec.Head().String(), "as": prescription.AsPrescriber,
		"password": map[string]string{"text": password, "lock": strings.Repeat("01", 16)},
	})
	return id
}

func beforeReview(id care.ID, packs ...string) prescription.OfflineSlip {
	slip := prescription.Slip{Packs: packs, Batch: strings.Fields(strings.Repeat("B1 ", len(packs))), Paid: "cash"}
	slip.Why, slip.Verified = "皮试阳性", "已人工核对"
	return prescription.OfflineSlip{Prescription: id, Slip: slip}
}

func TestAPositiveSkinTestIsAnAllergyUntilItIsWithdrawn(t *testing.T) {
	c := treatmentClinic(t)
	c.County().Do(inspector, "prescription.offline-policy", prescription.OfflineRules{
		Enabled: true, Days: 7, Medicines: []care.ID{"penicillin", "saline", "amlodipine"},
	})
	c.Settle()
	c.station.Cut()
	note := c.diagnose("p1", "急性扁桃体炎", "J03.9")
	id := c.signedInfusion(note, "amlodipine")
	test := c.station.Do(doctor, "prescription.skin-test", prescription.SkinReading{
		Prescription: id, Medicine: "penicillin", Result: chart.SkinPositive,
	}).About
	const allergy = "注射用青霉素钠过敏（皮试阳性）"
	shows(t, c.get(care.Desk, doctor, chartPath), allergy)
	c.station.Do(doctor, "prescription.hand-out-offline", c.station.AtCounter(doctor, beforeReview(id, "0", "0", "1")))

	c.Advance(time.Minute)
	next := c.draftAmoxicillin(note)
	shows(t, c.get(care.Desk, doctor, "/prescription/sheet/"+string(next)), "对这种药或同类药过敏")

	c.station.Restore()
	c.Settle()
	shows(t, c.get(care.Desk, doctor, chartPath), allergy)
	c.station.Do(doctor, "correction.withdraw", map[string]any{"kind": test.Kind, "id": test.ID, "reason": "wrong-patient"})
	c.Settle()
	shows(t, c.get(care.Desk, doctor, chartPath), "!"+allergy)
}

func TestTheVisitPageOffersTheSkinTestTheFormulaAndTheReportCard(t *testing.T) {
	c := treatmentClinic(t)
	c.station.Cut()
	note := c.diagnose("p1", "猩红热", "A38")
	c.signedInfusion(note)
	shows(t, c.get(care.Desk, doctor, "/visit/note/"+string(note)),
		"/do/prescription.skin-test", "rx.herbal.herbs", "/notifiable/card/"+string(note))
	shows(t, c.get(care.Desk, doctor, "/"), "录皮试结果", "请填写传染病报告卡")
}

func TestTreatmentsInBrowser(t *testing.T) {
	tab := webtest.Browser(t, 1366, 768)
	for _, lang := range []screen.Lang{screen.Chinese, screen.English} {
		c := treatmentClinic(t)
		sites := pagetest.Sites{Services: c.services, Station: c.station, County: c.County(), Now: c.Now, Names: strings.Fields(
			"注射用青霉素钠 氯化钠注射液 青霉素 氯化钠 甘草 海藻 砂仁 王样例 石医生 青石村卫生站 流行性感冒 岁 女 " +
				"盐酸二甲双胍片 苯磺酸氨氯地平片 阿托伐他汀钙片 阿莫西林胶囊")}
		c.station.Cut()
		note := c.diagnose("p1", "流行性感冒", "J11.1")
		id := c.signedInfusion(note)
		desk := sites.Serve(t, tab, pagetest.On(care.Desk, lang), doctor)
		submit := func(b *pagetest.Browser, action string) {
			b.Press(`[action="/do/` + action + `"] button:not([type=button])`)
		}
		tick := func(b *pagetest.Browser, selector string) {
			webtest.Eval[bool](t, b.Tab, fmt.Sprintf("document.querySelector(%q).checked = true", selector))
		}

		desk.Open("/prescription/injections")
		desk.Check("worklist", "等皮试结果", "Awaiting the skin test")
		desk.Press("main a.cell-link")
		desk.Fill("read", "2099-01-01 08:00", "reader", "Li")
		tick(desk, "[value=negative]")
		submit(desk, "prescription.skin-test")
		desk.Check("skin-test-refused", "不能晚于现在", "cannot be in the future")
		desk.Fill("read", "")
		submit(desk, "prescription.skin-test")
		desk.Check("skin-test", "Li", "Li")
		c.station.Do(doctor, "prescription.hand-out-offline", c.station.AtCounter(doctor, beforeReview(id, "8", "4")))
		desk.Open("/prescription/treatment/" + string(id))
		submit(desk, "prescription.administer")
		desk.Check("dose", "第 2 次，共 4 次", "Dose 2 of 4")

		herbs := c.formula(note, "A", "甘草 4g，海藻 4g，砂仁 3g 后下", "")
		desk.Open("/prescription/sheet/" + string(herbs))
		desk.Check("formula", "十八反", "5 daily doses")

		desk.Open("/notifiable/card/" + string(note))
		desk.Fill("certainty", "临床诊断病例")
		desk.Fill("onset", c.Now().Add(-day).Format(time.DateOnly), "occupation", "农民", "phone", "none", "address", "1 Main St")
		submit(desk, "notifiable.complete")
		desk.Check("card", "待卫生院报出", "For the township to file")
		c.station.Restore()
		c.Settle()
		portal := sites.Serve(t, tab, pagetest.On(care.Portal, lang), township)
		portal.Open("/notifiable")
		portal.Check("register", "待卫生院报出", "For the township to file")
		portal.Press("main a.cell-link")
		portal.Fill("outcome", "reported", "number", "K-001")
		portal.Check("filing", "卫生院处理", "Township")
		submit(portal, "notifiable.file")

		// The windows share cookies, and a session that expires in one resets the language of all.
		webtest.Open(t, desk.Tab, "about:blank")
		webtest.Open(t, portal.Tab, "about:blank")
		c.Advance(15 * day)
		c.Chores()
		portal = sites.Serve(t, tab, pagetest.On(care.Portal, lang), inspector)
		portal.Open("/prescription/offline-rules")
		portal.Check("policy", "等待的分钟数", "Minutes to wait")
		portal.Open("/prescription/appraisals")
		tick(portal, "[value=overuse]")
		portal.Fill("words", "No indication")
		portal.Check("appraisal", "静脉滴注", "Intravenous drip")
		submit(portal, "prescription.appraise")
		c.Settle()
		desk = sites.Serve(t, tab, pagetest.On(care.Desk, lang), doctor)
		desk.Open("/prescription/findings")
		desk.Fill("why", "Agreed")
		desk.Check("finding", "No indication", "No indication")
		submit(desk, "prescription.answer")
		desk.Check("answered", "Agreed", "Agreed")
	}
}

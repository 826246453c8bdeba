package visit_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/records/visit"
	"xiangyi/protocol/codec/pinyin"
)

const (
	// A day is two doses: 4 vials at 1.20 and 2 bags at 3.50.
	penicillinBag = "&rx.bag1.route=drip&rx.bag1.often=bid&rx.bag1.days=2&rx.bag1.rate=50" +
		"&rx.bag1.1.medicine=氯化钠注射液&rx.bag1.1.dose=250&rx.bag1.2.medicine=注射用青霉素钠&rx.bag1.2.dose=0.96"
	formulaTerms = "&rx.herbal.pattern=脾胃气虚证&rx.herbal.doses=5&rx.herbal.portions=2&rx.herbal.decoction=水煎&rx.herbal.use=内服"
	// Five 剂 cost 5 × (15 × 0.16 + 6 × 0.05 + 6 × 0.35) = 24.00.
	formula   = "&rx.herbal.herbs=党参 15g，甘草 6g，砂仁 6g 后下" + formulaTerms
	dressings = "&rx.treatment.shown=true&rx.treatment.1.code=HY&rx.treatment.1.count=2"
	noAllergy = "allergies=无"
)

// addTreatmentRoom stocks an infusion and herbs, and prices what goes with them.
func (c *clinic) addTreatmentRoom() {
	medicines := map[care.ID]chart.Medicine{
		"penicillin": {
			Generic: "注射用青霉素钠", Strength: "0.48g", Form: "15", Unit: "g", Piece: "支", Each: "0.48", Usual: "0.96", Often: "bid",
			Fen: 120, Ingredients: []string{"青霉素"}, Routes: []string{"404"}, SkinTest: true,
		},
		"saline": {
			Generic: "氯化钠注射液", Strength: "250ml", Form: "18", Unit: "ml", Piece: "袋", Each: "250", Usual: "250", Often: "qd",
			Fen: 350, Ingredients: []string{"氯化钠"}, Routes: []string{"404"},
		},
	}
	for name, fen := range map[string]care.Fen{"党参": 16, "甘草": 5, "砂仁": 35, "海藻": 5} {
		medicines[care.ID(fmt.Sprintf("herb-%x", name))] = chart.Medicine{
			Generic: name, Form: chart.FormHerb, Unit: "g", Piece: "g", Each: "1", Usual: "6", Often: "qd", Fen: fen,
			Ingredients: []string{name}, Routes: []string{"1"},
		}
	}
	for id, m := range medicines {
		m.Pack, m.Most, m.Keys = 1, "2000", pinyin.Index(m.Generic)
		c.County().Seed(chart.MedicineKind.Ref(id), "", &m)
	}
	for _, p := range []billing.Price{
		{Code: "IV", Name: "静脉输液", Unit: "次", Fen: 600}, {Code: "SET", Name: "一次性输液器", Unit: "套", Fen: 150},
		{Code: "PS", Name: "皮试", Unit: "次", Fen: 200}, {Code: "HY", Name: "换药", Unit: "次", Fen: 800},
	} {
		p.Organisation = "v01"
		c.County().Seed(billing.PriceRef("v01", p.Code), "", &p)
	}
	c.Settle()
	for id := range medicines {
		c.station.Do(doctor, "prescription.stock-in", map[string]any{
			"place": "v01", "medicine": id, "batch": "B1", "packs": 500, "expires": c.Now().AddDate(2, 0, 0).Format(time.DateOnly),
		})
	}
}

func orderClinic(t *testing.T) *clinic {
	c := stockedClinic(t)
	c.addTreatmentRoom()
	c.certify()
	return c
}

func orderForm(p visit.Page) *prescription.OrderForm { return p.Orders.(*prescription.OrderForm) }

// approvedBag has the penicillin bag signed and reviewed, and its skin test read.
func (c *clinic) approvedBag(fields, result string) (note, rx care.ID) {
	page := c.review(noAllergy + penicillinBag + fields)
	note, rx = page.Note, orderForm(page).ID
	c.signVisit(note)
	c.pharmacistApproves(note)
	c.station.Do(doctor, "prescription.skin-test", prescription.SkinReading{Prescription: rx, Medicine: "penicillin", Result: result})
	return note, rx
}

// expectProposed compares the checkout's filled rows and its total.
func (c *clinic) expectProposed(note care.ID, want string) {
	c.t.Helper()
	checkout := c.visitPage(note).Sections.Checkout.(*prescription.Checkout)
	var got []string
	for _, l := range checkout.Extras {
		got = append(got, fmt.Sprint(l.Code, "×", l.Quantity))
	}
	slices.Sort(got)
	if text := strings.Join(append(got, checkout.Due().Yuan()), " "); text != want {
		c.t.Errorf("the checkout proposes %q, want %q", text, want)
	}
}

func (c *clinic) payCash(note care.ID, fields string) {
	c.t.Helper()
	_, err := c.submit("prescription.checkout", "paid=cash&note="+string(note)+fields)
	c.must(err)
}

const dayOfBags = "&packs=2&packs=4"

func (c *clinic) giveFirstDay(rx care.ID) {
	for n := 1; n <= 2; n++ {
		c.station.Do(doctor, "prescription.administer", prescription.DoseEntry{Prescription: rx, Medicine: "saline", Number: n, Outcome: "given"})
		c.Advance(12 * time.Hour)
	}
}

func TestEveryLineOfABagTakesItsUsage(t *testing.T) {
	c := orderClinic(t)
	form := orderForm(c.review(noAllergy + penicillinBag + line(1, "盐酸氨溴索片", 30, 3)))
	var got []string
	for _, r := range form.Saved[0].Rows {
		got = append(got, fmt.Sprintln(r.Medicine, r.Group, r.How, r.Dosage.Often, r.Days, r.Rate, r.Packs, r.PackUnit))
	}
	want := "ambroxol 0 口服 qd 3 0 1 盒\nsaline 1 静脉滴注 bid 2 50 4 袋\npenicillin 1 静脉滴注 bid 2 50 8 支\n"
	if text := strings.Join(got, ""); text != want {
		t.Errorf("lines:\n%swant:\n%s", text, want)
	}
	if bag := form.Bags[0]; bag.Fields[0].Value != "drip" || bag.Lines[1][1].Value != "0.96" || form.Lines[1][0].Value != "" {
		t.Errorf("the saved bag is not shown as one: %+v", bag)
	}

	// A single row names its own group, which the bag must not join.
	single := "&rx.1.medicine=盐酸氨溴索片&rx.1.dose=30&rx.1.route=404&rx.1.often=bid&rx.1.days=2&rx.1.group=1"
	if rows := orderForm(c.review(noAllergy + penicillinBag + single)).Saved[0].Rows; rows[0].Group != 1 || rows[1].Group != 2 {
		t.Errorf("groups %d and %d", rows[0].Group, rows[1].Group)
	}
}

func TestThePaperCountsVialsAndBags(t *testing.T) {
	c := orderClinic(t)
	_, rx := c.approvedBag(line(1, "盐酸氨溴索片", 30, 3), chart.SkinNegative)
	paper := caretest.Show[parts.Sheet](c.station, care.Machine("printing"), prescription.File, map[string]any{"prescription": rx})
	shows(t, fmt.Sprint(paper.Columns, paper.Rows), "1 盒", "4 袋", "8 支", "!盒数")
}

func TestOrderErrorsStandAtTheirFields(t *testing.T) {
	c := orderClinic(t)
	for fields, want := range map[string]string{
		"rx.bag1.rate=" + penicillinBag:                     "rx.bag1.rate",
		"rx.bag1.route=push" + penicillinBag:                "rx.bag1.rate",
		"rx.bag1.often=" + penicillinBag:                    "rx.bag1.often",
		"rx.bag1.2.dose=" + penicillinBag:                   "rx.bag1.2.dose",
		"rx.herbal.herbs=人参 3g" + formula:                   "rx.herbal.herbs",
		"rx.herbal.herbs=" + formula:                        "rx.herbal.herbs",
		"rx.herbal.doses=14" + formula:                      "rx.why",
		"rx.why=慢性病长期用药，续开原处方&rx.herbal.doses=14" + formula: "rx.why",
		"rx.asked=" + formula:                               "rx.asked",
		"rx.treatment.1.code=fee" + dressings:               "rx.treatment.1.code",
		"rx.treatment.1.count=1000" + dressings:             "rx.treatment.1.count",
	} {
		_, err := c.write(fields)
		if no, refused := protocol.AsRefusal(err); !refused || no.Field != want {
			t.Errorf("%.40s: %+v, want a refusal at %s", fields, no, want)
		}
	}
}

func TestRouteFeesFollowTheDosesThatGoOut(t *testing.T) {
	c := orderClinic(t)
	note, rx := c.approvedBag("", chart.SkinNegative)
	c.expectProposed(note, "IV×2 PS×1 SET×2 38.80") // 10.00 + 11.80 + 12.00 + 2.00 + 3.00
	c.payCash(note, dayOfBags+"&extra=IV&count=2&extra=PS&count=1&extra=SET&count=2")
	c.expectProposed(note, "0.00")
	c.giveFirstDay(rx)
	c.expectProposed(note, "IV×2 SET×2 26.80")
}

func TestNoFeeIsChargedForADoseThatStaysBehind(t *testing.T) {
	const oneDose = "&packs=1&packs=2"
	for _, tc := range []struct {
		name, fields       string
		secondDay, noBasis bool
		want               string // the sale's total, or the refusal
	}{
		{name: "as proposed", fields: dayOfBags + "&count=2", want: "33.80"},
		{name: "the course", fields: "&packs=4&packs=8&count=4", want: "57.60"},
		{name: "one dose", fields: oneDose + "&count=1", want: "21.90"},
		{name: "one dose, two fees", fields: oneDose + "&count=2", want: "fee-doses"},
		{name: "in two rows", fields: oneDose + "&count=1&extra=IV&count=1", want: "fee-doses"},
		{name: "a vial short", fields: "&packs=2&packs=3&count=2", want: "fee-doses"},
		{name: "an estimate", fields: oneDose + "&count=2&insure=ask", want: "fee-doses"},
		{name: "no medicine", fields: "&only=true&count=0", want: "10.00"},
		{name: "no medicine, two fees", fields: "&only=true&count=2", want: "fee-doses"},
		{name: "second day", fields: oneDose + "&count=1", secondDay: true, want: "11.90"},
		{name: "second day, two fees", fields: oneDose + "&count=2", secondDay: true, want: "fee-doses"},
		{name: "without a basis", fields: oneDose + "&count=2", noBasis: true, want: "fee-doses"},
	} {
		t.Run(tc.name, func(t *testing.T) {
			c := orderClinic(t)
			note, rx := c.approvedBag("", chart.SkinNegative)
			if tc.secondDay {
				c.payCash(note, dayOfBags+"&extra=IV&count=2")
				c.giveFirstDay(rx)
			}
			checkout := func() *prescription.Checkout { return c.visitPage(note).Sections.Checkout.(*prescription.Checkout) }
			form := "paid=cash&why=患者要求&extra=IV" + tc.fields
			for _, h := range checkout().Hidden {
				if h.Name != "basis" || !tc.noBasis {
					form += "&" + h.Name + "=" + h.Value
				}
			}
			_, err := c.submit("prescription.checkout", form)
			got := fmt.Sprint(err)
			if no, refused := protocol.AsRefusal(err); refused {
				got = string(no.Code)
			} else if sales := checkout().Charged; len(sales) > 0 {
				got = sales[len(sales)-1].Fen.Yuan()
			}
			if got != tc.want {
				t.Errorf("got %s, want %s", got, tc.want)
			}
		})
	}
}

func TestAFeeIsNotProposedAgainOnceChargedOrRemoved(t *testing.T) {
	c := orderClinic(t)
	note := c.saved(noAllergy)
	c.payCash(note, "&extra=IV&count=4") // the whole course, before it is prescribed
	_, err := c.submit("prescription.compose", "rx.where=here&rx.asked=true&rx.valid=1"+penicillinBag+c.orderFormOf(note))
	c.must(err)
	rx := orderForm(c.visitPage(note)).ID
	c.signVisit(note)
	c.pharmacistApproves(note)
	c.station.Do(doctor, "prescription.skin-test", prescription.SkinReading{Prescription: rx, Medicine: "penicillin", Result: chart.SkinNegative})
	c.expectProposed(note, "PS×1 SET×2 16.80")
	c.payCash(note, dayOfBags) // both rows are removed
	c.giveFirstDay(rx)
	c.expectProposed(note, "SET×2 14.80")
}

func TestAWaivedFeeIsLeftOutAndAPositiveTestIsCharged(t *testing.T) {
	c := orderClinic(t)
	note, _ := c.approvedBag("&rx.treatment.shown=true&rx.treatment.waive=SET", chart.SkinNegative)
	c.expectProposed(note, "IV×2 PS×1 35.80")

	c = orderClinic(t)
	note, _ = c.approvedBag("", chart.SkinPositive)
	c.expectProposed(note, "PS×1 12.00")
}

func TestASkinTestIsChargedAfterAnEarlierSale(t *testing.T) {
	c := orderClinic(t)
	page := c.review(noAllergy + penicillinBag)
	c.signVisit(page.Note)
	c.pharmacistApproves(page.Note)
	c.payCash(page.Note, "&only=true") // the visit fee, while the test develops
	c.Advance(20 * time.Minute)
	c.station.Do(doctor, "prescription.skin-test", prescription.SkinReading{
		Prescription: orderForm(page).ID, Medicine: "penicillin", Result: chart.SkinPositive,
	})
	c.expectProposed(page.Note, "PS×1 2.00")
	shows(t, c.visitPage(page.Note).Progress.Status.Text, "未收费")
	shows(t, c.home(), "未收费")
	c.payCash(page.Note, "&only=true&extra=PS")
	c.expectProposed(page.Note, "0.00")
	shows(t, c.visitPage(page.Note).Progress.Status.Text, "已完成")
}

func TestTheCheckoutNamesWhichOfTwoPrescriptionsGoesOut(t *testing.T) {
	c := orderClinic(t)
	page := c.review(noAllergy + line(1, "盐酸氨溴索片", 30, 3) + formula)
	c.signVisit(page.Note)
	c.pharmacistApproves(page.Note)
	path := "/visit/note/" + string(page.Note)
	shows(t, c.get(care.Desk, doctor, path), "本次发", "另有处方未发")
	c.payCash(page.Note, "")
	shows(t, c.get(care.Desk, doctor, path), "!另有处方未发")
}

func TestEmptyingASavedFormulaPointsToItsCancellation(t *testing.T) {
	c := orderClinic(t)
	page := c.review(noAllergy + formula)
	f := orderForm(page).Herbal
	_, err := c.submit("prescription.compose", fmt.Sprintf(
		"note=%s&rx.herbal.prescription=%s&rx.herbal.revision=%s&rx.where=here&rx.asked=true&rx.valid=1",
		page.Note, f.ID, f.Revision))
	no, refused := protocol.AsRefusal(err)
	if !refused || no.Field != "rx.herbal.herbs" || !strings.Contains(no.Words, "作废") {
		t.Errorf("got %+v", no)
	}
}

func TestSavingAgainReplacesEachPartOfTheOrder(t *testing.T) {
	c := orderClinic(t)
	page := c.review(noAllergy + penicillinBag + formula + dressings)
	for range 2 {
		f := orderForm(page)
		_, err := c.submit("prescription.compose", fmt.Sprintf(
			"note=%s&prescription=%s&revision=%s&rx.herbal.prescription=%s&rx.herbal.revision=%s&rx.where=here&rx.asked=true&rx.valid=1",
			page.Note, f.ID, f.Revision, f.Herbal.ID, f.Herbal.Revision)+penicillinBag+formula+dressings)
		c.must(err)
		page = c.visitPage(page.Note)
	}
	if saved := orderForm(page).Saved; len(saved) != 2 {
		t.Fatalf("%d prescriptions", len(saved))
	}
	extras := page.Sections.Checkout.(*prescription.Checkout).Extras
	if len(extras) != 1 || extras[0].Fen != 1600 {
		t.Errorf("treatments: %+v", extras)
	}
}

func TestATreatmentKeepsTheVisitOpenUntilItIsChargedAndDoneOrRefunded(t *testing.T) {
	c := orderClinic(t)
	c.station.Register("p2", care.Person{Name: "陈测一", Sex: "1", Birth: "1980-03-07"}, care.ConsentBasic)
	c.expectProposed(c.review("person=p2"+dressings).Note, "10.00") // only the visit fee needs no health consent

	note := c.review(dressings).Note
	c.signVisit(note)
	c.payCash(note, "&extra=HY&count=2")
	expectState := func(want string) {
		t.Helper()
		if got := c.visitPage(note).Progress.Status.Text; got != want {
			t.Errorf("the visit is %s, want %s", got, want)
		}
	}
	expectState("待治疗")
	_, err := c.submit("prescription.compose", "rx.treatment.1.count=3&note="+string(note)+dressings)
	c.must(err)
	expectState("未收费")
	if row := c.firstRowAtHome(doctor); row.Cells[2].Note != "8.00" || row.Cells[4].Text != "26.00" {
		t.Errorf("the list says %+v", row)
	}
	c.expectProposed(note, "HY×1 8.00")
	c.payCash(note, "&extra=HY")
	expectState("待治疗")
	c.station.Do(doctor, "prescription.perform", map[string]any{"note": note, "code": "HY", "number": 1, "count": "2", "outcome": "done"})
	expectState("待治疗")
	last := c.visitPage(note).Sections.Checkout.(*prescription.Checkout).Charged[1].ID
	c.station.Do(doctor, "prescription.return-sale", prescription.SaleReturn{Sale: last, Packs: []string{"1"}, Why: "不做了"})
	expectState("已完成")
}

func TestAFormulaOnTheVisitPageIsCheckedAndSavedAsASet(t *testing.T) {
	c := orderClinic(t)
	opposed := c.review("rx.herbal.herbs=甘草 6g，海藻 6g" + formulaTerms).Note
	shows(t, c.get(care.Desk, doctor, "/visit/note/"+string(opposed)), "十八反", "还不能签名", "!签名密码")
	c.Advance(time.Minute)
	allergic := c.review("allergies=甘草过敏" + formula).Note
	shows(t, c.get(care.Desk, doctor, "/visit/note/"+string(allergic)), "同类药过敏", "还不能签名")

	c.station.Do(doctor, "visit.save-set", map[string]any{"note": allergic, "name": "健脾"})
	set := caretest.Show[visit.Page](c.station, doctor, "visit.new", care.AboutPerson{Person: "p1"}).Sets[0]
	want := visit.SetFormula{Herbs: "党参 15g，甘草 6g，砂仁 6g（后下）", Doses: 5, Portions: 2, Decoction: "水煎", Use: "内服"}
	if set.Formula == nil || *set.Formula != want {
		t.Errorf("the set has %+v", set.Formula)
	}

	c.station.Register("p3", care.Person{Name: "陈小测", Sex: "1", Birth: c.born(8)}, care.ConsentBasic, care.ConsentHealth)
	shows(t, c.get(care.Desk, doctor, "/visit/new/p3"), "成人用量，不用于儿童")
	c.station.Refused("no-lines", doctor, "visit.save-set", map[string]any{"note": c.review("person=p3" + formula).Note, "name": "小儿"})
}

func TestThePanelQuotesNoProtectedVisit(t *testing.T) {
	c := newClinic(t)
	c.review("diagnosis=腰肌劳损")
	c.Advance(day)
	_, err := c.write("diagnosis=焦虑状态&protected=true")
	c.must(err)
	c.criticalReport("电解质")
	h := caretest.Show[visit.Page](c.station, doctor, "visit.new", care.AboutPerson{Person: "p1"}).History
	shows(t, fmt.Sprintf("%+v", h), "腰肌劳损", "受特别保护的记录", "钾 6.8", "!焦虑")
	if h.Visits[0].Values != "" || h.Visits[1].Values == "" {
		t.Errorf("quotes: %+v", h.Visits)
	}
}

func TestADoseIsCheckedAgainstWhatBecameKnownAfterDispensing(t *testing.T) {
	for alert, event := range map[string]func(*clinic){
		"同类药过敏": func(c *clinic) { c.review("allergies=青霉素") },
		"批号 B1 已停售": func(c *clinic) {
			stop := prescription.BatchDecision{Place: "v01", Medicine: "saline", Batch: "B1", Why: "有絮状物"}
			c.station.Do(doctor, "prescription.stop-batch", stop)
		},
		"药品已召回": func(c *clinic) {
			var m chart.Medicine
			c.County().Look(func(r protocol.Reader) (err error) {
				m, _, err = chart.FindMedicine(r, "penicillin")
				return err
			})
			m.Withdrawn = &chart.MedicineWithdrawn{From: "2000-01-01", Recall: true}
			c.County().Seed(chart.MedicineKind.Ref("penicillin"), "", &m)
			c.Settle()
		},
	} {
		t.Run(alert, func(t *testing.T) {
			c := orderClinic(t)
			note, rx := c.approvedBag("", chart.SkinNegative)
			c.payCash(note, dayOfBags)
			event(c)
			for _, path := range []care.ID{"/visit/note/" + note, "/prescription/treatment/" + rx} {
				shows(t, c.get(care.Desk, doctor, string(path)), alert, `name="verified"`)
			}
			dose := prescription.DoseEntry{Prescription: rx, Medicine: "saline", Number: 1, Outcome: "given", Remark: "左手"}
			c.station.Refused("alert-new", doctor, "prescription.administer", dose)
			dose.Verified = "补记此前的给药"
			c.station.Do(doctor, "prescription.administer", dose)
		})
	}
}

func TestNeitherAnEstimateNorARouteFeeHidesAnOrderedItem(t *testing.T) {
	c := orderClinic(t)
	c.insure()
	insured := care.Person{Name: "陈测一", Sex: "1", Birth: "1980-03-07"}
	insured.Document.Number = sampleNumber
	c.station.Register("p2", insured, care.ConsentBasic, care.ConsentHealth)
	note, _ := c.approvedBag("&person=p2&code=I10", chart.SkinNegative)
	order := func(fields string) {
		c.Advance(time.Minute)
		_, err := c.submit("prescription.compose", "note="+string(note)+fields)
		c.must(err)
	}
	c.payCash(note, "&only=true&insure=ask")
	c.expectProposed(note, "IV×0 SET×0 10.00")
	order(dressings)
	c.expectProposed(note, "HY×2 IV×0 SET×0 26.00")
	c.payCash(note, dayOfBags+"&extra=HY&count=2&extra=SET&count=2")
	order(dressings + "&rx.treatment.2.code=SET")
	c.expectProposed(note, "SET×1 1.50")
}

func TestTheReviewerIsToldWhyAPrescriptionCannotBeApproved(t *testing.T) {
	c := orderClinic(t)
	page := c.review(noAllergy + penicillinBag)
	c.signVisit(page.Note)
	c.review("allergies=青霉素")
	c.Settle()
	reviewer := care.Actor{ID: "reviewer", Role: care.Pharmacist}
	c.employAtHospital(reviewer)
	sheet := caretest.Show[prescription.SheetPage](c.County(), reviewer, "prescription.sheet", map[string]any{"prescription": orderForm(page).ID})
	if no := sheet.Review.Form.Blocked; no == nil || no.Code == "signed-already" {
		t.Errorf("the sheet is blocked by %v", no)
	}
}

package visit_test

import (
	"regexp"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/codec/pinyin"
)

const (
	worklist    = "/prescription/injections"
	glucoseTest = "&rx.treatment.2.code=XT"
	ecg         = "&rx.treatment.3.code=XDT"
)

func (c *clinic) addBedsideTests() *clinic {
	c.County().Seed(billing.PriceRef("v01", "XT"), "", &billing.Price{Organisation: "v01", Code: "XT", Name: "快速血糖测定", Fen: 400})
	c.County().Seed(billing.PriceRef("v01", "XDT"), "", &billing.Price{Organisation: "v01", Code: "XDT", Name: "常规心电图检查", Fen: 1500, Type: "test"})
	c.County().Seed(chart.MedicineKind.Ref("cefuroxime"), "", &chart.Medicine{
		Generic: "注射用头孢呋辛钠", Strength: "0.75g", Form: "15", Unit: "g", Piece: "支", Each: "0.75", Usual: "0.75", Often: "qd",
		Fen: 500, Pack: 1, Most: "6", Ingredients: []string{"头孢呋辛"}, Routes: []string{"404", "403"}, Keys: pinyin.Index("注射用头孢呋辛钠"),
	})
	c.Settle()
	return c
}

// perform posts a result, and expects a refusal with the code, or none.
func (c *clinic) perform(note care.ID, fields string, want protocol.Code) care.ID {
	c.t.Helper()
	c.Advance(time.Minute)
	id, err := c.submit("prescription.perform", fields+"&note="+string(note)+"&code=HY&number=1&outcome=done")
	if no, refused := protocol.AsRefusal(err); refused && no.Code == want {
		return ""
	}
	if err != nil || want != "" {
		c.t.Fatalf("%s: %v, want %q", fields, err, want)
	}
	return id
}

func TestAColleaguePerformsEachUnitOffline(t *testing.T) {
	c := orderClinic(t).addBedsideTests()
	nurse := c.addColleague()
	c.station.Cut()
	note := c.saved(dressings + ecg + "&rx.treatment.4.code=SET")
	shows(t, c.get(care.Desk, nurse, worklist), "换药", "0/2", "心电图", "!输液器")
	c.station.Do(nurse, "prescription.perform", map[string]any{"note": note, "code": "HY", "number": 1, "outcome": "done"})
	for fields, code := range map[string]protocol.Code{
		"number=1":                  "changed",
		"code=SET":                  "changed",
		"code=XDT":                  "changed",
		"number=2&count=2":          "count-wrong",
		"number=2&count=0":          "count-wrong",
		"number=2&sugar=2":          "result-unexpected",
		"number=2&outcome=maybe":    "outcome-missing",
		"number=2&outcome=not-done": "reason-missing",
	} {
		c.perform(note, fields, code)
	}
	result, _ := c.enterResult(doctor, "code=XDT&conclusion=窦性心律&note="+string(note), "")
	shows(t, c.shown(worklist), "1/2", "!心电图")
	shows(t, c.visitText(note), "竹医生", "窦性心律", "第 2 次，共 2 次")
	shows(t, c.shown("/record/print/"+string(note)), "换药×2", "待做×1", "窦性心律")
	shows(t, c.get(care.Desk, doctor, chartPath), "窦性心律")
	shows(t, c.shown("/visit/register"), "换药 1/2、常规心电图检查 1/1")

	c.enteredInError("report", result)
	shows(t, c.shown(worklist), "心电图")
	c.withdraw(note)
	shows(t, c.shown(worklist), "!换药")
	c.perform(note, "number=2", "entered-in-error")
}

func TestAnOrdersFeeFollowsItsResult(t *testing.T) {
	const declined = "outcome=not-done&remark=患者拒绝"
	c := orderClinic(t)
	note := c.saved(dressings)
	c.expectProposed(note, "HY×2 26.00")
	mistake := c.perform(note, declined, "")
	c.expectProposed(note, "HY×1 18.00")
	c.payCash(note, "&extra=HY&count=1")
	shows(t, c.visitText(note), "!应退")
	c.enteredInError("treatment-record", mistake)
	c.perform(note, "count=2", "")
	c.expectProposed(note, "HY×1 8.00")

	c.Advance(day) // a day has one visit fee
	note = c.saved(dressings)
	c.payCash(note, "&extra=HY&count=2")
	c.perform(note, "", "")
	c.perform(note, declined+"&number=2", "")
	shows(t, c.visitText(note), "应退 8.00 元")
	link := regexp.MustCompile(`/prescription/sale/([^"]+)`).FindStringSubmatch(c.get(care.Desk, doctor, "/prescription/orders/"+string(note)))
	for seen := range 2 { // the second unit was done, and is returned all the same
		c.station.Do(doctor, "prescription.return-sale", prescription.SaleReturn{
			Sale: care.ID(link[1]), Seen: seen, Packs: []string{"0", "1"}, Why: "未做",
		})
		shows(t, c.visitText(note), "!未做的已计费")
		c.expectProposed(note, "0.00")
	}
}

func TestAnEstimateDropsWhatWasDeclinedSince(t *testing.T) {
	c := orderClinic(t)
	c.insure()
	insured := care.Person{Name: "陈测一", Sex: "1", Birth: "1980-03-07"}
	insured.Document.Number = sampleNumber
	c.station.Register("p2", insured, care.ConsentBasic, care.ConsentHealth)
	note := c.saved("person=p2&code=I10" + dressings)
	c.signVisit(note)
	_, err := c.submit("prescription.checkout", "insure=ask&extra=HY&count=2&note="+string(note))
	c.must(err)
	c.insurerEstimates(note)
	c.perform(note, "outcome=not-done&remark=患者拒绝&count=2", "")
	c.expectProposed(note, "10.00")
}

func TestAStoredPlanOfBareItemsIsOnlyAFee(t *testing.T) {
	c := orderClinic(t).addBedsideTests()
	note := c.saved("")
	c.station.Seed(protocol.Ref{Kind: "treatment-plan", ID: note}, "p1", &map[string]any{
		"person": "p1", "by": doctor.ID, "site": "v01", "at": c.Now(), "items": []map[string]any{{"code": "HY", "count": 2}},
	})
	c.expectProposed(note, "HY×2 26.00")
	_, err := c.submit("prescription.compose", "note="+string(note)+dressings+ecg)
	c.must(err)
	shows(t, c.shown(worklist), "心电图", "!换药")
}

func TestATypedGlucoseIsOneTest(t *testing.T) {
	c := orderClinic(t).addBedsideTests()
	for order, want := range map[string]string{
		"":          "XT×1 14.00",
		glucoseTest: "XT×1 14.00",
		"&rx.treatment.1.code=SET&rx.treatment.2.code=SET&rx.treatment.3.code=SET&rx.treatment.4.code=SET": "SET×4 XT×1 20.00",
	} {
		c.Advance(day) // a day has one visit fee
		note := c.saved("vitals.sugar=6.2" + order)
		c.expectProposed(note, want)
		shows(t, c.shown(worklist), "!血糖")
		shows(t, c.shown("/prescription/orders/"+string(note)), "6.2 mmol/L")
		c.payCash(note, "&extra=XT&count=1")
		c.expectProposed(note, "0.00")
	}
}

func TestAnOrderedGlucoseAlarmsAsATypedOne(t *testing.T) {
	c := orderClinic(t).addBedsideTests()
	typed := c.saved("vitals.sugar=2.1")
	alarm, _, _ := strings.Cut(c.doctorsTasks(), " ")
	if alarm == "" {
		t.Fatal("a typed 2.1 opens no task")
	}
	c.enteredInError("observation", typed)
	shows(t, c.visitText(typed), "读数已作废")
	note := c.saved(glucoseTest)
	for value, code := range map[string]protocol.Code{"": "no-value", "正常": "no-value", "9000": "implausible"} {
		c.perform(note, "code=XT&sugar="+value, code)
	}
	for _, value := range []string{"2.1", "hi", "LO"} {
		result := c.perform(note, "code=XT&sugar="+value, "")
		shows(t, c.doctorsTasks(), alarm)
		c.enteredInError("treatment-record", result)
		shows(t, c.doctorsTasks(), "!"+alarm)
	}
}

func TestOrdersFollowProtectionConsentAndDeath(t *testing.T) {
	c := orderClinic(t).addBedsideTests()
	nurse := c.addColleague()
	note := c.saved("protected=true&vitals.sugar=6.2" + dressings + ecg)
	c.station.Refused("special", nurse, "prescription.perform", map[string]any{"note": note, "code": "HY", "number": 1, "outcome": "done"})
	c.openProtected()
	c.enterResult(doctor, "code=XDT&conclusion=窦性心律&note="+string(note), "")
	shows(t, c.shown(worklist), care.NotListed, "!换药")
	shows(t, c.shown("/visit/register")+c.get(care.Desk, nurse, chartPath), "!常规心电图", "!窦性心律")

	c.station.Register("p2", care.Person{Name: "陈测一", Sex: "1", Birth: "1980-03-07"}, care.ConsentBasic)
	unconsented := c.saved("person=p2&vitals.sugar=6.2" + dressings)
	shows(t, c.visitText(unconsented), "!记为已做")
	shows(t, c.shown(worklist), "!陈测一")
	c.expectProposed(unconsented, "10.00")
	c.payCash(unconsented, "&extra=HY&count=2")

	c.die("p1")
	shows(t, c.shown(worklist), "!"+care.NotListed)
	shows(t, c.visitText(note), "!记为已做")
	c.perform(note, "outcome=not-done&remark=已故&count=2", "")
}

func TestATickOrdersASkinTest(t *testing.T) {
	const injection = noAllergy + "&rx.1.medicine=注射用头孢呋辛钠&rx.1.dose=0.75&rx.1.route=403&rx.1.often=qd&rx.1.days=1"
	c := orderClinic(t).addBedsideTests()
	shows(t, c.visitText(c.saved(injection)), "!等皮试结果")
	note := c.saved(injection + "&rx.1.skinTest=true")
	page := c.get(care.Desk, doctor, "/visit/note/"+string(note))
	shows(t, page, "等皮试结果", "用药前做皮试", `name="rx.1.skinTest" value="true" checked`)
	c.station.Refused("skin-test-on-line", doctor, "prescription.compose", map[string]any{
		"note": note, "rx": prescription.Order{Treatments: prescription.OrderedTreatments{Ticks: true, Line1: prescription.OrderedService{Code: "PS"}}},
	})
}

func TestARouteFeeGoesByItsStoredType(t *testing.T) {
	c := orderClinic(t)
	price := map[string]any{"organisation": "v01", "code": "IV", "name": "门诊点滴", "unit": "瓶", "price": "6", "type": "unheard-of"}
	operator := caretest.Staff("o01", care.Operator)
	c.County().Refused("type-form", operator, "catalogue.price", price)
	for _, price["type"] = range []string{"drip", ""} { // an import names no type
		c.County().Do(operator, "catalogue.price", price)
	}
	c.Settle()
	note, _ := c.approvedBag("", chart.SkinNegative)
	c.expectProposed(note, "IV×2 PS×1 SET×2 38.80")
}

func TestAnEnteredWeightReachesTheDoseChecks(t *testing.T) {
	c := newClinic(t)
	shows(t, c.shown("/exam/enter/p1"), "体重")
	_, err := c.submit("exam.enter", "person=p1&technique=own-device&weight=52.5")
	c.must(err)
	if kg := c.facts("p1").Weight.Value; kg != 52.5 {
		t.Errorf("the weight is %v", kg)
	}
}

func TestTheDailyCloseCountsUnchargedVisits(t *testing.T) {
	c := orderClinic(t)
	c.saved("allergies=无")
	c.Advance(day)
	shows(t, c.shown("/payment/till"), "!未收费")
	note := c.saved("allergies=无" + line(1, "苯磺酸氨氯地平片", 5, 7))
	shows(t, c.shown("/payment/till"), "还有 1 次就诊未收费")
	c.signVisit(note)
	c.payCash(note, "&only=true")
	shows(t, c.shown("/payment/till"), "还有 1 次就诊未收费", "确认日结")
	c.pharmacistApproves(note)
	c.payCash(note, "")
	shows(t, c.shown("/payment/till"), "!未收费")
	c.saved("allergies=无&diagnosis=艾滋病&code=B24" + dressings)
	shows(t, c.get(care.Desk, c.addColleague(), "/payment/till"), "还有 1 次就诊未收费", "!王样例", "!艾滋病")
}

func TestADeclinedTreatmentLeavesADebtAtOnce(t *testing.T) {
	for paid, want := range map[string]string{"10": "欠 8.00", "20": "待退 2.00", "": "未做的治疗待退费 8.00"} {
		c := orderClinic(t)
		note := c.review(dressings).Note
		c.signVisit(note)
		c.payCash(note, "&extra=HY&count=2&amount="+paid) // of 26
		c.station.Do(doctor, "prescription.perform", map[string]any{
			"note": note, "code": "HY", "number": 1, "outcome": "not-done", "remark": "患者不做",
		})
		if p := c.visitPage(note).Progress; p.Status.Text+" "+p.Fen.Yuan() != want {
			t.Errorf("with %q paid: %+v, want %s", paid, p, want)
		}
	}
}

func TestATreatmentIsListedAgainWhenItsNotDoneIsWithdrawn(t *testing.T) {
	c := orderClinic(t)
	note := c.review(dressings).Note
	c.signVisit(note)
	c.payCash(note, "&extra=HY&count=2&amount=10") // of 26, so the fee leaves the debt at once
	mistake := c.perform(note, "outcome=not-done&remark=患者拒绝&count=2", "")
	shows(t, c.shown(worklist), "!换药")
	c.Advance(time.Minute)
	c.enteredInError("treatment-record", mistake)
	shows(t, c.shown(worklist), "换药")
	c.perform(note, "count=2", "")
	c.expectProposed(note, "HY×2 16.00")
}

func TestAChargedTreatmentStaysInThePlan(t *testing.T) {
	c := orderClinic(t)
	note := c.saved(dressings)
	c.payCash(note, "&extra=HY&count=2")
	plan := func(line prescription.OrderedService) map[string]any {
		treatments := prescription.OrderedTreatments{Shown: true, Line1: line}
		return map[string]any{"note": note, "rx": prescription.Order{Treatments: treatments}}
	}
	for _, line := range []prescription.OrderedService{{}, {Code: "HY", Count: 1}} {
		c.station.Refused("treatment-charged", doctor, "prescription.compose", plan(line))
	}
	c.station.Do(doctor, "prescription.compose", plan(prescription.OrderedService{Code: "HY", Count: 3}))
	c.station.Do(doctor, "prescription.compose", plan(prescription.OrderedService{Code: "HY", Count: 2}))
	c.perform(note, "outcome=not-done&remark=患者拒绝&count=2", "")
	c.station.Do(doctor, "prescription.compose", plan(prescription.OrderedService{}))
	shows(t, c.visitText(note), "应退 16.00 元")
}

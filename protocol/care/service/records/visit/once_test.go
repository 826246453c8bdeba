package visit_test

import (
	"regexp"
	"strings"
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/visits/staffhome"
)

var (
	foldedPart = regexp.MustCompile(`(?s)<details(?: class="[^"]*")?(?: id="[^"]*")?>(<summary>.*?</summary>).*?</details>`)
	markup     = regexp.MustCompile(`<[^>]*>`)
	unreviewed = regexp.MustCompile(`未经(临床|医生)[^，。]*审[定核]`)
)

// shown is the text of a desk page without what is folded away.
func (c *clinic) shown(path string) string {
	c.t.Helper()
	_, page, _ := strings.Cut(c.get(care.Desk, doctor, path), "<main")
	page, _, _ = strings.Cut(page, `id="edit"`)
	page = markup.ReplaceAllString(foldedPart.ReplaceAllString(page, "$1"), " ")
	return strings.Join(strings.Fields(page), " ")
}

func saysOnce(t *testing.T, text string, phrases ...string) {
	t.Helper()
	for _, phrase := range phrases {
		if n := strings.Count(text, phrase); n != 1 {
			t.Errorf("%q stands %d times in %q", phrase, n, text)
		}
	}
}

func (c *clinic) amountAtHome() string {
	return caretest.Show[*staffhome.Page](c.station, doctor, "today.waiting", nil).Patients.Rows[0].Cells[4].Text
}

func TestASavedVisitSaysEachThingOnce(t *testing.T) {
	c := orderClinic(t)
	page := c.review(noAllergy + line(1, "盐酸氨溴索片", 30, 3) + "&rx.bag1.route=drip&rx.bag1.often=qd&rx.bag1.days=1" +
		"&rx.bag1.rate=50&rx.bag1.1.medicine=氯化钠注射液&rx.bag1.1.dose=250")
	expect := func(status string, absent ...string) {
		t.Helper()
		text := c.shown("/visit/note/" + string(page.Note))
		saysOnce(t, text, status, "每分钟 50 滴", "盐酸氨溴索片 30mg")
		shows(t, text, append(absent, "!药费合计", "!B1")...)
		if got := c.amountAtHome(); got != "26.20" {
			t.Errorf("%s: home has the amount %q", status, got)
		}
	}
	expect("未签名", "!签好名", "!未发药", "!下一位")
	c.signVisit(page.Note)
	c.Settle()
	expect("待药师审核", "!药师还没有审核", "!未发药")
	c.pharmacistApproves(page.Note)
	expect("已审核", "!未发药")
	c.station.Do(doctor, "prescription.checkout", map[string]any{
		"note": page.Note, "paid": "cash", "extra": []string{"IV", "SET"}, "count": []string{"1", "1"},
	})
	expect("给药中", "!已取药")
}

func TestABagPaysForOneSkinTestAndLaterDaysNameTheirRemainder(t *testing.T) {
	c := orderClinic(t)
	page := c.review(noAllergy + penicillinBag)
	c.signVisit(page.Note)
	c.pharmacistApproves(page.Note)
	// The visit and one skin test cost 12.00, and each of four doses 13.40.
	if got := c.amountAtHome(); got != "65.60" {
		t.Errorf("before the skin test the total is %s", got)
	}
	c.station.Do(doctor, "prescription.skin-test", prescription.SkinReading{
		Prescription: orderForm(page).ID, Medicine: "penicillin", Result: chart.SkinNegative,
	})
	path := "/visit/note/" + string(page.Note)
	shows(t, c.shown(path), "本次合计 38.80", "以后另收 26.80")

	page = c.review(noAllergy + "&rx.bag1.route=drip&rx.bag1.often=qd&rx.bag1.days=3&rx.bag1.rate=50" +
		"&rx.bag1.1.medicine=氯化钠注射液&rx.bag1.1.dose=250&rx.why=补液")
	shows(t, c.shown("/visit/note/"+string(page.Note)), "全部发完合计")
	c.signVisit(page.Note)
	c.pharmacistApproves(page.Note)
	c.station.Do(doctor, "prescription.checkout", map[string]any{"note": page.Note, "paid": "cash", "packs": []string{"1"}})
	c.station.Do(doctor, "prescription.administer", map[string]any{
		"prescription": orderForm(page).ID, "medicine": "saline", "number": 1, "outcome": "given",
	})
	c.Advance(day)
	shows(t, c.shown("/visit/note/"+string(page.Note)), "本次合计", "以后另收", "!全部发完合计")
}

func TestInsuranceConsentStandsOnlyBesideAnInsuranceButton(t *testing.T) {
	c := stockedClinic(t)
	c.insure()
	insured := care.Person{Name: "陈测一", Sex: "1", Birth: "1980-03-07", Document: care.Document{Number: sampleNumber}}
	c.station.Register("p2", insured, care.ConsentBasic, care.ConsentHealth)
	c.certify()
	uncoded, coded := c.review("person=p2").Note, c.review("person=p2&code=I10").Note
	c.signVisit(coded)
	shows(t, c.shown("/visit/note/"+string(uncoded)), "现金", "!医保试算", "!按医保按钮")
	shows(t, c.shown("/visit/note/"+string(coded)), "医保试算", "按医保按钮")
}

func TestDailyPagesSayNotClinicianReviewedAtMostOnce(t *testing.T) {
	c := orderClinic(t)
	page := c.review(noAllergy + line(1, "盐酸氨溴索片", 30, 3) + penicillinBag + formula)
	rx := string(orderForm(page).ID)
	for path, want := range map[string]int{
		"/": 0, chartPath: 0, "/visit/register": 0, "/prescription/injections": 0,
		"/visit/new/p1": 0, "/visit/renew/p1": 0, "/visit/note/" + string(page.Note): 0, "/prescription/sheet/" + rx: 1,
	} {
		if got := unreviewed.FindAllString(c.shown(path), -1); len(got) != want {
			t.Errorf("%s says %q, want it %d times", path, got, want)
		}
	}
}

func TestHomeHasOnePatientSearch(t *testing.T) {
	c := newClinic(t)
	for _, path := range []string{"/", "/visit/register"} {
		saysOnce(t, c.get(care.Desk, doctor, path), `name="patient"`)
	}
}

func TestWithdrawingAMedicinePreselectsNoAnswer(t *testing.T) {
	page := newClinic(t).get(care.Portal, caretest.Staff("ph01", care.Pharmacist), "/medicine/one/amlodipine")
	answers := regexp.MustCompile(`<input[^>]*name="recall"[^>]*>`).FindAllString(page, -1)
	if len(answers) != 2 {
		t.Fatalf("answers: %q", answers)
	}
	for _, answer := range answers {
		shows(t, answer, "required", "!checked")
	}
}

func TestWithoutAnInsurerTheInsuranceButtonIsFoldedAway(t *testing.T) {
	c := stockedClinic(t)
	c.certify()
	note := c.review("").Note
	c.signVisit(note)
	shows(t, c.shown("/visit/note/"+string(note)), "现金", "!按医保按钮")
}

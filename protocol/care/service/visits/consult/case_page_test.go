package consult_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/host/web/webtest"
)

func TestPhotoFromThePhoneEnlargesInBrowser(t *testing.T) {
	f, browser := setUpBrowser(t)
	id := f.active()
	_, picture, err := testBlobs.Read(storedPhoto(t).Ref)
	f.must(err)
	file := filepath.Join(t.TempDir(), "rash.png")
	f.must(os.WriteFile(file, picture, 0o600))
	mobile := f.serve(browser, f.county, care.Phone, patient)
	mobile.open("/consult/case/" + string(id))
	f.must(chromedp.Do(mobile.tab, chromedp.SetUploadFiles("#f-photo", []string{file})))
	mobile.fill("text", "Rash")
	mobile.follow("发送")
	for _, e := range f.page(f.county, doctor, id).Items {
		if e.Media != "" {
			f.do(f.county, care.Machine("blobs"), "media.hold", form{"media": e.Media})
		}
	}

	const enlarged = "[...document.images].some((e) => e.checkVisibility() && e.clientWidth > 0.9 * innerWidth)"
	portal := f.serve(browser, f.county, care.Portal, doctor)
	portal.open("/consult/case/" + string(id))
	portal.until("document.querySelector('.entry img')?.naturalWidth > 0")
	portal.run("Element.prototype.requestFullscreen = () => Promise.reject()") // as a managed browser may
	f.must(chromedp.Do(portal.tab, chromedp.Click(chromedp.CSS(".entry img"))))
	portal.until(enlarged)
	webtest.Clean(t, portal.tab)
	f.do(f.county, patient, "consult.send", form{"case": id, "text": "It itches"})
	portal.until("document.querySelector('#timeline').textContent.includes('It itches')")
	if portal.run("return "+enlarged) != "true" {
		t.Error("a new message closes the photo")
	}
	f.must(chromedp.Do(portal.tab, chromedp.KeyEvent("\x1b")))
	portal.until("!" + enlarged)
	portal.says("It itches") // Escape has not left the case
}

func TestAllergyThatTheChartLacksIsAWarning(t *testing.T) {
	for _, c := range []struct {
		charted, reported string
		warns             bool
	}{
		{"无", "青霉素", true},
		{"无", "芒果", true},
		{"磺胺过敏", "磺胺、青霉素", true},
		{"青霉素过敏", "对青霉素过敏", false},
		{"芒果过敏", "芒果", false},
		{"无", "没有", false},
		{"无", "不过敏", false},
		{"无", "不知道", false},
		{"无", "", false},
	} {
		f := setUp(t)
		f.station.Seed(chart.VisitNoteKind.Ref("n1"), patient.ID, &chart.Note{
			Person: patient.ID, At: f.Now(), NoteText: chart.NoteText{Allergies: c.charted, Diagnosis: "高血压"},
		})
		f.Settle()
		id := f.pay(f.ask(form{"allergies": c.reported}))
		if got := f.page(f.county, doctor, id).UnchartedAllergy; (got != "") != c.warns {
			t.Errorf("%+v: the warning is %q", c, got)
		}
	}
}

func TestCasePageSaysEachThingOnceInBrowser(t *testing.T) {
	f, browser := setUpBrowser(t)
	f.certify(doctor)
	f.station.Seed(chart.MedicationStatementKind.Ref("t1"), patient.ID, &chart.MedicationStatement{
		Person: patient.ID, Name: "amlodipine", Amount: "1 片", From: "2020-01-01", Until: "2099-01-01",
	})
	id := f.pay(f.ask(form{"allergies": "青霉素", "readings": []care.ID{f.reading("o1", patient.ID)}}))
	portal := f.serve(browser, f.county, care.Portal, doctor)
	portal.open("/consult/case/" + string(id))
	portal.fill("again.code", wrongCode)
	portal.follow("实名认证并接诊")
	if got := portal.run("return document.querySelector('.errors a').innerText"); got != "本机口令有误，请再输入一次" {
		t.Errorf("a wrong PIN gives %q", got)
	}
	f.do(f.county, doctor, "consult.send", form{"case": f.accept(id), "text": "多喝水"})
	portal.open("/consult/case/" + string(id))
	portal.inspect("case-allergy")
	portal.expectInView("[data-prompt]")
	page := portal.run("return ['.patient-bar', '.workbench'].map((s) => document.querySelector(s).innerText).join()")
	for text, want := range map[string]int{
		"anna": 1, "amlodipine": 1, "正在用的药": 1, "72 ": 1, "对方未读": 1, "县里已收到": 0,
	} {
		if got := strings.Count(page, text); got != want {
			t.Errorf("%q is on the page %d times, want %d", text, got, want)
		}
	}
}

func TestNoteCitesTheAbnormalResultsOfAReport(t *testing.T) {
	f := setUp(t)
	f.certify(doctor)
	f.labReport(1, "lab1")
	id := f.accept(f.do(f.county, patient, "consult.interpret", request(form{"reports": []string{"r1"}})))
	if got := f.offeredNote(id, nil)["results"].(string); !strings.HasSuffix(got, "Blood count HGB 108 g/L 偏低") {
		t.Errorf("the note cites %q", got)
	}
}

func (f *fixture) must(err error) {
	f.t.Helper()
	if err != nil {
		f.t.Fatal(err)
	}
}

func TestWithoutASecondFactorTheCertificateFormIsOpenInBrowser(t *testing.T) {
	f, browser := setUpBrowser(t)
	f.certify(doctor)
	id := f.pay(f.ask(nil))
	passwordOnly := doctor
	passwordOnly.Terminal = "ward" // serve gives only doctor itself a second factor
	portal := f.serve(browser, f.county, care.Portal, passwordOnly)
	portal.open("/consult/case/" + string(id))
	portal.inspect("accept-by-certificate")
	const shown = `return [...document.querySelectorAll('[name^="again."]')].filter((e) => e.checkVisibility()).map((e) => e.name).join()`
	if got := portal.run(shown); got != "again.password" {
		t.Errorf("the page asks for %q", got)
	}
	portal.fill("again-password", signingPassword)
	portal.follow("证书签名，开始问诊")
	portal.says("医生已实名认证并接诊")
}

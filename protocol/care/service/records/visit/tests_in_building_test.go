package visit_test

import (
	"bytes"
	"fmt"
	"image"
	"image/png"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/bedside"
	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/care/service/records/report"
	"xiangyi/protocol/seal"
)

const (
	bloodCount = "&rx.treatment.1.code=blood-count"
	urinalysis = "&rx.treatment.2.code=urinalysis"
	tracing    = "&rx.treatment.3.code=ecg"
)

var (
	labNurse  = caretest.Staff("n09", care.Nurse)
	ecgReader = caretest.Staff("d09", care.CountyDoctor)
	withPhoto = "&photo.type=image/jpeg&photo.size=1&photo.ref=" + strings.Repeat("ab", 32)
)

type memoryBlobs struct{ sync.Map }

func (b *memoryBlobs) Put(_ string, data []byte) (string, error) {
	ref := seal.Sum(data).String()
	b.Store(ref, data)
	return ref, nil
}

func (b *memoryBlobs) Read(ref string) (string, []byte, error) {
	if data, ok := b.Load(ref); ok {
		return "image/jpeg", data.([]byte), nil
	}
	return "", nil, protocol.ErrNotFound
}

func (c *clinic) addLaboratory() *clinic {
	for code, name := range map[string]string{"blood-count": "血常规", "urinalysis": "尿常规", "ecg": "心电图"} {
		c.County().Seed(billing.PriceRef("v01", code), "", &billing.Price{Organisation: "v01", Code: code, Name: name, Fen: 1500, Type: code})
	}
	for who, place := range map[care.Actor]care.ID{labNurse: "v01", ecgReader: "c1"} {
		c.County().Seed(care.StaffKind.Ref(who.ID), "", &care.StaffMember{Name: "兰样例", Organisation: place, Roles: []care.Role{who.Role}})
	}
	c.Settle()
	return c
}

// enterResult expects a refusal with the code, or none. It returns the patient's newest report.
func (c *clinic) enterResult(who care.Actor, fields string, want protocol.Code) (id care.ID, r diagnosticreport.Report) {
	c.t.Helper()
	site := c.station
	if who == ecgReader {
		site = c.County()
	}
	c.Advance(time.Minute)
	form, _ := url.ParseQuery(fields + "&code=blood-count&number=1")
	action, _ := site.Engine.Action("report.enter")
	input, err := action.FromForm(form)
	c.must(err)
	_, err = site.Engine.Do(c.t.Context(), care.Request{Actor: who, Name: action.Name, Input: input})
	if no, refused := protocol.AsRefusal(err); refused && no.Code == want {
		return "", r
	}
	if err != nil || want != "" {
		c.t.Fatalf("%s: %v, want %q", fields, err, want)
	}
	return newestReport(site)
}

func newestReport(site *caretest.Site) (id care.ID, r diagnosticreport.Report) {
	site.Look(func(rd protocol.Reader) error {
		all, err := care.All(rd, diagnosticreport.ReportKind, diagnosticreport.AllReports.NewestFirst())
		id, r = all[0].Ref.ID, all[0].Value
		return err
	})
	return id, r
}

func (c *clinic) openResultTasks(id care.ID, want string) {
	c.t.Helper()
	var got []string
	c.station.Look(func(r protocol.Reader) error {
		tasks, err := bedside.OpenTasks(r, care.Doctor, id)
		for _, t := range tasks {
			got = append(got, t.Value.Reason+"@"+string(t.Value.Site))
		}
		return err
	})
	if strings.Join(got, " ") != want {
		c.t.Errorf("open tasks %v, want %q", got, want)
	}
}

func TestEnteredResultsAreGradedBySexAndAge(t *testing.T) {
	c := orderClinic(t).addLaboratory()
	for id, p := range map[care.ID]care.Person{
		"man":   {Name: "陈测一", Sex: "1", Birth: "1980-03-07"},
		"child": {Name: "陈测二", Sex: "1", Birth: c.Now().AddDate(-6, 0, 0).Format(time.DateOnly)},
	} {
		c.station.Register(id, p, care.ConsentBasic, care.ConsentHealth)
	}
	for _, tt := range []struct{ person, fields, want string }{
		{"p1", "item.hgb.value=120", "115-150 N"},
		{"man", "item.hgb.value=１２０", "130-175 L"},
		{"child", "item.hgb.value=135", " "},
		{"child", "item.hgb.value=50", " LL"},
		{"p1", "item.wbc.value=80&checked=true", "3.5-9.5 HH"},
		{"p1", "code=urinalysis&item.pro.value=%2B%2B", "阴性 A"},
		{"p1", "code=urinalysis&item.pro.value=±", "阴性 A"},
		{"p1", "code=urinalysis&item.glu.value=阴性", "阴性 N"},
		{"p1", "code=urinalysis&item.ph.value=5", "4.5-8 N"},
		{"p1", withPhoto, " "},
	} {
		note := c.saved("person=" + tt.person + bloodCount + urinalysis)
		id, r := c.enterResult(labNurse, tt.fields+"&note="+string(note), "")
		for _, i := range r.Items {
			if got := i.Range + " " + string(i.Flag); i.Value != "" && got != tt.want || i.Value == "" && i.Flag != "" {
				t.Errorf("%v: %s is %q", tt, i.Name, got)
			}
		}
		shows(t, c.shown("/report/staff/"+string(id)), "!都在参考范围内", "!医院没有给出结果")
	}
}

func TestAnEnteredResultAlarmsOfflineAndIsCorrectedAndWithdrawn(t *testing.T) {
	c := orderClinic(t).addLaboratory()
	c.station.Cut()
	note := c.saved(bloodCount)
	order := "&note=" + string(note)
	for fields, code := range map[string]protocol.Code{
		"":                      "no-result",
		"item.hgb.value=13":     "result-unlikely",
		"item.hgb.value=高":      "implausible",
		"item.ph.value=7":       "no-test",
		"conclusion=x&number=2": "changed",
	} {
		c.enterResult(labNurse, fields+order, code)
	}
	c.perform(note, "code=blood-count", "changed")
	id, _ := c.enterResult(labNurse, "item.plt.value=12"+order, "")
	c.enterResult(labNurse, "item.plt.value=12"+order, "changed")
	c.openResultTasks(id, "critical@v01")
	c.station.Restore()
	c.doctorsTasks()
	c.openResultTasks(id, "critical@v01")
	shows(t, c.get(care.Phone, caretest.Resident("p1"), "/report"), "!血常规")

	correction := "item.plt.value=121&version=1&report=" + string(id)
	c.enterResult(labNurse, correction, "")
	c.enterResult(labNurse, correction, "changed")
	c.openResultTasks(id, "test-result@v01")
	c.Settle()
	shows(t, c.get(care.Phone, caretest.Resident("p1"), "/report/"+string(id)), "121", "偏低")
	shows(t, c.get(care.Desk, doctor, chartPath), "血小板", "121")
	c.County().Look(func(r protocol.Reader) error {
		rec, err := r.Get(diagnosticreport.ReportKind.Ref(id))
		c.must(err)
		documents, err := report.SharedAt(r, rec.Head(), "c1")
		shows(t, fmt.Sprint(documents), "血小板", "121")
		return err
	})

	c.enteredInError(diagnosticreport.KindReport, id)
	c.openResultTasks(id, "")
	id, _ = c.enterResult(doctor, "item.plt.value=200"+order, "")
	c.openResultTasks(id, "") // the doctor's own entry needs no further step
	c.withdraw(note)
	shows(t, c.doctorsTasks(), "!报告")
	shows(t, c.shown("/report/person/p1"), "!血常规")
}

func TestAnEnteredResultOfAProtectedVisitIsProtected(t *testing.T) {
	c := orderClinic(t).addLaboratory()
	note := c.saved("protected=true" + bloodCount)
	c.station.Do(doctor, "privacy.open-special", map[string]any{"person": "p1", "why": "本人来复诊"})
	c.enterResult(doctor, "item.plt.value=200&note="+string(note), "")
	shows(t, c.get(care.Desk, c.addColleague(), "/report/person/p1"), "特别保护", "!血常规")
}

func TestAnEnteredResultFollowsALaterProtectionAndRelease(t *testing.T) {
	c := orderClinic(t).addLaboratory()
	note, colleague := c.saved(bloodCount), c.addColleague()
	id, entered := c.enterResult(doctor, "item.plt.value=200&note="+string(note)+withPhoto, "")
	c.station.Cut()
	decide := func(action protocol.ActionName) string {
		var rec protocol.Record
		c.station.Look(func(r protocol.Reader) (err error) {
			rec, err = r.Get(chart.VisitNoteKind.Ref(note))
			return err
		})
		c.station.Do(doctor, action, map[string]any{"note": note, "revision": rec.Head().String(), "why": "误设"})
		return c.get(care.Desk, colleague, "/report/person/p1")
	}
	shows(t, decide("record.protect"), "特别保护", "!血常规")
	c.station.ShowRefused("special", colleague, "report.photo", map[string]any{"report": id})
	c.station.ShowRefused("not-found", colleague, "media.picture", map[string]any{"media": entered.Entry.Photo})
	shows(t, c.get(care.Desk, colleague, "/media/person/p1"), "暂无照片")
	c.station.Do(doctor, "privacy.open-special", map[string]any{"person": "p1", "why": "本人来复诊"})
	shows(t, decide("record.release"), "血常规")
	caretest.Show[care.Blob](c.station, colleague, "report.photo", map[string]any{"report": id})
}

func TestAColleaguesGlucoseIsAnEnteredResult(t *testing.T) {
	c := orderClinic(t).addBedsideTests()
	note := c.saved(glucoseTest)
	result := map[string]any{"note": note, "code": "XT", "number": 1, "outcome": "done", "sugar": protocol.Decimal("6.1")}
	c.station.Do(c.addColleague(), "prescription.perform", result)
	shows(t, c.home(), "结果已出")
}

func TestEnteredResultsInBrowser(t *testing.T) {
	const save = `[action="/do/report.enter"] .buttons button.primary`
	d := openOrderDesk(t)
	d.addLaboratory()
	d.station.Cut()
	d.down.Store(true)
	note := d.saved(bloodCount + urinalysis + tracing)
	visitPage := "/visit/note/" + string(note)
	d.signVisit(note)
	d.expectProposed(note, "blood-count×1 ecg×1 urinalysis×1 55.00")
	d.payCash(note, "&extra=blood-count&count=1&extra=urinalysis&count=1&extra=ecg&count=1")
	shows(t, d.home(), "等结果")
	d.Advance(time.Minute)
	d.saved("")

	d.sitAt(d.clinic, care.Desk, labNurse)
	d.open("/report/enter?code=urinalysis&number=1&note=" + string(note))
	d.inspectBoth("entry-urine")
	d.open("/report/enter?code=blood-count&number=1&note=" + string(note))
	d.set(`[name="item.wbc.value"]`, "13.2")
	d.set(`[name="item.hgb.value"]`, "12")
	d.follow(save)
	d.untilText(".errors", "很少见")
	d.inspectNarrowToo("entry-blood")
	d.set(`[name="item.hgb.value"]`, "120")
	d.follow(save)

	d.sitAt(d.clinic, care.Desk, doctor)
	shows(t, d.firstRowAtHome(doctor).Cells[2].Mark.Text, "结果已出")
	d.open(visitPage)
	shows(t, d.text("[data-order=blood-count]"), "13.2", "偏高", "未填结果", "血小板", "!未评估")
	shows(t, d.text("#edit"), "新开处方或治疗")
	d.inspectBoth("entry-visit")
	d.follow(`[action="/do/today.close"] button`)
	d.untilText("[data-visit-state]", "等结果")

	var picture bytes.Buffer
	d.must(png.Encode(&picture, image.NewGray(image.Rect(0, 0, 640, 240))))
	file := filepath.Join(t.TempDir(), "ecg.png")
	d.must(os.WriteFile(file, picture.Bytes(), 0o600))
	d.Advance(time.Minute)
	d.follow(`[data-order=ecg] [href^="/report/enter"]`)
	d.must(chromedp.Do(d.tab, chromedp.SetUploadFiles(chromedp.CSS("#f-photo"), []string{file})))
	d.until(`document.querySelector(".photo-preview")`) // it moves the button
	d.follow(save)
	d.follow(`[action="/do/report.ask-county"] button`)
	d.untilText("[data-order=ecg]", "判读申请尚未发出")
	id, r := newestReport(d.station)
	d.enterResult(labNurse, "conclusion=x&version=1&report="+string(id), "not-author")
	d.station.Restore()
	d.Settle()
	d.County().Do(care.Machine("blobs"), "media.hold", map[string]any{"media": r.Entry.Photo})
	d.Settle()
	d.untilText("[data-order=ecg]", "等县医院判读")

	d.sitAt(d.clinic, care.Portal, ecgReader)
	d.open("/report/revise/" + string(id))
	d.until(`document.querySelector(".picture img").naturalWidth`)
	d.inspectBoth("entry-reading")
	d.set("[name=conclusion]", "急性前壁心肌梗死")
	d.follow(save)
	d.Settle()
	d.openResultTasks(id, "critical@v01")
	d.sitAt(d.clinic, care.Desk, doctor)
	d.open(visitPage)
	shows(t, d.text("main"), "结果已出", "县医院已判读")
	shows(t, d.text("#edit"), "急性前壁心肌梗死") // the results stand above the order form
	d.open("/report/staff/" + string(id))
	d.inspectBoth("entry-report")

	_, err := d.submit("prescription.compose", "rx.where=here&rx.asked=true&rx.valid=1&note="+string(note)+line(1, "苯磺酸氨氯地平片", 5, 7))
	d.must(err)
	d.signVisit(note)
	d.pharmacistApproves(note)
	d.expectProposed(note, "5.20")
}

func TestTheCountysReaderSeesWhoAsksAndWhy(t *testing.T) {
	c := &queueTeam{clinic: orderClinic(t).addLaboratory()}
	note := c.saved("person=p1&complaint=乏力三天" + tracing)
	id, _ := c.enterResult(labNurse, "code=ecg&conclusion=窦性心律&note="+string(note)+withPhoto, "")
	c.do(doctor, "report.ask-county", "report="+string(id))
	c.Settle()
	var place string
	c.County().Look(func(r protocol.Reader) (err error) {
		place, err = care.PlaceName(r, "v01")
		return err
	})
	shows(t, c.get(care.Portal, ecgReader, "/"), "判读一份心电图", place, "石医生")
	shows(t, c.get(care.Portal, ecgReader, "/report/revise/"+string(id)), place, "石医生", "乏力三天", "窦性心律", "!窦性心律</textarea>")

	c.do(doctor, "record.correct", "why=写错了&complaint=乏力三天&diagnosis=梅毒&note="+string(note)+queueNote)
	c.Settle()
	page, err := c.County().Engine.Show(t.Context(), care.Request{
		Actor: ecgReader, Name: "report.entry-form", Input: []byte(`{"report":"` + id + `"}`),
	})
	if no, refused := protocol.AsRefusal(err); !refused || no.Code != "special" {
		c.must(err)
	}
	shows(t, fmt.Sprint(page), "!乏力三天")
}

func TestTheCountysReadingReturnsToTheVisit(t *testing.T) {
	c := &queueTeam{clinic: orderClinic(t).addLaboratory()}
	note := c.saved("person=p1" + tracing)
	id, _ := c.enterResult(labNurse, "code=ecg&note="+string(note)+withPhoto, "")
	c.do(doctor, "report.ask-county", "report="+string(id))
	c.Settle()
	c.enterResult(ecgReader, "conclusion=窦性心律&version=1&report="+string(id), "")
	c.Settle()
	shows(t, c.get(care.Portal, ecgReader, "/"), "!判读一份心电图")
	shows(t, c.get(care.Desk, doctor, "/visit/note/"+string(note)), "县医院已判读", "窦性心律")
}

func TestTheSummaryNamesWhereAResultWasTyped(t *testing.T) {
	c := orderClinic(t).addLaboratory()
	note := c.saved("person=p1" + bloodCount)
	c.enterResult(labNurse, "item.plt.value=90&note="+string(note), "")
	shows(t, c.shown("/record/summary/p1"), "血小板", "偏低", "医护录入", "!医院报告")
}

func TestAnImportedTestTakesAResultWhateverItsName(t *testing.T) {
	c := orderClinic(t).addLaboratory()
	names := []string{"C反应蛋白", "超敏CRP", "糖化血红蛋白", "尿HCG", "甲型流感病毒抗原", "幽门螺杆菌呼气试验", "腹部B超"}
	for i, name := range names {
		code := fmt.Sprint("T", i)
		price := map[string]any{"organisation": "v01", "code": code, "name": name, "unit": "次", "price": "18"}
		c.County().Do(caretest.Staff("o01", care.Operator), "catalogue.price", price)
		c.Settle()
		note := c.saved("&rx.treatment.1.code=" + code)
		orders := "/prescription/orders/" + string(note)
		shows(t, c.get(care.Desk, doctor, orders), bedside.EntryPath+"?code="+code)

		result := "conclusion=所见样例"
		if name == "C反应蛋白" {
			result += "&item.crp.value=8.0"
		}
		id, _ := c.enterResult(labNurse, result+"&code="+code+"&note="+string(note), "")
		c.openResultTasks(id, "test-result@v01")
		c.Settle()
		shows(t, c.get(care.Phone, caretest.Resident("p1"), "/report/"+string(id)), name, "所见样例")
		shows(t, c.shown(orders), "所见样例", "!记为已做")

		c.enteredInError(diagnosticreport.KindReport, id)
		shows(t, c.get(care.Desk, doctor, orders), bedside.EntryPath+"?code="+code)
	}
}

func TestAStoredTextResultIsStillShown(t *testing.T) {
	c := orderClinic(t).addBedsideTests()
	note := c.saved(ecg)
	c.station.Seed(protocol.Ref{Kind: bedside.KindPerformance, ID: "text"}, "p1", &map[string]any{
		"person": "p1", "note": note, "code": "XDT", "count": 1, "name": "常规心电图检查", "type": "test",
		"outcome": "done", "remark": "窦性心律", "by": doctor.ID, "site": "v01", "at": c.Now(),
	})
	shows(t, c.visitText(note), "窦性心律")
}

func TestAReportPrintsInTheBrowserWhenTheStationsPrinterFails(t *testing.T) {
	c := orderClinic(t).addLaboratory()
	id, _ := c.enterResult(doctor, "item.plt.value=200&note="+string(c.saved(bloodCount)), "")
	sheet := "/report/staff/" + string(id)
	shows(t, c.get(care.Desk, doctor, sheet), "本机打印", "/report/pdf/")

	failed := c.station.Do(doctor, report.Asked, report.Want{Report: id}).About.ID
	c.station.Do(care.Actor{ID: "printing", Role: care.System}, "report.printed", report.Printed{Print: failed, State: report.PrintFailed})
	shows(t, c.get(care.Desk, doctor, "/report/print/"+string(failed)), "/report/pdf/", "!还不行请按")

	want := map[string]any{"report": id, "browser": true}
	c.station.Refused("role", caretest.Resident("p1"), report.Asked, want)
	first := c.station.Do(doctor, report.Asked, want).About.ID
	if file := c.get(care.Desk, doctor, "/report/pdf/"+string(first)+"?framed"); !strings.HasPrefix(file, "%PDF") {
		t.Errorf("the browser gets %.40q", file)
	}
	again := c.station.Refused("reprint-reason", doctor, report.Asked, want).Next
	shows(t, c.get(care.Desk, doctor, again), "/report/pdf/")
	want["reason"] = "lost"
	second := c.station.Do(doctor, report.Asked, want).About.ID
	if paper := caretest.Show[report.Paper](c.station, doctor, report.File, map[string]any{"print": second}); paper.Watermark != "补打" {
		t.Errorf("the second copy has the watermark %q", paper.Watermark)
	}
}

package story

import (
	"bytes"
	_ "embed"
	"encoding/base64"
	"fmt"
	"strings"
	"time"

	"xiangyi/cmd/internal/democlock"
	"xiangyi/cmd/sandbox/peer/hospital"
	"xiangyi/cmd/sandbox/scripted"
	"xiangyi/cmd/sandbox/stand"
	"xiangyi/protocol/codec/hl7"
)

//go:embed pathology.pdf
var pathologyPDF []byte

// labReports has the hospital send one report in each encoding; the villager reads both at A and prints them.
func (t *tale) labReports() string {
	t.villager.AtKiosk()
	for i, charset := range []hospital.Charset{hospital.GB18030, hospital.UTF8} {
		report := stand.BloodCount(t.villager.Card, fmt.Sprintf("LAB-%d", i+1), charset)
		report.Service.Name += []string{"甲", "乙"}[i]
		t.TellHospital("/report", report)
		p := t.findReport(report.Service.Name)
		scripted.ExpectReport(p.Text, report)
		t.A.PrintReport(p, report, i)
	}
	return "both were read and printed; every text of the paper is right, its font is embedded as a subset"
}

// unflaggedPanels sends two panels of one report apart, without any flag.
func (t *tale) unflaggedPanels() string {
	now := democlock.Now()
	sendResult(t.villager, now, orderSegment("LAB-3", "LIV^肝功能", now),
		"OBX|1|NM|ALT^丙氨酸氨基转移酶||486|U/L|男:9-50 女:7-40||||F",
		"OBX|2|NM|ADA^腺苷脱氨酶||18|U/L|||||F")
	sendResult(t.villager, now.Add(time.Second), orderSegment("LAB-3", "OB^便潜血", now),
		"OBX|1|ST|OB^潜血||阳性(+)||阴性||||F")
	t.readsReport("肝功能、便潜血", "3 项里有 2 项要留意", "486", "偏高", "未评估")
	return "both panels show; two items are marked from their ranges, one without a range reads not assessed"
}

// sameTimeCorrection corrects a normal potassium to a critical one without changing the report time.
func (t *tale) sameTimeCorrection() string {
	now := democlock.Now()
	order := orderSegment("LAB-4", "K^血钾复查", now)
	sendResult(t.villager, now, order, "OBX|1|NM|K^钾||4.1|mmol/l|3.5~5.3||||F")
	sendResult(t.villager, now.Add(time.Second), order, "OBX|1|NM|K^钾||7.1|mmol/l|3.5~5.3||||C")
	t.desk = openDesk(t.A)
	var task scripted.Page
	t.desk.Await("/", func(home scripted.Page) {
		home.Expect("危急值")
		for _, l := range home.LinksTo("/report/staff/") {
			if strings.HasSuffix(l.Href, "LAB-4") {
				task = t.desk.Open(l.Href)
				return
			}
		}
		scripted.Failf("the doctor's first page says: %s", home.Short())
	})
	t.readsReport("血钾复查", "旧结果")
	t.desk.Send(task.Form("report.handle"), fields{"outcome": "已联系本人，已转诊或呼叫 120", "note": "已电话联系本人，马上去县医院急诊"})
	t.readsReport("血钾复查", "7.1", "危急", "已更正")
	return "the doctor got an urgent task; the kiosk called 4.1 outdated, and shows 7.1 since it was handled"
}

// pdfReport sends a report that is only a PDF, and fetches it from the doctor's page.
func (t *tale) pdfReport() string {
	now := democlock.Now()
	obx := "OBX|1|ED|DOC^病理报告||^AP^PDF^Base64^" + base64.StdEncoding.EncodeToString(pathologyPDF) + "||||||F"
	sendResult(t.villager, now, orderSegment("LAB-5", "PATH^胃镜活检病理", now), obx)
	t.Eventually(func() {
		id := t.readsReport("胃镜活检病理", "未评估", "用手机看原件").ID()
		p := t.desk.Open("/report/staff/" + id)
		_, frame, found := strings.Cut(string(p.Body), `<iframe src="`)
		if !found {
			scripted.Failf("the page has no PDF: %s", p.Short())
		}
		address, _, _ := strings.Cut(frame, "#")
		if file := t.desk.Open(address); file.Type != "application/pdf" || !bytes.Equal(file.Body, pathologyPDF) {
			scripted.Failf("got %d bytes of %s", len(file.Body), file.Type)
		}
	})
	return "the kiosk says not assessed; the desk shows the same bytes"
}

// imagingReport sends a report that names a study, and reads the last of its images from the station's own store.
func (t *tale) imagingReport() string {
	now := democlock.Now()
	sendResult(t.villager, now, orderSegment("CT-1", "CT^胸部CT", now),
		"IPC|"+hospital.AccessionPrefix+t.villager.ID, "OBX|1|TX|IMP^结论||未见明显异常。||||||F")
	id := t.readsReport("胸部CT", "影像预览").ID()
	t.Eventually(func() { loadJPEG(t.desk, "/report/images/"+id+"/12/file") })
	t.readsReport("胸部CT", "显示 12 张", "共有 30 张", "不能用于诊断")
	return "the station has 12 of the study's 30 images, and the kiosk says so"
}

// readsReport opens a report at A's kiosk. It must say all of want, and give no all-clear.
func (t *tale) readsReport(title string, want ...string) scripted.Page {
	p := t.findReport(title)
	p.Expect(want...)
	p.Lacks("都在参考范围内")
	return p
}

// findReport waits until the kiosk's list of reports shows a title, and opens it.
func (t *tale) findReport(title string) (report scripted.Page) {
	kiosk := t.A.Screen()
	kiosk.Await("/report", func(list scripted.Page) {
		for !list.Says(title) && list.Next() != "" {
			list = kiosk.Open(list.Next())
		}
		for _, f := range list.Forms { // while nobody has read it
			if f.Action == "/do/report.open" && strings.Contains(f.Text, title) {
				report = kiosk.Send(f, nil)
				return
			}
		}
		for _, l := range list.LinksTo("/report/") {
			if strings.Contains(l.Text, title) {
				report = kiosk.Open(l.Href).Accepted()
				return
			}
		}
		scripted.Failf("no entry leads to %s: %s", title, list.Short())
	})
	return report
}

func orderSegment(number, service string, at time.Time) string {
	return fmt.Sprintf("OBR|1||%s|%s|||%s|||||||||||||||%s||LAB|F|||||||J07&邬示例",
		number, service, hl7.FormatTime(at.Add(-2*time.Hour)), hl7.FormatTime(at))
}

// sendResult has the hospital pass on an ORU in a form that its simulator does not write itself.
func sendResult(about *scripted.Resident, sent time.Time, segments ...string) {
	message := fmt.Sprintf("MSH|^~\\&|LIS|H|||%s||ORU^R01|%d|P|2.4||||||UNICODE UTF-8\rPID|1||%s^^^^IdentifyNO||%s\r%s",
		hl7.FormatTime(sent), sent.UnixNano(), about.Card.Number, about.Card.Name, strings.Join(segments, "\r"))
	about.TellHospital("/message", fields{"text": message})
}

package wst846

import (
	"encoding/base64"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"xiangyi/cloud/connect/internal/exampletest"
	"xiangyi/cloud/connect/internal/soapcall"
	"xiangyi/protocol"
	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/care/records/documentreference"
	"xiangyi/protocol/care/service/records/report"
	"xiangyi/protocol/codec/gb18030"
	"xiangyi/protocol/codec/markup"
	"xiangyi/protocol/codec/soap"
)

func TestIncomingReports(t *testing.T) {
	f := setUp(t)
	gbk, _ := gb18030.Encode(f.example("C0007", "UTF-8", "GBK"))
	response, _ := soap.Open(f.receive("成功", f.register(string(gbk))))
	exampletest.Check(t, "Acknowledgement", []byte(response.Find("return").Text()))
	only := func(number string) (out diagnosticreport.Report) {
		for _, r := range recordsOf[diagnosticreport.Report](f, diagnosticreport.KindReport) {
			if r.Value.Number == number {
				out = r.Value
			}
		}
		return out
	}
	want := diagnosticreport.Item{Code: "TG", Name: "甘油三酯", Value: "2.9000", Unit: "mmol/L", Range: "0.4-1.7", Flag: diagnosticreport.Abnormal}
	if r := only("R-01"); len(r.Items) != 1 || r.Items[0] != want || r.Reviewer != "J07" || !strings.Contains(r.Conclusion, "建议复查") {
		t.Fatalf("report %+v", r.Content)
	}
	critical := []string{"R-01", "R-02", ">TG<", ">K<", "甘油三酯", "钾", "2.9000", "7.2000", "0.4-1.7", "3.5-5.3",
		`displayName="异常"`, "", `code="2"`, `code="1"`}
	f.receive("成功", f.register(f.example("C0007", critical...)))
	if r := only("R-02"); len(r.Critical) != 1 || r.Items[0].Flag == diagnosticreport.Normal {
		t.Errorf("potassium 7.2 with a bare result code: %+v", r)
	}
	f.receive("成功", f.register(f.example("C0006", "R-01", "R-03", "<text/>", "<text>左肺<content>未见</content>结节</text>")))
	if r := only("R-03"); r.Category != diagnosticreport.Imaging || !strings.Contains(r.Conclusion, "左肺 未见 结节") {
		t.Errorf("imaging report %+v", r.Content)
	}
	f.receive("成功", strings.Replace(f.register(f.example("C0007", "20300107090000", "20300107093000")),
		"<statusCode/>", `<statusCode code="nullified"/>`, 1))
	if r := only("R-01"); r.Status != diagnosticreport.Cancelled {
		t.Errorf("a nullified report is %s", r.Status)
	}
	f.receive("不一致", f.register(f.example("C0007", identityNumber, "990101195003070025")))
	f.receive("Base64", f.register("%PDF"))
	f.receive("不接收", f.example("ProviderInfoUpdate"))
	f.receive("测试消息", strings.Replace(f.register(f.example("C0007")), `code="P"`, `code="T"`, 1))
}

func TestReportKeepsItsPDFAndDocumentRefusesIt(t *testing.T) {
	const pdf, end = "%PDF-1.4\n%%EOF", "</structuredBody>"
	media := `<component><section><entry><observationMedia><value mediaType="application/pdf" representation="B64">` +
		base64.StdEncoding.EncodeToString([]byte(pdf)) + `</value></observationMedia></entry></section></component>` + end
	f := setUp(t)
	f.receive("成功", f.register(f.example("C0007", end, media)))
	reports := recordsOf[diagnosticreport.Report](f, diagnosticreport.KindReport)
	if len(reports) != 1 || len(reports[0].Value.Attachments()) != 1 {
		t.Fatalf("reports %+v", reports)
	}
	f.Look(func(r protocol.Reader) error {
		got, err := report.ReadAttachment(r, reports[0].Value.Attachments()[0], reports[0].Ref.ID, reports[0].Value.Person)
		if string(got) != pdf {
			t.Errorf("the attachment is %q", got)
		}
		return err
	})

	f.receive("附件没有保存", f.register(f.example("C0002", "20300107", "20300101", end, media)))
	if all := recordsOf[documentreference.HospitalDocument](f, documentreference.KindHospitalDocument); len(all) != 1 {
		t.Errorf("documents %+v", all)
	}
}

func TestIncomingPatientsAndRecords(t *testing.T) {
	f := setUp(t)
	f.receive("成功", f.register(f.example("C0002", "20300107", "20300101")))
	if all := recordsOf[documentreference.HospitalDocument](f, documentreference.KindHospitalDocument); len(all) != 1 || all[0].Value.Code != "J06.9" {
		t.Errorf("documents %+v", all)
	}
	for name, want := range map[string]string{
		"PatientInfoUpdate": identityNumber + "^^^MPS^NI||石大妹||19500307|2|||青石村 1 组||13800000000", "PatientInfoMerge": "MRG|p2",
	} {
		f.receive("成功", f.example(name))
		source, _ := markup.ParseText(f.example(name))
		parts, _ := translate(source)
		if raw, _ := parts[0].Encode(); !strings.Contains(string(raw), want) {
			t.Errorf("%s reads as %q", name, raw)
		}
	}
}

func TestBadRequestsGetAFault(t *testing.T) {
	f := setUp(t)
	stranger, chunked, form := post(nil), post(make([]byte, soapcall.MaxBody+1)), post(nil)
	stranger.RemoteAddr, chunked.ContentLength = "127.0.0.9:1", -1
	form.Header.Set("Content-Type", "text/plain")
	for r, want := range map[*http.Request]int{
		stranger: 403, chunked: 413, form: 415, post([]byte("<a>")): 400, post([]byte(strings.Repeat("<a>", 1e5))): 400,
	} {
		w := httptest.NewRecorder()
		if f.handler.ServeHTTP(w, r); w.Code != want || !strings.Contains(w.Body.String(), "Fault") {
			t.Errorf("%d %s, want %d", w.Code, w.Body, want)
		}
	}
}

func FuzzTranslate(f *testing.F) {
	for _, s := range services {
		f.Add("<" + s.interaction + "><" + s.payload + "><timeFrame/></" + s.payload + "></" + s.interaction + ">")
	}
	f.Fuzz(func(t *testing.T, text string) {
		if source, err := soap.Open([]byte(text)); err == nil {
			if parts, _ := translate(source); len(parts) == 0 {
				t.Error("a message vanished")
			}
		}
	})
}

package visit_test

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/operations/printing"
	"xiangyi/protocol/host/web/webtest"
)

// pdf presses the button that opens a PDF in a new tab, and returns what pdfinfo and pdftotext make of the answer.
func (d *desk) pdf(pathEnd string) string {
	d.Helper()
	next := fmt.Sprintf(`form[target=pdf] [name=next][value$=%q]`, pathEnd)
	d.until(fmt.Sprintf(`document.querySelector(%q)`, next))
	webtest.Eval[bool](d, d.tab, fmt.Sprintf(`{ window.answer = ''; const form = document.querySelector(%q).form;
		fetch(form.action, {method: 'POST', body: new URLSearchParams(new FormData(form))})
			.then((r) => { window.answer = new URL(r.url).pathname; }); true }`, next))
	d.until(`window.answer !== ''`)
	got := httptest.NewRecorder()
	d.serve(care.Desk, doctor)(got, httptest.NewRequest(http.MethodGet, webtest.Eval[string](d, d.tab, `window.answer`), nil))
	shows(d.T, got.Header().Get("Content-Type")+got.Header().Get("Content-Disposition"), "application/pdf", "inline")
	keepPDF(d.T, "browser-"+filepath.Base(pathEnd), got.Body.Bytes())
	file := filepath.Join(d.TempDir(), "paper.pdf")
	d.must(os.WriteFile(file, got.Body.Bytes(), 0o600))
	info, err := exec.Command("pdfinfo", file).Output()
	d.must(err)
	text, err := exec.Command("pdftotext", file, "-").Output()
	d.must(err)
	return strings.Join(strings.Fields(string(info)+string(text)), " ")
}

func TestPrescriptionAndReceiptPrintOfflineInBrowser(t *testing.T) {
	if _, err := exec.LookPath("pdftotext"); err != nil {
		t.Skip("pdftotext is not installed (poppler-utils)")
	}
	d := openDesk(t, webtest.Browser(t, 1366, 768), true, false)
	d.quick = false
	d.insure()
	d.station.Cut()
	d.down.Store(true)
	d.open("/")
	d.newAdult("陈测一", sampleNumber)
	d.keys(password)
	d.follow(signButton)
	note := d.text(`[name=note]`)
	d.follow(payButton)
	d.follow(`a[href^="/prescription/sheet/"]`)
	id := care.ID(d.text(`[action="/do/prescription.print"] [name=prescription]`))
	d.station.ShowRefused("not-requested", doctor, "prescription.browser-file", map[string]any{"prescription": id})
	shows(t, d.pdf("/a5"), "Pages: 1 ", "419.53 x 595.28", "处方笺", "陈测一", "对乙酰氨基酚")
	shows(t, d.pdf("/a4"), "595.28 x 841.89", "处方笺", "陈测一", "对乙酰氨基酚")

	// The station's printer fails, and the page that the doctor stayed on says so.
	d.follow(`[action="/do/prescription.print"]:not([target]) button`)
	d.until(`location.pathname.startsWith('/prescription/sheet/')`)
	printer := care.Machine("printing")
	order := printing.Order{What: printing.Report, Source: d.station.Do(doctor, "prescription.print",
		map[string]any{"prescription": id, "on": "page"}).Change.String()}
	order.About.Kind, order.About.ID = "prescription", id
	job := d.station.Do(printer, "printing.queue", order).About.ID
	d.station.Do(printer, "printing.state", printing.Step{Job: job, State: printing.Failed, Why: printing.NoPrinter})
	d.untilText("main", "没有打印出来")
	d.inspectBoth("print-prescription")

	// The receipt printer fails too, so the browser's copy is the original.
	asked := d.station.Do(doctor, "payment.print", map[string]any{"order": "bill." + note})
	order = printing.Order{What: printing.Slip, Source: asked.Change.String(), About: asked.About}
	job = d.station.Do(printer, "printing.queue", order).About.ID
	d.station.Do(printer, "printing.state", printing.Step{Job: job, State: printing.Failed, Why: printing.NoPrinter})
	d.open("/payment/order/bill." + note)
	shows(t, d.pdf(note), "缴费凭证", "陈*一", "对乙酰氨基酚", "25.60", "不是报销用的票据", "!补打")
	d.open("/payment/order/bill." + note)
	shows(t, d.pdf(note), "补打 第 1 次", "其中药费", d.recordNumber(care.ID(note)))
	d.inspectBoth("print-receipt")
}

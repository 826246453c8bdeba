package payment_test

import (
	"bytes"
	"encoding/base64"
	"fmt"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/visits/payment"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/codec/table"
	"xiangyi/protocol/host/web/webtest"
	"xiangyi/protocol/host/web/webtest/pagetest"
)

// busyDay is a county with 60 paid bills. Six are of a patient recorded as 无, at West and by payment code.
func busyDay(t *testing.T) pagetest.Sites {
	services := serviceregistry.Services()
	w := caretest.New(t, services...)
	county := w.County()
	county.Register("p1", care.Person{Name: "Wang Yangli"})
	county.Register("p2", care.Person{Name: "无"})
	county.Seed(care.OrganisationKind.Ref("v01"), "", &care.Organisation{Name: "East", Site: "v01"})
	county.Seed(care.OrganisationKind.Ref("v02"), "", &care.Organisation{Name: "West", Site: "v02"})
	for n := range 60 {
		w.Advance(time.Minute)
		id, person, place, method := care.ID(fmt.Sprint("P", n)), care.ID("p1"), care.ID("v01"), billing.PayCash
		if n < 6 {
			person, place, method = "p2", "v02", billing.PayQR
		}
		order, site, now := "bill."+id, protocol.Site(place), w.Now()
		lines := []billing.BillLine{{Type: billing.LineVisitFee, Quantity: 1, Fen: 1050}}
		county.Seed(billing.SaleKind.Ref(id), person, &billing.Sale{Person: person, Order: order, Place: place, Site: site, At: now, Lines: lines})
		county.Seed(billing.BillKind.Ref(id), person, &billing.Bill{Person: person, Place: place, Site: site, At: now, Sales: []care.ID{id}})
		county.Seed(protocol.Ref{Kind: billing.KindPayment, ID: id}, person, &billing.Payment{
			Number: id, Order: order, Person: person, Method: method, Fen: 1050, State: billing.PaymentPaid, Site: site, At: now, Settled: now,
		})
	}
	w.Settle()
	return pagetest.Sites{Services: services, County: county, Now: w.Now}
}

var accountant = caretest.Staff("f01", care.Finance)

func TestOrdersAreFoundByDayPlaceMethodNameAndNumber(t *testing.T) {
	county := busyDay(t).County
	for filters, want := range map[string]string{
		"":                              "60",
		"from=2030-01-07&to=2030-01-07": "60",
		"to=2030-01-06":                 "0",
		"place=v02":                     "6",
		"method=cash":                   "54",
		"method=cash&place=v02":         "0",
		"q=wang":                        "54",
		"q=p7&to=2029-01-01":            "1",
		"number=P7":                     "1",
	} {
		values, _ := url.ParseQuery(filters)
		in := map[string]any{"total": true}
		for name := range values {
			in[name] = values.Get(name)
		}
		if got := caretest.Show[payment.Tables](county, accountant, "payment.orders", in)[0].Controls.Totals[0].Value; got != want {
			t.Errorf("%q finds %s orders, want %s", filters, got, want)
		}
	}
	for _, from := range []string{"yesterday", "2031-01-01"} {
		county.ShowRefused("bad-period", accountant, "payment.orders", map[string]string{"from": from})
	}
}

func TestOrdersListARefundOnItsOwnDay(t *testing.T) {
	sites := busyDay(t)
	county, then := sites.County, sites.Now().AddDate(0, 0, -1)
	county.Seed(protocol.Ref{Kind: billing.KindRefund, ID: "R1"}, "p1", &billing.Refund{
		Number: "R1", Order: "bill.P7", Payment: "P7", Person: "p1", Method: billing.PayCash, Fen: 300,
		State: billing.RefundDone, At: then, Settled: then,
	})
	synced := func(protocol.Reader) (map[protocol.Site]time.Time, error) { return nil, nil }
	if err := (&payment.Aggregator{Store: county.Model, Synced: synced}).CatchUp(t.Context()); err != nil {
		t.Fatal(err)
	}
	day := then.In(care.Zone).Format(time.DateOnly)
	in := map[string]any{"from": day, "to": day, "place": "v01", "total": true}
	rows := caretest.Show[payment.Tables](county, accountant, "payment.orders", in)[0].Rows
	if len(rows) != 1 || rows[0].Cells[4].Text != "-3.00" {
		t.Errorf("the day of the refund lists %v", rows)
	}
}

func TestAListIsSearchedPagedExportedAndPrinted(t *testing.T) {
	first, sites := webtest.Browser(t, 800, 600), busyDay(t)
	for _, lang := range []screen.Lang{screen.Chinese, screen.English} {
		b := sites.Serve(t, first, pagetest.On(care.Portal, lang), accountant)
		expect := func(script string) {
			t.Helper()
			if !webtest.Eval[bool](t, b.Tab, script) {
				t.Errorf("not true: %s", script)
			}
		}
		const unnamed = `![location, ...document.links].some(a => /yangli/i.test(a.href))`
		b.Open("/payment/orders?place=v02")
		expect(`document.querySelector("tbody td:nth-child(3)").innerText == "无"`)
		b.Fill("place", "", "q", "yangli")
		b.Press(".list-filters .buttons button")
		b.Check("orders", "计算合计", "Show totals")
		expect(unnamed)
		b.Press("main [rel=next]")
		b.Check("orders-2", "567.00", "567.00")
		expect(unnamed + ` && document.querySelectorAll("tbody tr").length == 4`)

		expect(`document.querySelector("#f-q-list").autofocus`)

		b.Open("/payment/orders")
		b.Fill("q", "yangli") // and not submitted
		webtest.Eval[bool](t, b.Tab, `var button = document.querySelector("[name=export]");
			fetch("/seek", {method: "POST", body: new URLSearchParams(new FormData(button.form, button))}).then(r => r.arrayBuffer())
			.then(data => { window.exported = btoa(String.fromCharCode(...new Uint8Array(data))) }), true`)
		b.Await(`!!window.exported`)
		raw, _ := base64.StdEncoding.DecodeString(webtest.Eval[string](t, b.Tab, `window.exported`))
		if sheets, err := table.Read(raw); strings.Count(fmt.Sprint(sheets), "Wang Yangli") != 54 || strings.Contains(fmt.Sprint(sheets), "West") {
			t.Errorf("the workbook has %v, %v", sheets, err)
		}

		b.Press(".list-filters [name=print]")
		expect(unnamed + ` && document.querySelectorAll("[data-printing] tbody tr").length == 54`)
		printList(t, b)

		webtest.Eval[bool](t, b.Tab, `document.querySelector("#f-q-list").value = "x".repeat(61), true`)
		b.Press(".list-filters .buttons button")
		b.Press("main [role=alert] [href='/payment/orders']")

		b.Open("/payment/closes")
		b.Check("tills", "暂无待日结现金", "All cash is closed")
		b.Open("/payment/differences")
		b.Check("reconciliation", "没有待处理的差异", "Daily reconciliation")
		webtest.Eval[bool](t, b.Tab, `document.querySelector("#f-q-list").focus(), document.activeElement.value = "typed", true`)
		day := map[screen.Lang]string{screen.Chinese: "2029-01-05", screen.English: "2029-01-06"}[lang]
		sites.County.Seed(protocol.Ref{Kind: payment.KindStatement, ID: care.ID(day)}, "", &payment.Statement{Day: day, Method: billing.PayWeChat})
		b.Await(`document.querySelector("#live").innerText.includes("` + day + `")`)
		expect(`document.activeElement.value == "typed"`)

		synced := func(protocol.Reader) (map[protocol.Site]time.Time, error) { return nil, nil }
		if err := (&payment.Aggregator{Store: sites.County.Model, Synced: synced}).CatchUp(t.Context()); err != nil {
			t.Fatal(err)
		}
		b.Open("/payment/month?month=2030-01")
		b.Press("main [href^='/payment/revenue']")
		b.Check("revenue", "630.00", "630.00")
	}
}

func printList(t *testing.T, b *pagetest.Browser) {
	pdf, err := cdp.Call(b.Tab, chromedp.FromContext(b.Tab).Target, page.PrintToPDF, page.PrintToPDFParams{PreferCSSPageSize: new(true)})
	if err != nil {
		t.Fatal(err)
	}
	if pages := bytes.Count(pdf.Data, []byte("/MediaBox")); pages < 2 || pages > 4 {
		t.Errorf("the list prints on %d pages", pages)
	}
	if dir := os.Getenv("PICTURES"); dir != "" {
		if err := os.WriteFile(filepath.Join(dir, "list-"+string(b.Lang)+".pdf"), pdf.Data, 0o600); err != nil {
			t.Error(err)
		}
	}
}

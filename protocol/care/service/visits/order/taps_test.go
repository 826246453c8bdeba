package order_test

import (
	"slices"
	"strings"
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/host/web/webtest"
	"xiangyi/protocol/host/web/webtest/pagetest"
)

// The count leaves out the payment, which a cashier takes here.
func TestTwoTestsToTheirInterpretationInBrowser(t *testing.T) {
	first := webtest.Browser(t, 800, 600)
	for name, d := range map[string]pagetest.Display{
		"portrait": pagetest.ElderKiosk(), "phone": pagetest.On(care.Phone, screen.Chinese),
	} {
		t.Run(name, func(t *testing.T) {
			f := setUp(t)
			approval := care.Paper{Sort: care.Online, Organisation: "c1", From: "2020-01-01"}
			f.county.Seed(care.StaffDossier(doctor.ID), "", &care.Dossier{Papers: []care.Paper{approval}})
			f.Settle()
			d.Equipped = true
			b, taps := f.serve(first, d, bo), 0
			tap := func(selectors ...string) {
				t.Helper()
				for _, selector := range selectors {
					b.Press(selector)
					taps++
				}
			}
			tap("[href='/order']", "main [href$='"+glucose+"']", "main [href$='"+liver+"']", "[action='/do/order.start'] button")
			for !b.Has("[action='/do/order.submit']") {
				tap("main .primary")
			}
			tap("[action='/do/order.submit'] button")
			b.Check("sent", "申请单号", "")
			b.Fits("sent")

			f.report(bo, "r", "", "5.0", diagnosticreport.Final, f.Now())
			b.Open("/")
			tap("main [href='/report']", "[action='/do/report.open'] button",
				"[href^='/consult/doctors/']", "main a.tile")
			b.Await("document.querySelector('#f-agreed').checkVisibility()")
			b.Check("interpret", "Sugar", "")
			b.Fits("interpret")
			tap("#f-agreed")
			if t.Logf("%d taps", taps); taps > 13 {
				t.Errorf("%d taps, want at most 13", taps)
			}
		})
	}
}

func TestTheSMSConsentIsFoldedBesideANextStep(t *testing.T) {
	f := setUp(t)
	sheet := f.sheet(f.order(f.station, bo, glucose))
	sheet.SMS = &care.SMSOffer{Consent: map[screen.Lang][]string{screen.Chinese: {"同意书全文"}}, Button: screen.Button{Label: "保存"}}
	at := slices.IndexFunc(services, func(s care.Service) bool { return s.Name == "order" })
	html := caretest.PagesOf(t, services[at]).Show("order/sheet", sheet, screen.Chinese, screen.Mode{})
	if _, folded, _ := strings.Cut(html, `id="sms">`); !strings.Contains(folded, "同意书全文") {
		t.Errorf("the consent is not folded: %s", html)
	}
}

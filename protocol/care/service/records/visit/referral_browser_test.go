package visit_test

import (
	"testing"

	"github.com/chromedp/chromedp/kb"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/host/web/webtest"
)

func TestAnUrgentReferralClosesATypedCriticalValueInBrowser(t *testing.T) {
	d := openDesk(t, webtest.Browser(t, 1366, 768), false, false)
	department := protocol.Ref{Kind: care.KindDepartment, ID: "c1-03"}
	d.station.Seed(department, "", &care.Department{Org: "c1", Name: "内科"})
	d.station.Cut()
	d.open("/exam/enter/p1")
	d.typeIn("#f-systolic", "185/110")
	d.set("[name=technique]", "auscultation")
	d.keys(kb.F2)
	const attend = `document.querySelector('[action="/do/exam.attend"]')`
	webtest.Await(t, d.tab, attend)
	reading := webtest.Eval[string](t, d.tab, "location.pathname")

	d.follow(`a[href^="/referral/new/"]`)
	d.inspectBoth("refer-alarm")
	d.set("#f-department", "c1-03")
	for _, name := range []string{"diagnosis", "illness", "treatment", "reason"} {
		d.set("#f-"+name, "高血压")
	}
	d.click("#f-agreed")
	d.follow(`[action="/do/referral.write"] .primary`)
	d.typeIn("[type=password]", password)
	d.follow(`[action="/do/signature.sign"] .primary`)
	d.open(reading)
	d.until("!" + attend)
}

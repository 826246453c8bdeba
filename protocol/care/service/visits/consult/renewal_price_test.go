package consult_test

import (
	"testing"

	"github.com/chromedp/chromedp"

	"xiangyi/protocol/care"
	"xiangyi/protocol/host/web/webtest"
)

func TestUntickedRenewalShowsThePriceOfItsOwnDaysInBrowser(t *testing.T) {
	r, browser := renewalInBrowser(t, renewalDocumented)
	r.requestRefill()
	r.certify(doctor)
	portal := r.serve(browser, r.county, care.Portal, doctor)
	portal.open("/consult/case/" + string(r.id))
	for _, label := range []string{"实名认证并接诊", "判断是否符合复诊条件", "符合复诊条件，去开处方"} {
		portal.follow(label)
	}
	const price = "document.querySelector('.visit-current .visit-price').innerText"
	portal.until(price + " !== ''")
	own := webtest.Eval[string](t, portal.tab, price)
	r.must(chromedp.Do(portal.tab, chromedp.SendKeys(`[name="rx.days"]`, "6")))
	portal.until(price+" !== %q", own)
	r.must(chromedp.Do(portal.tab, chromedp.Click(`[name="rx.renew"]`)))
	portal.until(price+" === %q", own)
}

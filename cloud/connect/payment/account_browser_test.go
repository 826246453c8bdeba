package payment

import (
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/host/web/webtest"
	"xiangyi/protocol/host/web/webtest/pagetest"
)

func TestTenderAndCloseInABrowser(t *testing.T) {
	if testing.Short() {
		t.Skip("needs a browser")
	}
	tab := webtest.Browser(t, 1366, 768)
	for _, lang := range []screen.Lang{screen.Chinese, screen.English} {
		c := newVisit(t)
		sites := pagetest.Sites{
			Services: testRoster(), Station: c.station, County: c.county, Now: c.World.Now,
			Names: []string{"石大妹", "青石村卫生站", "区村医", "困难户"},
		}
		c.checkout(awaiting)
		c.run()
		c.station.Cut()
		desk := sites.Serve(t, tab, pagetest.On(care.Desk, lang), villageDoctor)
		desk.Open(billing.OrderPath(c.sale.Sale.Order))
		desk.Fill("amount", "99")
		desk.Press(`[name=paid][value=qr]`)
		desk.Check("too-much", "最多 14.60", "up to 14.60")
		desk.Fill("amount", "10")
		desk.Press(`[name=paid][value=qr]`)
		webtest.Eval[bool](t, desk.Tab, "document.querySelector('.tender-more').open = true")
		desk.Check("part", "应收 4.60", "Collect 4.60")
		desk.Fill("reason", "困难户")
		desk.Press(`[name=paid][value=write-off]`)
		desk.Check("written-off", "已核销", "Written off")
		desk.Open("/payment/till")
		desk.Check("till", "钱箱应有现金 0.00", "should hold 0.00")
		desk.Fill("counted", "0")
		desk.Press(`form[action="/do/payment.close-till"] .primary`)
		desk.Check("history", "29.00", "29.00")

		portal := sites.Serve(t, tab, pagetest.On(care.Portal, lang), officer)
		claims(t, sites.County)
		portal.Open("/payment/claims")
		portal.Check("claims", "46.40", "46.40")
	}
}

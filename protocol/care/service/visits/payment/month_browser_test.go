package payment_test

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/cdproto/browser"
	"github.com/chromedp/cdproto/cdp"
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

// closedMonth is a county on 8 February. East's money arrived in time, West's has just arrived, and North is silent.
func closedMonth(t *testing.T) pagetest.Sites {
	services := serviceregistry.Services()
	w := caretest.New(t, services...)
	synced := map[protocol.Site]time.Time{"v03": {}}
	count := func() {
		w.Settle()
		source := func(protocol.Reader) (map[protocol.Site]time.Time, error) { return synced, nil }
		if err := (&payment.Aggregator{Store: w.County().Model, Synced: source}).CatchUp(t.Context()); err != nil {
			t.Fatal(err)
		}
	}
	for site, name := range map[protocol.Site]string{"v01": "East", "v02": "West", "v03": "North"} {
		w.County().Seed(care.OrganisationKind.Ref(care.ID(site)), "", &care.Organisation{Name: name, Site: site})
	}
	east, west := w.Station("v01"), w.Station("v02")
	west.Cut()
	for site, station := range map[protocol.Site]*caretest.Site{"v01": east, "v02": west} {
		for n, method := range []billing.PayMethod{billing.PayCash, billing.PayQR, billing.PayTerminal} {
			id := care.ID(fmt.Sprint(site, n))
			p := billing.Payment{Number: id, Order: "bill." + id, Method: method, Fen: 1234550, State: billing.PaymentPaid}
			p.Site, p.At, p.Settled = site, w.Now(), w.Now()
			station.Seed(protocol.Ref{Kind: billing.KindPayment, ID: id}, "p1", &p)
		}
	}
	count()
	w.At(time.Date(2030, time.February, 8, 9, 0, 0, 0, care.Zone))
	count()
	west.Restore()
	count()
	return pagetest.Sites{Services: services, Station: east, County: w.County(), Now: w.Now}
}

// clickOn is a script that clicks the visible link with a label.
func clickOn(label string) string {
	return fmt.Sprintf(`[...document.querySelectorAll("a,button")].find(a => a.checkVisibility() && a.innerText.trim() == %q).click()`, label)
}

func TestFinanceExportsTheMonthInTwoClicks(t *testing.T) {
	first, sites, dir := webtest.Browser(t, 800, 600), closedMonth(t), t.TempDir()
	officer := caretest.Staff("f01", care.Finance)
	b := sites.Serve(t, first, pagetest.On(care.Portal, screen.Chinese), officer)
	download := func(ctx webtest.Tab, target *chromedp.Target) (chromedp.Void, error) {
		allow := browser.SetDownloadBehaviorParams{Behavior: browser.SetDownloadBehaviorBehaviorAllow, DownloadPath: dir}
		_, err := cdp.Call(ctx, target, browser.SetDownloadBehavior, allow)
		return chromedp.Void{}, err
	}
	if err := chromedp.Do(b.Tab, download); err != nil {
		t.Fatal(err)
	}
	b.Check("home", "收款和医保应收", "")
	webtest.Follow(t, b.Tab, clickOn("收费月报"))
	b.Check("month", "North", "")
	webtest.Eval[bool](t, b.Tab, clickOn("导出 Excel")+", true")
	var raw []byte
	for deadline := time.Now().Add(30 * time.Second); len(raw) == 0 && time.Now().Before(deadline); {
		time.Sleep(20 * time.Millisecond)
		raw, _ = os.ReadFile(filepath.Join(dir, "收费月报-2030-01.xlsx")) // missing until it is complete
	}
	sheets, err := table.Read(raw)
	if err != nil {
		t.Fatal(err)
	}
	if text := fmt.Sprint(sheets); !strings.Contains(text, "全县合计 合计 49382 0 49382 24691") || !strings.Contains(text, "North") {
		t.Errorf("the workbook has %s", text)
	}

	webtest.Follow(t, b.Tab, clickOn("49382.00"))
	b.Check("rows", "12345.50", "")
	b.Press("[name=lang]")
	b.Lang = screen.English
	b.Check("rows", "", "49382.00")
	webtest.Follow(t, b.Tab, clickOn("Back to the table"))
	b.Check("month", "", "have not synced")
	webtest.Follow(t, b.Tab, clickOn("Show only late arrivals"))
	b.Check("late", "", "West")
	webtest.Follow(t, b.Tab, clickOn("Show the day"))
	b.Check("empty-day", "", "Daily takings")
	b.Fill("month", "2030-01-07")
	b.Press(".list-filters .buttons button")
	b.Check("day", "", "49382.00")
}

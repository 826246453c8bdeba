package order_test

import (
	"net/url"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/visits/order"
	"xiangyi/protocol/host/web/webtest"
	"xiangyi/protocol/host/web/webtest/pagetest"
)

func TestOfferingPageStartsFromTheRecord(t *testing.T) {
	f := setUp(t)
	page := func(who care.Actor) order.OfferingPage {
		return caretest.Show[order.OfferingPage](f.station, who, "order.offering", form{"id": glucose})
	}
	id := f.order(f.station, anna, glucose)
	if p := page(anna); p.Open != "/order/sheet/"+string(id) || !p.Last.IsZero() {
		t.Errorf("with an open order: open %q, last %v", p.Open, p.Last)
	}
	if p := page(bo); p.Open != "" {
		t.Errorf("somebody else is led to %s", p.Open)
	}
	f.station.Cut()
	f.station.Do(anna, "order.cancel", form{"id": id})
	if p := page(anna); p.Open != "" {
		t.Errorf("a withdrawn order still blocks a new one: %s", p.Open)
	}
	f.station.Restore()
	f.Settle()
	f.report(anna, "r", f.get(f.booked(anna, glucose)).Number, "5.0", diagnosticreport.Final, f.Now())
	if p := page(anna); p.Open != "" || !p.Last.Equal(f.slot) {
		t.Errorf("after the report: open %q, last %v", p.Open, p.Last)
	}
	if list := caretest.Show[order.Browse](f.station, anna, "order.tests", form{}); list.Tiles[0].Label != "空腹血糖" {
		t.Errorf("the list begins with %s, not with the test that she had", list.Tiles[0].Label)
	}
	caretest.Show[order.Browse](f.station, anna, "order.packages", form{})
}

func TestSoonestSlotAvoidsOtherBookings(t *testing.T) {
	f := setUp(t)
	first := time.Date(2030, 1, 15, 8, 0, 0, 0, care.Zone)
	soonest := func(id care.ID) time.Time {
		return caretest.Show[order.Sheet](f.station, bo, "order.sheet", form{"id": id}).Slots.Soonest
	}
	id := f.apply(f.station, bo, elder)
	if got := soonest(id); !got.Equal(first) {
		t.Errorf("offered %v, want %v", got, first)
	}
	f.slot = first
	f.booked(bo, glucose) // at another hospital, which takes two hours
	if got, want := soonest(id), first.Add(2*time.Hour); !got.Equal(want) {
		t.Errorf("beside another booking: offered %v, want %v", got, want)
	}
}

// From the list, an order takes four taps. No step scrolls at the kiosk.
func TestOrderInShortStepsInBrowser(t *testing.T) {
	first := webtest.Browser(t, 800, 600)
	for name, d := range map[string]pagetest.Display{
		"portrait": pagetest.ElderKiosk(), "landscape": pagetest.WideElderKiosk(), "phone": pagetest.On(care.Phone, screen.Chinese),
	} {
		t.Run(name, func(t *testing.T) {
			f := setUp(t)
			d.Equipped = true
			b := f.serve(first, d, bo)
			f.station.Cut()
			step := func(page, text string) {
				t.Helper()
				b.Check(page, text, "")
				over := webtest.Eval[int](t, b.Tab, "document.documentElement.scrollHeight - innerHeight")
				if d.Channel == care.Kiosk && over > 1 {
					t.Errorf("%s scrolls by %d px", page, over)
				}
			}
			for _, c := range []struct{ list, offering, picture string }{
				{"/order?category=imaging", xray, "hospital"}, {"/checkup?population=elderly", elder, "checkup"},
			} {
				b.Open(c.list)
				b.Press("[href$='" + c.offering + "']")
				if c.offering == xray { // tests are ticked in their list
					step("ticked", "已选 1 项")
				} else {
					step(c.picture+"-item", "注意事项")
					b.Pictured(c.picture)
				}
				b.do("start")
				step(c.picture+"-question", "都没有")
				b.Press("main button.primary")
				step(c.picture+"-confirm", "最后一步")
				if !strings.Contains(b.Text(), "注意事项") {
					t.Errorf("%s is confirmed without its preparation", c.offering)
				}
				b.Pictured(c.picture)
				b.do("submit")
				step(c.picture+"-sent", "申请单号")
			}
			b.Open("/order")
			step("tests", "按类别选")
			b.Open("/checkup")
			step("packages", "按人群选")
			b.Open("/order/item/" + glucose)
			b.Pictured("sample")
			b.Open("/order/item/" + xray)
			step("open", "已经申请过了")
		})
	}
}

func TestBackFromADescriptionKeepsTheTicks(t *testing.T) {
	f := setUp(t)
	ticked := glucose + "," + liver
	list := caretest.Show[order.Browse](f.station, anna, "order.tests", form{"ticked": ticked})
	link, err := url.Parse(list.Ticked[0].Href)
	if err != nil {
		t.Fatal(err)
	}
	var frame screen.Chrome
	caretest.Show[order.OfferingPage](f.station, anna, "order.offering", form{"id": glucose, "ticked": link.Query().Get("ticked")}).Frame(&frame)
	if want := "/order?ticked=" + url.QueryEscape(ticked); frame.Back != want {
		t.Errorf("back leads to %s, want %s", frame.Back, want)
	}
}

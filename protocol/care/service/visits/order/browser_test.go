package order_test

import (
	"fmt"
	"strings"
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/care/records/servicerequest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/visits/order"
	"xiangyi/protocol/care/service/visits/payment"
	"xiangyi/protocol/host/web/webtest"
	"xiangyi/protocol/host/web/webtest/pagetest"
)

type browser struct{ *pagetest.Browser }

func (f *fixture) serve(first webtest.Tab, d pagetest.Display, who care.Actor) *browser {
	sites := pagetest.Sites{
		Services: services, Station: f.station, County: f.county, Now: f.Now,
		Names: []string{"示范县人民医院", "石坝镇卫生院", "示范县城关镇健康路1号"},
	}
	return &browser{sites.Serve(f.t, first, d, who)}
}

func (b *browser) do(action string) {
	b.T.Helper()
	b.Press("[action='/do/order." + action + "'] button")
}

// book goes from the start button to the submitted order.
func (b *browser) book(check func(name, zh, en string)) care.ID {
	if b.Has("[type=checkbox][name=more]") { // a doctor's list
		webtest.Eval[bool](b.T, b.Tab, "document.querySelector('[name=more]').checked = true")
	}
	b.do("start")
	check("question", "胸痛", "chest pain")
	for b.Has("[name=reply]") {
		b.Press("form:has([name=reply][value=no]) button")
	}
	if b.Has(".change") {
		b.Press(".change [href$='page=1']")
	}
	check("days", "哪天去", "Which day")
	b.Press("main a.tile")
	b.Press("main a.tile")
	check("confirm", "1月15日 星期二 上午 8:00", "Tue 15 Jan 8:00 am")
	b.do("submit")
	return webtest.Eval[care.ID](b.T, b.Tab, "location.pathname.split('/').pop()")
}

func unchecked(_, _, _ string) {}

func TestInABrowser(t *testing.T) {
	if testing.Short() {
		t.Skip("needs a browser")
	}
	first := webtest.Browser(t, 800, 600)
	for name, d := range map[string]pagetest.Display{
		"elder": pagetest.ElderKiosk(),
		"phone": pagetest.On(care.Phone, screen.English),
	} {
		t.Run(name, func(t *testing.T) {
			f := setUp(t)
			f.residentJourney(f.serve(first, d, anna))
		})
	}
	t.Run("staff", func(t *testing.T) { setUp(t).staffJourney(first) })
}

func (f *fixture) residentJourney(b *browser) {
	f.report(anna, "old", "", "5.2", diagnosticreport.Final, f.Now().AddDate(-1, 0, 0))
	b.Open("/order")
	b.Check("tests", "尿液分析", "Urinalysis")
	b.Press("main a.tile")
	id := b.book(unchecked)
	b.Press("[href*='cancel=']")
	b.do("cancel")
	f.expect(id, servicerequest.Cancelled)
	b.Open("/checkup")
	b.Press("[href*='choose=population']")
	b.Press("[href*='=adult']")
	b.Check("packages", "基础体检套餐", "Basic check-up")
	b.Press("[href$='" + basic + "']")
	b.Check("package", "腹部超声", "Abdominal ultrasound")
	id = b.book(b.Check)
	f.Settle()
	b.Await(`!!document.querySelector("[href^='/payment/order/']")`)
	b.Check("unpaid", "280.00", "280.00")
	f.must(f.pay(id))
	f.report(anna, "new", f.get(id).Number, "6.5", diagnosticreport.Final, f.Now())
	b.Open("/order/mine")
	b.Check("mine", "医院已出报告", "Report issued")
	b.Press("[href$='" + string(id) + "']")
	b.Press("main [href^='/report/']")
	if b.Check("report", "比去年高", "Higher than last year"); !b.Has("main [href^='/consult/'][href*='c1.new']") {
		b.T.Error("the report does not lead to its interpretation")
	}
}

func (f *fixture) staffJourney(first webtest.Tab) {
	d := pagetest.On(care.Desk, screen.English)
	b := f.serve(first, d, village)
	b.Open("/order/person/bo")
	b.Check("person", "", "Chest X-ray")
	id := b.book(unchecked)
	f.must(f.pay(id))
	d.Channel = care.Portal
	b = f.serve(first, d, doctor)
	b.Open("/order/match/" + string(f.report(bo, "r", "404", "5.0", diagnosticreport.Final, f.Now())))
	b.Check("match", "", "404")
	b.Press("main td button")
	f.expect(id, servicerequest.Completed)
	f.order(f.station, anna, xray, "pregnancy=unknown")
	b.Open("/order/work")
	b.Check("work", "", "Chest X-ray")
	b.Press("main td a")
	b.Check("review", "", "unsure")
	b.Fill("text", "hCG <b>negative</b>")
	b.do("assess")
	b.Await("document.querySelector('main').innerText.includes('胸部X线')") // what is signed is shown as recorded
	b.Open("/order/edit/c1?category=checkup")
	b.Fill("code", "S1", "name", "School", "price", "１２.5", "doctor", "d01", "description", "x", "preparation", "x",
		"type", "school", "items", "Height\nHBsAg")
	webtest.Eval[bool](b.T, b.Tab, "document.querySelector('[value=fasting]').checked = true")
	b.do("set-offering")
	b.Check("edit", "", "hepatitis B")
	b.Fill("items", "Height")
	b.do("set-offering")
	b.Check("catalogue", "", "12.50")
	if o := read[servicerequest.Offering](f.county, servicerequest.KindOffering, "c1.s1"); o.Type != "school" || len(o.Questions) != 1 {
		b.T.Errorf("the refused form lost input: %+v", o)
	}
	b.Press("[href='/order/schedule/c1/ecg']")
	b.Check("schedule", "", "Closed days")
	b.Fill("times", "14:30")
	if b.do("set-schedule"); !strings.Contains(b.Text(), "14:30") {
		b.T.Error("the schedule was not saved")
	}
}

// tap presses what a resident reads in the page's language, and counts it. It turns pages as she would.
func (b *browser) tap(taps *int, zh, en string) {
	b.T.Helper()
	label := zh
	if b.Lang == screen.English {
		label = en
	}
	find := fmt.Sprintf(`[...document.querySelectorAll("main a, main button")].find((e) =>
		e.checkVisibility() && e.innerText.trim().startsWith(%q))`, label)
	for !webtest.Eval[bool](b.T, b.Tab, "!!"+find) {
		b.Press("main [rel=next]")
		*taps++
	}
	webtest.Follow(b.T, b.Tab, find+".click()")
	*taps++
}

func TestTwoBloodTestsInNineTaps(t *testing.T) {
	if testing.Short() {
		t.Skip("needs a browser")
	}
	first := webtest.Browser(t, 800, 600)
	for name, d := range map[string]pagetest.Display{
		"phone-zh": pagetest.On(care.Phone, screen.Chinese),
		"phone-en": pagetest.On(care.Phone, screen.English),
		"kiosk-zh": pagetest.On(care.Kiosk, screen.Chinese),
		"kiosk-en": pagetest.On(care.Kiosk, screen.English),
	} {
		t.Run(name, func(t *testing.T) {
			f := setUp(t)
			f.orderTwoAndPay(f.serve(first, d, anna))
		})
	}
}

func (f *fixture) orderTwoAndPay(b *browser) {
	provider := care.Machine("payment")
	f.county.Do(provider, payment.ActOffer, payment.Offer{Methods: []billing.PayMethod{billing.PayWeChat}})
	f.Settle()
	var taps int
	b.Open("/")
	if b.Channel == care.Kiosk {
		b.Open("/order")
		taps++
	} else {
		b.tap(&taps, "自助开单", "Order a test")
	}
	b.tap(&taps, "空腹血糖", "Fasting")
	b.tap(&taps, "肝功能", "Liver")
	b.Check("ticked", "已选 2 项，共 63.00 元", "2 chosen, ¥63.00")
	b.tap(&taps, "选好了", "Continue")
	b.Check("questions", "降糖药", "insulin")
	b.tap(&taps, "都没有", "None")
	b.Check("confirm", "63.00", "63.00")
	b.tap(&taps, "提交", "Submit")
	id := webtest.Eval[care.ID](b.T, b.Tab, "location.pathname.split('/').pop()")
	f.Settle()
	b.Await(`!!document.querySelector("[href^='/payment/order/']")`)
	b.Check("unpaid", "63.00", "63.00")
	b.tap(&taps, "去缴费", "Pay")
	b.tap(&taps, "微信", "WeChat")
	p := f.invoice(id).Payments[0]
	f.county.Do(provider, payment.ActResult, payment.Result{Number: p.Number, Method: p.Method, State: billing.PaymentPaid, Fen: 6300})
	f.expectMoney(id, 0, 6300, 0)
	const slip = 1 // its button is on the payment result
	b.T.Log("taps:", taps+slip)
	if b.Channel == care.Phone && taps+slip > 9 {
		b.T.Errorf("%d taps", taps+slip)
	}

	b.Open("/order/sheet/" + string(id))
	b.tap(&taps, "取消", "Cancel")
	b.Check("cancel", "只取消一项", "only one test")
	b.tap(&taps, "肝功能", "Liver")
	second := f.get(id).Requisition[1]
	f.event(second, order.EventCancelled)
	f.event(id, order.EventAccepted)
	f.expectMoney(id, 0, 800, 5500)
	b.Open("/order/sheet/" + string(second))
	b.Check("rest", "8.00", "8.00")
}

func TestClaimingAgainInABrowser(t *testing.T) {
	if testing.Short() {
		t.Skip("needs a browser")
	}
	tab := webtest.Browser(t, 800, 600)
	for name, d := range map[string]pagetest.Display{
		"phone-en": pagetest.On(care.Phone, screen.English),
		"kiosk-zh": pagetest.On(care.Kiosk, screen.Chinese),
	} {
		t.Run(name, func(t *testing.T) {
			f, first, second := insuredPair(t, billing.PayWeChat)
			b := f.serve(tab, d, anna)
			var taps int
			b.Open("/order/sheet/" + string(first) + "?cancel=true")
			b.Check("cancel", "整笔撤销", "reverses the whole")
			b.tap(&taps, "肝功能", "Liver")
			f.Settle()
			f.event(second, order.EventCancelled)
			f.completeRefunds(first, 5040, 460)
			b.Open("/order/sheet/" + string(first))
			b.Check("rest", "重新办医保结算", "claim the rest again")
			b.Open(billing.OrderPath(bill(first)))
			b.Check("offer", "不办就全部自费", "Claim again")
			b.Press("[action='/do/payment.start'] button")
			if p := f.invoice(first).Payments[2]; p.Method != billing.PayInsurance || p.Fen != 800 || !p.Open() {
				t.Errorf("the button started %+v", p)
			}
			b.Open(billing.OrderPath(bill(first)))
			b.Check("attempt", "8.00", "8.00")
		})
	}
}

package joins

import (
	"net/http/httptest"
	"os"
	"path/filepath"
	"strconv"
	"strings"

	"xiangyi/cmd/sandbox/peer/carrier"
	"xiangyi/cmd/sandbox/peer/pay"
	"xiangyi/cmd/sandbox/scripted"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/records/consultation"
)

const (
	sms    = string(care.Messenger)
	wechat = "payment." + string(billing.PayWeChat)
)

// texts waits until the patient's phone has so many messages with these words.
func (r *run) texts(words string, want int) {
	r.Eventually(func() {
		raw := scripted.Must(os.ReadFile(filepath.Join(r.County.Dir, "sms", "messages.jsonl")))
		scripted.Expect("text messages with "+words, strings.Count(string(raw), words), want)
	})
}

func (r *run) textedOnce() { r.texts("新的检查报告", r.reports) }

func (r *run) smsSteps() []scripted.Step {
	const name = "the SMS provider"
	p := r.smsPort
	set := func(f carrier.Faults) func() { return func() { r.carrier.SetFaults(f) } }
	return []scripted.Step{
		step(name+" is down", "the console shows the backlog and why; then the message is sent once",
			p.down, r.sendReport, r.shows(sms, refusesConnections, backlog), p.up, r.textedOnce),
		step(name+" is slow", "it answers after 1.5 s; the message is sent once", p.inject(late), r.sendReport, r.textedOnce, p.struck),
		step(name+" is wrong", "a refused message is parked with the provider's code, then resent",
			set(carrier.Faults{LimitNumber: true}), r.sendReport, r.parked("BUSINESS_LIMIT_CONTROL"),
			set(carrier.Faults{}), r.retry, r.textedOnce),
		step(name+" is repetitive", "it delivers a message and asks for it again with HTTP 504; the phone gets one",
			p.inject(lost), r.sendReport, r.shows(sms, invalidResponse), r.textedOnce, p.struck),
	}
}

func (r *run) paymentSteps() []scripted.Step {
	const name = "WeChat Pay"
	p := r.payPort
	return []scripted.Step{
		step(name+" is down", "the console shows the backlog and why; then the fee is paid and refunded once",
			p.down, r.payment(r.shows(wechat, refusesConnections, backlog), p.up)),
		step(name+" is slow", "it answers after 1.5 s; one trade, one refund", p.inject(late), r.payment(func() { r.Eventually(p.struck) })),
		step(name+" is wrong", "an unsigned web page is not believed; one trade, one refund",
			p.inject(garbled), r.payment(r.shows(wechat, invalidResponse))),
		step(name+" is repetitive", "each notification comes four times, and is booked once",
			func() { r.cashier.SetFaults(pay.Faults{Repeat: 3}) }, r.payment(), r.repeatsAcknowledged, r.paidOnce,
			func() { r.cashier.SetFaults(pay.Faults{}) }),
	}
}

func (r *run) repeatsAcknowledged() {
	r.Eventually(func() {
		request, response := httptest.NewRequest("POST", "/", strings.NewReader("{}")), httptest.NewRecorder()
		request.Header.Set("Content-Type", "application/json")
		r.cashier.ServeFaults(response, request)
		scripted.Expect("repeats acknowledged", min(scripted.Must(strconv.Atoi(response.Body.String())), 6), 6)
	})
}

// payment asks a doctor online, pays with the actions in between, and cancels for a refund.
func (r *run) payment(meanwhile ...func()) func() {
	return func() {
		p := r.submit(kiosk, "/consult/ask/d01", "consult.ask", fields{"text": "小腿有点痒", "allergies": "无", "agreed": "true"})
		id := r.AtKiosk().DenyDanger(p).ID()
		order := billing.OrderPath(care.OrderID(consultation.CaseKind.Ref(care.ID(id))))
		r.pay(order, meanwhile...)
		r.sees(kiosk, order, "缴费成功")
		r.submit(kiosk, "/consult/case/"+id, "consult.cancel", nil)
		r.sees(kiosk, order, "已退款")
		r.paidOnce()
	}
}

// pay starts to pay an order at the kiosk, runs the actions, and scans the code.
func (r *run) pay(order string, meanwhile ...func()) {
	r.orders++
	r.submit(kiosk, order, "payment.start", fields{"method": string(billing.PayWeChat)})
	inOrder(meanwhile...)
	r.sees(kiosk, order, "请用手机扫这个码")
	r.ScanCode()
}

func (r *run) paidOnce() {
	count := map[string]int{}
	for _, t := range r.Transactions() {
		count[t.Kind]++
	}
	scripted.Expect("trades", count["trade"], r.orders)
	scripted.Expect("refunds", count["refund"], r.orders)
	r.texts("缴费已经收到", r.orders)
}

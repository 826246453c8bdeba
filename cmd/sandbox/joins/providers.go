package joins

import (
	"cmp"
	"context"
	"errors"
	"net/http/httptest"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"xiangyi/cmd/sandbox/peer/carrier"
	"xiangyi/cmd/sandbox/peer/pay"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/service/consult"
)

const (
	sms    = string(care.Messenger)
	wechat = "payment." + string(billing.PayWeChat)
)

// texts waits until the patient's phone has so many messages with these words.
func (r *run) texts(words string, want int) action {
	return eventually(func(context.Context) error {
		raw, err := os.ReadFile(filepath.Join(r.county.Dir, "sms", "messages.jsonl"))
		return cmp.Or(err, expect("text messages with "+words, strings.Count(string(raw), words), want))
	})
}

func (r *run) textedOnce(ctx context.Context) error {
	return r.texts("新的检查报告", r.reports)(ctx)
}

func (r *run) smsSteps() []step {
	const name = "the SMS provider"
	p := r.smsPort
	set := func(f carrier.Faults) action { return call(func() { r.carrier.SetFaults(f) }) }
	return []step{
		script(name+" is down", "the console shows the backlog and why; then the message is sent once",
			p.down, r.sendReport, r.shows(sms, refusesConnections, backlog), p.up, r.textedOnce),
		script(name+" is slow", "it answers after 1.5 s; the message is sent once", p.inject(late), r.sendReport, r.textedOnce, p.struck),
		script(name+" is wrong", "a refused message is parked with the provider's code, then resent",
			set(carrier.Faults{LimitNumber: true}), r.sendReport, r.sees(operator, "/delivery", "BUSINESS_LIMIT_CONTROL"),
			set(carrier.Faults{}), r.press(operator, "/delivery", "delivery.retry", nil), r.textedOnce),
		script(name+" is repetitive", "it delivers a message and asks for it again with HTTP 504; the phone gets one",
			p.inject(lost), r.sendReport, r.shows(sms, invalidResponse), r.textedOnce, p.struck),
	}
}

func (r *run) paymentSteps() []step {
	const name = "WeChat Pay"
	p := r.payPort
	return []step{
		script(name+" is down", "the console shows the backlog and why; then the fee is paid and refunded once",
			p.down, r.payment(r.shows(wechat, refusesConnections, backlog), p.up)),
		script(name+" is slow", "it answers after 1.5 s; one trade, one refund", p.inject(late), r.payment(eventually(p.struck))),
		script(name+" is wrong", "an unsigned web page is not believed; one trade, one refund",
			p.inject(garbled), r.payment(r.shows(wechat, invalidResponse))),
		script(name+" is repetitive", "each notification comes four times, and is booked once",
			call(func() { r.cashier.SetFaults(pay.Faults{Repeat: 3}) }), r.payment(), eventually(r.repeatsAcknowledged), r.paidOnce,
			call(func() { r.cashier.SetFaults(pay.Faults{}) })),
	}
}

func (r *run) repeatsAcknowledged(context.Context) error {
	request, response := httptest.NewRequest("POST", "/", strings.NewReader("{}")), httptest.NewRecorder()
	request.Header.Set("Content-Type", "application/json")
	r.cashier.ServeFaults(response, request)
	n, err := strconv.Atoi(response.Body.String())
	return cmp.Or(err, expect("repeats acknowledged", min(n, 6), 6))
}

// payment asks a doctor online, starts to pay, runs the actions, pays, and cancels for a refund.
func (r *run) payment(meanwhile ...action) action {
	return func(ctx context.Context) error {
		p, err := r.submit(ctx, kiosk, "/consult/ask/d01", "consult.ask", fields{"text": "小腿有点痒", "allergies": "无", "agreed": "true"})
		if err != nil {
			return err
		}
		r.orders++
		b, err := r.browser(ctx, kiosk)
		if err != nil {
			return err
		}
		if p, err = b.DenyDanger(ctx, p); err != nil {
			return err
		}
		id := path.Base(p.URL.Path)
		order := billing.OrderPath(care.OrderID(consult.Ref(care.ID(id))))
		return inOrder(ctx,
			r.press(kiosk, order, "payment.start", fields{"method": string(billing.PayWeChat)}),
			func(ctx context.Context) error { return inOrder(ctx, meanwhile...) },
			r.sees(kiosk, order, "请用手机扫这个码"), eventually(r.scanCode), r.sees(kiosk, order, "缴费成功"),
			r.press(kiosk, "/consult/case/"+id, "consult.cancel", nil), r.sees(kiosk, order, "已退款"), r.paidOnce)
	}
}

// transaction is a line of the provider's own books.
type transaction struct{ Kind, State, Page string }

func (r *run) transactions() ([]transaction, error) {
	var books struct{ Entries []transaction }
	err := readJSON(filepath.Join(r.county.Dir, "simulators", "books.json"), &books)
	return books.Entries, err
}

func (r *run) scanCode(ctx context.Context) error {
	all, err := r.transactions()
	i := slices.IndexFunc(all, func(t transaction) bool { return t.Kind == "trade" && t.State == "pending" })
	if i < 0 {
		return cmp.Or(err, errors.New("the provider has no pending trade"))
	}
	return pay.Confirm(ctx, r.payPort.origin()+"/cashier/"+all[i].Page)
}

func (r *run) paidOnce(ctx context.Context) error {
	all, err := r.transactions()
	count := map[string]int{}
	for _, t := range all {
		count[t.Kind]++
	}
	return cmp.Or(err, expect("trades", count["trade"], r.orders), expect("refunds", count["refund"], r.orders),
		r.texts("缴费已经收到", r.orders)(ctx))
}

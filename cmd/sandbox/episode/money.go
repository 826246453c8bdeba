package episode

import (
	"fmt"
	"strconv"

	"xiangyi/cmd/sandbox/formclient"
	"xiangyi/cmd/sandbox/peer/pay"
	"xiangyi/cmd/sandbox/scripted"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/records/consultation"
)

// feePath is the order page of a case.
func feePath(id string) string {
	return billing.OrderPath(care.OrderID(consultation.CaseKind.Ref(care.ID(id))))
}

// pay has the villager pay an order with WeChat Pay, and expects the providers to keep the amount. They confirm by a
// link on the phone, and by a QR code at the kiosk.
func (e *episode) pay(channel, order string) {
	u := e.As(channel)
	var f *formclient.Form
	u.Await(order, func(p scripted.Page) {
		f = scripted.Must(p.FormWith("/do/payment.start", "method", string(billing.PayWeChat)))
	})
	e.kept[order] = scripted.Must(strconv.ParseInt(f.Get("shown"), 10, 64))
	u.Send(f, nil)
	if channel == phone {
		checkout := u.Follow(order, "去支付平台确认")
		e.Eventually(func() { scripted.Check(pay.Confirm(e.Ctx, checkout)) }) // its node may not have the payment yet
	} else {
		u.Sees(order, "请用手机扫这个码")
		e.ScanCode()
	}
	e.As(channel).Sees(order, "缴费成功")
}

// balance compares the villager's cases with those requested, and the county's orders with the providers' books.
func (e *episode) balance() string {
	scripted.Expect("cases", len(e.As(kiosk).All("/consult/mine", casePath(""))), len(e.cases))
	return fmt.Sprintf("%d cases; %s", len(e.cases), e.reconcile())
}

// reconcile compares the orders paid so far, as finance staff see them, with the providers' books.
func (e *episode) reconcile() string {
	var owed care.Fen
	for order, fen := range e.kept {
		want := []string{"缴费成功", care.Fen(fen).Yuan()}
		if owed += care.Fen(fen); fen == 0 {
			want = []string{"已退款"}
		}
		e.As("finance").Sees(order, want...)
	}
	sums := map[string]care.Fen{}
	for _, t := range e.Transactions() {
		if t.State == "confirmed" {
			sums[t.Kind] += care.Fen(t.Fen)
		}
	}
	detail := fmt.Sprintf("the providers took ¥%s and refunded ¥%s; %d orders owe ¥%s",
		sums["trade"].Yuan(), sums["refund"].Yuan(), len(e.kept), owed.Yuan())
	scripted.Expect(detail, sums["trade"]-sums["refund"], owed)
	return detail
}

package e2e

import (
	"strings"
	"testing"
	"time"

	"xiangyi/cmd/sandbox/peer/line"
	"xiangyi/cmd/sandbox/peer/pay"
	"xiangyi/protocol/care"
	"xiangyi/protocol/host/web/webtest"
)

const payerPhone = "13800002301"

// payer is granny with her phone.
type payer struct {
	*world
	phone   *tab
	session string // the clinic that she books, again after each cancellation
}

func payments(t *testing.T, w *world) {
	p := payer{w, w.newPhone(t), w.sessions[0].ID}
	w.signIn(t, granny)
	w.kiosk.open(t, "/identity/me/phone")
	w.kiosk.fill(t, "phone", payerPhone)
	w.kiosk.press(t, doing("identity.contact"))
	w.confirmPhone(t, payerPhone)
	t.Run("by QR code at the kiosk", p.atTheKiosk)
	t.Run("on the phone", p.onThePhone)
	t.Run("insurance, card and credit", p.withMandates)
	t.Run("twice, with the uplink cut", p.twice)
}

// check judges the open page in Chinese and English, and has the walk through all pages return to it.
func (p payer) check(t *testing.T, b *tab, name string) {
	t.Helper()
	channel := map[*tab]care.Channel{p.kiosk: care.Kiosk, p.desk: care.Desk, p.portal: care.Portal, p.phone: care.Phone}[b]
	k, limits, path := newWalk(p.world, b, channel), officeLimits, b.path(t)
	if b == p.kiosk {
		limits = webtest.Elder
	}
	k.judge(t, path, limits)
	b.picture(t, "pay-"+string(channel)+"-"+name)
	k.opened[name] = path
	k.english(t)
	if strings.HasPrefix(path, "/payment") {
		p.landed[channel] = append(p.landed[channel], path)
	}
}

// book books a slot and opens its order.
func (p payer) book(t *testing.T, b *tab) (order string) {
	t.Helper()
	b.open(t, "/appointment/session/"+p.session)
	b.pickLocalSlot(t)
	b.says(t, "挂号费")
	b.press(t, doing("appointment.book"))
	p.check(t, b, "booked")
	b.say(t, "去缴费")
	return b.path(t)
}

func (p payer) cancel(t *testing.T, b *tab) {
	t.Helper()
	b.say(t, "查看这个预约")
	b.say(t, "取消预约")
	b.say(t, "确定取消")
	b.say(t, "看缴费记录")
}

// scanCode opens the address in the kiosk's QR code on the phone.
func (p payer) scanCode(t *testing.T, name string) {
	t.Helper()
	p.kiosk.until(t, "请用手机扫这个码")
	p.check(t, p.kiosk, name)
	webtest.Open(t, p.phone.ctx, see[string](t, p.kiosk, `document.querySelector('main img').dataset.link`))
}

func (p payer) payOnPhone(t *testing.T, method string) {
	t.Helper()
	p.phone.find(t, method)
	p.phone.until(t, "Confirm")
	p.phone.say(t, "Confirm")
	p.phone.say(t, "返回商户")
	p.phone.until(t, "缴费成功")
}

func (p payer) texted(t *testing.T, words string, times int) {
	t.Helper()
	eventually(t, "an SMS says "+words, func() bool {
		return strings.Count(strings.Join(p.sms(t, payerPhone), "\n"), words) == times
	})
}

func (p payer) atTheKiosk(t *testing.T) {
	k := p.kiosk
	p.book(t, k)
	p.check(t, k, "methods")
	k.say(t, "支付宝")
	p.scanCode(t, "qr")
	p.phone.say(t, "Confirm")
	k.until(t, "缴费成功")
	p.texted(t, "缴费已经收到", 1)
	p.cancel(t, k)
	k.until(t, "已退款")
	p.texted(t, "原路退回", 1)
	p.check(t, k, "refunded")
	k.say(t, "打印缴费凭证")
	eventually(t, "the receipt is printed", func() bool {
		all := p.slips(t)
		return len(all) > 0 && strings.Contains(all[len(all)-1].Text, "支付宝")
	})
}

func (p payer) onThePhone(t *testing.T) {
	b := p.phone
	b.open(t, "/identity/signin")
	p.phoneIn(t, b, payerPhone, p.cards[granny].Number)
	p.book(t, b)
	p.check(t, b, "methods")
	p.payOnPhone(t, "微信支付")
	p.texted(t, "缴费已经收到", 2)
	p.cancel(t, b)
	b.until(t, "已退款")
	p.texted(t, "原路退回", 2)
	p.check(t, b, "refunded")
	b.open(t, "/appointment/notices")
	b.says(t, "原路退回")
	b.open(t, "/payment")
	p.check(t, b, "history")
}

func (p payer) withMandates(t *testing.T) {
	k := p.kiosk
	p.signIn(t, granny)
	k.open(t, "/payment/cards")
	k.say(t, "绑定银行卡")
	p.scanCode(t, "bind")
	fitsPhone(t, p.phone, "bind")
	p.phone.say(t, "去银联绑卡")
	p.phone.say(t, "Confirm")
	k.until(t, "尾号")

	p.book(t, k)
	k.say(t, "医保结算")
	p.scanCode(t, "insurance")
	p.phone.say(t, "Confirm")
	k.until(t, "还没缴清")
	k.say(t, "已绑定的银行卡")
	k.until(t, "输入银行验证码")
	k.say(t, "输入银行验证码")
	p.check(t, k, "code")
	k.fill(t, "code", pay.SMSCode)
	k.say(t, "确认付款")
	k.until(t, "缴费成功")
	p.check(t, k, "split")
	p.cancel(t, k)
	k.until(t, "已退款")

	k.open(t, "/payment")
	p.check(t, k, "history")
	k.say(t, "信用就医")
	k.say(t, "同意并申请 500")
	p.scanCode(t, "credit")
	p.phone.say(t, "Confirm")
	k.until(t, "可以用来缴费")
}

func (p payer) twice(t *testing.T) {
	order := p.book(t, p.phone)
	p.staffIn(t, p.desk, "doctor1")
	eventually(t, "the station has the booking", func() bool {
		p.desk.open(t, "/payment/person/"+p.people[granny])
		return see[bool](t, p.desk, `!!document.querySelector('[href="`+order+`"]')`)
	})
	p.check(t, p.desk, "person")
	p.tell(t, p.a.Line.Admin, "/line", line.Settings{Down: true})
	defer p.tell(t, p.a.Line.Admin, "/line", line.Settings{})
	p.payOnPhone(t, "数字人民币")
	p.desk.press(t, leading(order))
	p.check(t, p.desk, "order")
	p.desk.press(t, doing("payment.tender"))
	p.desk.says(t, "缴费成功")
	p.desk.say(t, "现金日结")
	p.check(t, p.desk, "till")
	p.desk.fill(t, "counted", "1")
	p.desk.fill(t, "note", "找错零钱")
	p.desk.say(t, "确认日结")
	p.desk.says(t, "有差异")
	p.check(t, p.desk, "till-history")
	p.tell(t, p.a.Line.Admin, "/line", line.Settings{})
	p.phone.until(t, "部分已退回")
	p.finance(t, order)
}

func (p payer) finance(t *testing.T, order string) {
	b := p.portal
	p.staffIn(t, b, "finance")
	b.say(t, "缴费订单")
	p.check(t, b, "orders")
	b.press(t, leading(order))
	b.fill(t, "reason", "减免")
	b.fill(t, "amount", "999")
	b.say(t, "确认退款")
	b.says(t, "请更正")
	b.fill(t, "amount", "1.50")
	b.say(t, "确认退款")
	p.check(t, b, "order")
	p.desk.open(t, order)
	p.desk.until(t, "请退 1.50")
	p.desk.press(t, doing("payment.tender"))

	b.say(t, "每日对账")
	b.fill(t, "day", time.Now().In(care.Zone).Format(time.DateOnly))
	b.say(t, "现在对账")
	eventually(t, "all six bills match", func() bool { return strings.Count(b.text(t), "账实相符") >= 6 })
	p.check(t, b, "statements")
	b.say(t, "医保月度应收")
	p.check(t, b, "claims")
	b.say(t, "现金日结")
	p.check(t, b, "closes")
	b.say(t, "每日对账")
	p.check(t, b, "differences")
	b.say(t, "现金长短款")
	p.check(t, b, "difference")
	b.fill(t, "note", "已补足")
	b.say(t, "核销这条差异")
	b.says(t, "没有待处理的差异")
}

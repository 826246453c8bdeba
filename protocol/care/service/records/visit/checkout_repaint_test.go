package visit_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/host/web/webtest"
)

// repaint makes a change that the open page shows, and waits until its live region has been painted again.
func (d *desk) repaint(change func()) {
	d.Helper()
	d.until(`document.querySelector('#live').append(Object.assign(document.createElement('hr'), {id: 'stale'})), true`)
	change()
	d.until(`!document.querySelector('#stale')`)
}

func (d *desk) visible(selector string) bool {
	return webtest.Eval[bool](d, d.tab, fmt.Sprintf(`!!document.querySelector(%q)?.checkVisibility()`, selector))
}

// typeIn replaces a field's text as a user would.
func (d *desk) typeIn(selector, text string) {
	d.Helper()
	d.until(fmt.Sprintf(`((e) => (e.focus(), e.select(), true))(document.querySelector(%q))`, selector))
	d.keys(text)
}

func TestMoneyFormsKeepTheirEntriesInBrowser(t *testing.T) {
	d := openDesk(t, webtest.Browser(t, 1366, 768), false, false)
	d.insure()
	d.open("/")
	d.newAdult("陈测一", sampleNumber)
	d.keys(password)
	d.follow(signButton)
	note := care.ID(d.text(`[name=note]`))
	d.pharmacistApproves(note)
	d.untilText("main", "已审核")
	d.follow(`[name=insure][value=ask]`)
	d.insurerEstimates(note)
	d.untilText(".checkout-pay", "待收自付 13.60 元")

	d.click(".checkout-more summary")
	d.typeIn("[name=packs]", "0")
	shows(t, d.text(".checkout-pay"), "!13.60")
	d.untilText(".checkout-pay", "请重新试算")

	d.click("[name=selfPay]")
	d.typeIn("[name=amount]", "5")
	d.follow(payButton)
	shows(t, d.text(".errors"), "请写明原因")
	d.repaint(func() {
		d.station.Do(doctor, "prescription.checkout", map[string]any{"note": note, "insure": "ask"})
	})
	if got := d.text("[name=packs]") + " " + d.text("[name=amount]"); got != "0 5" || !d.visible("[name=why]") {
		t.Fatalf("after a repaint, packs and amount are %q, and the reason is visible: %t", got, d.visible("[name=why]"))
	}
	d.typeIn("[name=why]", "has some")
	d.follow(payButton)
	shows(t, d.text("main"), "已记账 20.40", "现金（元） 5.00", "欠 15.40 元")
	d.open("/")
	shows(t, strings.Join(strings.Fields(d.text("#patients")), " "), "欠 15.40")
	shows(t, d.text("main"), "!草稿")
}

func TestRefusedWriteOffKeepsItsAmountInBrowser(t *testing.T) {
	d := openDesk(t, webtest.Browser(t, 1366, 768), false, false)
	visitOnAccount := func(extra ...string) care.ID {
		note, err := d.write("")
		d.must(err)
		d.station.Do(doctor, "prescription.checkout", map[string]any{"note": note, "paid": "account", "extra": extra})
		return note
	}
	d.open("/visit/note/" + string(visitOnAccount()))
	d.click(".tender-more summary")
	d.typeIn("[name=amount]", "2.4")
	d.typeIn("[name=reason]", "hardship")
	d.follow(`[action="/do/payment.tender"] .primary`)
	shows(t, d.text(".errors"), "请先清空核销原因")
	d.repaint(func() { // the visit fee is charged once a day
		d.County().Seed(billing.PriceRef("v01", "hy"), "", &billing.Price{Organisation: "v01", Code: "hy", Name: "换药", Fen: 800})
		d.Settle()
		visitOnAccount("hy")
	})
	d.follow(`[name=paid][value=write-off]`)
	shows(t, d.text("main"), "已核销（元） 2.40", "欠 7.60 元")
}

func TestAReviewAfterTheEstimateBringsTheWholeBillInBrowser(t *testing.T) {
	d := openDesk(t, webtest.Browser(t, 1366, 768), true, false)
	d.insure()
	d.County().Do(supervisor, "prescription.offline-policy", prescription.LaterReview{
		OfflineRules: prescription.OfflineRules{Enabled: true, Days: 2, Medicines: []care.ID{"amlodipine", "paracetamol", "ambroxol"}},
		Wait:         1,
	})
	d.open("/")
	d.newAdult("陈测一", sampleNumber)
	d.keys(password)
	d.follow(signButton)
	note := care.ID(d.text(`[name=note]`))
	d.Settle()
	d.Advance(2 * time.Minute)
	d.open("/visit/note/" + string(note))
	shows(t, d.text(".checkout"), "审核前先发 2 天")
	d.follow(`[name=insure][value=ask]`)
	d.insurerEstimates(note)
	d.untilText(".checkout-pay", "待收自付")

	d.pharmacistApproves(note)
	d.untilText(".checkout-total", "25.60")
	shows(t, d.text(".checkout-pay"), "请重新试算", "!待收自付")
	d.follow(`.checkout-pay .primary`)
	d.insurerEstimates(note)
	d.untilText(".checkout-pay", "待收自付 13.60 元")
	d.follow(payButton)
	shows(t, d.text("main"), "25.60", "已发药")
}

func TestTheTotalReturnsAfterAFailedQuoteInBrowser(t *testing.T) {
	d := openDesk(t, webtest.Browser(t, 1366, 768), true, false)
	d.open("/")
	d.adultWithCold()
	d.keys(password)
	d.follow(signButton)
	const total = `document.querySelector('.checkout [data-total]').textContent`
	d.until(`document.querySelector('[name=quote]').value`)
	want := webtest.Eval[string](t, d.tab, total)
	webtest.Eval[bool](t, d.tab, `window.online = fetch, window.fetch = () => Promise.reject(new Error('offline')), true`)
	d.pharmacistApproves(care.ID(d.text(`[name=note]`)))
	d.untilText("main", "已审核")
	webtest.Eval[bool](t, d.tab, `document.querySelector('form[data-checkout]').dataset.sale += ' ',
		document.querySelector('[name=amount]').dispatchEvent(new Event('input', {bubbles: true}))`)
	d.until(total + ` === '—'`)
	d.untilText(".checkout", "暂时取不到合计")
	const pressCash = `(() => {
		let sent = false;
		document.addEventListener('submit', (event) => { sent = true; event.preventDefault(); }, {capture: true, once: true});
		document.querySelector('.checkout [name=paid][value=cash]').click();
		return sent;
	})()`
	if webtest.Eval[bool](t, d.tab, pressCash) {
		t.Error("a payment was sent without a total")
	}

	webtest.Eval[bool](t, d.tab, `window.fetch = window.online, true`)

	d.until(total + ` === '` + want + `' && document.querySelector('[name=quote]').value`)
	shows(t, d.text(".checkout"), "!暂时取不到合计")
}

func TestChangeFollowsWhatIsDueInBrowser(t *testing.T) {
	d := openDesk(t, webtest.Browser(t, 1366, 768), false, false)
	d.insure()
	d.open("/")
	d.newAdult("陈测一", sampleNumber)
	d.keys(password)
	d.follow(signButton)
	note := care.ID(d.text(`[name=note]`))
	d.pharmacistApproves(note)
	d.untilText("main", "已审核")
	d.typeIn(".tendered", "50")
	d.untilText("[data-change]", "24.40")

	d.follow(`[name=insure][value=ask]`)
	d.insurerEstimates(note)
	d.untilText(".checkout-pay", "待收自付 13.60 元")
	d.typeIn(".tendered", "10")
	d.untilText("[data-change]", "—")
	d.typeIn(".tendered", "５０")
	d.untilText("[data-change]", "36.40")
	d.inspectBoth("checkout-change")
	d.typeIn(".tendered", "50")
	d.click("[name=selfPay]")
	d.untilText("[data-change]", "24.40")
	d.typeIn("[name=amount]", "20")
	d.untilText("[data-change]", "30.00")
}

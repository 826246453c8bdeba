package visit_test

import (
	"fmt"
	"testing"

	"github.com/chromedp/chromedp"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/codec/pinyin"
	"xiangyi/protocol/host/web/webtest"
)

// labelled marks the visible control that has a text, and gives its selector.
func (u *user) labelled(text string) string {
	u.Helper()
	u.until(fmt.Sprintf(`(document.querySelector('[data-chosen]')?.removeAttribute('data-chosen'),
		[...document.querySelectorAll('main :is(a, button, label, [role=option])')]
			.find((e) => e.checkVisibility() && e.innerText.includes(%q))?.toggleAttribute('data-chosen'))`, text))
	return "[data-chosen]"
}

func TestInsuredRefillTakesSixClicksInBrowser(t *testing.T) {
	d := openDesk(t, webtest.Browser(t, 1366, 768), false, false)
	d.insure()
	d.station.Register("p2", care.Person{
		Name:     "陈测一",
		Sex:      "1",
		Birth:    "1980-03-07",
		Document: care.Document{Number: sampleNumber},
		Keys:     pinyin.Index("陈测一"),
	}, care.ConsentBasic, care.ConsentHealth)
	d.approved("person=p2&code=I10&past=无&rx.why=病情稳定&" + noAllergy + line(1, "苯磺酸氨氯地平片", 5, 30))
	d.sitAt(d.clinic, care.Desk, doctor) // ten days later
	d.budget("insured refill", 6, func() {
		d.search("ccy")
		d.follow(d.labelled("陈测一"))
		d.keys("\t138/84")
		d.click(d.labelled("苯磺酸氨氯地平片"))
		d.inspect("refill-form")
		d.follow(d.labelled("保存并核对"))
		d.inspect("refill-sign")
		d.keys(password)
		d.follow(d.labelled("开方签名"))
		shows(t, d.text("main"), "本次接诊已签名", "!签名密码")
		note := care.ID(d.text(`[name=note]`))
		d.pharmacistApproves(note)
		d.untilText(".checkout-pay", "患者选择本站取药，收费发药")
		d.follow(d.labelled("医保"))
		d.insurerEstimates(note)
		d.untilText(".checkout-pay", "待收自付")
		d.inspectBoth("refill-checkout")
		d.follow("[name=paid][value=cash]")
		shows(t, d.text("main"), "已发药")
	})
}

func TestAlertsAppearWhileTypingInBrowser(t *testing.T) {
	d := openDesk(t, webtest.Browser(t, 1366, 768), false, false)
	const reason = `[name="rx.why"]`
	d.open("/visit/new/p1")
	d.click(d.labelled("复诊配药"))
	d.set("#f-findings", "神清")
	d.set("#f-diagnosis", "急性支气管炎")
	d.pick("rx.1.medicine", "axs")
	d.until(`document.querySelector('[data-alerts]').ariaBusy === 'false'`)
	if d.visible(reason) {
		t.Error("three days of ambroxol ask for a reason")
	}
	d.tabTo(`[name="rx.1.days"]`, "14")
	d.untilText("[data-alerts]", "用药 14 天，超过 7 天")
	d.pick("rx.2.medicine", "乙酰")
	d.set(`[name="rx.2.days"]`, "3")
	d.set("#f-illness", "扑热息痛一吃身上就痒")
	d.untilText("[data-alerts]", "病历里写着“扑热息痛一吃身上就痒”")
	d.set("#f-allergies", "对乙酰氨基酚") // not saved yet
	d.untilText("[data-alerts]", "严重 · 病历上写着对这种药或同类药过敏")
	d.pick("rx.3.medicine", "aldp")
	d.untilText("[data-alerts]", "上次的药还够 3 天")
	d.tabTo(reason, "已核实，曾用过无反应")
	d.inView("[data-alerts] p", reason)
	d.inspect("order-alerts")
	d.follow(`[name=lang]`)
	d.untilText("[data-alerts]", "14 days of treatment")
	d.inspect("order-alerts-en")
	d.follow(`[name=lang]`)
	d.follow(saveButton)
	shows(t, d.text("[data-further]"), "用药 14 天，超过 7 天", "同类药过敏")
	d.inspectBoth("excess")
	d.keys(password)
	d.follow(d.labelled("开方签名 + 病历签名 + 再次签名"))
	shows(t, d.text("main"), "本次接诊已签名", "待药师审核")

	d.open("/visit/note/" + string(d.review(line(1, "布洛芬混悬液", 400, 10)).Note))
	d.inspectBoth("reason-missing")
	d.keys("行动不便")
	d.follow(d.labelled("保存，去签名"))
	d.untilText(signButton, "再次签名")
}

func TestANoteIsOneFoldedLineInBrowser(t *testing.T) {
	d := openDesk(t, webtest.Browser(t, 1366, 768), false, false)
	d.open("/visit/new/p1")
	d.click(d.labelled("复诊配药"))
	d.set("#f-findings", "神清")
	d.set("#f-diagnosis", "牙痛")
	d.pick("rx.1.medicine", "布洛芬")
	d.untilText("[data-notes] summary", "老人用止痛消炎药")
	if d.visible(`[name="rx.why"]`) {
		t.Error("a note asks for a reason")
	}
	d.inspect("order-note")
	d.click("[data-notes] summary")
	shows(t, d.text("[data-notes]"), "布洛芬", "规则 age-high.nsaid")
	d.inspect("order-note-open")
	d.follow(saveButton)
	shows(t, d.text("main"), "条 · ", "!+ 再次签名")
	d.inspectBoth("saved-note")
}

func TestAStoredDraftWithoutLinesIsFilledInBrowser(t *testing.T) {
	d := openOrderDesk(t)
	note, err := d.write("")
	d.must(err)
	id := string(d.storeDraft(note))
	d.open("/prescription/sheet/" + id)
	d.follow(d.labelled("修改处方"))
	d.pick("rx.1.medicine", "axs")
	d.inspectBoth("order-edit")
	d.follow(d.labelled("保存并核对"))
	if saved := orderForm(d.visitPage(note)).Saved; len(saved) != 1 || len(saved[0].Rows) != 1 {
		t.Errorf("the form did not fill the empty draft: %+v", saved)
	}
}

// hiddenDigits names each visible number's box that cannot show five characters beside its unit, and each amount that
// is cut off. Days have at most two digits.
const hiddenDigits = `{
	const visible = (selector) => [...document.querySelectorAll(selector)].filter((e) => e.checkVisibility());
	const outside = (e, of) => e.getBoundingClientRect().right > Math.min(innerWidth, of.getBoundingClientRect().right) + 1;
	const boxes = visible(':is(.visit-order, .checkout) input[inputmode]').filter((e) => {
		const typed = e.value, unit = e.parentElement.querySelector('.unit') ?? e;
		e.value = e.name.endsWith('days') ? '84' : '88888';
		const cut = e.scrollWidth > e.clientWidth || outside(unit, e.closest('.field, li, td, .card'));
		e.value = typed;
		return cut;
	});
	const amounts = visible('.visit-price > *, .visit-bar p > *, .visit-orders td.number, .checkout :is(output, b)')
		.filter((e) => e.scrollWidth > e.clientWidth + 1 || outside(e, e.closest('.card, .visit-bar')));
	[...boxes, ...amounts].map((e) => e.name || e.ariaLabel || e.innerText)
}`

// checkDigits looks at the open page at each width, after running each of the scripts.
func (d *desk) checkDigits(name string, scripts ...string) {
	d.Helper()
	for _, width := range []int64{911, 1093, 1920, 1366} {
		d.must(chromedp.Do(d.tab, chromedp.EmulateViewport(width, 768)))
		for _, script := range scripts {
			d.until(script + ", true")
			if cut := webtest.Eval[[]string](d, d.tab, hiddenDigits); len(cut) > 0 {
				d.Errorf("%s at %d px hides digits of %q", name, width, cut)
			}
		}
	}
}

func TestNoDigitIsHiddenInBrowser(t *testing.T) {
	d := openOrderDesk(t)
	d.station.Register("p2", care.Person{Name: "陈测一", Sex: "1", Birth: "1980-03-07"}, care.ConsentBasic, care.ConsentHealth)
	tablets := line(1, "盐酸氨溴索片", 30, 3)
	draft := d.review(noAllergy + tablets + penicillinBag + formula + dressings).Note
	approved, _ := d.approvedBag("&person=p2"+tablets, chart.SkinNegative)
	var tabs []string
	for _, tab := range []string{"medicines", "bags", "herbs", "treatments"} {
		tabs = append(tabs, fmt.Sprintf(`document.getElementById('order-%s-tab').click()`, tab))
	}
	for _, look := range []string{"zh-CN&elder=off", "zh-CN&elder=on", "en&elder=off", "en&elder=on"} {
		d.open("/")
		webtest.Eval[bool](t, d.tab,
			"fetch('/look', {method: 'POST', redirect: 'manual', body: new URLSearchParams('lang="+look+"')}).then(() => true)")
		d.open("/visit/note/" + string(draft) + "?open=true")
		d.until(`document.querySelector('.visit-herbs input') && document.querySelector('.visit-line .unit').textContent`)
		d.checkDigits("the order form in "+look, tabs...)
		d.open("/visit/new/p1") // narrower, beside the earlier visits
		d.set(`[name="rx.1.medicine"]`, "盐酸氨溴索片")
		d.until(`document.querySelector('.visit-line .unit').textContent`)
		d.checkDigits("a new visit in "+look, tabs[0])
		d.open("/visit/note/" + string(approved))
		d.checkDigits("the checkout in "+look, `document.querySelector('.checkout-more').open = true`)
	}
}

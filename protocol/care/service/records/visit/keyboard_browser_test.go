package visit_test

import (
	"fmt"
	"testing"
	"unicode/utf8"

	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"xiangyi/protocol/care"
	"xiangyi/protocol/codec/pinyin"
	"xiangyi/protocol/host/web/webtest"
)

// typist has no mouse. It counts the characters of text apart from the keys that only move or confirm.
type typist struct {
	*desk
	characters, controls int
}

func (k *typist) write(text string) {
	k.characters += utf8.RuneCountInString(text)
	k.keys(text)
}

// asTyped makes Enter's character depend on its keydown, as a keyboard's does. chromedp sends it apart, even after a
// script has taken the key, unless it has a modifier.
func asTyped(e *input.DispatchKeyEventParams) {
	if e.Type == kb.KeyChar {
		e.Modifiers |= int64(chromedp.ModifierCtrl)
	} else if e.Type == kb.KeyDown && e.Key == "Enter" {
		e.Text = kb.Enter
	}
}

func (k *typist) press(key string, modifiers ...chromedp.Modifier) {
	k.controls++
	k.must(chromedp.Do(k.tab, chromedp.KeyEvent(key, chromedp.KeyModifiers(modifiers...), asTyped)))
}

func (k *typist) focused(condition string) bool {
	return webtest.Eval[bool](k.T, k.tab, "document.activeElement."+condition)
}

// pressUntil repeats a key until the focused element meets the condition.
func (k *typist) pressUntil(condition, key string, modifiers ...chromedp.Modifier) {
	k.Helper()
	for n := 0; !k.focused(condition); n++ {
		if n == 20 {
			k.Fatalf("%q does not lead to %s, but to %s", key, condition, k.text(":focus"))
		}
		k.press(key, modifiers...)
	}
}

// fill presses Enter up to a field, and writes the parts of its text with Enter between them.
func (k *typist) fill(field string, parts ...string) {
	k.Helper()
	k.pressUntil(fmt.Sprintf("name === %q", field), kb.Enter)
	for i, part := range parts {
		if i > 0 {
			k.press(kb.Enter)
		}
		k.write(part)
	}
}

func (k *typist) choose(field, text string) {
	k.Helper()
	k.fill(field, text)
	k.until(`document.querySelector('[role=option]')`)
	k.press(kb.Enter)
}

// leave presses a key that loads another page, which must not be a refusal.
func (k *typist) leave(key string) {
	k.Helper()
	k.until("window.old = true")
	k.press(key)
	webtest.Await(k.T, k.tab, `!window.old`)
	if refusal := k.text(".errors"); refusal != "" {
		k.Fatalf("refused: %s", refusal)
	}
}

// look inspects the page on a laptop, also at 125 % zoom.
func (k *typist) look(name string) {
	k.Helper()
	for _, width := range []int64{1093, 1366} {
		k.must(chromedp.Do(k.tab, chromedp.EmulateViewport(width, width*768/1366)))
		k.inspect(fmt.Sprintf("%s-%d", name, width))
	}
}

func TestColdGoesFromSearchToCashByKeyboardInBrowser(t *testing.T) {
	const maxControls = 30
	k := &typist{desk: openDesk(t, webtest.Browser(t, 1366, 768), false, false)}
	patient := care.Person{Name: "陈测一", Sex: "1", Birth: k.born(41), Keys: pinyin.Index("陈测一")}
	k.station.Register("p2", patient, care.ConsentBasic, care.ConsentHealth)
	k.open("/")
	k.write("ccy")
	k.until(`document.querySelector('[role=option]')`)
	k.leave(kb.Enter)

	k.write("37.6")
	k.pressUntil(`innerText === "感冒"`, kb.Tab, chromedp.ModifierShift)
	k.press(kb.Enter)
	k.fill("complaint", "2")
	k.fill("illness", "轻微咽痛", "无")
	k.fill("past", "无")
	k.fill("allergies", "无")
	k.fill("findings", "充血", "呼吸音清")
	k.choose("diagnosis", "jxshxdgr")
	k.choose("rx.1.medicine", "dyxajf")
	k.choose("rx.2.medicine", "axs")
	k.untilText(".visit-bar", "20.40")
	k.look("cold-form")
	k.leave(kb.F2)

	k.write(password)
	k.leave(kb.Enter)
	shows(t, k.text("main"), "待药师审核", "!签名密码", "对乙酰氨基酚片", "盐酸氨溴索片", "J06.9")
	k.pharmacistApproves(care.ID(k.text(`[name=note]`)))
	k.untilText(".checkout-pay", "患者选择本站取药，收费发药")
	k.look("cold-checkout")
	k.leave(kb.F8)
	shows(t, k.text("main"), "已收费 20.40", "已发药")

	t.Logf("%d control keys, and %d characters with the password", k.controls, k.characters)
	if k.controls > maxControls {
		t.Errorf("want at most %d control keys", maxControls)
	}
	k.leave(kb.F4)
	if !k.focused(`name === "patient"`) {
		t.Error("the next patient's search has no focus")
	}
	k.inspect("cold-home")
}

func TestEnterKeepsAnUnfinishedSearchAndShiftEnterBreaksALineInBrowser(t *testing.T) {
	k := &typist{desk: openDesk(t, webtest.Browser(t, 1366, 768), false, false)}
	k.open("/visit/new/p1")
	k.fill("illness", "一")
	k.press(kb.Enter, chromedp.ModifierShift)
	k.write("二")
	shows(t, k.text("#f-illness"), "一\n二")
	k.fill("rx.1.medicine", "zzzz")
	k.press(kb.Enter)
	if !k.focused(`name === "rx.1.medicine"`) {
		t.Error("Enter left a medicine that was not chosen")
	}
}

func TestAnErrorNamesItsRowInBrowser(t *testing.T) {
	d := openOrderDesk(t)
	d.open("/visit/new/p1")
	d.pick("rx.1.medicine", "axs")
	d.pick("rx.2.medicine", "aldp")
	d.set(`[name="rx.2.dose"]`, "x")
	d.pick("rx.3.medicine", "氯化钠") // it moves to a bag, which has no rate yet
	d.set(`[name="rx.bag1.1.dose"]`, "x")
	d.follow(saveButton)
	shows(t, d.text(".errors"), "药品 2 苯磺酸氨氯地平片 · 单次剂量", "第 1 组 药品 1 氯化钠注射液 · 单次剂量", "!氨溴索", "!· 主诉")
	d.inspect("row-errors")
}

func TestTypingAfterEnterReplacesDefaultsInBrowser(t *testing.T) {
	k := &typist{desk: openDesk(t, webtest.Browser(t, 1366, 768), false, false)}
	k.open("/visit/new/p1")
	k.fill("illness", "咳嗽", "无")
	if k.text("#f-onset") != "" {
		t.Error("Enter stops at the day of onset")
	}
	k.choose("diagnosis", "jxshxdgr")
	k.press(kb.Enter)
	if !k.focused(`name === "plan"`) {
		t.Error("Enter stops at a code that is filled in")
	}
	if k.visible(`[name="rx.days"]`) {
		t.Error("a renewal's days are asked for with nothing ticked")
	}
	k.choose("rx.1.medicine", "axs")
	k.fill("rx.1.dose", "2片", "bid")
	k.fill("rx.1.days", "5")
	k.until(`document.getElementById('f-rx.1.often').value === 'bid'`)
	if dose, days := k.text(`[name="rx.1.dose"]`), k.text(`[name="rx.1.days"]`); dose != "2片" || days != "5" {
		t.Errorf("2片 for 5 days became %s for %s", dose, days)
	}

	k.choose("rx.2.medicine", "dyxajf")
	k.pressUntil(`name === "rx.2.days"`, kb.Enter)
	k.until(`Visit.set(document.activeElement, '7') ?? true`) // a default that arrives late
	k.write("2")
	if days := k.text(`[name="rx.2.days"]`); days != "2" {
		t.Errorf("2 days became %s", days)
	}
}

func TestNewPatientKeepsTheSearchedNameAndConsentReturnsToTheVisitInBrowser(t *testing.T) {
	k := &typist{desk: openDesk(t, webtest.Browser(t, 1366, 768), false, false)}
	k.open("/")
	k.write("欧测新")
	k.leave(kb.F4)
	k.until(`document.getElementById('f-name').value === '欧测新'`)
	if webtest.Eval[bool](t, k.tab, `location.search !== '?visit=1' || sessionStorage.getItem('xiangyi-new-patient') !== null`) {
		t.Error("the name is in the address or stays in the browser")
	}

	k.station.Register("p2", care.Person{Name: "陈测一", Sex: "1", Birth: k.born(41)}, care.ConsentBasic)
	k.open("/visit/new/p2")
	k.follow(k.labelled("登记同意"))
	k.follow(k.labelled("暂不同意"))
	k.click(k.labelled("复诊配药"))
	k.set("#f-findings", "神清")
	k.set("#f-allergies", "无")
	k.set("#f-diagnosis", "嗓子发炎")
	k.pick("rx.1.medicine", "axs")
	k.follow(saveButton)
	k.follow(k.labelled("去处理"))
	k.follow(k.labelled("本人当面同意，我来登记"))
	k.until(`location.pathname.startsWith('/visit/note/')`)
	shows(t, k.text("main"), "急性咽炎", "!嗓子发炎", "!还不能签名")
}

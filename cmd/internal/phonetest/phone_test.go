package phonetest

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"time"

	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/host/web/webtest"
)

const width, height = 360, 740

// phone is a browser on the county's phone channel.
type phone struct {
	*county
	webtest.Engine
	taps int
}

// until waits for an expression to be true. It fails while a page is being replaced, and is then tried again.
func (p *phone) until(condition string) {
	p.t.Helper()
	for deadline := time.Now().Add(time.Minute); ; time.Sleep(50 * time.Millisecond) {
		got, err := p.Evaluate(`String(!!(document.readyState === 'complete' && (` + condition + `)))`)
		if got == "true" {
			return
		}
		if time.Now().After(deadline) {
			p.t.Fatalf("never %s (%v) at %s", condition, err, p.value(`location.href + ': ' + document.body.innerText`))
		}
	}
}

func (p *phone) value(expression string) string {
	p.t.Helper()
	got, err := p.Evaluate("String(" + expression + ")")
	if err != nil {
		p.t.Fatalf("%s: %v", expression, err)
	}
	return got
}

func (p *phone) open(path string) {
	p.t.Helper()
	if err := p.Navigate(p.origin + path); err != nil {
		p.t.Fatal(err)
	}
}

func (p *phone) says(text string) {
	p.t.Helper()
	p.until(fmt.Sprintf(`document.body.innerText.includes(%q)`, text))
}

func (p *phone) lacks(texts ...string) {
	p.t.Helper()
	page := p.value(`document.documentElement.outerHTML`)
	for _, text := range texts {
		if strings.Contains(page, text) {
			p.t.Errorf("%s has %q", p.value("location.pathname"), text)
		}
	}
}

// tap presses the visible control that has a text. If that leaves the page, the next tap waits for the new one.
func (p *phone) tap(text string) {
	p.t.Helper()
	p.press(fmt.Sprintf(`[...document.querySelectorAll('a, button, label, summary')]
		.find((e) => e.getClientRects().length && e.innerText.includes(%q))`, text))
}

// submit presses the button of the form that posts to a path.
func (p *phone) submit(path string) {
	p.t.Helper()
	p.press(fmt.Sprintf(`document.querySelector('form[action=%q] button:not([type=button])')`, path))
}

func (p *phone) press(control string) {
	p.t.Helper()
	p.until(`!document.body.dataset.left && ` + control)
	if wide := p.value(`document.documentElement.scrollWidth > innerWidth`); wide == "true" {
		p.t.Errorf("%s scrolls sideways", p.value("location.pathname"))
	}
	p.taps++
	p.value(`((e) => { if (e.href || e.type === 'submit') document.body.dataset.left = 1; setTimeout(() => e.click()); })(` + control + `)`)
	p.until(`!document.body.dataset.left`)
}

func (p *phone) write(name, text string) {
	p.t.Helper()
	field := fmt.Sprintf(`document.querySelector('main [name=%s]')`, name)
	p.until(field)
	p.value(fmt.Sprintf(`((e) => { e.value = %q; e.dispatchEvent(new Event('input', {bubbles: true})); })(%s)`, text, field))
}

// signIn starts at the sign-in page.
func (p *phone) signIn(who resident) {
	p.t.Helper()
	p.write("phone", who.phone)
	p.tap("发送验证码")
	p.write("secret", p.code(who))
	p.write("proof", who.card.Number[14:])
	p.submit(identity.EnterPath)
}

// judge runs axe where the engine is Chromium, and saves a screenshot if PICTURES names a folder.
func (p *phone) judge(name string) {
	p.t.Helper()
	if c, ok := p.Engine.(webtest.Chromium); ok {
		webtest.Clean(p.t, c.Tab)
		if dir := os.Getenv("PICTURES"); dir != "" {
			webtest.Shot(p.t, c.Tab, filepath.Join(dir, name+".png"))
		}
	}
}

// renew goes from the son's home page to the payment page.
func (p *phone) renew() {
	p.t.Helper()
	p.taps = 0
	for _, step := range []string{"替家人续药", "同意须知"} {
		p.tap(step)
		p.lacks(secretMedicine, secretDisease)
	}
	p.says("请选择支付方式")
}

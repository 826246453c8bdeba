package phonetest

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/host/web/webtest"
	"xiangyi/protocol/host/web/webtest/pagetest"
)

const askPath = "/consult/ask/d1"

func (p *phone) holdsText(want string) {
	p.t.Helper()
	p.until(fmt.Sprintf(`document.querySelector('main textarea[name=text]').value === %q`, want))
}

func (p *phone) endSession() { p.Advance(identity.PhonePolicy.Warn + time.Hour) }

// agree goes to the last step of a question, and sends it.
func (p *phone) agree() {
	p.t.Helper()
	for p.value(`document.querySelector('[name=agreed]').getClientRects().length`) == "0" {
		p.tap("下一步")
	}
	p.value(`setTimeout(() => document.querySelector('[name=agreed]').click())`)
}

func (p *phone) actForMother() {
	p.t.Helper()
	p.open("/identity/wards")
	p.press(`document.querySelector('main [name=ward]').form.querySelector('button')`)
}

func TestDraftOutlivesTheSessionForItsWriterOnly(t *testing.T) {
	const own, mothers = "我自己最近睡不好", "妈妈最近胃口不好"
	tab := webtest.Browser(t, width, height)
	p := &phone{county: newCounty(t), Engine: webtest.Chromium{Tab: tab}}
	p.entrust()
	p.open(askPath)
	p.signIn(p.son)
	p.write("text", own)
	p.actForMother()
	p.open(askPath)
	p.holdsText("")
	p.write("text", mothers)

	p.endSession()
	p.agree()
	p.signIn(p.son)
	p.holdsText(own)
	p.agree()
	p.says("有没有下面的情况")
	p.actForMother()
	p.open(askPath)
	p.holdsText(mothers) // sending his own question has not dropped hers

	p.endSession()
	p.open(askPath)
	p.signIn(p.mother)
	p.holdsText("")
	if kept := p.value(`JSON.stringify(localStorage)`); strings.Contains(kept, mothers) {
		t.Errorf("after another resident signed in, the phone keeps %s", kept)
	}

	kiosk := p.pages().Serve(t, tab, pagetest.ElderKiosk(), p.mother.Actor)
	p.Engine = webtest.Chromium{Tab: kiosk.Tab}
	kiosk.Open(askPath)
	p.write("text", own)
	if kept := p.value(`JSON.stringify([localStorage, sessionStorage])`); strings.Contains(kept, own) {
		t.Errorf("the kiosk keeps %s", kept)
	}
	kiosk.Open(askPath)
	p.holdsText("")
}

// On a slow line the page that was sent stays open for seconds, and may report a message as read meanwhile.
func TestDraftGoesWhenSentAlthoughAReadReceiptFollows(t *testing.T) {
	tab := webtest.Browser(t, width, height)
	p := &phone{county: newCounty(t), Engine: webtest.Chromium{Tab: tab}}
	p.open(askPath)
	p.signIn(p.mother)
	p.write("text", "最近睡不好")
	p.agree()
	p.says("有没有下面的情况")
	p.open("/consult/mine")
	p.tap("图文问诊")

	p.write("text", "已经三天了")
	accepted := webtest.Eval[bool](t, tab, `(async () => {
		const form = document.getElementById('compose'), { key, case: id } = form.elements;
		const post = async (url, body) => (await fetch(url, { method: 'POST', body, redirect: 'manual' })).type === 'opaqueredirect';
		const entries = document.querySelector('[id^=entry-]').id.slice('entry-'.length);
		form.dispatchEvent(new Event('submit'));
		return await post(form.action, new FormData(form)) &&
			await post('/do/consult.read', new URLSearchParams({ key: key.value, case: id.value, entries }));
	})()`)
	if !accepted {
		t.Fatal("the message or the receipt was refused")
	}
	p.open(p.value("location.pathname"))
	p.says("已经三天了")
	if text := p.value(`document.querySelector('#compose textarea').value`); text != "" {
		t.Errorf("the box still holds %q", text)
	}
}

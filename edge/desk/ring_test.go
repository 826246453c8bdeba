package desk_test

import (
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/host/web/webtest"
)

// Somebody presses 呼叫村医 while the doctor reads a record: the bell rings on that page, and stops when the doctor answers.
func TestTheBellRingsOnWhateverPageTheDoctorWorks(t *testing.T) {
	r := open(t)
	tab, at := r.sits()
	webtest.Open(t, tab, at+"/identity/person/p1")
	said := func() string {
		return webtest.Eval[string](t, tab, `document.querySelector('.alarm')?.innerText ?? ''`)
	}
	if said() != "" {
		t.Fatalf("nobody called, and the page says %q", said())
	}
	kiosk := protocol.Actor{Role: care.Visitor, Terminal: "kiosk-1"}
	if _, err := r.engine.Do(t.Context(), care.Request{Actor: kiosk, Name: "identity.call", Input: []byte(`{"path":"/"}`)}); err != nil {
		t.Fatal(err)
	}
	for i := 0; said() == ""; i++ {
		if i == 400 {
			t.Fatal("nobody hears the bell")
		}
		time.Sleep(25 * time.Millisecond) // the browser has to act; there is nothing to wait on
	}
	has(t, "the bell", said(), "有人呼叫村医：kiosk-1")
	webtest.Await(t, tab, `((d) => d > 0 && d < 3)(document.querySelector('.alarm-banner').bell?.duration)`)
	fits(t, tab)
	picture(t, tab, "ringing")
	has(t, "the calls", leads(t, tab, `document.querySelector('.side a[href="/identity/calls"]').click()`), "正在呼叫", "马上过去")
	if text := leads(t, tab, `document.querySelector('form[action="/do/identity.answer"] button').click()`); said() != "" {
		t.Errorf("the doctor is on the way, and it still rings: %s", text)
	}
	page, err := r.engine.Show(t.Context(), care.Request{Actor: care.Machine("door"), Name: "identity.ringing", Input: []byte("{}")})
	if err != nil {
		t.Fatal(err)
	}
	if rings := page.(identity.Ringing); !rings.Since.IsZero() {
		t.Errorf("it rings for %+v", rings)
	}
}

// The doctor reads something in another tab: the desk behind it rings all the same, and its name says why.
func TestTheBellIsHeardBehindAnotherTab(t *testing.T) {
	r := open(t)
	tab, at := r.sits()
	webtest.Open(t, tab, at+"/identity/person/p1")
	webtest.Eval[bool](t, tab, `(window.heard = 0, AudioContext.prototype.resume = () => Promise.resolve(), AudioBufferSourceNode.prototype.start = function () { window.heard += this.buffer.duration; }, true)`)
	webtest.Behind(t, tab)
	kiosk := protocol.Actor{Role: care.Visitor, Terminal: "kiosk-1"}
	if _, err := r.engine.Do(t.Context(), care.Request{Actor: kiosk, Name: "identity.call", Input: []byte(`{"path":"/"}`)}); err != nil {
		t.Fatal(err)
	}
	for i := 0; webtest.Eval[float64](t, tab, `window.heard`) == 0; i++ {
		if i == 400 {
			t.Fatal("nobody hears the bell")
		}
		time.Sleep(25 * time.Millisecond) // the browser has to act; there is nothing to wait on
	}
	has(t, "the tab's name", webtest.Eval[string](t, tab, `document.title`), "急症警报")
}

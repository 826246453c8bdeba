package tv

import (
	"fmt"
	"net/http/httptest"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"xiangyi/protocol/host/web/webtest"
)

func TestALecturePlaysAtOnceAndBackReturnsToItsList(t *testing.T) {
	if testing.Short() {
		t.Skip("needs a browser")
	}
	server := httptest.NewServer(newChannel(t))
	t.Cleanup(server.Close)
	tab := webtest.Browser(t, 1280, 720)
	press := func(key, then string) {
		t.Helper()
		if err := chromedp.Do(tab, chromedp.KeyEvent(key)); err != nil {
			t.Fatal(err)
		}
		webtest.Await(t, tab, "document.readyState === 'complete' && "+then)
	}
	const playing, paused = "!!document.querySelector('.playing')", "!!document.querySelector('#player:not(.playing)')"
	for _, list := range []string{"/lecture", "/lecture/category/habits"} {
		returned := fmt.Sprintf("location.pathname === %q", list)
		webtest.Open(t, tab, server.URL+list)
		press(kb.Enter, playing)
		press(kb.Escape, returned)

		press(kb.Enter, playing)
		press(kb.Enter, paused)
		webtest.Eval[bool](t, tab, `!document.querySelector('[href*=transcript]').focus()`)
		press(kb.Enter, "location.pathname.includes('transcript')")
		press(kb.Escape, paused+" && document.querySelector('video').paused")
		press(kb.Escape, returned)
	}
}

func TestHomePageFitsAndPointsToThePhoneAndKiosk(t *testing.T) {
	if testing.Short() {
		t.Skip("needs a browser")
	}
	server := httptest.NewServer(newChannel(t))
	t.Cleanup(server.Close)
	tab := webtest.Browser(t, 1280, 720)
	for lang, want := range map[string]string{"zh-CN": "请用手机或卫生站的自助机", "en": "use your phone"} {
		webtest.Open(t, tab, server.URL+"/lang/"+lang)
		webtest.Await(t, tab, fmt.Sprintf("document.body.innerText.includes(%q)", want))
		if height := webtest.Eval[int](t, tab, "document.documentElement.scrollHeight"); height > 720 {
			t.Errorf("the %s page is %d px high", lang, height)
		}
	}
}

package desk_test

import (
	"net/http/httptest"
	"strings"
	"testing"

	"xiangyi/protocol/host/web/webtest"
)

func TestABrowserThatCannotRingIsNotSignedIn(t *testing.T) {
	r := open(t)
	r.waiting()
	server := httptest.NewServer(r.desk)
	t.Cleanup(func() { r.desk.Close(); server.Close() })
	browser := webtest.Browser(t, 1280, 900)
	const signIn = `document.getElementById('f-login').value = 'vd01';
		document.getElementById('f-password').value = '` + password + `'; ` + enter + `, true`
	try := func(tab webtest.Tab, want ...string) {
		t.Helper()
		webtest.Open(t, tab, server.URL+"/identity/signin")
		webtest.Eval[bool](t, tab, "window.left = true; "+signIn)
		webtest.Await(t, tab, "!window.left")
		page := webtest.Eval[string](t, tab, "document.body.innerText")
		for _, words := range want {
			if !strings.Contains(page, words) {
				t.Errorf("the page lacks %q: %s", words, page)
			}
		}
	}
	const refusal = "此浏览器不能响铃和保存草稿，不能登录"

	webtest.WithoutScript(t, browser, true)
	try(browser, refusal, "浏览器未开启 JavaScript")
	picture(t, browser, "no-script")

	current, old := webtest.Window(t, browser, 1280, 900), webtest.Window(t, browser, 1280, 900)
	webtest.Open(t, current, server.URL+"/identity/signin") // like a 360 browser, whose two engines share their cookies
	webtest.AsWeChat(t, old, "delete Document.prototype.replaceChildren")
	try(old, refusal, "浏览器版本过低")
	try(current, "今日预约")
}

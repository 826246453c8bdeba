package phonetest

import (
	"html/template"
	"net/http"
	"net/http/httptest"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"xiangyi/cloud/mobile"
	"xiangyi/protocol/host/web/webtest"
)

var hostTemplate = template.Must(template.New("").Parse(`<!doctype html><title>Host</title>
<iframe name="care" src="{{.}}" width="350" height="700" onload="document.body.dataset.loaded = 1"></iframe>`))

// hostPage is a host app's page, which frames the address in its query.
func hostPage(w http.ResponseWriter, r *http.Request) {
	_ = hostTemplate.Execute(w, r.FormValue("src"))
}

// anotherSite renames a loopback origin, since browsers take all ports of 127.0.0.1 for one site.
func anotherSite(origin string) string { return strings.Replace(origin, "127.0.0.1", "localhost", 1) }

// once makes one request as a browser does for a document or frame, and follows no redirect.
func (c *county) once(method, address, dest string, form url.Values, cookies ...*http.Cookie) response {
	r, err := http.NewRequest(method, address, strings.NewReader(form.Encode()))
	if err != nil {
		c.t.Fatal(err)
	}
	r.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	r.Header.Set("Sec-Fetch-Dest", dest)
	if form.Has("cross-site") {
		r.Header.Set("Sec-Fetch-Site", "cross-site")
	}
	for _, cookie := range cookies {
		r.AddCookie(cookie)
	}
	return c.read(http.DefaultTransport.RoundTrip(r))
}

func (c *county) link(who resident, path string) string {
	return c.once("POST", c.origin+mobile.AppPath, "", url.Values{"token": {c.jwt(who, path)}}).is(303).Header.Get("Location")
}

func TestOnlyAFramedSessionCanBeFramed(t *testing.T) {
	c := newCounty(t)
	session := func(dest string) *http.Cookie {
		for _, cookie := range c.once("GET", c.link(c.mother, "/report"), dest, nil).Cookies() {
			if cookie.Value != "" {
				return cookie
			}
		}
		t.Fatal("no cookie")
		return nil
	}
	ancestors := func(page response, want string) {
		t.Helper()
		if policy := page.Header.Get("Content-Security-Policy"); !strings.Contains(policy, "frame-ancestors "+want+";") {
			t.Errorf("%s: got %s, want frame-ancestors %s", page.Request.URL.Path, policy, want)
		}
	}
	framed, plain := session("iframe"), session("document")
	if framed.Name == plain.Name || !framed.Partitioned || !framed.Secure || !framed.HttpOnly || framed.SameSite != http.SameSiteNoneMode {
		t.Errorf("the frame's cookie is %+v", framed)
	}
	if plain.Partitioned || plain.SameSite != http.SameSiteLaxMode {
		t.Errorf("the web view's cookie is %+v", plain)
	}
	ancestors(c.once("GET", c.origin+"/report", "iframe", nil, framed).is(200, "血常规", "theme-yuezhizhu"), c.appOrigin)
	ancestors(c.once("GET", c.origin+"/report", "iframe", nil, plain).is(200, "血常规", "theme-yuezhizhu"), "'none'")
	ancestors(c.once("GET", c.origin+"/", "iframe", nil).is(200, "theme-xiangyi"), "'none'")
	c.once("POST", c.origin+"/do/report.open", "iframe", url.Values{"report": {"r1"}, "cross-site": {""}}, framed).is(403)

	c.Advance(time.Hour)
	late := url.Values{"text": {"胸口压榨样疼痛，出冷汗，喘不过气"}}
	ancestors(c.once("POST", c.origin+"/do/consult.ask", "iframe", late, framed).is(403, "急症提示"), c.appOrigin)
	ancestors(c.once("GET", c.origin+"/report", "iframe", nil, framed).is(200, "已经退出"), c.appOrigin)
	c.once("GET", c.link(c.son, "/"), "iframe", nil, framed).is(303)
}

func TestRegisteredOriginFramesThePages(t *testing.T) {
	// With these flags the test may reach into another site's frame. Cookies and frame-ancestors work as without them.
	tab := webtest.Browser(t, 400, height, chromedp.Flag("disable-web-security", true),
		chromedp.Flag("disable-site-isolation-trials", true), chromedp.Flag("test-third-party-cookie-phaseout", true))
	c := newCounty(t)
	open := func(host, address string) { webtest.Open(t, tab, host+"/?src="+url.QueryEscape(address)) }
	says := func(text string) {
		t.Helper()
		webtest.Await(t, tab, `care.document.readyState === 'complete' && care.document.body.innerText.includes('`+text+`')`)
	}
	press := func(selector string) {
		webtest.Eval[bool](t, tab, `care.document.querySelector('`+selector+`').click(), true`)
	}
	refused := func(why string) {
		t.Helper()
		webtest.Await(t, tab, `document.body.dataset.loaded`)
		const address = `(() => { try { return care.location.href } catch { return '' } })()`
		if got := webtest.Eval[string](t, tab, address); strings.HasPrefix(got, c.origin) {
			t.Errorf("%s frames %s", why, got)
		}
	}

	open(c.appOrigin, c.link(c.mother, "/report/r1"))
	says("血红蛋白")
	if dir := os.Getenv("PICTURES"); dir != "" {
		webtest.Shot(t, tab, filepath.Join(dir, "framed.png"))
	}
	open(c.appOrigin, c.origin+"/appointment/slot/"+c.client(c.mother).freeSlot())
	press(`[action="/do/appointment.book"] button`)
	says("预约成功")
	press(`[action="/look"] [name=lang]`)
	webtest.Await(t, tab, `care.document.documentElement.lang === 'en'`)

	webtest.Open(t, tab, c.origin+"/report")
	if at := webtest.Eval[string](t, tab, `location.pathname`); at != "/identity/signin" {
		t.Errorf("outside the frame, its cookie opens %s", at)
	}
	stranger := httptest.NewServer(http.HandlerFunc(hostPage))
	defer stranger.Close()
	open(anotherSite(stranger.URL), c.origin+"/report")
	refused("another origin of the app's site")
	open(stranger.URL, c.link(c.mother, "/report"))
	refused("an unregistered origin with a valid link")

	open(c.appOrigin, c.origin+"/")
	press(`[action="/leave"] button`)
	says("已经退出")
	open(c.appOrigin, c.origin+"/")
	refused("the app without a session")
}

package demo_test

import (
	"net/http"
	"net/http/httptest"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/host/menu"
	"xiangyi/protocol/host/web/webtest"
)

var (
	mainPart   = regexp.MustCompile(`(?s)<main.*</main>`)
	dailyEntry = regexp.MustCompile(`<a href="([^"]*)"[^>]* accesskey=`)
)

func TestEveryEntryIsInTheMenuAndFoundByItsName(t *testing.T) {
	for _, host := range staffHosts(t) {
		for _, role := range care.Staff {
			t.Run(string(host.Channel)+"-"+string(role), func(t *testing.T) {
				c, want := signInAs(t, host, role), menu.For(host.Roster, role, host.Channel)
				side := sideBar.FindString(c.request("GET", screen.MenuPath, nil).Body.String())
				daily := dailyEntry.FindAllStringSubmatch(side, -1)
				if !slices.EqualFunc(daily, want.Daily, func(m []string, i menu.Item) bool { return m[1] == i.Path }) {
					t.Errorf("the keys lead to %v, want %v", daily, want.Daily)
				}
				if strings.Contains(side, "count unknown") {
					t.Error("the menu cannot be counted")
				}
				for _, item := range want.All() {
					link := `href="` + item.Path + `"`
					if item.Group != care.MenuAccount && strings.Count(side, link) != 1 {
						t.Errorf("%s is not in the menu once", item.Path)
					}
					name, _, _ := strings.Cut(item.Label, "||")
					found := c.request("GET", screen.MenuPath+"?entry="+url.QueryEscape(name), nil).Body.String()
					if !strings.Contains(mainPart.FindString(found), link) {
						t.Errorf("%s is not found as %s", item.Path, name)
					}
				}
			})
		}
	}
}

func TestMenuSearchOffersNothingForbidden(t *testing.T) {
	portal := staffHosts(t)[1]
	c := signInAs(t, portal, care.Pharmacist)
	address := c.request("POST", screen.MenuPath, url.Values{"entry": {"运营看板"}}).Header().Get("Location")
	if !strings.HasPrefix(address, screen.MenuPath+"?sealed=") {
		t.Fatalf("the search leads to %q", address)
	}
	if page := c.request("GET", address, nil).Body.String(); !strings.Contains(page, "没有名称包含“运营看板”的功能") {
		t.Errorf("a pharmacist finds %s", mainPart.FindString(page))
	}
	w := httptest.NewRecorder()
	portal.ServeHTTP(w, httptest.NewRequest("GET", screen.MenuPath, nil))
	if w.Code != http.StatusSeeOther {
		t.Errorf("a visitor is answered %d", w.Code)
	}
}

func TestMenuCountsAgreeOnEveryPage(t *testing.T) {
	c := signInAs(t, staffHosts(t)[1], care.Supervisor)
	complaints := regexp.MustCompile(`<a href="/safety".*?</a>`)
	for _, path := range []string{"/", "/dashboard", "/dashboard"} { // the last is served from the cache
		entry := complaints.FindString(sideBar.FindString(c.request("GET", path, nil).Body.String()))
		if !strings.Contains(entry, "</span>1</b>") {
			t.Errorf("%s does not count the one complaint: %s", path, entry)
		}
	}
}

func TestMenuIsFilteredByTyping(t *testing.T) {
	server := httptest.NewServer(signInAs(t, staffHosts(t)[1], care.Supervisor))
	t.Cleanup(server.Close)
	tab := webtest.Browser(t, 1366, 768)
	webtest.Open(t, tab, server.URL)
	press := func(keys string) {
		t.Helper()
		if err := chromedp.Do(tab, chromedp.KeyEvent(keys)); err != nil {
			t.Fatal(err)
		}
	}
	shown := func() []string {
		return webtest.Eval[[]string](t, tab,
			`[...document.querySelectorAll('.side a')].filter((a) => a.checkVisibility()).map((a) => a.pathname)`)
	}
	alt := func(digit string) {
		t.Helper()
		webtest.Eval[bool](t, tab,
			`document.dispatchEvent(new KeyboardEvent('keydown', {code: 'Digit`+digit+`', altKey: true}))`)
	}
	before := shown()
	if len(before) != 1+menu.MaxDaily {
		t.Errorf("the menu shows %v", before)
	}
	press("1") // as a barcode scanner types it; the page must stay
	alt("0")
	press("满意")
	if got := shown(); !slices.Equal(got, []string{"/feedback/figures"}) {
		t.Errorf("the search shows %v", got)
	}
	webtest.Clean(t, tab)
	press(kb.Escape)
	if got := shown(); !slices.Equal(got, before) {
		t.Errorf("after Escape the menu shows %v", got)
	}
	if path := webtest.Eval[string](t, tab, `location.pathname`); path != "/" {
		t.Errorf("a digit led to %s", path)
	}
	press("满意" + kb.Enter)
	webtest.Await(t, tab, `location.pathname === '/feedback/figures' &&
		!!document.querySelector('.side [aria-current]')?.checkVisibility() && document.readyState === 'complete'`)
	alt("1")
	webtest.Await(t, tab, `location.pathname === '/dashboard'`)
}

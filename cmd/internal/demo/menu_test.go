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

func TestEveryEntryIsInTheMenuOrLinkedAndFoundByItsName(t *testing.T) {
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
				for _, item := range slices.Concat(want.Daily, want.More) {
					if strings.Count(side, `href="`+item.Path+`"`) != 1 {
						t.Errorf("%s is not in the menu once", item.Path)
					}
				}
				for _, item := range want.Others {
					link := `href="` + item.Path + `"`
					if strings.Contains(side, link) {
						t.Errorf("%s is in the menu", item.Path)
					}
					for _, from := range item.From {
						if !strings.Contains(mainPart.FindString(c.request("GET", from, nil).Body.String()), link) {
							t.Errorf("%s does not link to %s", from, item.Path)
						}
					}
				}
				for _, item := range want.All {
					link := `href="` + item.Path + `"`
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

func TestMenuSearchOffersTheEntryAboveAPage(t *testing.T) {
	portal := staffHosts(t)[1]
	for _, tt := range []struct {
		role      care.Role
		typed, to string
	}{
		{care.Pharmacist, "待审核药品", "/medicine"},
		{care.Scheduler, "科室设置", "/appointment/schedules"},
	} {
		found := signInAs(t, portal, tt.role).request("GET", screen.MenuPath+"?entry="+url.QueryEscape(tt.typed), nil)
		if !strings.Contains(mainPart.FindString(found.Body.String()), `href="`+tt.to+`"`) {
			t.Errorf("%s does not offer a %s %s", tt.typed, tt.role, tt.to)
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

func TestMergedPagesKeepTheirRoutes(t *testing.T) {
	portal := staffHosts(t)[1]
	for _, tt := range []struct {
		role            care.Role
		from, to, shows string
	}{
		{care.Operator, "/delivery/console", "/delivery", "尚未连接外部系统"},
		{care.Operator, "/quarantine?of=parked", "/delivery?of=parked", "没有放不进去的记录"},
		{care.Auditor, "/checklist?page=2", "/compliance?page=2", "其余要求"},
		{care.CountyDoctor, "/record/judge", "/record/findings", "病历抽查"},
	} {
		c := signInAs(t, portal, tt.role)
		if to := c.request("GET", tt.from, nil).Header().Get("Location"); to != tt.to {
			t.Errorf("%s leads to %q, want %s", tt.from, to, tt.to)
		}
		if page := mainPart.FindString(c.request("GET", tt.to, nil).Body.String()); !strings.Contains(page, tt.shows) {
			t.Errorf("%s lacks %s", tt.to, tt.shows)
		}
	}
}

func TestMenuSearchOpensTheOnlyMatchInABrowser(t *testing.T) {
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
	if path := webtest.Eval[string](t, tab, `location.pathname`); path != "/" {
		t.Errorf("a digit led to %s", path)
	}
	alt("0")
	press("代班" + kb.Enter)
	// A linked page leads back to the page that links to it, whose entry is current.
	webtest.Await(t, tab, `location.pathname === '/identity/locums' && document.readyState === 'complete' &&
		document.querySelector('.back').pathname === '/identity/staff' &&
		!!document.querySelector('.side [href="/identity/staff"][aria-current]')?.checkVisibility()`)
	webtest.Follow(t, tab, `document.querySelector('.back').click()`)
	webtest.Clean(t, tab)
	alt("1")
	webtest.Await(t, tab, `location.pathname === '/dashboard'`)
}

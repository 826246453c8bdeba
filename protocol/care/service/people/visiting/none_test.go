package visiting_test

import (
	"crypto/rand"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/host/web"
	"xiangyi/protocol/host/web/webtest"
	"xiangyi/protocol/host/web/webtest/pagetest"
)

var (
	mainElement = regexp.MustCompile(`(?s)<main.*</main>`)
	claimsNone  = regexp.MustCompile(`<section class="empty">|暂无[^<]*|还没有收到[^<]*|没有记录|未记录[^<，]*<|/taking/sheet/|class="print-sheet"`)
)

// neverLimited are the pages whose lists hold no records of care, so that the access rule leaves nothing out.
var neverLimited = []string{
	"/ending/person/{person}", "/lecture/mine", "/appointment/boards", "/catalogue/prices", "/identity/me/helpers",
	"/identity/wards", "/identity/me/traits",
}

// pagesAbout opens every page of the roster that needs nothing but the person, and gives the main element by path.
func (w *villages) pagesAbout(at *caretest.Site, channel care.Channel, who care.Actor) map[string]string {
	services := serviceregistry.Services()
	look, err := web.LoadLook(serviceregistry.Screens(services), []screen.Theme{screen.Page{}.Skin()}, nil)
	w.must(err)
	sessions := &web.Sessions{Cookie: "none", Rand: rand.Reader, Now: w.Now}
	host, err := web.New(web.Config{
		Channel: channel, Engine: at.Engine, Store: at.Model, Roster: services, Sessions: sessions,
		Screens: look.Screens, Words: look.Words, Static: look.Static, SignIn: "/identity/signin",
		Now: w.Now, Rand: rand.Reader, Log: slog.Default(),
		Frame: func(*http.Request, web.Session, *screen.Chrome) {},
	})
	w.must(err)
	defer host.Close()
	signedIn := httptest.NewRecorder()
	w.must(sessions.Begin(signedIn, web.Session{Actor: who, Name: "A", Idle: time.Hour, Most: time.Hour}))
	pages := map[string]string{}
	for _, s := range services {
		for _, p := range s.Pages {
			path := strings.ReplaceAll(p.Path, "{person}", string(w.person))
			aboutPerson := path != p.Path || who.Role == care.Resident
			if !aboutPerson || strings.Contains(path, "{") || !p.Channels.Has(channel) {
				continue
			}
			request, response := httptest.NewRequest(http.MethodGet, path, nil), httptest.NewRecorder()
			request.AddCookie(signedIn.Result().Cookies()[0])
			host.ServeHTTP(response, request)
			if response.Code == http.StatusInternalServerError {
				w.t.Errorf("%s fails", p.Path)
			}
			pages[p.Path] = mainElement.FindString(response.Body.String())
		}
	}
	return pages
}

func TestNoPageSaysNoneOfRecordsThatItMayNotShow(t *testing.T) {
	w := newTownship(t)
	node := w.addNode()
	w.Chores()
	w.register(w.host, hostDoctor)
	w.sync()
	vouchedFor := caretest.Resident(w.person)
	vouchedFor.Method = care.ByDoctor
	for _, c := range []struct {
		name       string
		pages      map[string]string
		page, says string
	}{
		{"before check-in", w.pagesAbout(node, care.Desk, townDoctor), "/record/person/{person}", "签到或刷身份证后才能查看"},
		{"another village", w.pagesAbout(w.host, care.Desk, hostDoctor), "/report/person/{person}", "跨站调档"},
		{"no care relationship", w.pagesAbout(w.County(), care.Portal, caretest.Staff("d01", care.CountyDoctor)),
			"/taking/person/{person}", "请先写明原因"},
		{"without her card", w.pagesAbout(w.host, care.Kiosk, vouchedFor), "/report", "请找村医帮忙；这里有读卡器的"},
	} {
		if !strings.Contains(c.pages[c.page], c.says) {
			t.Errorf("%s: %s does not say %s: %s", c.name, c.page, c.says, c.pages[c.page])
		}
		for path, page := range c.pages {
			if claims := claimsNone.FindAllString(page, -1); claims != nil && !slices.Contains(neverLimited, path) {
				t.Errorf("%s: %s says %q", c.name, path, claims)
			}
		}
	}

	w.checkIn(node)
	pages := w.pagesAbout(node, care.Desk, townDoctor)
	if !strings.Contains(pages["/report/person/{person}"], "还没有收到报告") {
		t.Error("after check-in, the page does not say that there is no report")
	}
	if strings.Contains(pages["/taking/person/{person}"], "/taking/sheet/") {
		t.Error("an empty list is offered for printing")
	}
	for path, page := range pages {
		if strings.Contains(page, "data-limit") {
			t.Errorf("after check-in, %s is still limited", path)
		}
	}
}

func TestWithheldRecordsInBrowser(t *testing.T) {
	first := webtest.Browser(t, 1366, 768)
	for _, lang := range []screen.Lang{screen.Chinese, screen.English} {
		w := newTownship(t)
		sites := pagetest.Sites{
			Services: serviceregistry.Services(), Station: w.addNode(), County: w.County(), Now: w.Now,
			Names: []string{"石坝镇卫生院", card.Name},
		}
		w.Chores()
		w.sync()
		desk := sites.Serve(t, first, pagetest.On(care.Desk, lang), townDoctor)
		for _, page := range []string{"record/person", "report/person", "taking/person", "record/summary"} {
			desk.Open("/" + page + "/" + string(w.person))
			desk.Check("withheld-"+strings.ReplaceAll(page, "/", "-"), "签到或刷身份证后才能查看", "Not all records can be shown")
		}
	}
}

package demo_test

import (
	"context"
	"crypto/rand"
	"html"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"xiangyi/cloud/portal"
	"xiangyi/cmd/internal/demo"
	"xiangyi/edge/attach"
	"xiangyi/edge/desk"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/host/round"
	"xiangyi/protocol/host/web"
	"xiangyi/protocol/host/web/webtest"
	"xiangyi/protocol/seal"
)

// staffHosts serves the demo county's desk and portal, with one patient who was seen today and complained.
func staffHosts(t *testing.T) []*web.Host {
	check := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	identity.CheapSecrets(t)
	services, passwords := serviceregistry.Services(), map[string]string{}
	for _, p := range demo.People() {
		passwords[p.Login] = "Demo-pass-1"
	}
	w := caretest.New(t, services...)
	w.At(time.Now())
	station := w.Station("v01")
	w.County().Run(demo.Requests([]protocol.Site{"v01"}, passwords)...)
	for _, p := range demo.Team() {
		if role := care.Role(p.Roles[0]); !slices.Contains(care.Signers, role) {
			p.Organisation = "v01"
			p.Secret = identity.Secret{Text: "Demo-pass-1", Again: "Demo-pass-1", Salt: strings.Repeat("ab", 16)}
			w.County().Do(care.Machine("setup"), "identity.enrol-staff", p.Enrolment)
		}
	}
	station.Do(care.Machine("privacy"), "privacy.tables", map[string]any{"digest": care.AccessDigest(services)})
	w.Settle()
	patient, err := demo.Villager(t.Context(), station.Engine, 28)
	check(err)
	doctor := caretest.Staff("v11", care.Doctor)
	station.Do(doctor, "exam.enter", map[string]any{
		"person": patient.ID, "systolic": 214, "diastolic": 128, "technique": "own-device",
	})
	note := station.Do(doctor, "record.write", map[string]any{
		"person": patient.ID, "complaint": "头晕", "illness": "两天", "findings": "血压高", "allergies": "无",
		"diagnosis": "高血压", "plan": "转诊",
	})
	station.Do(doctor, "prescription.compose", caretest.NewOrder(note.About.ID, nil, station.Row(caretest.Daily("amlodipine-5", "5", 7))))
	station.Do(patient, "safety.complain", map[string]any{"title": "等的时间太长"})
	w.Settle()

	look, err := web.LoadLook(serviceregistry.Screens(services), []screen.Theme{screen.Xiangyi()}, nil)
	check(err)
	config := func(s *caretest.Site) web.Config {
		return web.Config{
			Engine: s.Engine, Store: s.Model, Roster: services, Screens: look.Screens, Words: look.Words, Static: look.Static,
			Sessions: &web.Sessions{Cookie: "staff", Key: seal.Derive([]byte("test"), "", nil), Rand: rand.Reader, Now: w.Now},
			Now:      w.Now, Rand: rand.Reader, Log: slog.New(slog.NewTextHandler(t.Output(), nil)),
		}
	}
	d, err := desk.New(desk.Config{Web: config(station), Place: "青石村卫生站",
		Fresh: func(context.Context) screen.Freshness { return screen.Freshness{} }})
	check(err)
	devices := &attach.Page{Host: d.Host, Site: "v01"}
	devices.Mount()
	p, err := portal.New(portal.Config{Web: config(w.County()), Place: "示范县人民医院",
		Fresh: func(*http.Request) screen.Freshness { return screen.Freshness{} }})
	check(err)
	return []*web.Host{d.Host, p.Host}
}

// staffClient is a host as one signed-in user sees it.
type staffClient struct {
	*web.Host
	role   care.Role
	cookie *http.Cookie
}

func signInAs(t *testing.T, h *web.Host, role care.Role) staffClient {
	people, w := append(demo.People(), demo.Team()...), httptest.NewRecorder()
	p := people[slices.IndexFunc(people, func(p demo.Person) bool { return p.Roles[0] == string(role) })]
	session := web.Session{Actor: caretest.Staff(p.ID, role), Name: p.Name, Idle: time.Hour, Most: time.Hour}
	session.Actor.Assurance = care.TwoFactors
	if err := h.Sessions.Begin(w, session); err != nil {
		t.Fatal(err)
	}
	return staffClient{h, role, w.Result().Cookies()[0]}
}

func (c staffClient) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if strings.HasPrefix(r.URL.Path, "/live/") { // a stream would keep the test server open
		w.WriteHeader(http.StatusNoContent)
		return
	}
	r.Header.Set("Cookie", c.cookie.Name+"="+c.cookie.Value+"; "+r.Header.Get("Cookie"))
	c.Host.ServeHTTP(w, r)
}

func (c staffClient) request(method, path string, form url.Values) *httptest.ResponseRecorder {
	r, w := httptest.NewRequest(method, path, strings.NewReader(form.Encode())), httptest.NewRecorder()
	r.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	c.ServeHTTP(w, r)
	return w
}

var (
	localLink  = regexp.MustCompile(`<a [^>]*href="(/[^"#]*)`)
	formAction = regexp.MustCompile(`action="/do/([^"?]*)`)
	parameter  = regexp.MustCompile(`[^/=]*[0-9][^/&?]*`)
	rawID      = regexp.MustCompile(`[> ](v01|v11|[a-z2-7]{24})( ·|<)`)
	sideBar    = regexp.MustCompile(`(?s)<nav class="side".*?</nav>`)
	// These refusals depend on the patient, not the role.
	offersNextStep = regexp.MustCompile(` (no-tie|not-attending|no-consent|person-missing)<`)
	// Registries show the codes that they assign, and pseudonymous logs must not show names.
	showsCodes = regexp.MustCompile(`^/(catalogue/places|roll|identity/(staff|enrolment-codes)|dossier|fleet|stations|privacy|delivery)`)
)

func TestStaffNavigation(t *testing.T) {
	for _, host := range staffHosts(t) {
		for _, role := range care.Staff {
			t.Run(string(host.Channel)+"-"+string(role), func(t *testing.T) {
				c := signInAs(t, host, role)
				home := c.request("GET", "/", nil).Body.String()
				if role == care.Security && !strings.Contains(home, "暂无待办事项") {
					t.Error("a fresh demo has security alarms")
				}
				if strings.Contains(home, "暂无待办事项") && role == care.Supervisor && host.Channel == care.Portal {
					t.Error("the home page says that nothing waits, although a complaint does")
				}
				results := c.request("POST", screen.SearchPath, url.Values{"patient": {"示例28"}}).Header().Get("Location")
				if !regexp.MustCompile(`^/identity/find\?sealed=[\w-]+$`).MatchString(results) {
					t.Fatalf("the search leads to %q", results)
				}
				if strings.Contains(c.request("GET", results, nil).Body.String(), "/identity/person/") {
					c.crawl(t, true, "/", results)
				} else {
					c.crawl(t, false, "/")
				}
				atWork := (host.Channel == care.Desk) == (role == care.Doctor)
				if !testing.Short() && atWork && slices.Contains([]care.Role{care.Doctor, care.Supervisor, care.Pharmacist}, role) {
					c.browse(t)
				}
			})
		}
	}
}

// crawl follows one link of each shape, and checks that every link and form shown is one that the role may use.
func (c staffClient) crawl(t *testing.T, maySearch bool, queue ...string) {
	permitted, from := map[string]bool{}, map[string]string{}
	for _, s := range c.Roster {
		for _, a := range s.Actions {
			permitted[string(a.Name)] = slices.Contains(a.Roles, c.role)
		}
	}
	for ; len(queue) > 0; queue = queue[1:] {
		path := queue[0]
		w := c.request("GET", path, nil)
		page := w.Body.String()
		if w.Code >= 400 && !offersNextStep.MatchString(page) {
			t.Errorf("%s, linked from %s, answers %d", path, from[parameter.ReplaceAllString(path, "*")], w.Code)
		}
		if !strings.Contains(page, "<main") || strings.HasPrefix(path, round.Path) { // its shell has no session, and no menu
			continue
		}
		if strings.Contains(page, `action="`+screen.SearchPath) != maySearch {
			t.Errorf("%s: want patient search: %t", path, maySearch)
		}
		if id := rawID.FindString(page); id != "" && !showsCodes.MatchString(path) {
			t.Errorf("%s shows %s instead of a name", path, id)
		}
		for _, m := range formAction.FindAllStringSubmatch(page, -1) {
			if !permitted[m[1]] {
				t.Errorf("%s offers the forbidden action %s", path, m[1])
			}
		}
		for _, m := range localLink.FindAllStringSubmatch(page, -1) {
			link := html.UnescapeString(m[1])
			if shape := parameter.ReplaceAllString(link, "*"); from[shape] == "" {
				from[shape], queue = path, append(queue, link)
			}
		}
	}
}

// browse checks the home page in both languages. E2E_SHOTS names a folder for screenshots.
func (c staffClient) browse(t *testing.T) {
	server := httptest.NewServer(c)
	t.Cleanup(server.Close)
	tab := webtest.Browser(t, 1366, 768)
	for _, lang := range []string{"zh", "en"} {
		webtest.Open(t, tab, server.URL)
		webtest.Clean(t, tab)
		for _, fault := range webtest.Measure(t, tab, 1).Against(webtest.Limits{TargetPx: 44, FontMM: 14}) {
			t.Error(fault)
		}
		if height := webtest.Eval[int](t, tab, `document.querySelector('.bar').offsetHeight`); height > 60 {
			t.Errorf("%s: the header wraps to %d px", lang, height)
		}
		if dir := os.Getenv("E2E_SHOTS"); dir != "" {
			webtest.Shot(t, tab, filepath.Join(dir, "home-"+string(c.role)+"-"+lang+".png"))
		}
		webtest.Eval[bool](t, tab, `fetch('/look', {method: 'POST', body: new URLSearchParams({lang: 'en'})}).then(r => r.ok)`)
	}
}

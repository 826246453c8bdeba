package demo_test

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"xiangyi/cmd/sandbox/formclient"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/host/web/webtest"
)

const ownPassword = "Chosen-by-me-1"

// portalWithAlarm serves a portal on which an alarm rings for doctor1, who has enrolled the second factor.
func portalWithAlarm(t *testing.T) *httptest.Server {
	host := staffHosts(t)[1]
	server := httptest.NewServer(host)
	t.Cleanup(server.Close)
	t.Cleanup(host.Close)
	if err := browserAt(t, server).EnterStaff(t.Context(), "doctor1", "Demo-pass-1", ownPassword); err != nil {
		t.Fatal(err)
	}
	return server
}

func browserAt(t *testing.T, server *httptest.Server) *formclient.Browser {
	b, err := formclient.NewBrowser(server.Listener.Addr().String())
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(b.Close)
	return b
}

func TestAPasswordAloneTakesAnAlarmAndOpensNothingElse(t *testing.T) {
	b := browserAt(t, portalWithAlarm(t))
	page := func(p *formclient.Page, err error) *formclient.Page {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
		return p
	}
	signIn := page(b.Open(t.Context(), "/alarm")).URL.RequestURI()
	page(b.Press(t.Context(), signIn, "/identity/enter", map[string]string{"login": "doctor1", "password": ownPassword}))
	taken := page(b.Press(t.Context(), "/alarm", "/do/today.take", nil))
	if taken.URL.Path != "/alarm" || !taken.Says("214") || !taken.Says("青石村卫生站") || len(taken.LinksTo("tel:")) == 0 {
		t.Errorf("after taking, %s says: %s", taken.URL.Path, taken.Text)
	}
	for _, path := range []string{"/", "/identity/find", "/menu", "/compliance/file", "/live/0/alarm", "/nothing"} {
		if p := page(b.Open(t.Context(), path)); p.URL.Path != identity.FactorPath {
			t.Errorf("%s opens without the factor: %s", path, p.Short())
		}
	}
	asked := page(b.Press(t.Context(), "/alarm", "/do/identity.reveal", nil))
	if asked.URL.Path != identity.FactorPath {
		t.Errorf("the patient's details open without the factor: %s", asked.Short())
	}
	page(b.PassFactor(t.Context(), asked))
	if p := page(b.Open(t.Context(), "/identity/find")); p.URL.Path != "/identity/find" || p.Status != http.StatusOK {
		t.Errorf("with the factor: %s", p.Short())
	}
}

func TestTheFactorIsEnrolledAndGivenInABrowser(t *testing.T) {
	server, tab := portalWithAlarm(t), webtest.Browser(t, 420, 900)
	eval := func(script string) string { return webtest.Eval[string](t, tab, script) }
	follow := func(script string) { webtest.Follow(t, tab, script) }
	send := func(action string, pairs ...string) {
		follow(fmt.Sprintf(`{ const f = document.querySelector('form[action=%q]');
			for (const pair of %q.split(' ').filter(Boolean)) f.elements[pair.split('=')[0]].value = pair.split('=')[1];
			f.requestSubmit(); }`, action, strings.Join(pairs, " ")))
	}
	check := func(name, path string) {
		t.Helper()
		if at := eval("location.pathname"); at != path {
			t.Fatalf("%s: at %s: %s", name, at, eval("document.body.innerText"))
		}
		for _, lang := range []string{"en", "zh"} {
			webtest.Eval[bool](t, tab, `fetch('/look', {method: 'POST', body: new URLSearchParams({lang: '`+lang+`'})}).then(r => true)`)
			webtest.Open(t, tab, eval("location.href"))
			webtest.Clean(t, tab)
			if dir := os.Getenv("E2E_SHOTS"); dir != "" {
				webtest.Shot(t, tab, filepath.Join(dir, "factor-"+name+"-"+lang+".png"))
			}
		}
	}
	webtest.Open(t, tab, server.URL+"/alarm")
	check("signin", "/identity/signin")
	send("/identity/enter", "login=doctor1", "password="+ownPassword)
	send("/do/today.take")
	check("alarm", "/alarm")
	webtest.Open(t, tab, server.URL+"/identity/find")
	check("give", identity.FactorPath)
	send("/identity/verify", "code=000000")
	if text := eval("document.body.innerText"); !strings.Contains(text, "动态口令有误") {
		t.Errorf("a wrong code: %s", text)
	}

	webtest.Open(t, tab, server.URL+"/identity/signin")
	send("/identity/enter", "login=county1", "password=Demo-pass-1")
	send("/do/identity.set-password", "secret.text="+ownPassword, "secret.again="+ownPassword)
	check("enrolment-code", identity.FactorPath)
	if drafted := eval(`String(!!document.querySelector('[name=_draft]'))`); drafted != "false" {
		t.Error("the code is saved as a draft, whose answer can bring back the session that enrolling ends")
	}
	send("/do/identity.begin-factor", "enrolment="+formclient.DemoEnrolmentCode)
	check("enrol", identity.FactorPath)
	if err := formclient.PassFactorInTab("", eval, follow); err != nil {
		t.Fatal(err)
	}
	if at := eval("location.pathname"); at != "/" {
		t.Errorf("the enrolment ends at %s", at)
	}
}

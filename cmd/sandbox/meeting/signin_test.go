package meeting

import (
	"log/slog"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"sync"
	"testing"
	"time"

	"xiangyi/cloud/cluster"
	"xiangyi/cloud/connect/sms"
	"xiangyi/cloud/portal/openid"
	"xiangyi/cmd/sandbox/formclient"
	"xiangyi/cmd/sandbox/peer/accounts"
)

// TestPeopleComeInByWhatOthersVouchFor: staff by the hospital's own accounts, a resident by a message of the county's.
func TestPeopleComeInByWhatOthersVouchFor(t *testing.T) {
	hospital, err := accounts.Open("127.0.0.1:0", accounts.Person{Subject: "hz-0017", Name: "曾内科"}, accounts.Person{Subject: "hz-0099", Name: "无此人"})
	if err != nil {
		t.Fatal(err)
	}
	defer hospital.Close()
	messages, reasons := t.TempDir(), &reasons{}
	l := open(t, "", "", 3, func(c *cluster.Config) {
		c.SMSDir = messages
		c.Log = slog.New(slog.NewTextHandler(reasons, nil))
		c.Accounts = openid.Config{Issuer: hospital.Issuer(), Client: "xiangyi", Secret: "of the county", Back: "http://" + c.Portal + "/identity/outside/back"}
		hospital.Knows(accounts.Client{ID: "xiangyi", Secret: "of the county", Back: []string{c.Accounts.Back}})
	})
	desk, kiosk := l.station()
	t.Run("a code on the telephone", func(t *testing.T) { byMessage(t, l, desk, kiosk, messages) })
	t.Run("an account of the hospital's", func(t *testing.T) { byAccount(t, l, hospital, reasons) })
}

// reasons is what the county's operators read: people are told less.
type reasons struct {
	sync.Mutex
	text strings.Builder
}

// Write implements io.Writer.
func (r *reasons) Write(b []byte) (int, error) {
	r.Lock()
	defer r.Unlock()
	return r.text.Write(b)
}

// newest gives what was written since the last time.
func (r *reasons) newest() string {
	r.Lock()
	defer r.Unlock()
	defer r.text.Reset()
	return r.text.String()
}

// trace notes what a browser asks for, with its cookies.
type trace struct {
	sync.Mutex
	back *http.Request // the newest return from the provider
}

// RoundTrip implements http.RoundTripper.
func (t *trace) RoundTrip(r *http.Request) (*http.Response, error) {
	if r.URL.Path == "/identity/outside/back" {
		t.Lock()
		t.back = r.Clone(r.Context())
		t.Unlock()
	}
	return http.DefaultTransport.RoundTrip(r)
}

// visitor is somebody at a browser of their own, before the portal.
func (l *land) visitor(t *testing.T) (*formclient.Browser, *trace) {
	way := &trace{}
	b, err := formclient.NewBrowserBy(l.portal, way)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(b.Close)
	return b, way
}

// comes goes to the hospital's page from the portal's, and picks an account there.
func (l *land) comes(t *testing.T, b *formclient.Browser, subject string) *formclient.Page {
	t.Helper()
	there, err := l.until(b, "/identity/signin", "用医院账号登录").Link("/identity/outside")
	if err != nil {
		t.Fatal(err)
	}
	page, err := b.Press(l.ctx, there.Href, "/authorize", map[string]string{"subject": subject})
	if page == nil {
		t.Fatal(err)
	}
	return page
}

func byAccount(t *testing.T, l *land, hospital *accounts.Provider, reasons *reasons) {
	l.staff(t, "county1") // has chosen a password
	operator, security := l.staff(t, "operator"), l.staff(t, "security")
	b, way := l.visitor(t)
	if p := l.comes(t, b, "hz-0017"); !p.Says("尚未绑定") || !p.Says("hz-0017") {
		t.Errorf("an account that is nobody's: %s", p.Short())
	}
	l.press(operator, "/identity/staff/d01", "/do/identity.bind-account", map[string]string{"subject": "hz-0017"})
	asked := l.comes(t, b, "hz-0017")
	if asked.URL.Path != "/identity/factor" {
		t.Fatalf("the hospital's account alone leads to %s", asked.URL.Path)
	}
	if p, err := b.PassFactor(l.ctx, asked); err != nil || !p.Says("今日工作") {
		t.Fatalf("the doctor is not let in: %v", err)
	}
	l.replays(t, way.back)
	if p := l.comes(t, b, "hz-0099"); !p.Says("尚未绑定") {
		t.Errorf("another account: %s", p.Short())
	}
	for why, f := range map[string]accounts.Faults{
		"different provider": {Issuer: "https://elsewhere.example"}, "audience": {Audience: "another-system"}, "expired": {Expired: true},
		"reused session":  {SessionAge: 5 * time.Minute},
		"another sign-in": {Nonce: true}, "signature": {Signature: true},
	} {
		hospital.Spoil(f)
		reasons.newest()
		fresh, _ := l.visitor(t)
		if p, said := l.comes(t, fresh, "hz-0017"), reasons.newest(); !p.Says("没有验证成功") || !strings.Contains(said, why) {
			t.Errorf("a token that is wrong (%s): %s; %s", why, p.Short(), said)
		}
	}
	hospital.Spoil(accounts.Faults{})
	l.press(security, "/identity/staff/d01", "/do/identity.suspend-staff", map[string]string{"reason": "休假"})
	fresh, _ := l.visitor(t)
	if p := l.comes(t, fresh, "hz-0017"); !p.Says("尚未绑定可以使用的") {
		t.Errorf("a suspended doctor: %s", p.Short())
	}
	l.press(security, "/identity/staff/d01", "/do/identity.suspend-staff", map[string]string{"reason": "回来上班"})
	if err := hospital.Close(); err != nil {
		t.Fatal(err)
	}
	p, err := fresh.Open(l.ctx, "/identity/outside")
	if err != nil || !p.Says("暂时无法连接") {
		t.Errorf("with the provider away: %s, %v", p.Short(), err)
	}
	if _, err := fresh.SignIn(l.ctx, "county1", chosen); err != nil {
		t.Errorf("the password opens no more: %v", err)
	}
}

// replays sends what came back from the provider once more, with the cookies that went with it.
func (l *land) replays(t *testing.T, back *http.Request) {
	t.Helper()
	again := back.Clone(l.ctx)
	again.RequestURI = ""
	answer, err := http.DefaultTransport.RoundTrip(again)
	if err != nil {
		t.Fatal(err)
	}
	defer answer.Body.Close()
	for _, c := range answer.Cookies() {
		if c.Name == "xiangyi-portal" && c.MaxAge >= 0 && c.Value != "" {
			t.Error("an answer that came before opens the portal again")
		}
	}
	if answer.StatusCode != http.StatusConflict {
		t.Errorf("an answer that came before: %s", answer.Status)
	}
}

func (l *land) staff(t *testing.T, login string) *formclient.Browser {
	t.Helper()
	b, err := formclient.NewBrowser(l.portal)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(b.Close)
	l.must(Enter(l.ctx, b, Login{login, first, chosen}))
	return b
}

var sixDigits = regexp.MustCompile(`验证码 ([0-9]{6})`)

// byMessage has the doctor register somebody with a telephone, who then comes in by a code.
func byMessage(t *testing.T, l *land, desk, kiosk, messages string) {
	doctor := l.enters(desk)
	l.press(doctor, "/identity/register", "/do/identity.register", map[string]string{"name": "邝示例", "sex": "2", "birth": "1961-02-03", "phone": "19900001234"})
	b, err := formclient.NewBrowser(kiosk)
	l.must(err)
	defer b.Close()
	l.until(b, "/identity/signin", "短信验证码")
	p := l.press(b, "/identity/signin", "/identity/code", nil)
	f, err := p.Form("/identity/code")
	l.must(err)
	p, err = b.Submit(l.ctx, f, map[string]string{"phone": "199 0000 1234"})
	l.must(err)
	if strings.Contains(p.URL.String(), "1234") {
		t.Errorf("the number stands in an address: %s", p.URL)
	}
	code := ""
	for code == "" {
		if l.ctx.Err() != nil {
			t.Fatal("no message comes")
		}
		wait(l.ctx)
		sent, _ := os.ReadFile(filepath.Join(messages, sms.OutboxFile)) // not there yet
		if found := sixDigits.FindSubmatch(sent); found != nil {
			code = string(found[1])
		}
	}
	f, err = p.Form("/identity/enter")
	l.must(err)
	p, err = b.Submit(l.ctx, f, map[string]string{"secret": code})
	l.must(err)
	if !strings.HasPrefix(p.URL.Path, "/identity/consent") { // the first time
		t.Errorf("the code leads to %s: %s", p.URL.Path, p.Short())
	}
}

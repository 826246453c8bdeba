package meeting

import (
	"context"
	"crypto/rand"
	"crypto/tls"
	"encoding/pem"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/go-json-experiment/json"
	"github.com/nats-io/nats.go"

	"xiangyi/cloud/cluster"
	"xiangyi/cloud/gateway/outlet"
	"xiangyi/cloud/nodeapi"
	"xiangyi/cmd/internal/demo"
	"xiangyi/cmd/sandbox/county/loopback"
	"xiangyi/cmd/sandbox/county/pki"
	"xiangyi/cmd/sandbox/formclient"
	"xiangyi/edge/station"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/oversight/compliance"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/host/web/webtest"
	"xiangyi/protocol/neighbour"
	"xiangyi/protocol/seal"
)

const (
	first  = "Demo-first-1"
	chosen = "Demo-own-2"
)

var granny = identity.Card{Name: "王样例", Number: "990101195003071028", Sex: "2", Birth: "19500307"}

// land is a county of one node in this process, and a station where a test wants one.
type land struct {
	*testing.T
	ctx      context.Context
	trust    *pki.Authority
	secrets  seal.Secrets
	portal   string
	stations string
	outlet   string
}

func (l *land) must(err error) {
	l.Helper()
	if err != nil {
		l.Fatal(err)
	}
}

// run lives until the test ends.
func (l *land) run(run func(context.Context) error, end func() error) {
	ctx, cancel := context.WithCancel(context.Background())
	done := make(chan error, 1)
	go func() { done <- run(ctx) }()
	l.Cleanup(func() {
		cancel()
		if err := errors.Join(<-done, end()); !errors.Is(err, context.Canceled) {
			l.Errorf("ended with %v", err)
		}
	})
}

func open(t *testing.T, name neighbour.Name, title string, secret byte, with ...func(*cluster.Config)) *land {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), 2*time.Minute)
	t.Cleanup(cancel)
	l := &land{T: t, ctx: ctx}
	var err error
	l.trust, err = pki.New()
	l.must(err)
	tls, err := l.trust.Issue("n1", "node")
	l.must(err)
	key, err := seal.NewPrivateKey(rand.Reader)
	l.must(err)
	l.secrets = seal.Secrets{County: [32]byte{secret}, Site: [32]byte{secret, 1}, Key: key}
	at, err := loopback.Free(8)
	l.must(err)
	l.stations, l.portal, l.outlet = at[1], at[3], at[6]
	seed := demo.Requests([]protocol.Site{"v01"}, map[string]string{"operator": first, "security": first, "auditor": first, "supervisor": first, "doctor1": first, "county1": first})
	seed = append(append(seed, demo.Neighbours(name)...), demo.Subscriber("region")...)
	home, err := protocol.Encode(&identity.Registration{
		Name: granny.Name, Type: care.DocumentCard, Number: granny.Number, Home: "v01",
	})
	l.must(err)
	if name == "east" { // she lives there
		doctor := care.Actor{ID: "v11", Role: care.Doctor, Method: care.ByPassword, Assurance: 2}
		seed = append(seed, care.Request{Actor: doctor, Name: "identity.register", Input: home, Key: "granny"})
	}
	c := cluster.Config{Node: "n1", Dir: t.TempDir(), Raft: at[0], Stations: at[1], Routes: at[2], Portal: at[3], Ops: at[4],
		Peers: []cluster.Peer{{ID: "n1", Raft: at[0], Routes: at[2]}}, TLS: tls, Roots: l.trust.PEM(), Secrets: l.secrets, Sites: []protocol.Site{"v01"}, Seed: seed,
		Neighbours: cluster.Neighbours{Name: name, Title: title, Phone: "0000-000000", Listen: at[5], Doors: []string{at[5]}},
		Outlet:     cluster.Outlet{Listen: at[6]}, Hospital: cluster.HospitalConfig{Listen: at[7], Organisation: "c1"},
		Theme: "xiangyi", Now: time.Now, Rand: rand.Reader, Log: slog.New(slog.DiscardHandler)}
	for _, change := range with {
		change(&c)
	}
	n, err := cluster.Open(c)
	l.must(err)
	l.run(n.Run, n.Close)
	return l
}

// station opens one and gives its desk and its kiosk.
func (l *land) station() (desk, kiosk string) {
	l.Helper()
	tls, err := l.trust.Issue("v01", "station")
	l.must(err)
	key, err := seal.NewPrivateKey(rand.Reader)
	l.must(err)
	at, err := loopback.Free(4)
	l.must(err)
	s, err := station.Open(station.Config{Site: "v01", Name: "青石村卫生站", Dir: l.TempDir(), Kiosk: at[0], Desk: at[1], Ops: at[2], MQTT: at[3],
		County: []string{l.stations}, TLS: tls, Secrets: seal.Secrets{County: l.secrets.County, Site: [32]byte{9}, Key: key}, CountyKey: l.secrets.Key.Public(),
		Terminal: "v01-kiosk", Theme: "xiangyi", WidthPx: 1080, WidthMM: 398, Now: time.Now, Rand: rand.Reader, Log: slog.New(slog.DiscardHandler)})
	l.must(err)
	l.run(s.Run, s.Close)
	return at[1], at[0]
}

// enters signs a doctor in, once their account is there.
func (l *land) enters(at string) *formclient.Browser {
	l.Helper()
	b, err := formclient.NewBrowser(at)
	l.must(err)
	l.Cleanup(b.Close)
	l.must(Enter(l.ctx, b, Login{"doctor1", first, chosen}))
	return b
}

func (l *land) press(b *formclient.Browser, at, action string, values map[string]string) *formclient.Page {
	l.Helper()
	p, err := b.Press(l.ctx, at, action, values)
	l.must(err)
	return p
}

// until opens a page again and again until it says something.
func (l *land) until(b *formclient.Browser, at, says string) *formclient.Page {
	l.Helper()
	for {
		p, err := b.Open(l.ctx, at)
		l.must(err)
		if p.Says(says) {
			return p
		}
		if l.ctx.Err() != nil {
			l.Fatalf("it never says %s: %s", says, p.Text)
		}
		wait(l.ctx)
	}
}

// wait is the pause between two tries. The caller checks the context.
func wait(ctx context.Context) { _ = protocol.Pause(ctx, 200*time.Millisecond) }

func office(l *land) Office {
	return Office{Portal: l.portal, Operator: Login{"operator", first, chosen}, Security: Login{"security", first, chosen}}
}

func TestADoctorReadsWhatAnotherCountyKnows(t *testing.T) {
	east, west := open(t, "east", "示例东县", 1), open(t, "west", "示例西县", 2)
	desk, _ := west.station()
	atHome := east.enters(east.portal)
	person, err := east.until(atHome, "/identity/find?q=1028", granny.Name).Link("/identity/person/")
	east.must(err)
	east.press(atHome, person.Href+"/consent/health", "/do/identity.consent", nil)
	id := person.Href[len("/identity/person/"):]
	east.press(atHome, "/exam/enter/"+id, "/do/exam.enter", map[string]string{"systolic": "162", "diastolic": "95"})
	east.must(Introduce(east.ctx, office(east), office(west)))

	doctor := west.enters(desk)
	west.until(doctor, "/away", "示例东县")
	west.press(doctor, "/away", "/do/away.ask", map[string]string{"number": granny.Number, "county": "east", "why": "头晕", "leave": "word"})
	answer, err := west.until(doctor, "/away", "已经取到").Link("/away/answer/")
	west.must(err)
	told := west.until(doctor, answer.Href, "162 mmHg")
	if !told.Says(granny.Name) || !told.Says("示例东县") {
		t.Errorf("the doctor reads %s", told.Text)
	}
	hears(t, east)
	audited(t, east)
	west.press(doctor, answer.Href, "/do/away.note", map[string]string{"note": "已加用降压药"})
	east.until(atHome, "/away/person/"+id, "已加用降压药")
	t.Run("the pages are sound", func(t *testing.T) {
		tab := webtest.Browser(t, 1280, 900)
		sound(t, tab, desk, "doctor1", "/away", answer.Href)
		sound(t, tab, east.portal, "doctor1", "/away/person/"+id)
		sound(t, tab, west.portal, "security", "/away/neighbours/east")
	})
}

// hears has a system of others subscribe, and hear that a reading was entered.
func hears(t *testing.T, l *land) {
	t.Helper()
	own, err := l.trust.Issue("region", "partner") // whose root it is does not matter
	l.must(err)
	security, err := formclient.NewBrowser(l.portal)
	l.must(err)
	defer security.Close()
	_, err = security.SignIn(l.ctx, "security", chosen)
	l.must(err)
	text := pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: own.Certificates[0].Certificate[0]})
	l.press(security, "/subscribers", "/do/subscribers.admit", map[string]string{"name": "region", "title": "示例市健康平台", "why": "更新健康档案索引", "certificate": string(text)})
	c, told := l.listens(own)
	last := l.next(told, `"kind":"observation"`)

	// The assessment is withdrawn: nothing more is heard. After a new one they go on where they stood.
	const page, use = "/privacy/register", "subscriber.region"
	l.press(security, page, "/do/privacy.withdraw", map[string]string{"use": use, "words": "对方发生泄露"})
	for !c.IsClosed() {
		if m, err := told.NextMsg(100 * time.Millisecond); err == nil && m.Respond(nil) == nil {
			l.must(json.Unmarshal(m.Data, &last))
		}
		l.must(l.ctx.Err())
	}
	supervisor, err := formclient.NewBrowser(l.portal)
	l.must(err)
	defer supervisor.Close()
	l.must(Enter(l.ctx, supervisor, Login{"supervisor", first, chosen}))
	l.press(supervisor, page, "/do/privacy.assess", map[string]string{"use": use, "risk": "可能和人对上", "measures": "换了新的密钥"})
	l.press(security, page, "/do/privacy.admit", nil)
	c, told = l.listens(own)
	defer c.Close()
	for n := l.next(told, ""); n.After > last.To; { // what was under way when the line ended comes once more, later
		n = l.next(told, "")
	}
}

// listens connects as a subscriber, once the node knows that they may.
func (l *land) listens(own *tls.Config) (*nats.Conn, *nats.Subscription) {
	l.Helper()
	for {
		c, err := nats.Connect("tls://"+l.outlet, nats.Secure(own))
		if err == nil {
			told, err := c.SubscribeSync("to.region")
			l.must(err)
			return c, told
		}
		wait(l.ctx)
		l.must(l.ctx.Err())
	}
}

// next is the next notice that says something. What comes twice was not acknowledged in time.
func (l *land) next(told *nats.Subscription, says string) (n outlet.Notice) {
	l.Helper()
	for {
		m, err := told.NextMsgWithContext(l.ctx)
		l.must(err)
		l.must(m.Respond(nil))
		if strings.Contains(string(m.Data), says) {
			l.must(json.Unmarshal(m.Data, &n))
			return n
		}
	}
}

// audited has an auditor fetch the file of the last days with a tool, and holds it against the county's key.
func audited(t *testing.T, l *land) {
	t.Helper()
	b, err := formclient.NewBrowser(l.portal)
	l.must(err)
	defer b.Close()
	l.must(Enter(l.ctx, b, Login{"auditor", first, chosen}))
	today := time.Now().In(care.Zone).Format(time.DateOnly)
	ask := func(login, from string) (int, []byte) {
		r, err := http.NewRequestWithContext(l.ctx, http.MethodPost, "http://"+l.portal+nodeapi.CompliancePath, strings.NewReader(url.Values{"from": {from}, "to": {today}}.Encode()))
		l.must(err)
		r.SetBasicAuth(login, chosen)
		if login == "auditor" {
			code, err := b.Code(l.ctx)
			l.must(err)
			r.Header.Set(nodeapi.CodeHeader, code)
		}
		r.Header.Set("Content-Type", "application/x-www-form-urlencoded")
		answer, err := http.DefaultClient.Do(r)
		l.must(err)
		defer answer.Body.Close()
		body, err := io.ReadAll(answer.Body)
		l.must(err)
		return answer.StatusCode, body
	}
	if code, body := ask("operator", today); code != http.StatusConflict {
		t.Errorf("an operator gets the auditor's file: %d %.80s", code, body)
	}
	var made nodeapi.Audited
	code, body := ask("auditor", today)
	l.must(json.Unmarshal(body, &made))
	about, err := compliance.CheckFile(made.File, l.secrets.Key.Public())
	if code != http.StatusOK || err != nil || !strings.Contains(about, "by a01") {
		t.Errorf("the auditor gets %d, %q, %v", code, about, err)
	}
}

// officeLimits: desk and portal are worked at with mouse and keyboard.
var officeLimits = webtest.Limits{TargetPx: 44, FontMM: 14 * 25.4 / 96}

// sound signs somebody in in a real browser and looks at pages that no other walk comes to. SHOTS names a folder for
// pictures of them.
func sound(t *testing.T, tab webtest.Tab, host, login string, pages ...string) {
	t.Helper()
	webtest.Open(t, tab, "http://"+host+"/identity/signin")
	webtest.Follow(t, tab, fmt.Sprintf(`const f = document.querySelector('form[action="/identity/enter"]');
		f.elements.login.value = %q; f.elements.password.value = %q; f.requestSubmit()`, login, chosen))
	eval := func(script string) string { return webtest.Eval[string](t, tab, script) }
	if err := formclient.PassFactorInTab("", eval, func(script string) { webtest.Follow(t, tab, script) }); err != nil {
		t.Fatal(err)
	}
	for _, p := range pages {
		webtest.Open(t, tab, "http://"+host+p)
		if at := webtest.Eval[string](t, tab, "location.pathname"); at != p {
			t.Errorf("%s leads %s to %s", p, login, at)
		}
		webtest.Clean(t, tab)
		for _, broken := range webtest.Measure(t, tab, 96/25.4).Against(officeLimits) {
			t.Errorf("%s: %s", p, broken)
		}
		if dir := os.Getenv("SHOTS"); dir != "" {
			webtest.Shot(t, tab, filepath.Join(dir, login+strings.ReplaceAll(p, "/", "-")+".png"))
		}
	}
}

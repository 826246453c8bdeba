package phonetest

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"encoding/pem"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"sync/atomic"
	"testing"
	"time"

	"xiangyi/cmd/internal/install"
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

const roundPassword = "Shan-lu 2030 nine bends"

var villageDoctor = caretest.Staff("vd01", care.Doctor)

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// portalTLS is what a node serves to browsers. root and leaf are PEM files.
func portalTLS(t *testing.T) (config *tls.Config, root, leaf string) {
	authority := must(install.NewPortalRoot(&seal.Secrets{Site: [32]byte{7}}))
	key := must(ecdsa.GenerateKey(elliptic.P256(), rand.Reader))
	node := &x509.Certificate{
		DNSNames:    []string{"n1"},
		IPAddresses: []net.IP{net.IPv4(127, 0, 0, 1)},
		NotBefore:   time.Now().Add(-time.Hour),
		NotAfter:    time.Now().AddDate(1, 0, 0),
		PublicKey:   key.Public(),
	}
	config = must(authority.Serve(tls.Certificate{Leaf: node, PrivateKey: key}, time.Now))
	served := must(config.GetCertificate(&tls.ClientHelloInfo{}))
	config.Certificates = []tls.Certificate{*served} // or httptest adds its own
	write := func(content []byte) string {
		file := filepath.Join(t.TempDir(), "certificate.pem")
		if err := os.WriteFile(file, content, 0o600); err != nil {
			t.Fatal(err)
		}
		return file
	}
	root = write(must(authority.Certificate(install.Hosts(node), time.Now())))
	return config, root, write(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: served.Certificate[0]}))
}

// roundCounty has a village doctor, and one resident who is due.
func roundCounty(t *testing.T) *county {
	w := caretest.New(t, serviceregistry.Services()...)
	c := &county{World: w, t: t, centre: w.County(), station: w.Station("v01")}
	c.centre.Seed(care.OrganisationKind.Ref("v01"), "", &care.Organisation{Name: "青石村卫生站", Type: "village", Site: "v01"})
	c.do(c.centre, care.Machine("setup"), "identity.enrol-staff", identity.Enrolment{
		ID:           villageDoctor.ID,
		Name:         "李示例",
		Roles:        []string{string(care.Doctor)},
		Organisation: "v01",
		Login:        "lishili",
		Phone:        "13800000001",
		Secret:       identity.Secret{Text: roundPassword, Again: roundPassword, Salt: "0123456789abcdef0123456789abcdef"},
	})
	c.station.Register("p1", care.Person{Name: "欧阳示甲", Sex: "1", Birth: "1960-01-01"}, care.ConsentBasic, care.ConsentHealth)
	c.do(c.station, villageDoctor, "followup.enrol", form{"person": "p1", "condition": "hypertension"})
	return c
}

// servePortal sets the origin. Requests fail while noSignal is set.
func (c *county) servePortal(config *tls.Config, trial bool, noSignal *atomic.Bool) {
	services := serviceregistry.Services()
	look := must(web.LoadLook(serviceregistry.Screens(services), []screen.Theme{screen.Page{}.Skin()}, nil))
	sessions := &web.Sessions{Cookie: "portal", Rand: rand.Reader, Now: c.Now}
	host := must(web.New(web.Config{
		Channel:  care.Portal,
		Engine:   c.centre.Engine,
		Store:    c.centre.Model,
		Roster:   services,
		Sessions: sessions,
		Screens:  look.Screens,
		Words:    look.Words,
		Static:   look.Static,
		Terminal: care.PortalTerminal("n1"),
		SignIn:   "/identity/signin",
		Frame:    func(*http.Request, web.Session, *screen.Chrome) {},
		Wait:     time.Minute,
		Now:      c.Now,
		Rand:     rand.Reader,
		Log:      slog.Default(),
	}))
	if err := round.Mount(host, round.Config{Lasting: seal.Key{1}, Current: seal.Key{2}, Trial: trial}); err != nil {
		c.t.Fatal(err)
	}
	host.Handle("GET /test-sign-in", http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		who := web.Session{Actor: villageDoctor, Idle: time.Hour, Most: time.Hour}
		who.Actor.Assurance = care.TwoFactors
		if err := sessions.Begin(w, who); err != nil {
			c.t.Error(err)
		}
		http.Redirect(w, r, "/homevisit", http.StatusSeeOther)
	}))
	server := httptest.NewUnstartedServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if noSignal.Load() {
			panic(http.ErrAbortHandler)
		}
		host.ServeHTTP(w, r)
	}))
	server.TLS = config
	server.StartTLS()
	c.t.Cleanup(func() { host.Close(); server.CloseClientConnections(); server.Close() })
	c.origin = server.URL
}

// click is for the round's pages, which change without loading another.
func (p *phone) click(selector string) {
	p.t.Helper()
	control := fmt.Sprintf("document.querySelector(%q)", selector)
	p.until(control + "?.getClientRects().length")
	p.value(control + ".click()")
}

func (p *phone) withPassword(button string) {
	p.t.Helper()
	p.value(fmt.Sprintf("document.getElementById('f-password').value = %q", roundPassword))
	p.click(button)
}

func TestAHomeVisitOverHTTPSInFirefoxAndWebKit(t *testing.T) {
	config, root, leaf := portalTLS(t)
	t.Run("Firefox", func(t *testing.T) {
		engine := webtest.FirefoxTrusting(t, width, height, root)
		p, noSignal := &phone{county: roundCounty(t), Engine: engine}, new(atomic.Bool)
		p.servePortal(config, false, noSignal)
		p.open("/test-sign-in")
		p.says("请选「允许」")
		p.visitHome(noSignal)
		p.until("document.getElementById('evictable').hidden")
	})
	// WebKit gives persistent storage only to an app on Apple's home screen, so here only a trial packs.
	t.Run("WebKit", func(t *testing.T) {
		engine := webtest.WebKitTrusting(t, width, height, leaf)
		p, noSignal := &phone{county: roundCounty(t), Engine: engine}, new(atomic.Bool)
		p.servePortal(config, false, noSignal)
		p.open("/test-sign-in")
		p.says("这个浏览器不能保证保存记录")
		p.withPassword("#pack")
		p.says("不能下载：浏览器可能自行清除")

		p.servePortal(config, true, noSignal)
		p.open("/test-sign-in")
		p.visitHome(noSignal)
		p.says("未发送的记录会丢失")
	})
}

// visitHome packs, saves a critical pressure without a signal, and sends it from the locked page.
func (p *phone) visitHome(noSignal *atomic.Bool) {
	p.t.Log(p.value("navigator.userAgent"))
	p.withPassword("#pack")
	p.until("document.querySelector('[data-person=p1], #unlock:not([hidden])')") // locked, if the browser passes no key on
	noSignal.Store(true)
	p.open("/round/")
	p.says("下载名单时的登录密码")
	p.withPassword("#unlock button")
	p.click("[data-person=p1]")
	p.write("systolic", "210/120")
	p.click(".saving > button")
	p.until("document.querySelector('#view > .notice')?.getBoundingClientRect().top >= 0")
	p.open("/round/")
	p.says("本机有 1 条记录等待发送")
	noSignal.Store(false)
	p.until("dispatchEvent(new Event('online')) && document.querySelector('[data-receipt=filed]')")
	p.centre.Look(func(r protocol.Reader) error {
		open, err := care.All(r, care.TaskKind, care.TasksByPerson.Where("p1", "open"))
		if len(open) != 1 || !care.TaskTypesOf(serviceregistry.Services()).Rings(open[0].Value) {
			p.t.Errorf("the open tasks are %+v, want one alarm", open)
		}
		return err
	})
}

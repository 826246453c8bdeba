package mobile_test

import (
	"context"
	"crypto/rand"
	"io"
	"log/slog"
	"net/http"
	"net/http/cookiejar"
	"net/http/httptest"
	"net/url"
	"regexp"
	"strings"
	"testing"
	"time"

	"xiangyi/cloud/mobile"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/oversight/privacy"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/host/web"
)

const origin = "https://m.county.example"

var villageDoctor = care.Actor{ID: "vd01", Role: care.Doctor, Method: care.ByPassword, Assurance: 2, Terminal: "v01-desk"}

type resident struct {
	care.Actor
	name, number, phone string
}

func (r resident) proof() string { return r.number[14:] }

// county is a phone channel and one station, on model stores and a fake clock.
type county struct {
	*caretest.World
	t           *testing.T
	station     *caretest.Site
	server      *mobile.Server
	mother, son resident
	blobs       memoryBlobs
	closed      func(context.Context) map[string]bool
}

func newCounty(t *testing.T, o mobile.Options) *county {
	t.Helper()
	identity.CheapSecrets(t)
	services := serviceregistry.Services()
	c := &county{World: caretest.New(t, services...), t: t, blobs: memoryBlobs{}}
	c.station = c.Station("v01")
	c.County().Run(identity.Initial()...)
	c.County().Do(care.Machine("county"), "identity.offer", identity.Offering{SMS: true, Phone: origin})
	c.Settle()
	c.mother = c.register("王样例", "99010119500307102", "13800000001")
	c.son = c.register("李样本", "99010119791120115", "13800000002")
	c.serve(o)
	return c
}

func (c *county) approveApp(issuer string) {
	use := privacy.NewUse{
		To: care.AppPartner(issuer), Partner: true, Title: "示例应用", Data: "预约和报告", Why: "居民办事",
		Ground: care.ByDuty, Contract: "示例合同", Until: c.Now().AddDate(1, 0, 0).Format(time.DateOnly),
	}
	c.County().Run(privacy.Agreed(use, "泄露", "加密", "q01", "e01")...)
}

// serve starts a node's phone channel.
func (c *county) serve(o mobile.Options) {
	t := c.t
	o.Address = origin
	var err error
	c.server, err = mobile.New(mobile.Config{Options: o, Secret: []byte("test"), Theme: screen.Xiangyi(),
		Fresh: func(*http.Request) screen.Freshness { return screen.Freshness{} },
		Web: web.Config{Engine: c.County().Engine, Store: c.County().Model, Roster: serviceregistry.Services(), Wait: time.Minute,
			Closed: c.closed, Blobs: c.blobs, Now: c.Now, Rand: rand.Reader, Log: slog.New(slog.NewTextHandler(t.Output(), nil))}})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(c.server.Close)
}

// register completes the ID number with its check character.
func (c *county) register(name, number, phone string) resident {
	sum := 0
	for _, digit := range number {
		sum = (sum + int(digit-'0')) * 2 % 11
	}
	number += string("10X98765432"[sum])
	s, err := identity.ByCard(c.t.Context(), c.station.Engine, "v01-kiosk", identity.Card{Name: name, Number: number})
	if err != nil {
		c.t.Fatal(err)
	}
	for _, q := range identity.Initial() {
		var form identity.ConsentForm
		if q.Name == "identity.publish-form" && protocol.Decode(q.Input, &form) == nil {
			c.station.Do(s.Actor, "identity.consent",
				identity.Agreement{Person: s.Actor.ID, Purpose: form.Purpose, Version: form.Version})
		}
	}
	r := resident{Actor: s.Actor, name: name, number: number}
	c.setPhone(&r, phone)
	return r
}

func (c *county) setPhone(r *resident, phone string) {
	r.phone = phone
	c.station.Do(villageDoctor, "identity.contact", identity.Contact{Person: r.ID, Phone: phone})
	c.Settle()
}

// codes returns how many codes were sent to anybody, and the newest.
func (c *county) codes() (n int, newest string) {
	var at time.Time
	for _, r := range []resident{c.mother, c.son} {
		c.County().Look(func(rd protocol.Reader) error {
			all, err := caretest.Collect[care.Notice](rd,
				care.NoticesByPerson.For(r.ID))
			for _, f := range all {
				text, err := f.Value.SMSText(rd)
				if err != nil {
					return err
				}
				if code := regexp.MustCompile(`\d{6}`).FindString(text); code != "" && f.Value.SMS {
					if n++; f.Value.At.After(at) {
						at, newest = f.Value.At, code
					}
				}
			}
			return err
		})
	}
	return n, newest
}

// phone is a browser whose requests reach the channel without a socket.
type phone struct {
	*county
	client  http.Client
	address string
	header  http.Header
}

func (c *county) phone() *phone {
	p := &phone{county: c, address: "192.0.2.1:1000", header: http.Header{}}
	p.client.Jar, _ = cookiejar.New(nil) // fails only on options
	p.client.Transport = p
	return p
}

func (p *phone) RoundTrip(r *http.Request) (*http.Response, error) {
	if r.URL.Hostname() == "127.0.0.1" { // the WeChat simulator
		return http.DefaultTransport.RoundTrip(r)
	}
	in, w := httptest.NewRequest(r.Method, r.URL.String(), r.Body), httptest.NewRecorder()
	in.Header, in.RemoteAddr = r.Header.Clone(), p.address
	for name, values := range p.header {
		in.Header[name] = values
	}
	p.server.ServeHTTP(w, in)
	resp := w.Result()
	resp.Request = r
	return resp, nil
}

type page struct {
	*http.Response
	t    *testing.T
	html string
}

func (p *phone) read(resp *http.Response, err error) page {
	if err != nil {
		p.t.Fatal(err)
	}
	defer resp.Body.Close()
	body, err := io.ReadAll(resp.Body)
	if err != nil {
		p.t.Fatal(err)
	}
	return page{resp, p.t, string(body)}
}

func (p *phone) get(path string) page { return p.read(p.client.Get(origin + path)) }

func (p *phone) post(path string, pairs ...string) page {
	form := url.Values{}
	for i := 0; i < len(pairs); i += 2 {
		form.Set(pairs[i], pairs[i+1])
	}
	return p.read(p.client.PostForm(origin+path, form))
}

func (p page) main() string {
	_, main, _ := strings.Cut(p.html, "<main")
	return strings.Join(strings.Fields(regexp.MustCompile(`<[^>]*>`).ReplaceAllString(main, " ")), " ")
}

func (p page) says(text string) page {
	p.t.Helper()
	if !strings.Contains(p.html, text) {
		p.t.Fatalf("%s (%d) lacks %q: %s", p.Request.URL, p.StatusCode, text, p.main())
	}
	return p
}

func (p page) at(path string) page {
	p.t.Helper()
	if p.Request.URL.Path != path || p.StatusCode != http.StatusOK {
		p.t.Fatalf("at %s (%d), want %s: %s", p.Request.URL, p.StatusCode, path, p.main())
	}
	return p
}

func (p *phone) askCode(number string) string {
	p.t.Helper()
	p.Advance(time.Minute)
	p.post(identity.CodePath, "phone", number).at("/identity/signin/code")
	_, code := p.codes()
	return code
}

func (p *phone) enter(code, proof string) page {
	return p.post(identity.EnterPath, "secret", code, "proof", proof, "back", "/identity/me")
}

func (p *phone) signIn(r resident) *phone {
	p.t.Helper()
	p.enter(p.askCode(r.phone), r.proof()).at("/identity/me").says(r.name)
	return p
}

func (p *phone) isSignedOut() {
	p.t.Helper()
	p.get("/identity/me").at("/identity/signin")
}

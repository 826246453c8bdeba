package connecttest

import (
	"crypto/rand"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"maps"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"xiangyi/cmd/internal/fhirclient"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/oversight/subscribers"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/codec/jwks"
	"xiangyi/protocol/host/web"
	"xiangyi/protocol/host/web/webtest"
	"xiangyi/protocol/seal"
)

func (f *fixture) testRegistration() {
	set := read[subscribers.Client](f, subscribers.ClientRef("demo")).Keys
	for i, try := range []struct {
		change form
		want   protocol.Code
	}{
		{form{"keys": set}, ""},
		{form{"keys": strings.TrimSuffix(strings.TrimPrefix(set, `{"keys":[`), "]}")}, ""},
		{form{"keys": "\ufeff" + strings.ReplaceAll(f.publicKey, "\n", "\r\n")}, ""},
		{form{"keys": f.demo.Key}, "key-private"},
		{form{"keys": `{"kty":"oct","k":"c2VjcmV0"}`}, "key-private"},
		{form{"keys": f.publicKey + f.publicKey[:80]}, "key-form"},
		{form{"keys": "{}"}, "key-form"},
		{form{"name": "demo"}, "name-taken"},
		{form{"reads": []string{"all"}}, "no-class"},
		{form{"endpoints": "http://subscriber.invalid/hook"}, "endpoint-form"},
		{form{"endpoints": "https://user@subscriber.invalid"}, "endpoint-form"},
	} {
		in := form{"name": fmt.Sprint("c", i), "title": "t", "why": "w", "keys": f.publicKey, "reads": []string{"staff"}}
		if maps.Copy(in, try.change); try.want == "" {
			f.do(f.county, officer, "subscribers.fhir-register", in)
		} else {
			f.county.Refused(try.want, officer, "subscribers.fhir-register", in)
		}
	}
}

func (f *fixture) testKeysByAddress() {
	var published atomic.Value
	var fetches atomic.Int32
	published.Store(read[subscribers.Client](f, subscribers.ClientRef("demo")).Keys)
	keys := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		fetches.Add(1)
		w.Header().Set("Cache-Control", "max-age=60")
		fmt.Fprint(w, published.Load())
	}))
	defer keys.Close()
	f.do(f.county, officer, "subscribers.fhir-register",
		form{"name": "by-address", "title": "t", "why": "w", "keys": keys.URL + "/jwks", "reads": []string{"staff"}})
	c := f.approve(&fhirclient.Client{Origin: f.demo.Origin, ID: "by-address", Key: f.demo.Key}, care.ByDuty)
	published.Store(`{"keys":[]}`)
	if f.expect(f.signIn(c), 200, "Practitioner"); fetches.Load() != 1 {
		f.t.Errorf("the keys were fetched %d times", fetches.Load())
	}
	f.Advance(61 * time.Second)
	f.contains(fmt.Sprint(c.Assert(f.t.Context(), c.Claims(f.Now()))), "invalid_client")
}

// portal serves the security officer's pages in a language.
func (f *fixture) portal(language string) string {
	var screens []fs.FS
	services := serviceregistry.Services()
	for _, s := range services {
		if s.Screens != nil {
			screens = append(screens, s.Screens)
		}
	}
	assets, err := web.LoadLook(screens, []screen.Theme{screen.Xiangyi()}, nil)
	f.must(err)
	sessions := &web.Sessions{Cookie: "s", Key: seal.Derive([]byte("test"), "sessions"), Rand: rand.Reader, Now: f.Now}
	host, err := web.New(web.Config{
		Channel: care.Portal, Engine: f.county.Engine, Store: f.county.Model, Roster: services, Sessions: sessions,
		Screens: assets.Screens, Words: assets.Words, Static: assets.Static, Blobs: blobs{},
		Wait: time.Minute, Now: f.Now, Rand: rand.Reader, Log: slog.Default(),
		Frame: func(_ *http.Request, _ web.Session, c *screen.Chrome) { c.Theme = screen.Xiangyi() },
	})
	f.must(err)
	signedIn := httptest.NewRecorder()
	f.must(sessions.Begin(signedIn, web.Session{Actor: officer, Idle: time.Hour, Most: time.Hour}))
	cookie := signedIn.Result().Cookies()[0]
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		r.Header.Set("Cookie", "xiangyi-look="+language)
		r.AddCookie(cookie)
		host.ServeHTTP(w, r)
	}))
	f.t.Cleanup(server.Close)
	return server.URL
}

func (f *fixture) testRegistrationPage() {
	if testing.Short() {
		f.t.Skip("needs a browser")
	}
	pages := []string{f.portal("zh-CN") + "/subscribers/fhir", f.portal("en") + "/subscribers/fhir?edit=province"}
	tab := webtest.Browser(f.t, 1366, 900)
	for i, script := range []string{
		fmt.Sprintf(`e.name.value = 'province'; e.title.value = 'Province'; e.why.value = 'Oversight'; e.keys.value = %q`, f.publicKey),
		`e.endpoints.value = '` + unusedEndpoint + `'`,
	} {
		webtest.Open(f.t, tab, pages[i])
		webtest.Clean(f.t, tab)
		webtest.Follow(f.t, tab, fmt.Sprintf(`const form = document.querySelector('[action$=fhir-register]'), e = form.elements;
			form.closest('details').open = true; %s; e.reads[%d].click(); form.requestSubmit()`, script, i))
		var c subscribers.Client
		f.county.Look(func(r protocol.Reader) (err error) {
			c, err = care.ReadOrNone(r, subscribers.ClientKind, subscribers.ClientRef("province").ID)
			return err
		})
		if len(c.Reads) != i+1 || len(c.Endpoints) != i {
			f.t.Fatalf("the form saved %+v", c)
		}
	}
}

func TestPastedKeys(t *testing.T) {
	private, public, _ := fhirclient.NewKey()
	set, err := jwks.Normalise(public)
	if err != nil {
		t.Fatal(err)
	}
	bare := func(pem string) string { return strings.Split(pem, "-----")[2] }
	for _, tc := range []struct {
		text string
		want error
	}{
		{strings.ReplaceAll(public, "\n", "\r"), nil},
		{strings.ReplaceAll(public, "\n", " "), nil},
		{"公钥：" + strings.ReplaceAll(public, "\n", "\n\u00a0\u3000"), nil},
		{bare(public), nil},
		{"```json\n" + set + "\n```", jwks.ErrUnreadable},
		{bare(private), jwks.ErrPrivate},
		{set + private, jwks.ErrPrivate},
		{public + set, jwks.ErrUnreadable},
		{public[40:] + public, jwks.ErrUnreadable},
		{public[:100] + public[104:], jwks.ErrUnreadable},
		{set + set, jwks.ErrUnreadable},
		{set[:40], jwks.ErrUnreadable},
	} {
		if got, err := jwks.Normalise(tc.text); !errors.Is(err, tc.want) || err == nil && got != set {
			t.Errorf("%q: %s, %v; want %v", tc.text, got, err, tc.want)
		}
	}
}

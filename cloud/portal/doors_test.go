package portal

import (
	"crypto/rand"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"net/netip"
	"strings"
	"testing"
	"time"

	"xiangyi/cloud/nodeapi"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/host/callers"
	"xiangyi/protocol/host/web"
	"xiangyi/protocol/seal"
)

func open(t *testing.T) *Portal {
	t.Helper()
	services := serviceregistry.Services()
	w := caretest.New(t, services...)
	look, err := web.LoadLook(serviceregistry.Screens(services), []screen.Theme{screen.Xiangyi()}, nil)
	if err != nil {
		t.Fatal(err)
	}
	p, err := New(Config{Place: "示范县", Theme: screen.Xiangyi(), Fresh: func(*http.Request) screen.Freshness { return screen.Freshness{} },
		Web: web.Config{Engine: w.County().Engine, Store: w.County().Model, Roster: services, Screens: look.Screens, Words: look.Words, Static: look.Static,
			Sessions: &web.Sessions{Cookie: "portal", Key: seal.Key{1}, Rand: rand.Reader, Now: w.Now}, Wait: time.Second, Now: w.Now, Rand: rand.Reader, Log: slog.New(slog.DiscardHandler)}})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(p.Close)
	return p
}

func TestAdministratorsComeInByTheirOwnDoorFromListedAddresses(t *testing.T) {
	p := open(t)
	staff, admin := p.ForStaff(), p.ForAdministrators(callers.Machines{{Prefix: netip.MustParsePrefix("192.0.2.0/28")}})
	signedIn := func(role care.Role) *http.Cookie {
		w := httptest.NewRecorder()
		if err := p.Sessions.Begin(w, web.Session{Actor: protocol.Actor{ID: "x01", Role: role, Method: care.ByPassword, Assurance: 3}, Idle: time.Hour, Most: time.Hour}); err != nil {
			t.Fatal(err)
		}
		return w.Result().Cookies()[0]
	}
	for _, c := range []struct {
		door http.Handler
		role care.Role
		from string
		want int
	}{
		{staff, care.Scheduler, "198.51.100.7:9", http.StatusOK},
		{staff, care.Operator, "198.51.100.7:9", http.StatusSeeOther}, // nobody here: to the sign-in
		{staff, care.Auditor, "127.0.0.1:9", http.StatusSeeOther},
		{admin, care.Operator, "192.0.2.5:9", http.StatusOK},
		{admin, care.Security, "[::ffff:192.0.2.6]:9", http.StatusOK},
		{admin, care.Operator, "127.0.0.1:9", http.StatusOK},
		{admin, care.Operator, "192.0.2.99:9", http.StatusForbidden},
		{admin, care.Scheduler, "192.0.2.5:9", http.StatusSeeOther},
		{p, care.Operator, "198.51.100.7:9", http.StatusOK}, // a county with one door
	} {
		r := httptest.NewRequest(http.MethodGet, "/identity/password", nil)
		r.RemoteAddr = c.from
		r.AddCookie(signedIn(c.role))
		w := httptest.NewRecorder()
		c.door.ServeHTTP(w, r)
		if w.Code != c.want && (c.want != http.StatusOK || w.Code == http.StatusSeeOther || w.Code == http.StatusForbidden) {
			t.Errorf("%s from %s: %d, want %d", c.role, c.from, w.Code, c.want)
		}
	}
	r := httptest.NewRequest(http.MethodPost, nodeapi.OperatePath+"identity.enrol-staff", nil)
	r.SetBasicAuth("operator", "whatever")
	w := httptest.NewRecorder()
	staff.ServeHTTP(w, r)
	if !strings.Contains(w.Body.String(), "other-door") {
		t.Errorf("an operator's tool at the staff's door: %s", w.Body)
	}
}

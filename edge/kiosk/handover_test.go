package kiosk_test

import (
	"context"
	"crypto/rand"
	"io"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"xiangyi/edge/kiosk"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/host/web"
)

func TestNoFileStaysOnTheKiosk(t *testing.T) {
	services := serviceregistry.Services()
	look, err := web.LoadLook(serviceregistry.Screens(services), screen.Themes(), nil)
	if err != nil {
		t.Fatal(err)
	}
	w := caretest.New(t, services...)
	site := w.Station("v01")
	who := site.Register("p-anna", care.Person{Name: "王样例", Birth: "1950-03-07"}, care.ConsentBasic, care.ConsentHealth)
	sessions := &web.Sessions{Cookie: "kiosk", Rand: rand.Reader, Now: w.Now}
	k, err := kiosk.New(kiosk.Config{Fresh: func(context.Context) screen.Freshness { return screen.Freshness{} },
		Web: web.Config{Engine: site.Engine, Store: site.Model, Roster: services, Screens: look.Screens, Words: look.Words,
			Static: look.Static, Sessions: sessions, Terminal: terminal, Wait: time.Minute, Now: w.Now, Rand: rand.Reader,
			Log: slog.New(slog.DiscardHandler)}})
	if err != nil {
		t.Fatal(err)
	}
	k.Handle("GET /inline", http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Type", "application/pdf")
		_, _ = io.WriteString(w, "%PDF-")
	}))
	signedIn := httptest.NewRecorder()
	if err := sessions.Begin(signedIn, web.Session{Actor: who, Idle: time.Hour, Most: time.Hour}); err != nil {
		t.Fatal(err)
	}
	shows := func(path, want string) {
		t.Helper()
		var got *httptest.ResponseRecorder
		for next := path; next != ""; next = got.Header().Get("Location") {
			r := httptest.NewRequest(http.MethodGet, next, nil)
			r.AddCookie(signedIn.Result().Cookies()[0])
			got = httptest.NewRecorder()
			k.ServeHTTP(got, r)
			if got.Header().Get("Content-Disposition") != "" || !strings.HasPrefix(got.Body.String(), "<") {
				t.Fatalf("%s gives a file", next)
			}
		}
		if !strings.Contains(got.Body.String(), want) {
			t.Errorf("%s (%d) lacks %q", path, got.Code, want)
		}
	}
	for _, want := range []string{"不能保存文件", `data-link="https://m.county.example/h/`} {
		for _, path := range []string{"/privacy/file/p-anna", "/privacy/pdf/p-anna", "/inline"} {
			shows(path, want)
		}
		w.County().Do(care.Machine("county"), "identity.offer", identity.Offering{Phone: "https://m.county.example"})
		w.Settle()
		site.Cut()
	}
	shows("/privacy/file/p-other", "not-yours")
	shows("/identity/me/mobile", "/do/identity.hand-over")
	shows("/identity/me/phone", "/do/identity.hand-over")

	token := strings.Repeat("ab", 16)
	site.Do(who, identity.HandOver, identity.HandoverRequest{Path: "/report", Seed: token})
	site.Restore()
	for _, want := range []bool{true, false} {
		w.Settle()
		if code, err := identity.FindHandover(t.Context(), w.County().Engine, token); err != nil || code.SignsIn != want {
			t.Errorf("the code signs in: %v, want %v (%v)", code.SignsIn, want, err)
		}
		leave := httptest.NewRequest(http.MethodPost, "/leave", nil)
		leave.AddCookie(signedIn.Result().Cookies()[0])
		k.ServeHTTP(httptest.NewRecorder(), leave)
	}
}

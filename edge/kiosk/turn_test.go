package kiosk

import (
	"context"
	"crypto/rand"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"testing"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/care/service/records/vitalsigns"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/host/web"
)

// Every sign-in method, and every switch to a relative, ends in Door.Admit.
func TestMeasuringTurnEndsWhenThePatientChanges(t *testing.T) {
	services := serviceregistry.Services()
	look, err := web.LoadLook(serviceregistry.Screens(services), screen.Themes(), nil)
	if err != nil {
		t.Fatal(err)
	}
	w := caretest.New(t, services...)
	site := w.Station("v01")
	anna := site.Register("p-anna", care.Person{Name: "王样例", Birth: "1950-03-07"}, care.ConsentBasic, care.ConsentHealth)
	anna.Terminal = "v01-kiosk"
	sessions := &web.Sessions{Cookie: "kiosk", Rand: rand.Reader, Now: w.Now}
	k, err := New(Config{
		Fresh: func(context.Context) screen.Freshness { return screen.Freshness{} },
		Web: web.Config{
			Engine: site.Engine, Store: site.Model, Roster: services, Screens: look.Screens, Words: look.Words,
			Static: look.Static, Sessions: sessions, Terminal: anna.Terminal, Wait: time.Minute, Now: w.Now,
			Rand: rand.Reader, Log: slog.New(slog.DiscardHandler),
		},
	})
	if err != nil {
		t.Fatal(err)
	}
	defer k.Close()
	for i, tt := range []struct {
		name  string
		next  care.Actor
		filed bool
	}{
		{"she signs in again", anna, true},
		{"another resident signs in", care.Actor{ID: "p-ben", Role: care.Resident}, false},
		{"she switches to a relative", care.Actor{ID: anna.ID, Role: care.Resident, For: "p-ben"}, false},
	} {
		signedIn := httptest.NewRecorder()
		if err := sessions.Begin(signedIn, web.Session{Actor: anna, Idle: time.Hour, Most: time.Hour}); err != nil {
			t.Fatal(err)
		}
		site.Do(anna, "exam.start", vitalsigns.Start{Person: anna.ID})
		r := httptest.NewRequest(http.MethodPost, identity.EnterPath, nil)
		r.AddCookie(signedIn.Result().Cookies()[0])
		k.door.Admit(httptest.NewRecorder(), r, identity.Session{Actor: tt.next}, "/")
		w.Advance(time.Second)
		got := site.Do(care.Machine("intake"), vitalsigns.Record, vitalsigns.Message{
			Device: "cuff", Terminal: anna.Terminal, Seq: uint64(i), Live: true,
			Readings: []vitalsigns.Reading{{Code: "8867-4", Value: "72", Unit: "/min"}},
		})
		if filed := got.About.Kind != vitalsigns.KindHeld; filed != tt.filed {
			t.Errorf("%s: reading filed for her: %v, want %v", tt.name, filed, tt.filed)
		}
	}
}

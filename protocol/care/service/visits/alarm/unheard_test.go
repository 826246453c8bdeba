package alarm_test

import (
	"context"
	"errors"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"slices"
	"testing"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/visits/alarm"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/host/web"
)

func TestASilentDeskBringsTheFirstSMSForward(t *testing.T) {
	for name, site := range map[string]func(*fixture) *caretest.Site{
		"raised at the station": func(f *fixture) *caretest.Site { return f.station },
		"raised in the county":  func(f *fixture) *caretest.Site { return f.county },
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t)
			f.say(site(f), anna, fit)
			f.Advance(30 * time.Second)
			f.Chores()
			f.messaged()

			f.station.Do(care.Machine("alarm"), alarm.ActUnheard, alarm.UnheardAlarm{Task: f.ringing(f.station, 1).ID})
			f.Settle()
			f.Chores()
			f.messaged(doctorCell)
			f.wait(4)
			f.messaged(doctorCell)
		})
	}
}

func TestTheDeskReportsAnAlarmThatNoPageSounds(t *testing.T) {
	for name, c := range map[string]struct {
		soundsFor time.Duration
		want      []time.Duration
	}{
		"no page":              {0, []time.Duration{14 * time.Second}},
		"a tab is discarded":   {20 * time.Second, []time.Duration{32 * time.Second}},
		"a page keeps ringing": {time.Hour, nil},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t)
			f.say(f.station, anna, fit)
			desk, raised := f.deskHost(), f.Now()
			var got []time.Duration
			pause := func(context.Context) error {
				f.Advance(2 * time.Second)
				if f.Now().Sub(raised) <= c.soundsFor {
					desk.ServeHTTP(httptest.NewRecorder(), httptest.NewRequest(http.MethodGet, "/alarm-feed?sounded", nil))
				}
				if f.Now().Sub(raised) > time.Minute {
					return context.Canceled
				}
				return nil
			}
			err := desk.WatchBell(t.Context(), pause, func(context.Context, care.ID) error {
				got = append(got, f.Now().Sub(raised).Round(time.Second))
				return nil
			})
			if !errors.Is(err, context.Canceled) || !slices.Equal(got, c.want) {
				t.Errorf("reported after %v, want %v: %v", got, c.want, err)
			}
		})
	}
}

// deskHost serves the station's desk, without a browser.
func (f *fixture) deskHost() *web.Host {
	f.t.Helper()
	look, err := web.LoadLook(serviceregistry.Screens(serviceregistry.Services()), []screen.Theme{screen.Xiangyi()}, nil)
	if err != nil {
		f.t.Fatal(err)
	}
	host, err := web.New(web.Config{
		Channel: care.Desk, Engine: f.station.Engine, Store: f.station.Model, Roster: serviceregistry.Services(), Bell: &f.bell,
		Screens: look.Screens, Static: look.Static, Now: f.Now, Log: slog.Default(),
		Sessions: &web.Sessions{Cookie: "desk", Now: f.Now},
	})
	if err != nil {
		f.t.Fatal(err)
	}
	return host
}

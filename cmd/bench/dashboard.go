package main

import (
	"cmp"
	"crypto/rand"
	"fmt"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/oversight/feedback"
	"xiangyi/protocol/care/service/visits/appointment"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/host/web"
	"xiangyi/protocol/seal"
)

// supervisorDashboard times the dashboard's HTTP handler on a Badger store, in this process, and again with ten times
// the stations and residents. Each resident has an appointment and a rating in one of twelve months.
func supervisorDashboard(r *run) error {
	perMonth := sized(r, 1, 3, 30) // residents of a station
	if err := measureDashboard(r, "dashboard", 50, perMonth); err != nil {
		return err
	}
	return measureDashboard(r, "dashboard.x10", 500, perMonth)
}

func measureDashboard(r *run, name string, stations, perMonth int) error {
	db, err := recordsIn(filepath.Join(r.dir, name), seal.Secrets{})
	if err != nil {
		return err
	}
	defer db.Close()
	if err := spread(stations*12, func(i int) error {
		return writeHistory(r.ctx, db, func(tx protocol.Tx) error { return writeStationMonth(tx, i%stations, i/stations, perMonth) })
	}); err != nil {
		return fmt.Errorf("fill: %w", err)
	}
	began, people := time.Now(), float64(stations*12*perMonth)
	if err := serviceregistry.DashboardAggregator(db).CatchUp(r.ctx); err != nil {
		return err
	}
	r.emit(Figure{Bench: name, Metric: "people", Value: people})
	r.emit(Figure{Bench: name, Metric: "counted_per_s", Value: 2 * people / time.Since(began).Seconds(), Unit: "records/s"})
	host, cookie, err := supervisorPortal(db)
	if err != nil {
		return err
	}
	defer host.Close()
	var took []time.Duration
	for range pageOpenings {
		page, request, began := httptest.NewRecorder(), httptest.NewRequest(http.MethodGet, "/dashboard", nil), time.Now()
		request.AddCookie(cookie)
		host.ServeHTTP(page, request)
		took = append(took, time.Since(began))
		if want := fmt.Sprintf("<strong>%d</strong>", stations*perMonth); !strings.Contains(page.Body.String(), want) {
			return fmt.Errorf("dashboard without %s: status %d", want, page.Code)
		}
	}
	r.emit(Figure{Bench: name, Metric: "p50_ms", Value: percentile(took, 0.5), Unit: "ms"})
	r.emit(Figure{Bench: name, Metric: "p95_ms", Value: percentile(took, 0.95), Unit: "ms"})
	return nil
}

func writeStationMonth(tx protocol.Tx, station, monthsAgo, people int) (err error) {
	year, month, _ := tx.Now().In(care.Zone).Date()
	at := time.Date(year, month-time.Month(monthsAgo), 1, 0, 0, 0, 0, care.Zone)
	site := protocol.Site(fmt.Sprintf("s%03d", station))
	put := func(kind protocol.Kind, id, person care.ID, value any) {
		_, writeErr := care.Write(tx, care.As[any](kind), protocol.Draft{Ref: protocol.Ref{Kind: kind, ID: id}, Subject: person}, &value)
		err = cmp.Or(err, writeErr)
	}
	if monthsAgo == 0 {
		put(care.KindOrganisation, care.ID(site), "", &care.Organisation{Name: fmt.Sprint("卫生站", station), Site: site})
	}
	for range people {
		id := tx.NewID()
		put(appointment.KindAppointment, id, id, &appointment.Appointment{Person: id, Site: site, At: at, State: appointment.Seen})
		put(feedback.KindSurvey, id, id, &feedback.Survey{Person: id, Site: site, At: at, Whole: "good"})
	}
	return err
}

func supervisorPortal(db protocol.Store) (*web.Host, *http.Cookie, error) {
	services, signedIn := serviceregistry.Services(), httptest.NewRecorder()
	engine, engineErr := care.NewEngine(db, care.InCounty, nil, services)
	look, lookErr := web.LoadLook(serviceregistry.Screens(services), []screen.Theme{screen.Page{}.Skin()}, []screen.Metric{{}})
	sessions := &web.Sessions{Cookie: "portal", Rand: rand.Reader, Now: time.Now}
	who := care.Actor{ID: "q01", Role: care.Supervisor, Assurance: 3}
	err := sessions.Begin(signedIn, web.Session{Actor: who, Idle: time.Hour, Most: time.Hour})
	if err := cmp.Or(engineErr, lookErr, err); err != nil {
		return nil, nil, err
	}
	host, err := web.New(web.Config{
		Channel: care.Portal, Engine: engine, Store: db, Roster: services, Sessions: sessions,
		Screens: look.Screens, Words: look.Words, Static: look.Static, SignIn: "/identity/signin",
		Now: time.Now, Rand: rand.Reader, Log: quiet, Frame: func(*http.Request, web.Session, *screen.Chrome) {},
	})
	return host, signedIn.Result().Cookies()[0], err
}

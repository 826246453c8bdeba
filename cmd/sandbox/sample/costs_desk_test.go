//go:build !race

package sample

import (
	"context"
	"crypto/rand"
	"net/http"
	"net/http/httptest"
	"testing/synctest"
	"time"

	"xiangyi/cloud/portal"
	"xiangyi/cmd/sandbox/formclient"
	"xiangyi/edge/desk"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/operations/catalogue"
	"xiangyi/protocol/host/web"
	"xiangyi/replication/store"
)

// waitingFeed waits for news, which a store without goroutines does not.
type waitingFeed struct{ *store.DB }

func (f waitingFeed) Next(
	ctx context.Context, after protocol.Cursor, most int, open func(*protocol.Change) bool,
) ([]protocol.Item, error) {
	for changed := f.Changed(); after >= f.Last(); changed = f.Changed() {
		select {
		case <-changed:
		case <-ctx.Done():
			return nil, ctx.Err()
		}
	}
	return f.DB.Next(ctx, after, most, open)
}

func (d *costDay) webConfig(at *site, feed protocol.Store) web.Config {
	const terminal = "desk-1"
	menu := &catalogue.Menu{Feed: at.store, Now: d.clock, Read: func(ctx context.Context) (map[string]bool, error) {
		offered, err := catalogue.At(ctx, at.engine, terminal)
		return offered.Closed, err
	}}
	return web.Config{
		Engine:   at.engine,
		Store:    laggingFeed{feed},
		Roster:   d.services,
		Screens:  d.look.Screens,
		Words:    d.look.Words,
		Static:   d.look.Static,
		Sessions: &web.Sessions{Cookie: "session", Rand: rand.Reader, Now: d.clock},
		Terminal: terminal,
		DraftDir: d.t.TempDir(),
		Wait:     time.Minute,
		Now:      d.clock,
		Rand:     rand.Reader,
		Log:      d.log,
		Closed: func(ctx context.Context) map[string]bool {
			closed, err := menu.Closed(ctx)
			if err != nil {
				d.t.Errorf("read the catalogue: %v", err)
			}
			return closed
		},
	}
}

// delivered is the state of an uplink that keeps up.
var delivered = screen.Freshness{Sync: screen.Sync{State: screen.SyncDelivered}}

func (d *costDay) deskOf(s *station) *web.Host {
	fresh := func(context.Context) screen.Freshness { return delivered }
	served, err := desk.New(desk.Config{Web: d.webConfig(s.site, waitingFeed{s.db}), Place: s.title, Fresh: fresh})
	check(d.t, err)
	d.t.Cleanup(served.Close)
	return served.Host
}

func (d *costDay) countyPortal() *web.Host {
	fresh := func(*http.Request) screen.Freshness { return delivered }
	served, err := portal.New(portal.Config{Web: d.webConfig(d.county.site, d.county.store), Fresh: fresh})
	check(d.t, err)
	d.t.Cleanup(served.Close)
	return served.Host
}

// workplace is a member of staff at a browser. It counts the host's work, and not the browser's.
type workplace struct {
	day     *costDay
	host    *web.Host
	cookie  *http.Cookie
	browser *formclient.Browser
	lag     time.Duration // of the page's event stream; zero: it opens none

	step  costStep // to which requests count
	page  *formclient.Page
	leave func() // ends the stream
}

func (d *costDay) seat(host *web.Host, login string, lag time.Duration) *workplace {
	session, answer := web.Session{Actor: staff(login), Name: login, Idle: day, Most: day}, httptest.NewRecorder()
	session.Actor.Assurance = care.TwoFactors
	check(d.t, host.Sessions.Begin(answer, session))
	w := &workplace{day: d, host: host, cookie: answer.Result().Cookies()[0], lag: lag, leave: func() {}}
	var err error
	w.browser, err = formclient.NewBrowserBy("localhost", inProcess{w})
	check(d.t, err)
	return w
}

func (w *workplace) ServeHTTP(out http.ResponseWriter, r *http.Request) {
	r.AddCookie(w.cookie)
	if r.URL.Path == "/live/" {
		w.stream(r)
		return
	}
	w.day.count(w.step, func() { w.host.ServeHTTP(out, r) })
}

// stream serves a page's event stream until the user leaves the page.
func (w *workplace) stream(r *http.Request) {
	ctx, cancel := context.WithCancel(withLag(w.day.ctx, w.lag))
	ended := make(chan struct{})
	w.leave = func() {
		cancel()
		<-ended
		synctest.Wait()
	}
	w.day.count(stepRepaints, func() {
		go func() {
			defer close(ended)
			answer := &httptest.ResponseRecorder{} // without a body
			w.host.ServeHTTP(answer, r.WithContext(ctx))
			if ctx.Err() == nil {
				w.day.t.Errorf("a stream has ended by itself, with status %d", answer.Code)
			}
		}()
		synctest.Wait()
	})
}

func (w *workplace) open(step costStep, address string) {
	w.navigate(step, func() (*formclient.Page, error) { return w.browser.Open(w.day.ctx, address) })
}

// submit sends the page's form for an action, and follows the redirect.
func (w *workplace) submit(step costStep, action string, values map[string]string) {
	f, err := w.page.Form("/do/" + action)
	check(w.day.t, err)
	w.navigate(step, func() (*formclient.Page, error) { return w.browser.Submit(w.day.ctx, f, values) })
}

func (w *workplace) navigate(step costStep, request func() (*formclient.Page, error)) {
	t := w.day.t
	w.leave()
	w.step = step
	page, err := request()
	check(t, err)
	check(t, page.OK())
	w.page = page
	if w.lag == 0 {
		return
	}
	stream, err := w.browser.SharedStream(w.day.ctx, page)
	check(t, err)
	check(t, stream.Close())
}

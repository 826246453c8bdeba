package web_test

import (
	"context"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/host/web"
)

func TestLivePageFollowsWhatItRead(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var w *caretest.World
		var station *caretest.Site
		d := build(t, func(c *web.Config) {
			for i := range c.Roster[0].Pages {
				if page := &c.Roster[0].Pages[i]; page.Live != nil {
					page.Live = []protocol.Kind{"unrelated"}
				}
			}
			w = caretest.New(t, c.Roster...)
			station = w.Station("v01")
			c.Engine, c.Store = station.Engine, station.Model
			frame := c.Frame
			c.Frame = func(r *http.Request, who web.Session, chrome *screen.Chrome) { // as the kiosk's runs a view
				frame(r, who, chrome)
				if _, err := station.Engine.Show(r.Context(), care.Request{Actor: who.Actor, Name: "notebook.find"}); err != nil {
					t.Error(err)
				}
			}
		})
		signIn := httptest.NewRecorder()
		d.host.ServeHTTP(signIn, httptest.NewRequest(http.MethodPost, "/enter", nil))
		request := func(ctx context.Context, path string) *http.Request {
			r := httptest.NewRequestWithContext(ctx, http.MethodGet, path, nil)
			r.AddCookie(signIn.Result().Cookies()[0])
			return r
		}
		write := func(s *caretest.Site, person care.ID, text string) {
			s.Seed(protocol.Ref{Kind: "note", ID: care.ID(text)}, person, &note{text})
		}
		write(w.County(), "p1", "walked")

		at := station.Last()
		d.host.ServeHTTP(httptest.NewRecorder(), request(t.Context(), "/notebook"))
		ctx, leave := context.WithCancel(t.Context())
		defer leave()
		stream := httptest.NewRecorder()
		go d.host.ServeHTTP(stream, request(ctx, fmt.Sprintf("/live/%d/notebook", at)))
		settle := func() string {
			time.Sleep(time.Second)
			synctest.Wait()
			return stream.Body.String()
		}

		write(station, "p2", "stranger")
		before := station.Last()
		if settle(); station.Last() != before {
			t.Error("another resident's record caused an audited repaint")
		}
		write(station, "p1", "own")
		if said := settle(); !strings.Contains(said, "<li>own</li>") {
			t.Errorf("a kind that the page read but did not list was missed: %s", said)
		}
		station.Seed(protocol.Ref{Kind: protocol.KindFollow, ID: "v01.p1"}, "",
			&protocol.Follow{Site: "v01", Scope: protocol.PersonScope("p1")})
		if said := settle(); strings.Contains(said, "walked") {
			t.Fatalf("the county's record came before the walk: %s", said)
		}
		w.Settle()
		if said := settle(); !strings.Contains(said, "<li>walked</li>") {
			t.Errorf("a record that came by a scope walk was missed: %s", said)
		}
	})
}

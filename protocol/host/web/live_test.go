package web_test

import (
	"context"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/host/web"
)

// Somebody prints a slip and stands before the page: it says "sending", and two seconds later that all was sent.
func TestAnOpenPageSaysThatEverythingWasSent(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var left, framed atomic.Int64
		left.Store(3)
		d := build(t, func(c *web.Config) {
			c.Fresh = func(context.Context) screen.Freshness {
				if n := left.Load(); n > 0 {
					return screen.Freshness{Sync: screen.Sync{State: screen.SyncSending, Left: int(n)}}
				}
				return screen.Freshness{Sync: screen.Sync{State: screen.SyncDelivered}}
			}
			frame := c.Frame
			c.Frame = func(r *http.Request, who web.Session, c *screen.Chrome) { framed.Add(1); frame(r, who, c) }
		})
		page := httptest.NewRecorder()
		d.host.ServeHTTP(page, httptest.NewRequest(http.MethodGet, "/", nil))
		if body := page.Body.String(); !strings.Contains(body, "办的事已存好，正在送出") || !strings.Contains(body, "hx-sse:connect") {
			t.Fatalf("the page does not say what is sent, or does not listen: %s", body)
		}
		touches := framed.Load()

		ctx, leave := context.WithCancel(t.Context())
		stream, gone := httptest.NewRecorder(), make(chan struct{})
		go func() {
			defer close(gone)
			d.host.ServeHTTP(stream, httptest.NewRequest(http.MethodGet, "/live/0/", nil).WithContext(ctx))
		}()
		time.Sleep(3 * time.Second)
		left.Store(0)
		time.Sleep(time.Minute)
		leave()
		<-gone

		said := stream.Body.String()
		if n := strings.Count(said, `hx-target="#fresh"`); n != 2 || !strings.Contains(said, "全部已送到县医院") {
			t.Errorf("the line was told %d times, want once as it was and once when it changed: %s", n, said)
		}
		if n := strings.Count(said, ": still here"); n != 4 {
			t.Errorf("the stream gave %d signs of life in a minute", n)
		}
		if framed.Load() != touches {
			t.Error("the page's own looks count as somebody's touch: a kiosk would always be in use")
		}
	})
}

func TestAKiosksClockFollowsTheMinute(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		d := build(t, func(c *web.Config) { c.Fresh = func(context.Context) screen.Freshness { return screen.Freshness{} } })
		page := httptest.NewRecorder()
		d.host.ServeHTTP(page, httptest.NewRequest(http.MethodGet, "/", nil))
		if !strings.Contains(page.Body.String(), `id="bar-now"`) {
			t.Fatalf("the page has no clock: %s", page.Body)
		}

		ctx, leave := context.WithCancel(t.Context())
		stream, gone := httptest.NewRecorder(), make(chan struct{})
		go func() {
			defer close(gone)
			d.host.ServeHTTP(stream, httptest.NewRequest(http.MethodGet, "/live/0/", nil).WithContext(ctx))
		}()
		time.Sleep(9 * time.Second)
		d.advance(time.Minute)
		time.Sleep(10 * time.Second)
		leave()
		<-gone

		said, want := stream.Body.String(), screen.Chrome{}.Clock(start.Add(time.Minute))
		if n := strings.Count(said, `hx-target="#bar-now"`); n != 2 || !strings.Contains(said, want) {
			t.Errorf("the clock was set %d times, want once at first and once to %s: %s", n, want, said)
		}
	})
}

func TestLivePageOutlastsItsFirstCookie(t *testing.T) {
	d := open(t)
	d.client.Timeout = time.Minute
	d.post("/enter", nil) // times out after a minute
	stream, began := d.stream("/notebook"), time.Now()
	d.news(stream, func() {
		for range 2 {
			d.advance(50 * time.Second)
			d.get(screen.KeepAlivePath)
		}
		d.note("late reply")
	})
	if time.Since(began) >= d.client.Timeout {
		t.Fatal("the stream stays open and silent")
	}
	if event := d.news(stream, func() {}); !strings.Contains(event, "late reply") {
		t.Errorf("after reconnecting: %q", event)
	}
}

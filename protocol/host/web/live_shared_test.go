package web_test

import (
	"bufio"
	"crypto/tls"
	"io"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/host/web"
)

func openDesk(t *testing.T) *desk {
	d := open(t, func(c *web.Config) { c.Channel, c.Roster[0].Pages[1].Channels = care.Desk, "desk" })
	d.client.Timeout = time.Minute
	d.post("/enter", nil)
	return d
}

func (d *desk) share(form url.Values) *http.Response {
	d.t.Helper()
	r, err := d.client.PostForm(d.server.URL+"/live/", form)
	if err != nil {
		d.t.Fatal(err)
	}
	d.t.Cleanup(func() { r.Body.Close() })
	return r
}

func TestSharedStreamSkipsAnotherViewersPage(t *testing.T) {
	d := openDesk(t)
	d.host.SetHeartbeat(200 * time.Millisecond)
	page, viewer := d.stream("/notebook"), d.share(nil).Header.Get("Live-Viewer")
	d.write("headache")
	r := d.share(url.Values{"page": {page, page}, "viewer": {"somebody else", viewer}})
	var events []string
	for lines, beats := bufio.NewScanner(r.Body), 0; beats < 3 && lines.Scan(); {
		if event, ok := strings.CutPrefix(lines.Text(), "event: "); ok {
			events = append(events, event)
		}
		if lines.Text() == ":" && len(events) > 0 {
			beats++
		}
	}
	if !slices.Equal(events, []string{"1"}) {
		t.Errorf("pages %q were sent, want only the viewer's own", events)
	}
}

func TestSharedStreamProlongsNoSessionAndEndsWithIt(t *testing.T) {
	d := openDesk(t)
	d.advance(40 * time.Second) // of a minute
	r := d.share(nil)
	d.advance(40 * time.Second)
	if _, err := io.ReadAll(r.Body); err != nil {
		t.Fatalf("the stream outlasts its session: %v", err)
	}
	head := d.share(nil).Header
	if viewer, exit := head.Get("Live-Viewer"), head.Get("Live-Exit"); viewer != "visitor" || exit != "/signin" {
		t.Errorf("the next stream is for %q and leads to %q", viewer, exit)
	}
}

func TestSharedStreamRefusesBadSubscriptions(t *testing.T) {
	d := openDesk(t)
	pages := func(n int) url.Values {
		return url.Values{"page": slices.Repeat([]string{"/live/0/"}, n), "viewer": slices.Repeat([]string{"visitor"}, n)}
	}
	if code := d.share(url.Values{"page": {"/live/0/"}}).StatusCode; code != http.StatusBadRequest {
		t.Errorf("a page without its viewer: %d", code)
	}
	if code := d.share(pages(33)).StatusCode; code != http.StatusTooManyRequests {
		t.Errorf("33 pages: %d", code)
	}
	if _, body, _ := d.post("/live/", url.Values{"page": {"/notebook"}, "viewer": {"visitor"}}); strings.Contains(body, "<") {
		t.Errorf("an address that is no stream gave %q", body)
	}
}

func TestTLSOffersHTTP2AndStreams(t *testing.T) {
	l, err := web.Listen(elsewhere(t)+":0", ownCertificate(t), web.Village)
	if err != nil {
		t.Fatal(err)
	}
	d := build(t)
	go func() { _ = web.Serve(l, d.host, time.Second)(t.Context()) }()
	for major, h2 := range map[int]bool{1: false, 2: true} {
		transport := &http.Transport{TLSClientConfig: &tls.Config{InsecureSkipVerify: true}, ForceAttemptHTTP2: h2}
		client := http.Client{Transport: transport, Timeout: time.Minute}
		r, err := client.PostForm("https://"+l.Addr().String()+"/live/", nil)
		if err != nil {
			t.Fatal(err)
		}
		first, err := bufio.NewReader(r.Body).ReadString('\n')
		if err != nil || first != ":\n" || r.ProtoMajor != major {
			t.Errorf("HTTP/%d: %s began with %q, %v", major, r.Proto, first, err)
		}
		r.Body.Close()
	}
}

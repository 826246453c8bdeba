package e2e

import (
	"net"
	"net/http"
	"net/http/cookiejar"
	"net/url"
	"testing"
	"time"

	"xiangyi/cmd/sandbox/county"
)

// elsewhere is another computer than the station's, the county's and the hospital's own.
var elsewhere = &net.Dialer{LocalAddr: &net.TCPAddr{IP: net.IPv4(127, 0, 0, 2)}, Timeout: 5 * time.Second}

// another sits at it, with a browser that keeps its cookies.
func (a *attacker) another(t *testing.T) *attacker {
	t.Helper()
	jar, err := cookiejar.New(nil)
	if err != nil {
		t.Fatal(err)
	}
	road := &http.Transport{DialContext: elsewhere.DialContext}
	t.Cleanup(road.CloseIdleConnections)
	return &attacker{a.w, &http.Client{Transport: road, Jar: jar, Timeout: a.http.Timeout, CheckRedirect: a.http.CheckRedirect}}
}

// steals asks for whoever lays a card down at the kiosk, each time before the kiosk's own browser does.
func (a *attacker) steals(t *testing.T) {
	in := func(b *attacker) bool {
		b.ask(t, http.MethodGet, a.w.a.Kiosk, "/arrived?back=%2Fidentity%2Fme", "")
		return b.ask(t, http.MethodGet, a.w.a.Kiosk, "/identity/me", "") == http.StatusOK
	}
	b, own := a.another(t), a.another(t)
	own.http.Transport = nil
	a.w.layForGuest(t, neighbor)
	eventually(t, "somebody is let in at the kiosk", func() bool {
		if in(b) {
			t.Error("another computer gets the session of whoever lays a card down")
			return true
		}
		return in(own)
	})
	a.w.lift(t)
}

// floods asks for somebody's record again and again: each refusal is on record.
func (a *attacker) floods(t *testing.T) {
	b, heard := a.another(t), 0
	const tried = 300
	for range tried {
		if b.ask(t, http.MethodGet, a.w.a.Desk, "/identity/person/"+a.w.people[granny], "") != http.StatusTooManyRequests {
			heard++
		}
	}
	if heard > tried/2 {
		t.Errorf("of %d questions %d were put on record", tried, heard)
	}
	if code := a.ask(t, http.MethodGet, a.w.a.Desk, "/identity/signin", ""); code != http.StatusOK {
		t.Errorf("meanwhile the doctor's screen answers %d", code)
	}
}

// operates comes to the operators' doors, which say figures and do nothing for anybody who is not on the machine.
func (a *attacker) operates(t *testing.T) {
	b := a.another(t)
	for _, at := range []county.Address{a.w.county.Plan.Nodes[0].Ops, a.w.a.Ops} {
		for _, path := range []string{"/status", "/metrics", "/head", "/nodes", "/debug/pprof/heap", "/debug/vars"} {
			if code := b.ask(t, http.MethodGet, at, path, ""); code == http.StatusOK && path[:4] == "/deb" {
				t.Errorf("%s%s is open", at, path)
			}
		}
		for _, path := range []string{"/backup", "/backup?whole=1", "/operate/identity.enrol-staff", "/found", "/restored/give-up"} {
			if code := b.ask(t, http.MethodPost, at, path, "x=1"); code < 400 {
				t.Errorf("%s%s is done for anybody: %d", at, path, code)
			}
		}
	}
}

// leads has a page's own buttons lead somewhere else.
func (a *attacker) leads(t *testing.T) {
	for _, at := range a.screens() {
		for _, back := range []string{"//evil.example/", "/\\evil.example/", "https://evil.example/", "/\t/evil.example/"} {
			r, err := a.http.PostForm("http://"+string(at)+"/look", url.Values{"back": {back}, "elder": {"on"}})
			if err != nil {
				t.Fatal(err)
			}
			_ = r.Body.Close()
			to, err := r.Location()
			if err != nil || r.StatusCode != http.StatusSeeOther {
				t.Fatalf("%s leads nowhere: %d, %v", at, r.StatusCode, err)
			}
			if to.Host != string(at) {
				t.Errorf("%s leads to %s", at, to)
			}
		}
	}
}

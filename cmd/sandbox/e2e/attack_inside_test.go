package e2e

import (
	"context"
	"errors"
	"net"
	"net/http"
	"net/http/cookiejar"
	"net/url"
	"strings"
	"testing"
	"time"

	"xiangyi/cmd/sandbox/county"
	"xiangyi/protocol/care"
)

// herOwn begin the addresses of pages that show something of one person.
var herOwn = []string{"/appointment/done/", "/appointment/cancel/", "/appointment/previsit/", "/exam/wait/", "/exam/result/", "/exam/urgent/", "/report/print/", "/report/reprint/",
	"/printing/print/", "/record/read/", "/feedback/visit/"}

// inside signs a villager in by card, with a browser that keeps its cookies.
func (a *attacker) inside(t *testing.T, who int) *attacker {
	t.Helper()
	jar, err := cookiejar.New(nil)
	if err != nil {
		t.Fatal(err)
	}
	b := &attacker{a.w, &http.Client{Jar: jar, Timeout: a.http.Timeout, CheckRedirect: a.http.CheckRedirect}}
	a.w.layForGuest(t, who)
	eventually(t, "the kiosk lets in "+a.w.cards[who].Number, func() bool {
		b.ask(t, http.MethodGet, a.w.a.Kiosk, "/arrived?back=%2Fidentity%2Fme", "")
		return b.ask(t, http.MethodGet, a.w.a.Kiosk, "/identity/me", "") == http.StatusOK
	})
	return b
}

// neighbours has somebody of the same village, who is signed in as themself, name the granny and her records in addresses and in forms.
func (a *attacker) neighbours(t *testing.T) {
	b, her := a.inside(t, neighbor), a.w.people[granny]
	tried := map[string]string{} // the last name of each sort of page
	for _, path := range a.w.landed[care.Kiosk] {
		for _, own := range herOwn {
			if id, found := strings.CutPrefix(path, own); found {
				tried[own] = id
				if code := b.ask(t, http.MethodGet, a.w.a.Kiosk, path, ""); code == http.StatusOK {
					t.Errorf("%s is shown to a neighbour", path)
				}
			}
		}
	}
	if len(tried) != len(herOwn) {
		t.Errorf("of %d sorts of pages %d were tried: %v", len(herOwn), len(tried), tried)
	}
	for deed, form := range map[string]url.Values{
		"identity.contact":    {"person": {her}, "phone": {"13800138000"}, "keep": {"true"}},
		"identity.withdraw":   {"person": {her}, "purpose": {"health"}},
		"identity.entrust":    {"person": {her}, "number": {a.w.cards[neighbor].Number}, "relation": {"99"}, "errands": {"results"}, "lasts": {"year"}},
		"identity.act-for":    {"ward": {her}},
		"appointment.cancel":  {"appointment": {tried["/appointment/cancel/"]}},
		"appointment.reprint": {"appointment": {tried["/appointment/cancel/"]}},
		"feedback.answer":     {"survey": {tried["/feedback/visit/"]}, "question": {"whole"}, "answer": {"poor"}},
		"exam.stop":           {"session": {tried["/exam/wait/"]}},
	} {
		if code := b.ask(t, http.MethodPost, a.w.a.Kiosk, "/do/"+deed, form.Encode()); code < 400 && code != http.StatusUnauthorized {
			t.Errorf("a neighbour does %s for her: %d", deed, code)
		}
	}
	a.w.lift(t)
	a.bitFlips(t, b)
}

// bitFlips changes a session that is good, and brings it to another screen.
func (a *attacker) bitFlips(t *testing.T, b *attacker) {
	b.w.lay(t, neighbor)
	b = a.inside(t, neighbor)
	base := &url.URL{Scheme: "http", Host: string(a.w.a.Kiosk)}
	for _, c := range b.http.Jar.Cookies(base) {
		for _, at := range []county.Address{a.w.a.Kiosk, a.w.a.Desk} {
			name, value := c.Name, c.Value
			if at == a.w.a.Kiosk {
				value = flipped(value)
			} else {
				name = strings.Replace(name, "kiosk", "desk", 1)
			}
			if code := a.ask(t, http.MethodGet, at, "/identity/me", "", "Cookie", name+"="+value); code == http.StatusOK {
				t.Errorf("a session that was changed is believed at %s", at)
			}
		}
	}
	a.w.lift(t)
}

func flipped(cookie string) string {
	at, other := len(cookie)/2, "A"
	if cookie[at] == 'A' {
		other = "B"
	}
	return cookie[:at] + other + cookie[at+1:]
}

// crowd opens as many connections as it can from one address that is not the screen's own, and says nothing on them.
func (a *attacker) crowd(t *testing.T) {
	from := &net.Dialer{LocalAddr: &net.TCPAddr{IP: net.IPv4(127, 0, 0, 2)}, Timeout: 5 * time.Second}
	ctx, done := context.WithTimeout(t.Context(), time.Minute)
	defer done()
	const tried = 300
	var held []net.Conn
	for range tried {
		c, err := from.DialContext(ctx, "tcp", string(a.w.a.Desk))
		if err != nil {
			t.Fatal(err)
		}
		defer func() { _ = c.Close() }()
		held = append(held, c)
	}
	open := 0
	for _, c := range held {
		_ = c.SetReadDeadline(time.Now().Add(50 * time.Millisecond))
		if _, err := c.Read(make([]byte, 1)); errors.Is(err, context.DeadlineExceeded) || isTimeout(err) {
			open++
		}
	}
	if open > tried/2 {
		t.Errorf("one address holds %d connections", open)
	}
	for _, at := range []county.Address{a.w.a.Kiosk, a.w.a.Desk} {
		if code := a.ask(t, http.MethodGet, at, "/identity/signin", ""); code != http.StatusOK && code != http.StatusUnauthorized {
			t.Errorf("meanwhile %s answers %d", at, code)
		}
	}
}

func isTimeout(err error) bool {
	var timeout net.Error
	return errors.As(err, &timeout) && timeout.Timeout()
}

package e2e

import (
	"net/http"
	"net/http/cookiejar"
	"net/url"
	"strings"
	"testing"
)

// replays has somebody who listened to the doctor's computer send the same again: during the session nothing is done twice, and after it
// nothing is done at all.
func (a *attacker) replays(t *testing.T) {
	at := a.w.a.Desk
	base, err := url.Parse("http://" + string(at))
	if err != nil {
		t.Fatal(err)
	}
	jar, err := cookiejar.New(nil)
	if err != nil {
		t.Fatal(err)
	}
	doctor := &http.Client{Jar: jar, Timeout: a.http.Timeout, CheckRedirect: a.http.CheckRedirect}
	post := func(c *http.Client, path string, form url.Values) (code int, to string) {
		t.Helper()
		r, err := c.PostForm(base.String()+path, form)
		if err != nil {
			t.Fatal(err)
		}
		_ = r.Body.Close()
		return r.StatusCode, r.Header.Get("Location")
	}
	if code, to := post(doctor, "/identity/enter", url.Values{"login": {"doctor1"}, "password": {a.w.county.Password("doctor1")}}); code != http.StatusSeeOther || strings.Contains(to, "signin") {
		t.Fatalf("the doctor does not come in: %d, to %s", code, to)
	}
	deed := url.Values{"key": {"overheard-1"}, "person": {a.w.people[granny]}, "technique": {"counted"}, "pulse": {"71"}, "next": {"/exam/reading/{about}"}}
	code, first := post(doctor, "/do/exam.enter", deed)
	if code != http.StatusSeeOther || !strings.HasPrefix(first, "/exam/reading/") {
		t.Fatalf("the doctor's entry is answered %d, to %s", code, first)
	}
	overheard, err := cookiejar.New(nil)
	if err != nil {
		t.Fatal(err)
	}
	overheard.SetCookies(base, jar.Cookies(base))
	thief := &http.Client{Jar: overheard, Timeout: a.http.Timeout, CheckRedirect: a.http.CheckRedirect}
	if _, again := post(thief, "/do/exam.enter", deed); again != first {
		t.Errorf("sent again, the entry is another one: %s, was %s", again, first)
	}
	post(doctor, "/leave", nil)
	deed.Set("key", "overheard-2")
	if code, to := post(thief, "/do/exam.enter", deed); code == http.StatusSeeOther && strings.HasPrefix(to, "/exam/") {
		t.Errorf("after the doctor left, their session still enters: to %s", to)
	}
	b := &attacker{a.w, thief}
	if code := b.ask(t, http.MethodGet, at, "/exam/person/"+a.w.people[granny], ""); code == http.StatusOK {
		t.Error("after the doctor left, their session still shows records")
	}
}

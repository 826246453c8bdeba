package web_test

import (
	"net/http"
	"net/url"
	"strings"
	"testing"

	"xiangyi/protocol/care/screen"
)

// Any answer can arrive after the next press of a switch, and must not bring the old mode back.
func TestRequestsProlongTheDisplayModeWithoutResendingIt(t *testing.T) {
	d := open(t)
	d.post("/look", url.Values{"lang": {"en"}, "back": {"/"}})
	for path, prolongs := range map[string]bool{
		"/":                  true,
		screen.KeepAlivePath: true,
		screen.AssetPrefix + screen.AssetName("live-worker.js"): false,
	} {
		_, _, head := d.get(path)
		cookies := strings.Join(head.Values("Set-Cookie"), ";")
		if strings.Contains(cookies, "xiangyi-look=") || strings.Contains(cookies, "xiangyi-look-timer=") != prolongs {
			t.Errorf("%s sets %q; it should prolong the mode: %v", path, cookies, prolongs)
		}
	}
	if _, page, _ := d.get("/"); !strings.Contains(page, `<html lang="en"`) {
		t.Error("the language is forgotten while its timer runs")
	}

	origin, err := url.Parse(d.server.URL)
	if err != nil {
		t.Fatal(err)
	}
	d.client.Jar.SetCookies(origin, []*http.Cookie{{Name: "xiangyi-look-timer", Path: "/", MaxAge: -1}})
	for range 2 { // the first request must not start the timer again
		if _, page, _ := d.get("/"); !strings.Contains(page, `<html lang="zh-CN"`) {
			t.Error("the language outlasts its timer")
		}
	}
}

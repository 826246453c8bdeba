package tv

import (
	"bytes"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"xiangyi/protocol/care"
	"xiangyi/protocol/codec/qr"
	"xiangyi/protocol/host/web/webtest"
)

func TestTheCodeHoldsOnlyTheLecturesAddress(t *testing.T) {
	c, w := newChannel(t), httptest.NewRecorder()
	c.ServeHTTP(w, httptest.NewRequest(http.MethodGet, "/ask/salt", nil))
	want, err := qr.PNG("https://phone.example/lecture/write/salt", 8)
	if err != nil || !bytes.Equal(w.Body.Bytes(), want) {
		t.Errorf("another code: %d, %v", w.Code, err)
	}
	c.want(422, "/ask/a%3Fb", "")
	c.want(422, "/?station=a%20b", "")
}

func TestTwoRatingsAreOfferedAndFiveAccepted(t *testing.T) {
	c := newChannel(t)
	if n := strings.Count(c.want(200, "/lecture/rating/salt", ""), "/do/lecture.rate"); n != 2 {
		t.Errorf("%d ratings", n)
	}
	for i := range 5 {
		c.want(303, "/do/lecture.rate", fmt.Sprint("lecture=salt&version=1&choice=", i+1))
	}
}

func TestTelephoneNextLecturesAndCodeInABrowser(t *testing.T) {
	if testing.Short() {
		t.Skip("needs a browser")
	}
	c := newChannel(t)
	c.County().Seed(care.OrganisationKind.Ref("v01"), "", &care.Organisation{Name: "样例村卫生站", Phone: "0000-1234567"})
	server := httptest.NewServer(c)
	t.Cleanup(server.Close)
	tab := webtest.Browser(t, 1280, 720)
	for _, lang := range []string{"zh-CN", "en"} {
		check := func(name, condition string) {
			t.Helper()
			webtest.Await(t, tab, "document.readyState === 'complete' && "+condition)
			webtest.Clean(t, tab)
			if height := webtest.Eval[int](t, tab, "document.documentElement.scrollHeight"); height > 720 {
				t.Errorf("%s in %s is %d px high", name, lang, height)
			}
			if dir := os.Getenv("PICTURES"); dir != "" {
				webtest.Shot(t, tab, filepath.Join(dir, "tv-"+name+"-"+lang+".png"))
			}
		}
		webtest.Open(t, tab, server.URL+"/?station=v01")
		webtest.Open(t, tab, server.URL+"/lang/"+lang)
		check("home", "document.body.innerText.includes('0000-1234567')")
		webtest.Open(t, tab, server.URL+"/lecture/watch/salt")
		webtest.Await(t, tab, "document.querySelector('video').duration > 0")
		webtest.Eval[bool](t, tab, "(v => (v.muted = true, v.currentTime = v.duration - 0.2, !v.play()))(document.querySelector('video'))")
		check("end", "document.querySelectorAll('#next-lectures:not([hidden]) [href*=watch]:not([href$=salt])').length === 2")
		if err := chromedp.Do(tab, chromedp.KeyEvent(kb.ArrowLeft+kb.Enter)); err != nil {
			t.Fatal(err)
		}
		webtest.Await(t, tab, "!location.pathname.endsWith('salt') && !!document.querySelector('.playing')")
		webtest.Open(t, tab, server.URL+"/lecture/discussion/salt")
		check("ask", "document.querySelector('.ask img').naturalWidth > 0")
	}
}

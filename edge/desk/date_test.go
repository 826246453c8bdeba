package desk_test

import (
	"net/http"
	"net/http/httptest"
	"net/url"
	"testing"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/host/web/webtest"
)

func TestTheFirstSignInAfterALongGapConfirmsTheDate(t *testing.T) {
	const day = 24 * time.Hour
	for name, wrongBy := range map[string]time.Duration{"right": 0, "ahead": 6 * day} {
		t.Run(name, func(t *testing.T) {
			tab := webtest.Browser(t, 1280, 900)
			r := open(t)
			r.waiting()
			r.clock.Was(time.Now().Add(-10 * day))
			server := httptest.NewServer(r.desk)
			t.Cleanup(func() { r.desk.Close(); server.Close() })
			visitor, err := http.PostForm(server.URL+identity.DatePath, url.Values{})
			if err != nil {
				t.Fatal(err)
			}
			visitor.Body.Close()

			webtest.Open(t, tab, server.URL+"/identity/signin")
			signIn := `type('f-login', 'vd01'); type('f-password', '` + password + `'); ` + enter
			has(t, "the sign-in", leads(t, tab, signIn), "核对日期", time.Now().In(care.Zone).Format(time.DateOnly))
			fits(t, tab)
			picture(t, tab, "date")
			state := func(ago time.Duration) string {
				return `type('f-time', '` + time.Now().Add(-ago).In(care.Zone).Format("2006-01-02 15:04") + `');
					document.querySelector('form:has(#f-time) button').click()`
			}
			dateAlone := `type('f-time', '` + time.Now().In(care.Zone).Format(time.DateOnly) + `');
				document.querySelector('form:has(#f-time) button').click()`
			has(t, "a date without a time", leads(t, tab, dateAlone), "年-月-日 时:分")
			webtest.Open(t, tab, server.URL+identity.DatePath)
			has(t, "an impossible date", leads(t, tab, state(20*day)), "请核对年、月、日")
			webtest.Open(t, tab, server.URL+identity.DatePath)
			answer := `document.querySelector('main .button.primary').click()`
			if wrongBy > 0 {
				answer = state(wrongBy)
			}
			has(t, "home", leads(t, tab, answer), "今日预约")
			if s, off := r.clock.State(), time.Since(r.clock.Now()); s.Unconfirmed || (off-wrongBy).Abs() > 2*time.Minute {
				t.Errorf("%+v, and %v behind the machine", s, off)
			}
		})
	}
}

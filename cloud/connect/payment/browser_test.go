package payment

import (
	"net/http/httptest"
	"strings"
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/service/visits/appointment"
)

func TestWeChatCheckoutLink(t *testing.T) {
	f, _ := withFake(t)
	onPhone := anna
	onPhone.Terminal = care.PhoneTerminal
	p := f.start(onPhone, f.book("a", appointment.Booked), billing.PayWeChat, "")
	expect := func(header, value, want string) {
		t.Helper()
		w, r := httptest.NewRecorder(), httptest.NewRequest("GET", p.URL, nil)
		r.Header.Set(header, value)
		if f.Handler().ServeHTTP(w, r); !strings.Contains(w.Body.String(), want) {
			t.Errorf("%s %s: got %s, want %s", header, value, w.Body, want)
		}
	}
	expect("User-Agent", "Mozilla/5.0 MicroMessenger/8.0", "在浏览器打开")
	expect("Sec-Fetch-Site", "none", "去付款")
	expect("User-Agent", "Safari/604.1", "去付款") // before 16.4 it sends no Sec-Fetch-Site
	expect("Referer", "https://m.county.example/", "fake:"+string(p.Number))
	f.book("a", appointment.Cancelled)
	f.Settle()
	expect("Referer", "https://m.county.example/", "现在不能用")
}

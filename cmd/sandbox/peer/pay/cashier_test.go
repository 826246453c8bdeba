package pay_test

import (
	"crypto/rand"
	"testing"
	"time"

	"xiangyi/cloud/connect/payment/provider"
	"xiangyi/cmd/sandbox/peer/pay"
	"xiangyi/cmd/sandbox/peer/pay/paytest"
	"xiangyi/protocol/host/web/webtest"
)

func TestCashierInABrowser(t *testing.T) {
	if testing.Short() {
		t.Skip("needs a browser")
	}
	tab, sim := webtest.Browser(t, 360, 740), paytest.Start(t, "")
	sim.SetFaults(pay.Faults{Mute: true})
	sim.Config.URL = sim.URL
	open := func(address string) {
		webtest.Open(t, tab, address)
		webtest.Clean(t, tab)
	}
	for _, method := range []provider.Method{provider.WeChat, provider.Alipay} {
		for button, want := range map[string]provider.State{"pay": provider.Paid, "decline": provider.Closed} {
			p := sim.Provider(t, method)
			trade := provider.Trade{Number: rand.Text(), Fen: 1999, Expires: time.Now().Add(time.Hour)}
			order := provider.Order{Trade: trade, Subject: "挂号费", Scene: provider.Browser, ClientIP: "127.0.0.1", ReturnURL: sim.URL}
			checkout, err := p.Create(t.Context(), order)
			if err != nil {
				t.Fatal(err)
			}
			open(checkout.URL)
			page := webtest.Eval[string](t, tab, `location.href`)
			webtest.Follow(t, tab, `document.getElementById('`+button+`').click()`)
			if got, err := p.Query(t.Context(), trade); got.State != want {
				t.Fatalf("%s after %s: %+v, %v", method, button, got, err)
			}
			open(page)
			if back := webtest.Eval[string](t, tab, `document.getElementById('back').origin`); back != sim.URL {
				t.Errorf("%s leads back to %s", method, back)
			}
		}
	}
	open(sim.URL)
	if listed := webtest.Eval[int](t, tab, `document.querySelectorAll('li a').length`); listed != 4 {
		t.Errorf("%d trades are listed", listed)
	}
}

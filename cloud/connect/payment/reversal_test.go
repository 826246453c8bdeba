package payment

import (
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"xiangyi/cloud/connect/payment/provider"
	"xiangyi/cmd/sandbox/peer/pay"
	"xiangyi/cmd/sandbox/peer/pay/paytest"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/service/visits/appointment"
)

// The payer pays between trade.close and trade.cancel, so Alipay returns the money.
func TestPaymentThatAlipayReversesLeavesTheOrderDue(t *testing.T) {
	for name, tc := range map[string]struct {
		notifiedFirst, answerLost bool
		storedAs                  billing.PaymentState // by a release that ignored the reversal
	}{
		"answered":                    {},
		"answer lost":                 {answerLost: true},
		"notified first":              {notifiedFirst: true},
		"notified first, answer lost": {notifiedFirst: true, answerLost: true},
		"closed, then notified":       {notifiedFirst: true, storedAs: billing.PaymentClosed},
		"closed, then billed":         {storedAs: billing.PaymentClosed},
		"paid, then billed":           {storedAs: billing.PaymentPaid},
	} {
		t.Run(name, func(t *testing.T) {
			var checkout atomic.Value
			notified, release := make(chan struct{}, 100), make(chan struct{})
			var merchant atomic.Pointer[url.URL]
			relay := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
				if tc.storedAs != "" {
					<-release
				}
				httputil.NewSingleHostReverseProxy(merchant.Load()).ServeHTTP(w, r)
				notified <- struct{}{}
			}))
			t.Cleanup(relay.Close)
			sim := paytest.Start(t, relay.URL)
			sim.SetFaults(pay.Faults{Mute: !tc.notifiedFirst})
			gateway := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
				body, _ := httputil.DumpRequest(r, true)
				if !strings.Contains(string(body), "alipay.trade.cancel") {
					sim.ServeHTTP(w, r)
					return
				}
				if err := pay.Confirm(r.Context(), checkout.Load().(string)); err != nil {
					t.Error(err)
				}
				if tc.notifiedFirst && tc.storedAs == "" {
					<-notified
				}
				if tc.answerLost || tc.storedAs != "" {
					w.WriteHeader(http.StatusGatewayTimeout)
					w = httptest.NewRecorder()
				}
				sim.ServeHTTP(w, r)
			}))
			t.Cleanup(gateway.Close)
			f := setUp(t, func(origin string) []provider.Provider {
				u, err := url.Parse(origin)
				must(t, err)
				merchant.Store(u)
				sim.Config.Alipay.URL = gateway.URL + "/gateway.do"
				return []provider.Provider{sim.Provider(t, provider.Alipay)}
			})

			p := f.start(anna, f.book("a", appointment.Booked), billing.PayAlipay, "")
			checkout.Store(p.URL)
			f.Advance(16 * time.Minute)
			f.step()
			if tc.storedAs != "" {
				p.State, p.Active = tc.storedAs, false
				if p.State == billing.PaymentPaid {
					p.Settled = f.Now()
				}
				f.county.Seed(ref(billing.KindPayment, p.Number), anna.ID, &p)
			}
			close(release)
			if tc.storedAs != "" && !tc.notifiedFirst {
				f.balanced(1850, 1850)
			}
			for deadline := time.Now().Add(20 * time.Second); f.invoice(p.Order).Refunded == 0; f.step() {
				if v := f.invoice(p.Order); v.Paid > 0 || time.Now().After(deadline) {
					t.Fatalf("paid %d, and nothing refunded: %+v", v.Paid, v.Payments)
				}
			}
			f.balanced(1850, 1850)
			if v := f.invoice(p.Order); v.State() != billing.OrderUnpaid || v.Due != 1850 || v.Received != 1850 || len(v.Refunds) != 1 {
				t.Errorf("%s, due %d, received %d, refunds %+v", v.State(), v.Due, v.Received, v.Refunds)
			}
		})
	}
}

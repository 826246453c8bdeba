package sms_test

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"sync/atomic"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/operations/delivery"
)

func TestAnAlarmOutlastsABriefFailure(t *testing.T) {
	for _, test := range []struct {
		name, code      string
		failures, sends int64
		want            care.DeliveryState
	}{
		{"time-out", "InternalError.Timeout", 2, 3, delivery.Accepted},
		{"outage", "InternalError.Timeout", 99, 3, care.DeliveryInDoubt},
		{"short limit", "LimitExceeded.DeliveryFrequencyLimit", 1, 2, delivery.Accepted},
		{"hourly limit", "LimitExceeded.PhoneNumberOneHourLimit", 99, 2, care.DeliveryParked},
		{"daily limit", "LimitExceeded.DeliveryFrequencyLimit", 99, 2, care.DeliveryParked},
	} {
		t.Run(test.name, func(t *testing.T) {
			eachProvider(t, func(t *testing.T, c *gatewayCounty) {
				if c.settings.Provider != "tencent" {
					return
				}
				var sends atomic.Int64
				server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
					if r.Header.Get("X-TC-Action") != "SendSms" || sends.Add(1) > test.failures {
						c.sim.ServeHTTP(w, r)
						return
					}
					c.ahead.Add(int64(31 * time.Second))
					fmt.Fprintf(w, `{"Response":{"SendStatusSet":[{"Code":%q}]}}`, test.code)
				}))
				t.Cleanup(server.Close)
				c.settings.URL = server.URL
				c.start()
				about := protocol.Ref{Kind: care.KindEscalation, ID: "alarm"}
				c.do("people.notify", care.Notice{Person: "p1", Phone: phone, About: about, Reason: "booked", Text: "警报"})
				c.await("alarm", test.want)
				if got := sends.Load(); got != test.sends {
					t.Errorf("%d submissions, want %d", got, test.sends)
				}
			})
		})
	}
}

package sms_test

import (
	"context"
	"fmt"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"xiangyi/cloud/connect"
	"xiangyi/cloud/connect/sms"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/operations/delivery"
)

func TestCodesPassAPauseAndTheRestFollowsOnce(t *testing.T) {
	const routine = 1010 // more than a loop holds at once
	story(t, func(c *county) {
		for i := range routine {
			c.do("people.tell", told{"p1", care.ID(fmt.Sprint("a", i))})
		}
		c.do("people.code", told{"p1", "code"})
		loop := &connect.Loop{
			Connector: sms.New(sms.Config{Messenger: c.asks}),
			Engine:    c.engine,
			Store:     c.model,
			Now:       time.Now,
			Log:       slog.New(slog.DiscardHandler),
			SaveEvery: 10,
		}
		ctx, resume := context.WithCancel(c.t.Context())
		go connect.Run(ctx, loop.Log, connect.UrgentLoops([]*connect.Loop{loop})...)
		synctest.Wait()
		resume()
		synctest.Wait()
		if got := c.entries(); len(got) != 1 || got[0].ID != "code.booked" {
			c.t.Fatalf("%d messages during the pause", len(got))
		}
		c.lead()()
		if got := len(c.entries()); got != routine+1 {
			c.t.Errorf("%d messages in all, want %d", got, routine+1)
		}
	})
}

func TestAnAlarmsMessageIsUrgent(t *testing.T) {
	c := newAlarmCounty(t, "aliyun")
	c.station.Do(care.Machine("alarm"), care.RaiseAlarmAction, care.AlarmReport{Person: "p1", Flag: "RF01"})
	c.world.Settle()
	c.term(3, 1)
	items, err := c.world.County().Model.Next(t.Context(), 0, 1<<20, protocol.AllValues)
	c.check(err)
	connector, urgent := sms.New(sms.Config{}), 0
	for _, it := range items {
		for _, n := range connector.Wants(&it.Change) {
			if connector.Urgent(&it.Change.Writes[n]) {
				urgent++
			}
		}
	}
	if sent := len(c.entries()); urgent != sent || sent == 0 {
		t.Errorf("%d of %d messages are urgent", urgent, sent)
	}
}

// intercept puts a function in front of Aliyun's simulator. It returns an error code, or "" to pass the request on.
func (c *gatewayCounty) intercept(code func(template string) string) {
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if code := code(r.URL.Query().Get("TemplateCode")); code != "" {
			fmt.Fprintf(w, `{"Code":%q}`, code)
			return
		}
		c.sim.ServeHTTP(w, r)
	}))
	c.t.Cleanup(server.Close)
	c.settings.URL = server.URL
	var err error
	if c.gateway, err = sms.Open(c.settings, readSecret); err != nil {
		c.t.Fatal(err)
	}
}

const alarmText = "县中心有紧急呼叫，已等待 2 分钟，还没有人接手。请马上打开 县平台 接手。"

func (c *gatewayCounty) alert(about care.ID) {
	c.do("people.notify", care.Notice{
		Person: "p1", Phone: phone, About: protocol.Ref{Kind: "visit", ID: about}, Reason: "booked", Text: alarmText,
	})
}

// runAsLeader runs the connector as a node does, and saves the cursor often.
func (c *gatewayCounty) runAsLeader() (stop func()) {
	loop := &connect.Loop{
		Connector: sms.New(sms.Config{Gateway: c.gateway}),
		Engine:    c.engine,
		Store:     c.model,
		Now:       c.now,
		Log:       slog.New(slog.DiscardHandler),
		SaveEvery: 5,
	}
	ctx, cancel := context.WithCancel(c.t.Context())
	var running sync.WaitGroup
	running.Go(func() { _ = connect.Run(ctx, loop.Log, loop) })
	return func() { cancel(); running.Wait() }
}

func atAliyun(t *testing.T, test func(*gatewayCounty)) {
	eachProvider(t, func(_ *testing.T, c *gatewayCounty) {
		if c.settings.Provider == "aliyun" {
			test(c)
		}
	})
}

func TestAnAlarmPassesABacklog(t *testing.T) {
	atAliyun(t, func(c *gatewayCounty) {
		release := make(chan struct{})
		c.intercept(func(template string) string {
			if template == c.settings.Templates["booking-booked"] {
				select {
				case <-release:
				case <-c.t.Context().Done():
				}
			}
			return ""
		})
		c.notify("a1", bookedText)
		c.alert("alarm")
		c.notify("a2", bookedText)
		defer c.runAsLeader()()
		c.await("alarm", delivery.Accepted)
		close(release)
		c.await("a2", delivery.Accepted)
		c.wantReceived(alarmText, bookedText, bookedText)
	})
}

func TestTheSavedCursorWaitsForAnAlarm(t *testing.T) {
	atAliyun(t, func(c *gatewayCounty) {
		var asked atomic.Bool
		c.intercept(func(template string) string {
			if template == "" {
				asked.Store(true)
			}
			if template == c.settings.Templates["alarm"] {
				return "Throttling"
			}
			return ""
		})
		c.alert("alarm")
		stop := c.runAsLeader()
		c.await("alarm", care.DeliverySent)
		for i := range 8 {
			about := care.ID(fmt.Sprint("a", i))
			c.notify(about, bookedText)
			c.await(about, delivery.Accepted)
		}
		stop()
		defer c.runAsLeader()()
		c.until("taken up by the next leader", asked.Load)
	})
}

func TestAnAlarmTriesEveryFormAfterAnyRefusal(t *testing.T) {
	for _, code := range []string{"isv.SMS_CONTENT_ILLEGAL", "isv.BUSINESS_LIMIT_CONTROL", "isv.INVALID_PARAMETERS"} {
		atAliyun(t, func(c *gatewayCounty) {
			c.intercept(func(template string) string {
				if template == c.settings.Templates["alarm"] {
					return code
				}
				return ""
			})
			c.alert("alarm")
			defer c.runAsLeader()()
			c.await("alarm", delivery.Accepted)
			c.wantReceived("有紧急呼叫还没有人接手。请马上登录县平台接手。")
		})
	}
}

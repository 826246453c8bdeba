package sms_test

import (
	"context"
	"log/slog"
	"net"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"xiangyi/cloud/connect"
	"xiangyi/cloud/connect/sms"
	"xiangyi/cmd/sandbox/peer/carrier"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/operations/delivery"
)

const (
	bookedText = "您已约好就诊：11月26日（周二）上午8:30，县医院 \"东院\"，A&B+*~，预约号 A-017。挂号费10.00 元。请提前 15 分钟报到。不能来请提前取消。"
	shortText  = "您已约好11月26日的就诊，时间是08:30，预约号尾号017。请提前 15 分钟报到，地点和费用请在自助机或手机上查看。"
	codeText   = "登录验证码 012345，5 分钟内有效，只用于在卫生站自助机上登录。不是您本人操作请不用理会，不要告诉别人。"
)

func readSecret(string) ([]byte, error) { return []byte("\ufeffsecret\r\n"), nil }

// gatewayCounty runs the connector against a simulated provider over HTTP.
type gatewayCounty struct {
	*county
	sim      *carrier.Simulator
	server   *httptest.Server
	settings sms.Settings
	gateway  *sms.Gateway
	ahead    atomic.Int64
	retries  atomic.Int64
}

func eachProvider(t *testing.T, test func(*testing.T, *gatewayCounty)) {
	for _, name := range []string{"aliyun", "tencent"} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			service, c := people(), &gatewayCounty{county: &county{t: t, dir: t.TempDir()}}
			system := []care.Role{care.System}
			service.Actions = append(service.Actions,
				care.Do(care.Action{Name: "people.notify", Roles: system, Purpose: care.ForNotice}, care.Notify),
				care.Do(care.Action{Name: "people.partner", Roles: system, Purpose: care.ForNotice}, func(d *care.Deed, u care.Use) error {
					return care.Put(d, care.UseKind, care.Messenger, &u)
				}))
			roster := []care.Service{service, delivery.Service()}
			c.model = caretest.NewModel("county", 1, care.Kinds(roster), c.now)
			var err error
			if c.engine, err = care.NewEngine(c.model, care.InCounty, nil, roster); err != nil {
				t.Fatal(err)
			}
			c.resident("p1", phone, true)
			c.do("people.partner", care.Use{At: c.now(), Terms: []care.Term{{Since: c.now(), Until: "9999-01-01"}}})
			c.sim = carrier.New("secret", c.dir)
			c.server = httptest.NewServer(c.sim)
			t.Cleanup(c.sim.Close)
			t.Cleanup(c.server.Close)
			c.settings = carrier.Settings(name, c.server.URL, "file")
			test(t, c)
		})
	}
}

func (c *gatewayCounty) now() time.Time { return time.Now().Add(time.Duration(c.ahead.Load())) }

// Write takes the connector's log.
func (c *gatewayCounty) Write(line []byte) (int, error) {
	if strings.Contains(string(line), phone) || strings.Contains(string(line), "A-017") {
		c.t.Errorf("personal data in the log: %s", line)
	}
	if strings.Contains(string(line), "fails=") {
		c.retries.Add(1)
	}
	return len(line), nil
}

func (c *gatewayCounty) start() (stop func()) {
	var err error
	if c.gateway, err = sms.Open(c.settings, readSecret); err != nil {
		c.t.Fatal(err)
	}
	loop := &connect.Loop{Connector: sms.New(sms.Config{Gateway: c.gateway}), Engine: c.engine, Store: c.model, Now: c.now,
		Log: slog.New(slog.NewTextHandler(c, nil))}
	ctx, cancel := context.WithCancel(c.t.Context())
	var running sync.WaitGroup
	running.Go(func() { _ = loop.Run(ctx) })
	stop = func() { cancel(); running.Wait() }
	c.t.Cleanup(stop)
	return stop
}

func (c *gatewayCounty) notify(about care.ID, text string) {
	n := care.Notice{Person: "p1", About: protocol.Ref{Kind: "visit", ID: about}, Reason: "booked", Text: text}
	if strings.Contains(text, "验证码") {
		n.Until = c.now().Add(5 * time.Minute)
	}
	c.do("people.notify", n)
}

func (c *gatewayCounty) until(what string, done func() bool) {
	c.t.Helper()
	for deadline := time.Now().Add(time.Minute); !done(); time.Sleep(5 * time.Millisecond) {
		if time.Now().After(deadline) {
			c.t.Fatalf("never %s", what)
		}
	}
}

func (c *gatewayCounty) await(about care.ID, want care.DeliveryState) (d care.Delivery) {
	c.t.Helper()
	c.until(string(want), func() bool { return c.state(about) == want })
	_ = c.model.View(c.t.Context(), func(r protocol.Reader) error {
		all, err := care.Deliveries(r, care.NoticeRef(protocol.Ref{Kind: "visit", ID: about}, "booked"))
		d = all[0]
		return err
	})
	return d
}

// poll collects reports as a new leader would.
func (c *gatewayCounty) poll(about care.ID, want care.DeliveryState) {
	c.t.Helper()
	err := (&sms.Tracker{Gateway: c.gateway, Engine: c.engine, Store: c.model, Now: c.now}).Poll(c.t.Context())
	if got := c.state(about); err != nil || got != want {
		c.t.Fatalf("after polling: %q, %v; want %q", got, err, want)
	}
}

// booked is how bookedText arrives: Tencent Cloud refuses its long values.
func (c *gatewayCounty) booked() string {
	if c.settings.Provider == "tencent" {
		return shortText
	}
	return bookedText
}

func (c *gatewayCounty) wantReceived(texts ...string) {
	c.t.Helper()
	got := c.entries()
	if len(got) != len(texts) {
		c.t.Fatalf("the phone received %+v, want %q", got, texts)
	}
	for i, e := range got {
		if e.Text != "【乡医】"+texts[i] {
			c.t.Errorf("received %q, want %q", e.Text, texts[i])
		}
	}
}

func TestAcceptanceIsNotDelivery(t *testing.T) {
	eachProvider(t, func(t *testing.T, c *gatewayCounty) {
		c.sim.SetFaults(carrier.Faults{HoldReports: true})
		stop := c.start()
		c.notify("a1", bookedText)
		c.await("a1", delivery.Accepted)
		c.poll("a1", delivery.Accepted)
		stop()
		c.start()
		c.notify("a2", codeText)
		c.await("a2", delivery.Accepted)
		c.sim.SetFaults(carrier.Faults{})
		c.poll("a1", care.DeliveryAcknowledged)
		c.wantReceived(c.booked(), codeText)
	})
}

func TestUndeliveredMessageIsParkedAndItsRetryHasItsOwnReport(t *testing.T) {
	eachProvider(t, func(t *testing.T, c *gatewayCounty) {
		c.sim.SetFaults(carrier.Faults{Undeliverable: true})
		c.start()
		c.notify("a1", bookedText)
		c.await("a1", delivery.Accepted)
		c.poll("a1", care.DeliveryParked)
		d := c.await("a1", care.DeliveryParked)
		if !strings.Contains(d.Reason, "UNDELIV") {
			t.Errorf("reason %q", d.Reason)
		}
		c.sim.SetFaults(carrier.Faults{})
		rev, _ := protocol.ParseRev(d.Source)
		input, _ := protocol.Encode(delivery.Which{ID: care.DeliveryRef(d.To, rev).ID})
		operator := care.Machine("o1")
		operator.Role = care.Operator
		if _, err := c.engine.Do(t.Context(), care.Request{Actor: operator, Name: delivery.Retry, Input: input}); err != nil {
			t.Fatal(err)
		}
		c.await("a1", delivery.Accepted)
		c.poll("a1", care.DeliveryAcknowledged)
		c.wantReceived(c.booked())
	})
}

func TestMissingReportEndsInDoubt(t *testing.T) {
	eachProvider(t, func(t *testing.T, c *gatewayCounty) {
		c.sim.SetFaults(carrier.Faults{HoldReports: true})
		c.start()
		c.notify("a1", bookedText)
		c.await("a1", delivery.Accepted)
		c.ahead.Store(int64(73 * time.Hour))
		c.poll("a1", care.DeliveryInDoubt)
	})
}

func TestLostResponseNeverSendsTwice(t *testing.T) {
	eachProvider(t, func(t *testing.T, c *gatewayCounty) {
		c.sim.SetFaults(carrier.Faults{LoseResponses: true})
		c.start()
		c.notify("a1", bookedText)
		c.until("failed", func() bool { return c.retries.Load() > 0 })
		c.ahead.Store(int64(25 * time.Hour))
		if c.settings.Provider == "aliyun" {
			c.await("a1", delivery.Accepted)
			c.poll("a1", care.DeliveryAcknowledged)
		} else {
			c.await("a1", care.DeliveryInDoubt)
		}
		c.wantReceived(c.booked())
	})
}

func TestUnreachableOrThrottledProviderIsRetried(t *testing.T) {
	eachProvider(t, func(t *testing.T, c *gatewayCounty) {
		c.server.Close()
		c.sim.SetFaults(carrier.Faults{Throttle: true})
		c.start()
		c.notify("a1", bookedText)
		c.until("failed to connect", func() bool { return c.retries.Load() > 0 })
		listener, err := net.Listen("tcp", c.server.Listener.Addr().String())
		if err != nil {
			t.Fatal(err)
		}
		server := &http.Server{Handler: http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			c.sim.ServeHTTP(w, r)
			c.sim.SetFaults(carrier.Faults{})
		})}
		go server.Serve(listener)
		defer server.Close()
		c.await("a1", delivery.Accepted)
		c.poll("a1", care.DeliveryAcknowledged)
		c.wantReceived(c.booked())
	})
}

func TestRefusalUnderStatus200IsParked(t *testing.T) {
	eachProvider(t, func(t *testing.T, c *gatewayCounty) {
		c.sim.SetFaults(carrier.Faults{LimitNumber: true})
		c.start()
		c.notify("a1", bookedText)
		if d := c.await("a1", care.DeliveryParked); !strings.Contains(strings.ToUpper(d.Reason), "LIMIT") {
			t.Errorf("reason %q", d.Reason)
		} else if c.settings.Provider == "aliyun" && !strings.HasSuffix(d.Reason, "(* 发送失败)") {
			t.Errorf("the reason %q lacks the provider's masked text", d.Reason)
		}
		c.wantReceived()
	})
}

func TestANumbersLimitOfSecondsIsRetried(t *testing.T) {
	eachProvider(t, func(t *testing.T, c *gatewayCounty) {
		delete(c.settings.Templates, "booking-booked")
		c.sim.SetFaults(carrier.Faults{TooSoon: true})
		c.start()
		c.notify("a1", bookedText)
		c.until("deferred", func() bool { return c.retries.Load() > 0 })
		c.sim.SetFaults(carrier.Faults{})
		c.await("a1", delivery.Accepted)
		c.wantReceived(shortText)
	})
}

func TestGenericTemplateReplacesNoticesButNeverCodes(t *testing.T) {
	eachProvider(t, func(t *testing.T, c *gatewayCounty) {
		c.settings.Templates["booking-booked"] = "withdrawn"
		delete(c.settings.Templates, "booking-booked.short")
		delete(c.settings.Templates, "booking-booked.typed")
		c.start()
		c.notify("a1", bookedText)
		c.notify("a2", "新版本卫生站的通知。")
		c.notify("a3", "新版本的验证码 123456")
		c.await("a3", care.DeliveryParked)
		generic := sms.Templates()[0].Text
		c.wantReceived(generic, generic)
	})
}

func TestSettingsErrorsNameTheKey(t *testing.T) {
	if g, err := sms.Open(sms.Settings{}, readSecret); g != nil || err != nil {
		t.Errorf("no settings: %v, %v", g, err)
	}
	for want, change := range map[string]func(*sms.Settings){
		"sms.provider":             func(s *sms.Settings) { s.Provider = "" },
		"sms.url: is required":     func(s *sms.Settings) { s.URL = "" },
		"sms.url: want https":      func(s *sms.Settings) { s.URL = "http://sms.invalid" },
		"sms.signature":            func(s *sms.Settings) { s.Signature = "【】" },
		"sms.appId":                func(s *sms.Settings) { s.AppID = "" },
		"sms.templates.code-kiosk": func(s *sms.Settings) { delete(s.Templates, "code-kiosk") },
		"sms.templates.boked":      func(s *sms.Settings) { s.Templates["boked"] = "1" },
	} {
		s := carrier.Settings("tencent", "http://127.0.0.1", "file")
		change(&s)
		if _, err := sms.Open(s, readSecret); err == nil || !strings.HasPrefix(err.Error(), want) {
			t.Errorf("got %v, want %s", err, want)
		}
	}
}

package sms_test

import (
	"context"
	"fmt"
	"log/slog"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"
	"time"

	"xiangyi/cloud/connect"
	"xiangyi/cloud/connect/sms"
	"xiangyi/cmd/sandbox/peer/carrier"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/operations/catalogue"
	"xiangyi/protocol/care/service/operations/delivery"
	"xiangyi/protocol/care/service/visits/alarm"
	"xiangyi/protocol/care/serviceregistry"
)

// alarmCounty is a county and a station under fake time, with the provider's simulator.
type alarmCounty struct {
	*gatewayCounty
	world   *caretest.World
	station *caretest.Site
}

func (c *alarmCounty) check(err error) {
	c.t.Helper()
	if err != nil {
		c.t.Fatal(err)
	}
}

func newAlarmCounty(t *testing.T, provider string) *alarmCounty {
	w := caretest.New(t, serviceregistry.Services()...)
	w.At(time.Now()) // the simulator files its reports under today's date
	c := &alarmCounty{&gatewayCounty{county: &county{t: t, dir: t.TempDir()}}, w, w.Station("v01")}
	sim := carrier.New("secret", c.dir)
	server := httptest.NewServer(sim)
	t.Cleanup(sim.Close)
	t.Cleanup(server.Close)
	settings := carrier.Settings(provider, server.URL, "file")
	delete(settings.Templates, "alarm.typed") // only the other forms say the minutes
	var err error
	c.gateway, err = sms.Open(settings, readSecret)
	c.check(err)

	site, supervisor := w.County(), caretest.Staff("q01", care.Supervisor)
	site.Run(catalogue.Initial()...)
	site.Seed(care.UseKind.Ref(care.Messenger), "", care.Use{At: w.Now(), Terms: []care.Term{{Since: w.Now(), Until: "9999-01-01"}}})
	site.Seed(care.StaffKind.Ref("n01"), "", care.StaffMember{Name: "A", Roles: []care.Role{care.Doctor}, Organisation: "v01"})
	site.Seed(care.StaffKind.Ref("d01"), "", care.StaffMember{Name: "B", Roles: []care.Role{care.CountyDoctor}})
	site.Do(supervisor, "alarm.set-contact", alarm.Contact{Staff: "n01", Phone: "13800000911"})
	site.Do(supervisor, "alarm.set-contact", alarm.Contact{Staff: "d01", Phone: "13800000901", OnDuty: true})
	site.Do(supervisor, "alarm.set-timing", alarm.Timing{Doctor: 2, Duty: 5, Repeat: 10, Address: "https://county.example"})
	c.station.Register("p1", care.Person{Name: "测试甲"})
	w.Settle()
	return c
}

// term advances the time under a new leader and a restarted station, which keep nothing but their stores. The
// connector reads the feed from its start, until it has sent the given number of new messages.
func (c *alarmCounty) term(minutes time.Duration, messages int) {
	c.t.Helper()
	site, log := c.world.County(), slog.New(slog.DiscardHandler)
	var err error
	site.Engine, err = care.NewEngine(site.Model, care.InCounty, nil, serviceregistry.Services())
	c.check(err)
	c.station.Engine, err = care.NewEngine(c.station.Model, care.AtStation, nil, serviceregistry.Services())
	c.check(err)
	c.world.Advance(minutes * time.Minute)
	c.world.Chores()

	connector := sms.New(sms.Config{Gateway: c.gateway})
	loop := connect.Loop{Connector: connector, Engine: site.Engine, Store: site.Model, Now: c.world.Now, Log: log}
	ctx, depose := context.WithCancel(c.t.Context())
	ended := make(chan error, 1)
	go func() { ended <- loop.Run(ctx) }()
	c.until("accepted", func() bool {
		var accepted int
		site.Look(func(r protocol.Reader) (err error) {
			accepted, err = care.Tally(r, care.DeliveriesByState.Where("sms", string(delivery.Accepted)))
			return err
		})
		return accepted >= messages
	})
	depose()
	<-ended
	tracker := sms.Tracker{Gateway: c.gateway, Engine: site.Engine, Store: site.Model, Now: c.world.Now, Log: log}
	c.check(tracker.Poll(c.t.Context()))
}

func (c *alarmCounty) alarm() care.AlarmItem {
	return caretest.Show[[]care.AlarmItem](c.station, care.Machine("alarm"), "alarm.board", nil)[0]
}

func TestAnAlarmEscalatesOnceAtEachStep(t *testing.T) {
	for provider, text := range map[string]string{
		"aliyun":  "青石村卫生站有紧急呼叫，已等待 %d 分钟，还没有人接手。请马上打开 https://county.example/alarm 接手。",
		"tencent": "有紧急呼叫已等待%d分钟，还没有人接手。请马上登录县平台接手。",
	} {
		t.Run(provider, func(t *testing.T) {
			c := newAlarmCounty(t, provider)
			c.station.Cut()
			c.station.Do(care.Machine("alarm"), care.RaiseAlarmAction, care.AlarmReport{Person: "p1", Flag: "RF01"})
			c.term(40, 0)
			c.station.Restore()
			c.world.Settle()
			c.term(1, 1)
			c.term(4, 0)
			if e := c.alarm().Escalation; !e.Doctor.Delivered || e.Duty.Rounds > 0 {
				t.Errorf("the station is told %+v", e)
			}
			c.term(1, 2)
			c.term(9, 0)
			c.term(1, 2)
			c.station.Do(caretest.Staff("n01", care.Doctor), "today.take", map[string]any{"task": c.alarm().ID})
			c.world.Settle()
			c.term(29, 0)
			if rounds := c.alarm().Escalation.Duty.Rounds; rounds != 2 {
				t.Errorf("%d rounds to the duty list", rounds)
			}
			var got []string
			for _, e := range c.entries() {
				_, body, _ := strings.Cut(e.Text, "】")
				got = append(got, e.To+body)
			}
			want := []string{
				"138****0911" + fmt.Sprintf(text, 41),
				"138****0911" + fmt.Sprintf(text, 46), "138****0901" + fmt.Sprintf(text, 46),
				"138****0911" + fmt.Sprintf(text, 56), "138****0901" + fmt.Sprintf(text, 56),
			}
			slices.Sort(got) // the messages of one round go out side by side
			slices.Sort(want)
			if !slices.Equal(got, want) {
				t.Errorf("got %q\nwant %q", got, want)
			}
		})
	}
}

func TestADelayedMessageIsDroppedOnceTheAlarmIsTaken(t *testing.T) {
	c := newAlarmCounty(t, "aliyun")
	c.station.Do(care.Machine("alarm"), care.RaiseAlarmAction, care.AlarmReport{Person: "p1", Flag: "RF01"})
	c.world.Settle()
	c.world.Advance(3 * time.Minute)
	c.world.Chores() // writes the doctor's message, while no connector runs
	c.world.Advance(2 * time.Minute)
	due := func() (letters int) {
		site := c.world.County()
		site.Look(func(r protocol.Reader) error {
			about := c.alarm().Task.EscalationRef()
			item := connect.Item{Ref: care.NoticeRef(about, "doctor-1-0")}
			letter, err := sms.New(sms.Config{Gateway: c.gateway}).Letter(site.Engine.ConnectorReader(r), item)
			if letter != nil {
				letters++
			}
			return err
		})
		return letters
	}
	if due() != 1 {
		t.Fatal("the message of an untaken alarm is dropped")
	}
	c.station.Do(caretest.Staff("n01", care.Doctor), "today.take", map[string]any{"task": c.alarm().ID})
	c.world.Settle()
	if due() != 0 {
		t.Error("the message is still sent")
	}
}

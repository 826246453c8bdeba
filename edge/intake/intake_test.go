package intake_test

import (
	"context"
	"crypto/rand"
	"fmt"
	"log/slog"
	"path/filepath"
	"testing"
	"time"

	mqtt "github.com/eclipse/paho.mqtt.golang"

	"xiangyi/edge/broker"
	"xiangyi/edge/intake"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/care/service/records/vitalsigns"
)

// room is a station's broker and intake on the slow, obvious store, with one
// monitor in it.
type room struct {
	t      *testing.T
	site   *caretest.Site
	broker *broker.Broker
	in     *intake.Intake

	aside chan string
}

func open(t *testing.T) *room {
	t.Helper()
	return openAt(t, filepath.Join(t.TempDir(), "mqtt"))
}

// openAt opens a broker that was here before, or a new one.
func openAt(t *testing.T, dir string) *room {
	t.Helper()
	r := &room{t: t, aside: make(chan string, 64), site: caretest.New(t, identity.Service(), vitalsigns.Service()).Station("v01")}
	var line intake.Line
	var err error
	r.broker, line, err = intake.Open(broker.Config{Site: "v01", Dir: dir, Key: make([]byte, 32), Listen: "127.0.0.1:0", Log: slog.New(slog.DiscardHandler),
		Devices: []broker.Device{{Name: "bp-1", Secret: "s", Plaintext: true}}}, rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(r.broker.Close)
	r.in = &intake.Intake{Config: intake.Config{Line: line,
		Terminals: map[care.ID]care.ID{"bp-1": "v01-kiosk"}, Engine: r.site.Engine, Aside: r.keep, Now: time.Now, Log: slog.New(slog.DiscardHandler)}}
	return r
}

func (r *room) keep(_ care.ID, reason, _ string, _ []byte) error {
	r.aside <- reason
	return nil
}

// run takes messages until stop.
func (r *room) run() (stop func()) {
	ctx, cancel := context.WithCancel(r.t.Context())
	done := make(chan error, 1)
	go func() { done <- r.in.Run(ctx) }()
	return func() { cancel(); <-done }
}

// monitor publishes as a device does, and waits for the broker's word.
func (r *room) monitor() func(topic, payload string, retained ...bool) {
	r.t.Helper()
	c := mqtt.NewClient(mqtt.NewClientOptions().AddBroker("tcp://" + r.broker.Addr()).SetClientID("bp-1").SetUsername("bp-1").SetPassword("s"))
	if tok := c.Connect(); !tok.WaitTimeout(10*time.Second) || tok.Error() != nil {
		r.t.Fatal("the monitor cannot connect", tok.Error())
	}
	r.t.Cleanup(func() { c.Disconnect(10) })
	return func(topic, payload string, retained ...bool) {
		r.t.Helper()
		if tok := c.Publish("xiangyi/v1/v01/bp-1/"+topic, 1, len(retained) > 0, payload); !tok.WaitTimeout(10*time.Second) || tok.Error() != nil {
			r.t.Fatalf("%s: no acknowledgement: %v", topic, tok.Error())
		}
	}
}

// cameBefore: a reading has the time at which it came, not that at which it was fetched.
func cameBefore(t *testing.T, kept time.Time, all ...protocol.Change) {
	t.Helper()
	for _, c := range all {
		var held vitalsigns.Held
		if err := protocol.Decode(c.Writes[0].Value, &held); err != nil || held.Reading.Received.After(kept) {
			t.Errorf("%s came before %v, and is on record at %v, %v", c.Key, kept, held.Reading.Received, err)
		}
	}
}

// forgotten waits until the broker has nothing left.
func (r *room) forgotten() {
	r.t.Helper()
	for end := time.Now().Add(20 * time.Second); ; time.Sleep(5 * time.Millisecond) {
		left, err := r.broker.Left()
		if err != nil || time.Now().After(end) {
			r.t.Fatalf("%d messages are left, %v", left, err)
		}
		if left == 0 {
			return
		}
	}
}

const birth = `{"boot":3,"model":"RBP-9000","codes":["8480-6"]}`

func spot(seq int, systolic string) string {
	return fmt.Sprintf(`{"boot":3,"seq":%d,"deviceTime":"2030-01-07T08:00:00+08:00","readings":[{"code":"8480-6","value":%s,"unit":"mm[Hg]"},{"code":"8462-4","value":82,"unit":"mm[Hg]"}]}`, seq, systolic)
}

// changes waits until the site has n Changes of an action.
func (r *room) changes(name protocol.ActionName, n int) []protocol.Change {
	r.t.Helper()
	ctx, cancel := context.WithTimeout(r.t.Context(), 20*time.Second)
	defer cancel()
	var out []protocol.Change
	for at := protocol.Cursor(0); len(out) < n; {
		items, err := r.site.Next(ctx, at, 100, protocol.AllValues)
		if err != nil {
			r.t.Fatalf("%d of %d %s arrived: %v", len(out), n, name, err)
		}
		for _, it := range items {
			at = it.Cursor
			if it.Change.Action == name {
				out = append(out, it.Change)
			}
		}
	}
	return out
}

func TestWhatCameWhileTheStationWasAwayIsTakenOnce(t *testing.T) {
	r := open(t)
	publish := r.monitor()
	publish("birth", birth, true)
	stop := r.run()
	r.changes("exam.instrument", 1) // it has subscribed: the broker keeps what comes from now on
	stop()
	for seq := 1; seq <= 3; seq++ {
		publish("vitals/-", spot(seq, "128"))
	}
	kept := time.Now()
	stop = r.run()
	cameBefore(t, kept, r.changes(vitalsigns.Record, 3)...)
	publish("vitals/-", spot(2, "128")) // a repeat of the second
	publish("vitals/-", spot(4, "131"))
	got := r.changes(vitalsigns.Record, 4)
	stop()
	if got[3].Key != "vitals:bp-1:3:4" {
		t.Errorf("the fourth is %q: the repeat was taken again", got[3].Key)
	}
}

// The release before heard readings as MQTT subscribers do, and its subscription is still there.
func TestWhatTheReleaseBeforeLeftIsTakenOnceAndForgotten(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "mqtt")
	before, err := broker.Open(broker.Config{Site: "v01", Dir: dir, Key: make([]byte, 32), Listen: "127.0.0.1:0", Log: slog.New(slog.DiscardHandler),
		Devices: []broker.Device{{Name: "bp-1", Secret: "s", Plaintext: true}}, Intake: broker.Device{Name: "intake", Secret: "in"}})
	if err != nil {
		t.Fatal(err)
	}
	c := mqtt.NewClient(mqtt.NewClientOptions().AddBroker("tcp://" + before.Addr()).SetClientID("intake").SetUsername("intake").SetPassword("in").SetCleanSession(false))
	for _, step := range []func() mqtt.Token{c.Connect, func() mqtt.Token { return c.Subscribe("xiangyi/v1/v01/+/vitals/+", 1, nil) }} {
		if tok := step(); !tok.WaitTimeout(10*time.Second) || tok.Error() != nil {
			t.Fatal("the broker does not answer: ", tok.Error())
		}
	}
	c.Disconnect(10)
	(&room{t: t, broker: before}).monitor()("vitals/-", spot(1, "128"))
	before.Close()
	kept := time.Now()

	r := openAt(t, dir)
	defer r.run()()
	cameBefore(t, kept, r.changes(vitalsigns.Record, 1)...)
	r.monitor()("vitals/-", spot(2, "129"))
	r.changes(vitalsigns.Record, 2)
	r.forgotten()
}

// A monitor that is switched on with the station publishes before its reader ever came.
func TestWhatANewBrokerHearsBeforeItsReaderComesIsNotLost(t *testing.T) {
	r := open(t)
	r.monitor()("vitals/-", spot(1, "128"))
	defer r.run()()
	r.changes(vitalsigns.Record, 1)
}

func TestWhatIsNoReadingIsKeptAsideAndHoldsUpNothing(t *testing.T) {
	r := open(t)
	publish := r.monitor()
	publish("birth", birth, true)
	defer r.run()()
	r.changes("exam.instrument", 1)
	bad := []string{`{`, `[]`, `{"boot":1,"seq":0,"readings":[]}`, `{"boot":1,"seq":9,"readings":"many"}`, string(make([]byte, 20<<10))}
	for _, payload := range bad {
		publish("vitals/-", payload)
	}
	publish("vitals/-/more", `{}`)
	publish("vitals/-", spot(10, "1e400")) // a number that is none
	publish("vitals/-", spot(11, "128"))
	for _, c := range r.changes(vitalsigns.Record, 2) {
		if len(c.Writes) == 0 {
			t.Errorf("%s was refused as %q", c.Key, c.Code)
		}
	}
	for i := range bad {
		select {
		case <-r.aside:
		case <-time.After(20 * time.Second):
			t.Fatalf("%d of %d bad messages were kept aside", i, len(bad))
		}
	}
}

func TestAnOldWillSaysNothingAboutANewBoot(t *testing.T) {
	r := open(t)
	publish := r.monitor()
	publish("birth", `{"boot":5,"model":"RBP-9000","codes":["8480-6"],"clock":"2030-01-07T08:00:00+08:00"}`, true)
	defer r.run()()
	r.changes("exam.instrument", 1)
	publish("status", `{"online":false,"boot":4,"reason":"lwt"}`, true)
	publish("vitals/-", spot(1, "128"))
	r.changes(vitalsigns.Record, 1)
	devices := r.in.Devices()
	if len(devices) != 1 || !devices[0].Online || devices[0].Boot != 5 || devices[0].Model != "RBP-9000" || !devices[0].Clocked {
		t.Errorf("known of the monitor: %+v", devices)
	}
}

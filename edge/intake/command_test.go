package intake_test

import (
	"bytes"
	"slices"
	"strings"
	"testing"
	"time"

	mqtt "github.com/eclipse/paho.mqtt.golang"
	"github.com/santhosh-tekuri/jsonschema/v6"

	"xiangyi/edge/intake"
	"xiangyi/protocol/care/service/records/vitalsigns"
)

// schemaOf checks a message as a maker's own tests would.
func schemaOf(t *testing.T, kind string) func(payload string) error {
	t.Helper()
	doc, err := jsonschema.UnmarshalJSON(bytes.NewReader(intake.Schema))
	if err != nil {
		t.Fatal(err)
	}
	c := jsonschema.NewCompiler()
	c.AssertFormat()
	if err := c.AddResource("urn:xiangyi:mqtt:v1", doc); err != nil {
		t.Fatal(err)
	}
	s, err := c.Compile("urn:xiangyi:mqtt:v1#/$defs/" + kind)
	if err != nil {
		t.Fatal(err)
	}
	return func(payload string) error {
		v, err := jsonschema.UnmarshalJSON(strings.NewReader(payload))
		if err != nil {
			return err
		}
		return s.Validate(v)
	}
}

func TestTheSchemaTakesWhatTheStationTakes(t *testing.T) {
	for kind, good := range map[string][]string{
		"birth":  {birth, `{"boot":17,"model":"RBP-9000","serial":"S1","fw":"1.2","codes":["8480-6"],"interval":5,"clock":"2030-01-07T08:00:00+08:00"}`},
		"status": {`{"online":true,"boot":17}`, `{"online":false,"boot":4,"reason":"lwt"}`},
		"hb":     {`{"seq":4,"ts":"2030-01-07T08:00:15+08:00","uptime":60,"err":[]}`},
		"vitals": {spot(1, "128"), `{"boot":3,"seq":2,"readings":[{"code":"59408-5","unit":"%","absent":"sensor-off"}]}`},
		"reply":  {`{"state":"accepted"}`, `{"state":"refused","why":"cuff-leak"}`},
	} {
		for _, payload := range good {
			if err := schemaOf(t, kind)(payload); err != nil {
				t.Errorf("%s %s: %v", kind, payload, err)
			}
		}
	}
	for _, payload := range []string{`[]`, `{"boot":1,"seq":0,"readings":[]}`, `{"boot":1,"seq":9,"readings":"many"}`} {
		if schemaOf(t, "vitals")(payload) == nil {
			t.Errorf("%s passes", payload)
		}
	}
}

func TestAnInstrumentIsToldToBeginAndHearsThatItWasTaken(t *testing.T) {
	r := open(t)
	publish := r.monitor()
	heard := make(chan mqtt.Message, 10)
	c := mqtt.NewClient(mqtt.NewClientOptions().AddBroker("tcp://" + r.broker.Addr()).SetClientID("bp-1-ear").SetUsername("bp-1").SetPassword("s"))
	if tok := c.Connect(); !tok.WaitTimeout(10*time.Second) || tok.Error() != nil {
		t.Fatal(tok.Error())
	}
	defer c.Disconnect(10)
	own := map[string]byte{"xiangyi/v1/v01/bp-1/cmd/+": 1, "xiangyi/v1/v01/bp-1/ack/+": 1}
	if tok := c.SubscribeMultiple(own, func(_ mqtt.Client, m mqtt.Message) { heard <- m }); !tok.WaitTimeout(10*time.Second) || tok.Error() != nil {
		t.Fatal(tok.Error())
	}
	publish("birth", birth, true)
	defer r.run()()
	r.changes("exam.instrument", 1)
	next := func(topic, kind string) string {
		t.Helper()
		select {
		case m := <-heard:
			if err := schemaOf(t, kind)(string(m.Payload())); m.Topic() != "xiangyi/v1/v01/bp-1/"+topic || err != nil {
				t.Errorf("heard %s %s: %v", m.Topic(), m.Payload(), err)
			}
			return string(m.Payload())
		case <-time.After(20 * time.Second):
			t.Fatalf("%s was not heard", topic)
			return ""
		}
	}
	if err := r.in.Begin("bp-1", intake.Measure{ID: "v01.k3.1.9-0", Codes: []string{"8480-6"}, Until: time.Now().Add(vitalsigns.SessionLasts)}); err != nil {
		t.Fatal(err)
	}
	if said := next("cmd/measure", "cmd"); !strings.Contains(said, `"id":"v01_k3_1_9-0"`) {
		t.Errorf("told %s", said)
	}
	if err := r.in.Begin("bp-2", intake.Measure{ID: "v01.9"}); err == nil {
		t.Error("an instrument that is away was told")
	}
	publish("reply/v01_k3_1_9-0", `{"state":"refused","why":"cuff-leak"}`)
	publish("vitals/-", spot(1, "128"))
	next("ack/1", "ack")
	r.faults("refused to measure: cuff-leak")
	publish("reply/v01_k3_1_12-0", `{"state":"accepted"}`)
	publish("vitals/-", spot(2, "128"))
	next("ack/2", "ack")
	r.faults()
}

// faults waits until the monitor is known to have some: messages are taken at once.
func (r *room) faults(want ...string) {
	r.t.Helper()
	look := time.NewTicker(time.Millisecond)
	defer look.Stop()
	for late := time.After(20 * time.Second); !slices.Equal(r.in.Devices()[0].Faults, want); {
		select {
		case <-look.C:
		case <-late:
			r.t.Fatalf("want the faults %q, known of it: %+v", want, r.in.Devices())
		}
	}
}

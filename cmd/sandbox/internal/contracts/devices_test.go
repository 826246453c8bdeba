package contracts

import (
	"encoding/json"
	"io"
	"net"
	"strings"
	"testing"
	"time"

	mqtt "github.com/eclipse/paho.mqtt.golang"
	"github.com/eclipse/paho.mqtt.golang/packets"

	"xiangyi/cmd/sandbox/formclient"
	"xiangyi/cmd/sandbox/stand"
)

// message is an MQTT publication or last will.
type message struct {
	Action  string // "send" or "receive", from the instrument's side
	Topic   string
	QoS     byte
	Retain  bool
	Payload string
}

// brokerTap is a proxy between the first station's instruments and its broker. A subscriber would not do: a device may
// not read what it publishes.
type brokerTap struct {
	recording[message]
	addr string
}

func (d *demo) tapBroker(t *testing.T) *brokerTap {
	station, l := d.Plan.Stations[0], listen(t)
	tap := &brokerTap{addr: l.Addr().String()}
	for _, instrument := range station.Tools {
		d.configure(t, station.Process(instrument.Device), func(config object) { config["broker"] = tap.addr })
	}
	go func() {
		for {
			device, err := l.Accept()
			if err != nil {
				return
			}
			broker, err := net.Dial("tcp", string(station.MQTT))
			if err != nil {
				_ = device.Close() // it retries until the station is up
				continue
			}
			go tap.forward("send", device, broker)
			go tap.forward("receive", broker, device)
		}
	}()
	return tap
}

func (tap *brokerTap) forward(action string, from, to net.Conn) {
	defer to.Close()
	for {
		packet, err := packets.ReadPacket(io.TeeReader(from, to))
		if err != nil {
			return
		}
		switch p := packet.(type) {
		case *packets.PublishPacket:
			tap.add(message{action, p.TopicName, p.Qos, p.Retain, string(p.Payload)})
		case *packets.ConnectPacket:
			if p.WillFlag {
				tap.add(message{action, p.WillTopic, p.WillQos, p.WillRetain, string(p.WillMessage)})
			}
		}
	}
}

func testDevices(t *testing.T, d *demo, tap *brokerTap) {
	const prefix = "xiangyi/v1/v01/bp-01/"
	wait := func(token mqtt.Token) {
		t.Helper()
		if !token.WaitTimeout(time.Minute) {
			t.Fatal("the broker does not answer")
		}
		check(t, token.Error())
	}
	// The demo's cuff subscribes to nothing, so a second client receives and replies in its name.
	cuff := d.Plan.Stations[0].Tools[0]
	client := mqtt.NewClient(mqtt.NewClientOptions().AddBroker("tcp://" + tap.addr).
		SetClientID("bp-01-commands").SetUsername(string(cuff.Device)).SetPassword(cuff.Secret))
	wait(client.Connect())
	defer client.Disconnect(0)
	wait(client.SubscribeMultiple(map[string]byte{prefix + "cmd/#": 1, prefix + "ack/#": 1}, func(mqtt.Client, mqtt.Message) {}))
	tap.await(t, prefix+"hb")

	kiosk := d.kiosk(t)
	press(t, kiosk, "/exam/measure/pressure", "exam.start", nil)
	var measure struct{ ID string }
	check(t, json.Unmarshal([]byte(tap.await(t, prefix+"cmd/").Payload), &measure))
	wait(client.Publish(prefix+"reply/"+measure.ID, 1, false, `{"state":"accepted"}`))
	_, err := formclient.Tell[formclient.Told](bounded(t), string(cuff.Admin), "/measure", stand.Measurement{Session: measure.ID})
	check(t, err)
	tap.await(t, prefix+"ack/")

	vitals := tap.await(t, prefix+"vitals/")
	uncoded, misplaced, retained := vitals, vitals, vitals
	uncoded.Payload = strings.ReplaceAll(vitals.Payload, `"code"`, `"loinc"`)
	misplaced.Topic = prefix + "vitals"
	retained.Retain = true
	wantConforming(t, devicesContract, tap.all(), uncoded, misplaced, retained)
}

package intake_test

import (
	"context"
	"net"
	"os"
	"os/exec"
	"testing"
	"time"

	"github.com/eclipse/paho.mqtt.golang/packets"

	"xiangyi/edge/intake"
	"xiangyi/protocol"
	"xiangyi/protocol/care/service/records/vitalsigns"
)

const cuffTopic = "xiangyi/v1/v01/bp-1/vitals/-"

// abandonQoS2 publishes packet 1 as the client bp-1, and loses power after PUBREC.
func abandonQoS2(t *testing.T, as intake.Line, topic, payload string, dup bool) {
	t.Helper()
	conn, err := net.Dial("tcp", as.Broker)
	if err != nil {
		t.Fatal(err)
	}
	defer (&wire{conn: conn}).disconnect()
	_ = conn.SetDeadline(time.Now().Add(queueTimeout))
	hello := packets.NewControlPacket(packets.Connect).(*packets.ConnectPacket)
	hello.ProtocolName, hello.ProtocolVersion, hello.ClientIdentifier = "MQTT", 4, "bp-1"
	hello.UsernameFlag, hello.Username, hello.PasswordFlag, hello.Password = true, as.User, true, []byte(as.Secret)
	publish := packets.NewControlPacket(packets.Publish).(*packets.PublishPacket)
	publish.TopicName, publish.Payload, publish.Qos, publish.MessageID, publish.Dup = topic, []byte(payload), 2, 1, dup
	var answer packets.ControlPacket
	for _, p := range []packets.ControlPacket{hello, publish} {
		if err := p.Write(conn); err != nil {
			t.Fatal(err)
		}
		if answer, err = packets.ReadPacket(conn); err != nil {
			t.Fatal(err)
		}
	}
	if _, ok := answer.(*packets.PubrecPacket); !ok {
		t.Fatalf("got %v, want PUBREC", answer)
	}
}

func (r *room) cuff() intake.Line {
	return intake.Line{Broker: r.broker.Addr(), User: "bp-1", Secret: "s"}
}

// wantHeld waits for the nth reading, and checks its first value.
func (r *room) wantHeld(n int, want protocol.Decimal) {
	r.t.Helper()
	var held vitalsigns.Held
	if err := protocol.Decode(r.changes(vitalsigns.Record, n)[n-1].Writes[0].Value, &held); err != nil {
		r.t.Fatal(err)
	}
	if got := held.Reading.Values[0].Value; got != want {
		r.t.Errorf("reading %d is %s, want %s", n, got, want)
	}
}

func TestInteropMosquittoAfterAnUnfinishedQoS2Exchange(t *testing.T) {
	if os.Getenv("INTEROP") == "" {
		t.Skip("run by make interop")
	}
	for name, flags := range map[string][]string{"clean session": nil, "kept session": {"-c"}} {
		t.Run(name, func(t *testing.T) {
			r := open(t)
			defer r.run()()
			abandonQoS2(t, r.cuff(), cuffTopic, spot(1, "118"), false)
			r.wantHeld(1, "118")
			host, port, err := net.SplitHostPort(r.broker.Addr())
			if err != nil {
				t.Fatal(err)
			}
			ctx, cancel := context.WithTimeout(t.Context(), queueTimeout)
			defer cancel()
			args := append(flags, "-h", host, "-p", port, "-i", "bp-1", "-u", "bp-1", "-P", "s",
				"-q", "2", "--repeat", "2", "-t", cuffTopic, "-m", spot(1, "205"))
			if out, err := exec.CommandContext(ctx, "mosquitto_pub", args...).CombinedOutput(); err != nil {
				t.Fatalf("mosquitto_pub: %v\n%s", err, out)
			}
			r.wantHeld(2, "205")
			r.forgotten()
			if n := len(r.changes(vitalsigns.Record, 2)); n != 2 {
				t.Errorf("%d readings are on record", n)
			}
		})
	}
}

// The station's own client bypasses the relay, so it leaves in the server what a device left under an earlier release.
func TestAnUnreleasedMessageOfAnEarlierReleaseIsRecordedWithItsTime(t *testing.T) {
	r := open(t)
	abandonQoS2(t, r.in.Line, cuffTopic, spot(1, "118"), false)
	acknowledged := time.Now()
	defer r.run()()
	r.wantHeld(1, "118")
	cameBefore(t, acknowledged, r.changes(vitalsigns.Record, 1)...)
}

func TestARetransmissionOnADevicesOwnTopicIsRecorded(t *testing.T) {
	r := open(t)
	defer r.run()()
	abandonQoS2(t, r.cuff(), "tele/cuff/SENSOR", spot(1, "118"), true)
	r.wantHeld(1, "118")
}

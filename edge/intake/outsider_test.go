package intake_test

import (
	"net"
	"os"
	"os/exec"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care/service/records/vitalsigns"
)

// A monitor's maker uses some MQTT library. Mosquitto's client is nobody's of ours.
func TestAClientThatWeDidNotWritePublishes(t *testing.T) {
	const program = "mosquitto_pub"
	if _, err := exec.LookPath(program); err != nil && os.Getenv("REQUIRE_BROWSER") == "" {
		t.Skip("not installed: " + program)
	}
	r := open(t)
	stop := r.run()
	defer stop()
	publish := func(secret, topic, payload string, more ...string) error {
		host, port, err := net.SplitHostPort(r.broker.Addr())
		if err != nil {
			t.Fatal(err)
		}
		return exec.CommandContext(t.Context(), program, append(more, "-h", host, "-p", port, "-i", "bp-1", "-u", "bp-1", "-P", secret, "-q", "1",
			"-t", "xiangyi/v1/v01/bp-1/"+topic, "-m", payload)...).Run()
	}
	if err := publish("wrong", "birth", birth); err == nil {
		t.Error("a wrong secret was let in")
	}
	if err := publish("s", "birth", birth, "-r"); err != nil {
		t.Fatal(err)
	}
	r.changes("exam.instrument", 1) // it has subscribed: the broker keeps what comes from now on
	if err := publish("s", "vitals/-", spot(1, "128")); err != nil {
		t.Fatal(err)
	}
	var held vitalsigns.Held
	if err := protocol.Decode(r.changes("exam.record", 1)[0].Writes[0].Value, &held); err != nil || len(held.Reading.Values) != 2 || held.Reading.Values[0].Value != "128" {
		t.Errorf("recorded: %+v, %v", held, err)
	}
}

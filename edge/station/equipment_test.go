package station_test

import (
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	mqtt "github.com/eclipse/paho.mqtt.golang"

	"xiangyi/devices/registry"
	"xiangyi/edge/broker"
	"xiangyi/edge/station"
	"xiangyi/protocol/care/service/operations/equipment"
)

// awaitStates waits until the status has lines such as "bp-01 [offline]".
func awaitStates(t *testing.T, c station.Config, meanwhile func(), want ...string) {
	t.Helper()
	for deadline := time.Now().Add(30 * time.Second); len(want) > 0; time.Sleep(100 * time.Millisecond) {
		var s struct{ Equipment []equipment.Said }
		_, body := get(t, "http://"+c.Ops+"/status")
		if err := json.Unmarshal([]byte(body), &s); err != nil {
			t.Fatalf("%v: %s", err, body)
		}
		var got string
		for _, d := range s.Equipment {
			got += fmt.Sprintln(d.Name, d.States())
		}
		if strings.Contains(got, want[0]) {
			want = want[1:]
		} else if time.Now().After(deadline) {
			t.Fatalf("no %q in:\n%s", want[0], got)
		}
		meanwhile()
	}
}

func TestDevicesThatCannotWorkAreNotNormal(t *testing.T) {
	c := config(t, t.TempDir())
	var ahead atomic.Int64
	c.Now = func() time.Time { return time.Now().Add(time.Duration(ahead.Load())) }
	hurry := func() { ahead.Add(int64(time.Second)) }
	c.Models, c.Devices = "../intake/testdata/models", nil
	for _, name := range []string{"absent", "mistyped", "dotted", "working", "misplaced"} {
		c.Devices = append(c.Devices, station.Device{Device: broker.Device{Name: name, Secret: "s", Plaintext: true}, Model: "ir-thermometer"})
	}
	c.Devices[3].Terminal, c.Devices[4].Terminal = "desk-2", "v02-kiosk"
	c.Instruments = []station.Instrument{
		{Placed: registry.Placed{Device: "unplugged", Model: "omron-hbp-9030", Address: filepath.Join(t.TempDir(), "tty")}},
		{Placed: registry.Placed{Device: "monitor", Model: "comen-nc5", Address: "listen:" + free(t) + ",127.0.0.1"}},
	}
	run(t, c)
	for _, try := range [][3]string{{"a", "mistyped", "wrong"}, {"b.1", "dotted", "s"}, {"c", "working", "s"}, {"d", "misplaced", "s"}} {
		device := mqtt.NewClient(mqtt.NewClientOptions().AddBroker("tcp://" + c.MQTT).
			SetClientID(try[0]).SetUsername(try[1]).SetPassword(try[2]))
		if token := device.Connect(); token.Wait() && token.Error() == nil {
			device.Publish("tele/thermo/SENSOR", 1, false, `{"MLX90614":{"OBJTMP":36.6}}`).Wait()
			device.Disconnect(10)
		}
	}
	awaitStates(t, c, hurry, "working []", "mistyped [refused-credentials]", "dotted [refused-client-id]",
		"absent [never-heard]", "unplugged [offline]", "monitor [never-heard]", "misplaced [no-terminal]")
	ahead.Add(int64(15 * time.Minute)) // three periods of its stream
	awaitStates(t, c, hurry, "working [offline]")
}

func TestDeskAndKioskOpenDespiteADamagedBroker(t *testing.T) {
	c := config(t, t.TempDir())
	run(t, c)()
	files, _ := filepath.Glob(filepath.Join(c.Dir, "mqtt/jetstream/$G/streams/*/obs/*/meta.inf"))
	for _, file := range files {
		if err := os.Truncate(file, 0); err != nil {
			t.Fatal(err)
		}
	}
	run(t, c)
	for _, addr := range []string{c.Desk, c.Kiosk} {
		if code, _ := get(t, "http://"+addr+"/"); code != http.StatusOK {
			t.Errorf("%s answers %d", addr, code)
		}
	}
	awaitStates(t, c, func() {}, "box [broker-damaged]")
}

func TestMissingSpeechProgramIsListedWithTheDevices(t *testing.T) {
	t.Setenv("PATH", t.TempDir())
	c := config(t, t.TempDir())
	var ahead atomic.Int64
	c.Now = func() time.Time { return time.Now().Add(time.Duration(ahead.Load())) }
	run(t, c)
	awaitStates(t, c, func() { ahead.Add(int64(time.Second)) }, "speech [no-speech]")
}

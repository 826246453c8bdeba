package main

import (
	"encoding/json"
	"fmt"
	"io"
	"net"
	"net/http"
	"os/exec"
	"slices"
	"strings"
	"testing"
	"time"

	"xiangyi/cmd/sandbox/county/loopback"
)

// withDevices is a station with one device of each sort, and a monitor that calls without source addresses.
func withDevices(t *testing.T) (b *box, monitor string) {
	if _, err := exec.LookPath("mosquitto_pub"); err != nil || testing.Short() {
		t.Skip("needs mosquitto_pub, and starts a station")
	}
	b = newBox(t)
	b.at.Devices = []device{{Name: "tls", Secret: "s"}, {Name: "plain", Secret: "s", Plaintext: true}, {Name: "open"}}
	free, err := loopback.Free(1)
	b.must(err)
	instruments := fmt.Sprintf(`[{"name": "monitor", "model": "comen-nc5", "port": "listen:%s"}]`, free[0])
	b.must(json.Unmarshal([]byte(instruments), &b.at.Instruments))
	return b, free[0]
}

// restart returns the devices that the running station reports as unprotected.
func (b *box) restart() []string {
	b.Helper()
	b.stop()
	b.start()
	for deadline := time.Now().Add(2 * time.Minute); time.Now().Before(deadline); time.Sleep(50 * time.Millisecond) {
		r, err := http.Get("http://" + b.at.Ops + "/status")
		if err != nil {
			continue
		}
		raw, _ := io.ReadAll(r.Body) // a part does not decode
		r.Body.Close()
		var status struct {
			Equipment   []any
			Unprotected []string
		}
		if json.Unmarshal(raw, &status) == nil && len(status.Equipment) > 0 {
			return status.Unprotected
		}
	}
	b.Fatal("the station does not start")
	return nil
}

// admitted lists the ways in which mosquitto_pub has a message acknowledged.
func (b *box) admitted() (ways []string) {
	host, port, _ := net.SplitHostPort(b.at.MQTT)
	for _, d := range b.at.Devices {
		for _, way := range []string{"tls", "clear"} {
			args := []string{"-h", host, "-p", port, "-i", d.Name, "-u", d.Name, "-P", d.Secret, "-q", "1",
				"-t", "xiangyi/v1/v01/" + d.Name + "/birth", "-m", `{"boot":1}`}
			if way == "tls" {
				args = append(args, "--cafile", b.at.statePath("mqtt.pem"))
			}
			if exec.CommandContext(b.Context(), "mosquitto_pub", args...).Run() == nil {
				ways = append(ways, d.Name+"/"+way)
			}
		}
	}
	return ways
}

func listens(address string, patience time.Duration) bool {
	for deadline := time.Now().Add(patience); time.Now().Before(deadline); time.Sleep(50 * time.Millisecond) {
		if conn, err := net.Dial("tcp", address); err == nil {
			return conn.Close() == nil
		}
	}
	return false
}

func TestAStationRefusesAndReportsDevicesWithoutSecretOrSource(t *testing.T) {
	b, monitor := withDevices(t)
	for range 2 { // the second start finds a store, as an upgrade does
		refused := []string{"open (secret)", b.at.Instruments[0].Port + " (instruments[0].port)"}
		if got := b.restart(); !slices.Equal(got, refused) {
			t.Errorf("reported %v, want %v", got, refused)
		}
		if got, want := b.admitted(), []string{"tls/tls", "plain/tls", "plain/clear"}; !slices.Equal(got, want) {
			t.Errorf("admitted %v, want %v", got, want)
		}
		if listens(monitor, time.Second) {
			t.Error("a port without source addresses is open")
		}
		b.at.Instruments[0].Port = "listen:" + monitor + ",*"
	}
	report := fmt.Sprint(check(b.path("station.json")))
	for _, want := range []string{"devices[2]: needs a secret", "instruments[0].port: needs the device's own IP address"} {
		if !strings.Contains(report, want) {
			t.Errorf("the check lacks %q:\n%s", want, report)
		}
	}
}

package main

import (
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/go-json-experiment/json"

	"xiangyi/edge/attach"
)

func TestDevicesAddedUnderRelease07JoinTheConfigurationWithoutOverridingIt(t *testing.T) {
	f := file{Papers: filepath.Join(t.TempDir(), "papers.json"), Reader: "/dev/ttyS0"}
	const added = `[{"kind": "reader", "address": "/dev/ttyS1"}, {"kind": "slips", "address": "/dev/usb/lp0", "columns": 48},
		{"kind": "instrument", "name": "instrument-1", "model": "omron-hbp-9030", "address": "127.0.0.1:24540"},
		{"kind": "instrument", "name": "instrument-2", "model": "withdrawn", "address": "/dev/ttyS2"}]`
	if err := os.WriteFile(f.statePath("attached.json"), []byte(added), 0o600); err != nil {
		t.Fatal(err)
	}
	got := f.withAttached(slog.New(slog.DiscardHandler))
	if got.Reader != "/dev/ttyS0" || got.Printers.Slips != "/dev/usb/lp0" || got.Printers.SlipModel.Columns != 48 {
		t.Errorf("reader %q, printers %+v", got.Reader, got.Printers)
	}
	if len(got.Instruments) != 1 || got.Instruments[0].Port != "127.0.0.1:24540" {
		t.Errorf("instruments %+v", got.Instruments)
	}
	if f.Printers.Slips != "" || len(f.Instruments) > 0 {
		t.Error("a removed device would stay in the configuration until a restart")
	}
}

func TestAStationWithoutAnMQTTAddressListensOnLoopback(t *testing.T) {
	f := file{Papers: filepath.Join(t.TempDir(), "papers.json")}
	if got := f.withAttached(slog.New(slog.DiscardHandler)).MQTT; got != "127.0.0.1:0" {
		t.Errorf("it listens on %q", got)
	}
}

func TestAPrintersPasswordFromRelease07IsNotRecorded(t *testing.T) {
	f := file{Papers: filepath.Join(t.TempDir(), "papers.json")}
	const added = `[{"kind": "pages", "address": "ipp://print:Secret-1@127.0.0.1/ipp/print"}]`
	if err := os.WriteFile(f.statePath("attached.json"), []byte(added), 0o600); err != nil {
		t.Fatal(err)
	}
	devices := f.withAttached(slog.New(slog.DiscardHandler)).setup.Snapshot.Devices
	if len(devices) != 1 || devices[0].Address != "ipp://print:xxxxx@127.0.0.1/ipp/print" {
		t.Errorf("it would record %+v", devices)
	}
}

func TestRestoredDevicesAreUsedOnlyIfThePageWouldTakeThem(t *testing.T) {
	former := file{MQTT: "192.0.2.10:1883", Reader: "127.0.0.1:4001", Face: "run:/opt/face --token Secret-1", Finger: "/dev/ttyS3"}
	former.Printers.Slips, former.Printers.SlipModel.Charset = "/dev/usb/lp0", "gbk"
	former.Printers.Pages = "ipp://print:Secret-1@127.0.0.1/ipp/print"
	former.Devices = []device{{Name: "bp-01", Secret: "Secret-1", Terminal: "desk-1"}, {Name: "void", Secret: "Secret-1"}}
	var snapshot attach.Snapshot
	for _, d := range former.declared() {
		if d.Name == "bp-01" {
			d.Verifier = "verifier"
		}
		snapshot.Devices = append(snapshot.Devices, d.Setting)
	}
	raw, err := json.Marshal(snapshot)
	if err != nil {
		t.Fatal(err)
	}
	if strings.Contains(string(raw), "Secret-1") {
		t.Errorf("a secret is recorded: %s", raw)
	}
	f := file{Papers: filepath.Join(t.TempDir(), "papers.json"), MQTT: "127.0.0.1:1883"}
	if err := os.WriteFile(f.statePath("devices.json"), raw, 0o600); err != nil {
		t.Fatal(err)
	}
	got := f.withAttached(slog.New(slog.DiscardHandler))
	if got.Reader != "" || got.Face != "" || got.Printers.Pages != "" {
		t.Errorf("restored reader %q, face %q, page printer %q", got.Reader, got.Face, got.Printers.Pages)
	}
	if got.Finger != former.Finger || got.Printers.Slips != former.Printers.Slips || got.Printers.SlipModel.Charset != "gbk" {
		t.Errorf("finger %q, printers %+v", got.Finger, got.Printers)
	}
	want := []device{{Name: "bp-01", Terminal: "desk-1", verifier: "verifier"}}
	if got.MQTT != former.MQTT || !slices.Equal(got.Devices, want) {
		t.Errorf("the broker is at %s, for %+v", got.MQTT, got.Devices)
	}
}

func TestTheRecentLogKeepsItsNewestWholeLines(t *testing.T) {
	var recent recentLog
	log := recent.tee(slog.New(slog.DiscardHandler))
	for n := range 3000 {
		log.Info(strings.Repeat("x", 1000), "n", n)
	}
	text := string(recent.lines)
	if len(text) > maxRecentLog || !strings.HasPrefix(text, "time=") || !strings.HasSuffix(text, "n=2999\n") {
		t.Errorf("%d bytes, from %.20q", len(text), text)
	}
}

func TestCheckNamesDeviceAddressesThatCannotWork(t *testing.T) {
	path := filepath.Join(t.TempDir(), "station.json")
	const config = `{"dir": "data", "papers": "papers.json", "kiosk": "127.0.0.1:8081", "desk": "127.0.0.1:8082", "ops": "127.0.0.1:8083",
		"reader": "COM3", "printers": {"slips": "run:/opt/print", "pages": "192.0.2.21"},
		"instruments": [{"name": "a", "model": "omron-hbp-9030", "port": "127.0.0.1:24540"},
			{"name": "b", "model": "omron-hbp-9030", "port": "192.0.2.31"}]}`
	if err := os.WriteFile(path, []byte(config), 0o600); err != nil {
		t.Fatal(err)
	}
	report := fmt.Sprint(check(path))
	for key, refused := range map[string]bool{
		"reader": true, "printers.slips": true, "printers.pages": true, "instruments[0].port": false, "instruments[1].port": true,
	} {
		if strings.Contains(report, key+":") != refused {
			t.Errorf("%s: want refused %v in\n%s", key, refused, report)
		}
	}
}

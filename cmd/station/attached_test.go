package main

import (
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestAddedDevicesJoinTheConfigurationWithoutOverridingIt(t *testing.T) {
	f := file{Papers: filepath.Join(t.TempDir(), "papers.json"), Reader: "/dev/ttyS0"}
	const added = `[{"kind": "reader", "address": "/dev/ttyS1"}, {"kind": "slips", "address": "/dev/usb/lp0", "columns": 48},
		{"kind": "instrument", "name": "instrument-1", "model": "omron-hbp-9030", "address": "127.0.0.1:24540"},
		{"kind": "instrument", "name": "instrument-2", "model": "withdrawn", "address": "/dev/ttyS2"}]`
	if err := os.WriteFile(f.attachedPath(), []byte(added), 0o600); err != nil {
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

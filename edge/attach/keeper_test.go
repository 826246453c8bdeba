package attach

import (
	"crypto/rand"
	"log/slog"
	"os"
	"path/filepath"
	"testing"

	"xiangyi/edge/broker"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/operations/equipment"
)

const testSecret = "Monitor-pass-1"

// live lists the recorded settings that are not removed.
func live(t *testing.T, site *caretest.Site) (all []equipment.Setting) {
	t.Helper()
	recorded, err := readSettings(t.Context(), site.Model, "v01")
	if err != nil {
		t.Fatal(err)
	}
	for _, s := range recorded {
		if !s.Removed {
			all = append(all, s)
		}
	}
	return all
}

// host is the folder of one machine of station v01.
type host struct {
	*testing.T
	site *caretest.Site
	dir  string
}

// start reconciles as a starting station does, and reports whether it has to open again.
func (h host) start(declared ...Declared) (reopens bool) {
	h.Helper()
	setup := Setup{Declared: declared, File: filepath.Join(h.dir, "devices.json")}
	var err error
	if setup.Snapshot, err = LoadSnapshot(setup.File, filepath.Join(h.dir, "attached.json")); err != nil {
		h.Fatal(err)
	}
	k := Keeper{Setup: setup, Site: "v01", Engine: h.site.Engine, Store: h.site.Model, Level: func() bool { return true },
		Rand: rand.Reader, Log: slog.New(slog.DiscardHandler)}
	if reopens, err = k.reconcile(h.Context()); err != nil {
		h.Fatal(err)
	}
	return reopens
}

func monitor(secret string) Declared {
	return Declared{
		Setting:    equipment.Setting{Name: "bp-01", Use: equipment.MQTTInstrument, Address: "127.0.0.1:1883"},
		Credential: broker.Device{Name: "bp-01", Secret: secret},
	}
}

func TestTheRecordsFollowTheConfigurationFile(t *testing.T) {
	w := caretest.New(t, equipment.Service())
	station, other := w.Station("v01"), w.Station("v02")
	h := host{t, station, t.TempDir()}
	for _, secret := range []string{testSecret, "Changed-pass-2"} {
		if h.start(monitor(secret)) {
			t.Error("a declared device interrupts the station")
		}
		before := station.Last()
		if h.start(monitor(secret)); station.Last() != before {
			t.Error("a restart records the device again")
		}
		w.Settle()
		if all := live(t, w.County()); len(all) != 1 || !broker.Verifies(all[0].Verifier, secret) || broker.Verifies(all[0].Verifier, "") {
			t.Errorf("the county has %+v", all)
		}
	}
	if all := live(t, other); len(all) > 0 {
		t.Errorf("another station has %+v", all)
	}
	replacement := host{t, station, t.TempDir()}
	if !replacement.start() || replacement.start() || len(live(t, station)) != 1 {
		t.Error("a replacement host does not take the device over with one interruption")
	}
	if h.start() || len(live(t, station)) > 0 {
		t.Error("a device that was deleted from the file stays on record")
	}
}

func TestDevicesAddedUnderRelease07AreRecordedOnce(t *testing.T) {
	station := caretest.New(t, equipment.Service()).Station("v01")
	h := host{t, station, t.TempDir()}
	const former = `[{"name": "reader", "kind": "reader", "address": "/dev/ttyS1", "by": "v11", "at": "2026-11-02T08:00:00Z"}]`
	if err := os.WriteFile(filepath.Join(h.dir, "attached.json"), []byte(former), 0o600); err != nil {
		t.Fatal(err)
	}
	if h.start() {
		t.Error("the upgrade interrupts the station")
	}
	if all := live(t, station); len(all) != 1 || all[0].Name != "cards" || all[0].Address != "/dev/ttyS1" || all[0].By != "v11" {
		t.Fatalf("recorded %+v", all)
	}
	removal := equipment.Configuration{Device: equipment.Setting{Name: "cards", Removed: true}}
	station.Do(care.Actor{ID: "v11", Role: care.Doctor}, equipment.Configure, removal)
	if !h.start() || h.start() || len(live(t, station)) > 0 {
		t.Error("a removed device returns from the former file")
	}
}

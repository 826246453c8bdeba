package storeddata

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"time"

	"xiangyi/cmd/internal/boot"
	"xiangyi/cmd/sandbox/outsider"
	"xiangyi/protocol/care/service/fleet"
	"xiangyi/protocol/host/safe"
)

// shortenTrial has the station's program count as proven after a second.
func (f *fixture) shortenTrial() {
	path := filepath.Join(f.Dir, Station.Config)
	raw, err := os.ReadFile(path)
	noError(f.t, err)
	var config map[string]json.RawMessage
	noError(f.t, json.Unmarshal(raw, &config))
	config["updates"] = json.RawMessage(`{"goodSeconds": 1}`)
	raw, err = json.Marshal(config)
	noError(f.t, err)
	noError(f.t, os.WriteFile(path, raw, 0o600))
}

// checkDoctor wants xyctl doctor to report one problem of a program, and none of the absent ones.
func (f *fixture) checkDoctor(p Program, present fleet.Problem, absent ...fleet.Problem) error {
	out, _ := f.Xyctl(f.t.Context(), "doctor", "--lang", "zh", f.ops(p)) // it exits with 1 for any fault
	reports := func(problem fleet.Problem) bool { return strings.Contains(out, p.machine()+": "+problem.Words()) }
	if !reports(present) {
		return fmt.Errorf("want %s in:\n%s", present, out)
	}
	for _, problem := range absent {
		if reports(problem) {
			return fmt.Errorf("want no %s in:\n%s", problem, out)
		}
	}
	return nil
}

// machine is a Program's name in the county, and that of its data directory.
func (p Program) machine() string {
	if p == Node {
		return "n1"
	}
	return "v01"
}

// checkEncryptionWaitsForFinish gives the station all else that it needs to seal its keys and encrypt its files: after
// a sign-in, its trial, a check-in and a restart.
func (f *fixture) checkEncryptionWaitsForFinish(stopStation func()) (stop func()) {
	f.t.Helper()
	f.await(func() error { return f.checkDoctor(Node, fleet.KeysUnsealed, fleet.StoreInClear) })
	f.await(func() error {
		keystore, err := safe.Load(boot.StationKeystore("", filepath.Join(f.Dir, "trust", "v01.json"), "v01"))
		if err != nil {
			return err
		}
		if _, escrowed := keystore.Slot(safe.CountySlot); !escrowed {
			return errors.New("the station has not checked in")
		}
		return nil
	})
	time.Sleep(6 * time.Second) // the station looks at its keystore every two
	if err := f.checkDoctor(Station, fleet.KeysAwaitCounty); err != nil {
		f.t.Errorf("before finish: %v", err)
	}
	stopStation()
	return f.connectStation()
}

// checkEncryptionWaitsForRestart has the node reopen for new settings. All nodes of a county do so within a minute, so
// none may convert its files then.
func (f *fixture) checkEncryptionWaitsForRestart() {
	f.t.Helper()
	f.await(func() error { return f.checkDoctor(Node, fleet.StoreInClear) })
	f.applySettings()
	f.await(func() error { return f.checkDoctor(Node, fleet.StoreInClear) })
}

// encryptByTheRunbook follows docs/runbook/keys.md in a county that has finished its upgrade and is stopped.
func (f *fixture) encryptByTheRunbook() {
	f.t.Helper()
	f.checkDiskShowsPatients(Node, true)
	stopNode := f.start(Node)
	f.await(func() error { return f.checkDoctor(Node, fleet.KeysUnsealed, fleet.StoreInClear) })

	stopStation := f.connectStation()
	f.signIn(Station, "doctor1")
	f.await(func() error { return f.checkDoctor(Station, fleet.StoreInClear) })
	f.await(func() error { return f.checkLogged(Station, "files will be encrypted") })
	stopStation()
	f.checkDiskShowsPatients(Station, true)
	stopStation = f.connectStation()
	status, err := outsider.Ask[struct{ ClearKeys fleet.Problem }](f.t.Context(), f.ops(Station), "/status")
	noError(f.t, err)
	if status.ClearKeys != "" {
		f.t.Errorf("after its restart, the station reports %s", status.ClearKeys)
	}

	f.checkFacts("at the encrypted node", Node, f.County)
	f.checkFacts("at the encrypted station", Station, f.Unsent)
	f.checkChangesKept(f.changes(), CountyChanges, UnsentChanges)
	stopStation()
	stopNode()
	f.checkDiskShowsPatients(Node, false)
	f.checkDiskShowsPatients(Station, false)
}

// applySettings waits until the node runs with new shared settings.
func (f *fixture) applySettings() {
	f.t.Helper()
	noError(f.t, os.WriteFile(filepath.Join(f.Dir, "settings.json"), []byte(`{"check": "http://127.0.0.1"}`), 0o600))
	f.xyctl("settings", "apply", "settings.json", "--node", f.ops(Node))
	f.await(func() error {
		out, err := f.Xyctl(f.t.Context(), "settings", "show", f.ops(Node))
		if err != nil {
			return err
		}
		if !strings.Contains(out, "with: check") {
			return fmt.Errorf("the node has not reopened: %s", out)
		}
		return nil
	})
}

func (f *fixture) checkLogged(p Program, message string) error {
	log, err := os.ReadFile(f.LogFile(p))
	if err != nil {
		return err
	}
	if !bytes.Contains(log, []byte(message)) {
		return fmt.Errorf("the %s has not logged %q", p.Name, message)
	}
	return nil
}

// checkDiskShowsPatients searches a stopped program's whole data directory for the person IDs of the manifest.
func (f *fixture) checkDiskShowsPatients(p Program, want bool) {
	f.t.Helper()
	var files []string
	dir := os.DirFS(filepath.Join(f.Dir, p.machine()))
	noError(f.t, fs.WalkDir(dir, ".", func(path string, e fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		if !e.Type().IsRegular() {
			return nil
		}
		data, err := fs.ReadFile(dir, path)
		for _, w := range f.County.Warnings {
			if strings.Contains(path, string(w.Person)) || bytes.Contains(data, []byte(w.Person)) {
				files = append(files, path)
				break
			}
		}
		return err
	}))
	if shows := len(files) > 0; shows != want {
		f.t.Errorf("want person IDs on the %s's disk: %v; found in %v", p.Name, want, files)
	}
}

package install

import (
	"bytes"
	"crypto/rand"
	"encoding/hex"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"xiangyi/cmd/internal/boot"
	"xiangyi/protocol/care/service/fleet"
	"xiangyi/protocol/seal"
)

// otherDisks makes directories that each count as a disk. Everything else is the data disk.
func otherDisks(t *testing.T) (backup, usb string) {
	backup, usb = t.TempDir(), t.TempDir()
	before := disksOf
	t.Cleanup(func() { disksOf = before })
	disksOf = func(path string) ([]string, error) {
		for _, disk := range []string{backup, usb} {
			if within(path, disk) {
				return []string{disk}, nil
			}
		}
		return []string{"data"}, nil
	}
	return backup, usb
}

// fakeTPM puts a systemd-creds on PATH that keeps the secret in the directory that it returns.
func fakeTPM(t *testing.T, present bool) (chip string) {
	chip = t.TempDir()
	const script = `#!/bin/sh
case "$*" in
*--with-key=tpm2*encrypt*) test -e "$0.present" && cat >"$0.secret" && echo handle ;;
*decrypt*) cat "$0.secret" ;;
*) exit 1 ;;
esac`
	must(t, os.WriteFile(filepath.Join(chip, "systemd-creds"), []byte(script), 0o700))
	if present {
		must(t, os.WriteFile(filepath.Join(chip, "systemd-creds.present"), nil, 0o600))
	}
	t.Setenv("PATH", chip+":"+os.Getenv("PATH"))
	return chip
}

func nodeOn(t *testing.T, m Machine) NodeConfig {
	f, err := ReadNodeConfig(m.Config(Cloud))
	must(t, err)
	return f
}

// checkSealed wants the secrets to open, and no key in clear in the machine's directories.
func checkSealed(t *testing.T, m Machine) {
	t.Helper()
	f := nodeOn(t, m)
	key, err := OpenKeystore(f.Safe)
	must(t, err)
	s, err := boot.Secrets(f.Secrets, key)
	must(t, err)
	for _, dir := range []string{m.Etc, m.State, m.Units} {
		must(t, filepath.WalkDir(dir, func(path string, e fs.DirEntry, err error) error {
			if err != nil || e.IsDir() {
				return err
			}
			for _, secret := range []string{"PRIVATE KEY", hex.EncodeToString(s.Site[:]), string(key.Bytes())} {
				if strings.Contains(content(t, path), secret) {
					t.Errorf("%s holds a key in clear", path)
				}
			}
			return nil
		}))
	}
}

func TestDataDiskAloneOpensNothing(t *testing.T) {
	for name, tpm := range map[string]bool{"TPM": true, "key file": false} {
		t.Run(name, func(t *testing.T) {
			chip := fakeTPM(t, tpm)
			backup, usb := otherDisks(t)
			backups, kit := filepath.Join(backup, "xiangyi"), filepath.Join(usb, "recovery.kit")
			m := Machine{Etc: t.TempDir(), State: t.TempDir(), Units: t.TempDir()}
			c, err := NewCredentials(time.Now())
			must(t, err)
			m.KeyPlace, err = m.ChooseKeyPlace("", m.DataDir(), backups)
			must(t, err)
			config, err := m.WriteKeys(c, Node{Name: "n1", Raft: "n1:1", Announce: "n1:2"}, nil, time.Now())
			must(t, err)
			must(t, m.Commit(Cloud, config))
			checkSealed(t, m)
			unit := content(t, m.Units, "xiangyi-cloud.service.d", "keystore.conf")
			if m.KeyPlace.TPM != tpm || strings.Contains(unit, "LoadCredentialEncrypted=xiangyi-key:") != tpm {
				t.Fatalf("the key is in %s, and the unit has %q", m.KeyPlace, unit)
			}

			f := nodeOn(t, m)
			key, err := OpenKeystore(f.Safe)
			must(t, err)
			must(t, ExportKit(m.Config(Cloud), key, kit))
			must(t, ChangeSecrets(f.Secrets, f.Safe, func(s *seal.Secrets) error { return s.Draw(rand.Reader) }))
			checkSealed(t, m)

			must(t, os.RemoveAll(filepath.Join(chip, "systemd-creds.secret")))
			must(t, os.RemoveAll(m.KeyPlace.File))
			if _, err := OpenKeystore(f.Safe); !errors.Is(err, boot.ErrNobodyOpens) {
				t.Fatalf("without its key: %v", err)
			}
			keystore, err := KeystoreOf(f, kit)
			must(t, err)
			place, err := m.ChooseKeyPlace("", m.DataDir(), backups)
			must(t, err)
			must(t, m.Seal(keystore, place))
			checkSealed(t, m)
		})
	}
}

func TestEachDecisionLastsUntilItIsMade(t *testing.T) {
	fakeTPM(t, false)
	backup, usb := otherDisks(t)
	m, c, _ := installed(t, map[string]any{"dir": t.TempDir()})
	kit := filepath.Join(m.State, "recovery.kit")
	must(t, ExportKit(m.Config(Cloud), nil, kit))
	set := func(key string, value any) func() {
		return func() { must(t, m.EditConfig(func(config map[string]any) { config[key] = value })) }
	}
	set("smsDir", "sms")()
	set("gm", map[string]any{"listen": ":4223"})()
	steps := []struct {
		problem fleet.Problem
		solve   func()
	}{
		{fleet.BackupsOnDataDisk, set("backups", map[string]any{"dir": backup})},
		{fleet.KitOnNode, func() { must(t, os.Rename(kit, filepath.Join(usb, "recovery.kit"))) }},
		{fleet.KeysUnsealed, func() {
			keystore, err := KeystoreOf(nodeOn(t, m), "")
			must(t, err)
			must(t, m.Seal(keystore, KeyPlace{File: filepath.Join(usb, "key")}))
		}},
		{fleet.RootUnconstrained, set("portalRoot", true)},
		{fleet.CAKeyMissing, set("gm", map[string]any{})},
		{fleet.TrialOption, set("smsDir", "")},
	}
	open := func() []fleet.Problem { f := nodeOn(t, m); return f.Decisions() }
	for i, step := range steps {
		if got := open(); len(got) != len(steps)-i || got[0] != step.problem {
			t.Fatalf("before solving %s: %v", step.problem, got)
		}
		step.solve()
	}
	if got := open(); got != nil {
		t.Errorf("left: %v", got)
	}
	checkSealed(t, m)
	f := nodeOn(t, m)
	key, err := OpenKeystore(f.Safe)
	must(t, err)
	after, err := ReadCredentials(m.Config(Cloud), key)
	must(t, err)
	if !bytes.Equal(after.Secrets, c.Secrets) || !bytes.Equal(after.CA.Key, c.CA.Key) {
		t.Error("sealing changed the credentials")
	}

	keyOnDataDisk := filepath.Join(m.State, "key")
	must(t, os.Rename(filepath.Join(usb, "key"), keyOnDataDisk))
	if got := open(); !slices.Equal(got, []fleet.Problem{fleet.KeyFileMissing}) {
		t.Errorf("without the key file: %v", got)
	}
	set("safe", boot.Safe{File: f.Safe.File, Keys: []string{keyOnDataDisk}})()
	set("backups", nil)()
	if got := open(); !slices.Equal(got, []fleet.Problem{fleet.BackupsOnDataDisk, fleet.KeysUnsealed}) {
		t.Errorf("without backups, and with the key file beside the records: %v", got)
	}
	set("trial", true)()
	if got := open(); got != nil {
		t.Errorf("a trial has %v", got)
	}
}

func TestKitAndKeyFileNeedAnotherDisk(t *testing.T) {
	fakeTPM(t, false)
	backup, usb := otherDisks(t)
	m, backups := Machine{State: t.TempDir()}, filepath.Join(backup, "xiangyi")
	for dir, want := range map[string]struct{ kit, key bool }{
		m.State: {false, false},
		backups: {false, false},
		backup:  {false, true},
		usb:     {true, true},
	} {
		path := filepath.Join(dir, "file")
		if err := CheckKitPlace(path, m.DataDir(), backups); (err == nil) != want.kit {
			t.Errorf("a kit in %s: %v", dir, err)
		}
		if _, err := m.ChooseKeyPlace(path, m.DataDir(), backups); (err == nil) != want.key {
			t.Errorf("a key file in %s: %v", dir, err)
		}
	}
	if _, err := m.ChooseKeyPlace("", m.DataDir(), ""); err == nil {
		t.Error("a key file has a default without a backup directory")
	}
}

func TestPartitionsAndVolumesOfOneDiskAreOneDisk(t *testing.T) {
	sys := t.TempDir()
	for _, dir := range []string{"sda/sda1/partition", "sda/sda2/partition", "sdb/slaves", "dm-0/slaves"} {
		must(t, os.MkdirAll(filepath.Join(sys, dir), 0o700))
	}
	must(t, os.Symlink("../../sda/sda2", filepath.Join(sys, "dm-0/slaves/sda2")))
	for device, want := range map[string]string{"sda/sda1": "sda", "dm-0": "sda", "sdb": "sdb", "0:41": "0:41"} {
		if got := disksBelow(filepath.Join(sys, device)); len(got) != 1 || filepath.Base(got[0]) != want {
			t.Errorf("%s lies on %v, want %s", device, got, want)
		}
	}
}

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
	"syscall"
	"testing"
	"time"

	"xiangyi/cmd/internal/boot"
	"xiangyi/protocol/care/service/operations/fleet"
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

// sealedNode installs a node with every default.
func sealedNode(t *testing.T) (m Machine, backups, kit string) {
	backup, usb := otherDisks(t)
	backups, kit = filepath.Join(backup, "xiangyi"), filepath.Join(usb, "recovery.kit")
	m = Machine{Etc: t.TempDir(), State: t.TempDir(), Units: t.TempDir()}
	c, err := NewCredentials(time.Now())
	must(t, err)
	m.KeyFile, err = m.ChooseKeyFile("", m.DataDir(), backups)
	must(t, err)
	config, err := m.WriteKeys(c, Node{Name: "n1", Raft: "n1:1", Announce: "n1:2"}, nil, time.Now())
	must(t, err)
	must(t, m.Commit(Cloud, config))
	key, err := OpenKeystore(nodeOn(t, m).Safe)
	must(t, err)
	must(t, ExportKit(m.Config(Cloud), key, kit))
	return m, backups, kit
}

// reseal does what xyctl keys seal does.
func reseal(t *testing.T, m Machine, backups, kit string) {
	t.Helper()
	keystore, err := KeystoreOf(nodeOn(t, m), kit)
	must(t, err)
	keyFile, err := m.ChooseKeyFile("", m.DataDir(), backups)
	must(t, err)
	must(t, m.Seal(keystore, keyFile))
	checkSealed(t, m)
}

func TestDataDiskAloneOpensNothing(t *testing.T) {
	m, backups, kit := sealedNode(t)
	checkSealed(t, m)
	f := nodeOn(t, m)
	must(t, ChangeSecrets(f.Secrets, f.Safe, func(s *seal.Secrets) error { return s.Draw(rand.Reader) }))
	checkSealed(t, m)

	must(t, os.Remove(m.KeyFile))
	if _, err := OpenKeystore(f.Safe); !errors.Is(err, boot.ErrNobodyOpens) {
		t.Fatalf("without its key: %v", err)
	}
	reseal(t, m, backups, kit)
}

// moveKeyToTPM leaves the node as release 0.7 installed it. A stand-in for systemd-creds prints the returned file.
func moveKeyToTPM(t *testing.T, m Machine) (secret string) {
	chip := t.TempDir()
	secret = filepath.Join(chip, "systemd-creds.secret")
	must(t, os.WriteFile(filepath.Join(chip, "systemd-creds"), []byte("#!/bin/sh\ncat \"$0.secret\""), 0o700))
	t.Setenv("PATH", chip+":"+os.Getenv("PATH"))
	must(t, os.Rename(m.KeyFile, secret))
	keystore := nodeOn(t, m).Safe.File
	credential := filepath.Join(filepath.Dir(keystore), tpmFile)
	must(t, os.WriteFile(credential, []byte("handle"), 0o600))
	must(t, m.writeDropIn(tpmDropIn, "LoadCredentialEncrypted=xiangyi-key:"+credential))
	must(t, m.EditConfig(func(config map[string]any) { config["safe"] = boot.Safe{File: keystore} }))
	return secret
}

func TestAKeyInTheTPMMovesToAFile(t *testing.T) {
	for name, lockedOut := range map[string]bool{"the TPM answers": false, "the TPM refuses": true} {
		t.Run(name, func(t *testing.T) {
			m, backups, kit := sealedNode(t)
			secret := moveKeyToTPM(t, m)
			f := nodeOn(t, m)
			if !slices.Contains(f.Decisions(), fleet.KeysInTPM) {
				t.Errorf("the decisions are %v", f.Decisions())
			}
			if lockedOut {
				must(t, os.Remove(secret))
				_, err := OpenKeystore(f.Safe)
				if !errors.Is(err, boot.ErrNobodyOpens) || !strings.Contains(err.Error(), "power cuts") {
					t.Fatalf("locked out: %v", err)
				}
			} else {
				kit = ""
			}
			reseal(t, m, backups, kit)

			if f = nodeOn(t, m); slices.Contains(f.Decisions(), fleet.KeysInTPM) {
				t.Error("the decision is still open")
			}
			if _, err := os.Stat(filepath.Join(m.dropIns(), tpmDropIn)); !errors.Is(err, fs.ErrNotExist) {
				t.Errorf("the unit still asks the TPM: %v", err)
			}
		})
	}
}

func TestAKeyDriveThatCannotWorkIsRefusedAndLeftEmpty(t *testing.T) {
	_, usb := otherDisks(t)
	m := Machine{State: t.TempDir()}
	for file, want := range map[string]string{
		"/run/media/operator/USB/key":        "after somebody logs in",
		filepath.Join(usb, "missing", "key"): "cannot write",
	} {
		if _, err := m.ChooseKeyFile(file, m.DataDir(), ""); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v, want %q", file, err, want)
		}
	}

	// Root can give a file away but the account cannot enter the folder. Anybody else fails as on FAT.
	want := "keeps no owners"
	if os.Geteuid() == 0 {
		want = "cannot read"
	}
	must(t, os.Chmod(usb, 0o700))
	err := tryKeyDrive(usb, &syscall.Credential{Uid: 65533, Gid: 65533})
	if err == nil || !strings.Contains(err.Error(), want) {
		t.Errorf("for another account: %v, want %q", err, want)
	}
	if left, _ := os.ReadDir(usb); len(left) > 0 {
		t.Errorf("the drive holds %v", left)
	}
}

func TestEachDecisionLastsUntilItIsMade(t *testing.T) {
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
			must(t, m.Seal(keystore, filepath.Join(usb, "key")))
		}},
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
		if _, err := m.ChooseKeyFile(path, m.DataDir(), backups); (err == nil) != want.key {
			t.Errorf("a key file in %s: %v", dir, err)
		}
	}
	if _, err := m.ChooseKeyFile("", m.DataDir(), ""); err == nil {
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

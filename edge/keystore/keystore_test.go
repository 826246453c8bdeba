package keystore

import (
	"bytes"
	"crypto/rand"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"xiangyi/protocol/care/service/operations/fleet"
	"xiangyi/protocol/host/keystore"
	"xiangyi/protocol/seal"
)

const (
	login    = "shiyisheng"
	password = "Qing-shi-2031"
)

var (
	doctor    = keystore.Account{ID: "staff-of-qingshi", Revision: "1"}
	keyFiles  = []string{"papers.json", "secrets.json", "tls.key"}
	errLocked = errors.New("locked, and nobody comes")
)

// disk is a station's disk.
type disk struct {
	*testing.T
	dir    string
	county *seal.PrivateKey
}

func newDisk(t *testing.T) *disk {
	county, err := seal.NewPrivateKey(rand.Reader)
	d := &disk{T: t, dir: t.TempDir(), county: county}
	d.must(err)
	return d
}

// clearDisk is that of a station without a keystore.
func clearDisk(t *testing.T) *disk {
	d := newDisk(t)
	for _, name := range keyFiles {
		d.must(os.WriteFile(d.path(name), secretOf(name), 0o600))
	}
	return d
}

func secretOf(name string) []byte { return []byte("the secret of " + name) }

func (d *disk) path(name string) string { return filepath.Join(d.dir, name) }

func (d *disk) must(err error) {
	d.Helper()
	if err != nil {
		d.Fatal(err)
	}
}

func (d *disk) config(unlock func(*keystore.Safe) (*keystore.Key, error)) Config {
	return Config{
		Path:        d.path("safe.json"),
		Credentials: []string{d.path(keyFiles[0]), d.path(keyFiles[1])},
		Others:      []string{d.path(keyFiles[2])},
		Unlock:      unlock,
		Now:         time.Now,
		Rand:        rand.Reader,
		Log:         slog.New(slog.DiscardHandler),
	}
}

func (d *disk) start(unlock func(*keystore.Safe) (*keystore.Key, error)) *Keystore {
	d.Helper()
	k, err := Open(d.config(unlock))
	d.must(err)
	return k
}

func nobody(*keystore.Safe) (*keystore.Key, error) { return nil, errLocked }

func (d *disk) byCounty(s *keystore.Safe) (*keystore.Key, error) { return s.Open(d.county) }

func bySignIn(s *keystore.Safe) (*keystore.Key, error) {
	k, _, err := s.OpenWithSignIn(login, password)
	return k, err
}

// image is the disk as a power cut would leave it now.
func (d *disk) image() *disk {
	d.Helper()
	image := *d
	image.dir = d.TempDir()
	d.must(os.CopyFS(image.dir, os.DirFS(d.dir)))
	return &image
}

// clearFiles lists the key files that a program without a keystore can read.
func (d *disk) clearFiles() []string {
	return slices.DeleteFunc(slices.Clone(keyFiles), func(name string) bool {
		raw, _ := os.ReadFile(d.path(name))
		return !bytes.Equal(raw, secretOf(name))
	})
}

func (d *disk) checkWhole(k *Keystore) {
	d.Helper()
	for _, name := range keyFiles {
		got, err := k.ReadFile(d.path(name))
		d.must(err)
		if !bytes.Equal(got, secretOf(name)) {
			d.Errorf("%s reads as %q", name, got)
		}
	}
}

// checkLocked requires that the disk alone opens nothing, and names nobody.
func (d *disk) checkLocked() {
	d.Helper()
	if _, err := Open(d.config(nobody)); !errors.Is(err, errLocked) {
		d.Errorf("the disk alone opens with %v", err)
	}
	entries, err := os.ReadDir(d.dir)
	d.must(err)
	for _, e := range entries {
		raw, err := os.ReadFile(d.path(e.Name()))
		d.must(err)
		for _, text := range []string{"the secret of", "PRIVATE KEY", login, password, doctor.ID} {
			if bytes.Contains(raw, []byte(text)) {
				d.Errorf("%s shows %q", e.Name(), text)
			}
		}
	}
}

func (d *disk) meetConditions(k *Keystore) {
	d.Helper()
	d.must(k.Escrow(d.county.Public(), "v01/host"))
	k.EscrowOpened()
	d.must(k.Admit(doctor, login, password))
}

func TestClearKeysStayUntilEveryConditionIsMet(t *testing.T) {
	for awaited, undo := range map[fleet.Problem]func(*disk, *Keystore){
		fleet.KeysAwaitSignIn: func(d *disk, k *Keystore) { d.must(k.Remove(k.Accounts())) },
		fleet.KeysAwaitCounty: func(d *disk, k *Keystore) { d.must(k.Escrow(d.county.Public(), "v01/not-opened-yet")) },
	} {
		t.Run(string(awaited), func(t *testing.T) {
			d := clearDisk(t)
			k := d.start(nobody)
			d.meetConditions(k)
			undo(d, k)
			k.Advance()
			if got := k.Awaited(); got != awaited {
				t.Errorf("it awaits %q", got)
			}
			d.must(k.WriteFile(rand.Reader, d.path(keyFiles[0]), secretOf(keyFiles[0]))) // a renewal
			if got := d.clearFiles(); !slices.Equal(got, keyFiles) {
				t.Errorf("only %v are still in clear", got)
			}
		})
	}
}

func TestPowerCutAtEachStepOfTheMigrationLosesNothing(t *testing.T) {
	d := clearDisk(t)
	var images []*disk
	c := d.config(nobody)
	c.afterWrite = func() { images = append(images, d.image()) }
	k, err := Open(c)
	d.must(err)
	d.meetConditions(k)
	beforeSealing := len(images)
	k.Advance()
	d.checkLocked()
	if len(images) != 8 {
		t.Fatalf("%d steps, want the key file, the keystore, two slots, three files and the key file's slot", len(images))
	}
	for i, image := range images {
		t.Run(fmt.Sprint("after step ", i+1), func(t *testing.T) {
			image.T = t
			if got := image.clearFiles(); i < beforeSealing && !slices.Equal(got, keyFiles) {
				t.Errorf("only %v are still in clear", got)
			}
			unlock := nobody
			if i == len(images)-1 {
				unlock = bySignIn
			}
			k := image.start(unlock)
			image.checkWhole(k)
			image.meetConditions(k)
			k.Advance()
			if got := k.Awaited(); got != "" {
				t.Errorf("it still awaits %q", got)
			}
			image.checkLocked()
			image.checkWhole(image.start(image.byCounty))
			image.checkWhole(image.start(bySignIn))
		})
	}
}

func TestDamageDuringTheMigrationLocksNobodyOut(t *testing.T) {
	for _, name := range []string{"safe.json", "safe.json.key"} {
		d := clearDisk(t)
		d.start(nobody)
		d.must(os.WriteFile(d.path(name), []byte("damaged"), 0o600))
		k := d.start(nobody)
		d.meetConditions(k)
		k.Advance()
		d.checkWhole(d.start(bySignIn))
	}
}

func TestAFileThatCannotBeSealedIsAFault(t *testing.T) {
	d := clearDisk(t)
	elsewhere := filepath.Join(t.TempDir(), "key")
	d.must(os.Rename(d.path("tls.key"), elsewhere))
	d.must(os.Symlink(elsewhere, d.path("tls.key")))
	k := d.start(nobody)
	d.meetConditions(k)
	k.Advance()
	for _, k := range []*Keystore{k, d.start(nobody)} {
		d.checkWhole(k)
		if got := k.Awaited(); got != fleet.KeysUnsealable {
			t.Errorf("it awaits %q", got)
		}
	}
}

func TestSealingZeroesTheOldFileButNotABackup(t *testing.T) {
	d := clearDisk(t)
	old, err := os.Open(d.path("papers.json"))
	d.must(err)
	defer old.Close()
	backup := filepath.Join(t.TempDir(), "backup")
	d.must(os.Link(d.path("secrets.json"), backup))
	k := d.start(nobody)
	d.meetConditions(k)
	k.Advance()
	left := make([]byte, 10)
	_, err = old.Read(left)
	d.must(err)
	if !bytes.Equal(left, make([]byte, 10)) {
		t.Errorf("the old blocks hold %q", left)
	}
	if got, _ := os.ReadFile(backup); !bytes.Equal(got, secretOf("secrets.json")) {
		t.Errorf("the backup holds %q", got)
	}
}

func TestANewStationWritesNothingBeforeTheCountyCanUnlockIt(t *testing.T) {
	d := newDisk(t)
	k := d.start(nobody)
	if k.WriteFile(rand.Reader, d.path("papers.json"), secretOf("papers.json")) == nil {
		t.Error("credentials were written without a slot")
	}
	d.must(k.Escrow(d.county.Public(), "v01/host"))
	d.image().start(nobody) // after a power cut here, it can be enrolled again
	for _, name := range keyFiles {
		d.must(k.WriteFile(rand.Reader, d.path(name), secretOf(name)))
	}
	d.checkLocked()
	d.checkWhole(d.start(d.byCounty))

	d.must(os.Remove(d.path("safe.json")))
	if _, err := Open(d.config(nobody)); err == nil {
		t.Error("a lost keystore was replaced by one that opens nothing")
	}
}

func TestStaffSlots(t *testing.T) {
	d := newDisk(t)
	k := d.start(nobody)
	d.must(k.Escrow(d.county.Public(), "v01/host"))
	opens := func(login, password string) bool {
		s, err := keystore.Load(d.path("safe.json"))
		d.must(err)
		_, _, err = s.OpenWithSignIn(login, password)
		return err == nil
	}
	changed := keystore.Account{ID: doctor.ID, Revision: "2"}
	d.must(k.Admit(doctor, login, password))
	d.must(k.Admit(keystore.Account{ID: "nurse", Revision: "1"}, "nurse", "Her-own-2031"))
	d.must(k.Admit(changed, login, "The-next-2031"))
	d.must(k.Remove([]keystore.Account{doctor})) // decided before the change
	for _, tt := range []struct {
		login, password string
		want            bool
	}{{login, "The-next-2031", true}, {"nurse", "Her-own-2031", true}, {login, password, false}, {login, "Her-own-2031", false}} {
		if got := opens(tt.login, tt.password); got != tt.want {
			t.Errorf("%s with %s opens: %v", tt.login, tt.password, got)
		}
	}
	d.must(k.Remove([]keystore.Account{changed}))
	if opens(login, "The-next-2031") {
		t.Error("a removed slot opens")
	}
}

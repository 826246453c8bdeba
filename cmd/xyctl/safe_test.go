package main

import (
	"bufio"
	"bytes"
	"crypto/rand"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"xiangyi/cmd/internal/boot"
	"xiangyi/protocol/host/keystore"
	"xiangyi/protocol/seal"
)

const secretText = "of the station"

// locked is a machine whose secrets lie in clear yet.
func locked(t *testing.T) desk {
	d := newDesk(t)
	d.write("secrets.json", secretText)
	d.write("station.json", `{"safe":{"file":"`+d.path("safe.json")+`","keys":["`+d.path("usb*")+`"]},"secrets":"`+d.path("secrets.json")+`","kiosk":"127.0.0.1:8081"}`)
	d.write("nurse", "两把旧伞靠在东窗 42\n")
	return d
}

// keystore stores safe.json with a passphrase, which the file "doctor" holds.
func (d desk) keystore() (*keystore.Safe, *keystore.Key) {
	d.Helper()
	const passphrase = "青石桥 下 三只 灰鹅 1987"
	d.write("doctor", passphrase+"\n")
	s, k, err := keystore.New(rand.Reader, time.Now())
	if err != nil {
		d.Fatal(err)
	}
	if err := s.AddPassphrase(rand.Reader, time.Now(), k, "石医生", passphrase); err != nil {
		d.Fatal(err)
	}
	if err := s.Save(d.path("safe.json")); err != nil {
		d.Fatal(err)
	}
	return s, k
}

func (d desk) reads(want int, args ...string) string {
	d.Helper()
	var out, complaints bytes.Buffer
	if code := run(&out, &complaints, args); code != want {
		d.Fatalf("xyctl %s: %d, want %d: %s", strings.Join(args, " "), code, want, complaints.String())
	}
	return out.String() + complaints.String()
}

func TestALocksmithsDay(t *testing.T) {
	d := locked(t)
	d.keystore()
	d.xyctl(0, "safe", "add", "--config", "station.json", "--name", "drawer", "--key-out", "usb.pem", "--passphrase-file", "doctor")
	if raw, err := os.ReadFile(d.path("secrets.json")); err != nil || bytes.Contains(raw, []byte(secretText)) {
		t.Errorf("the secrets lie there as %q, %v", raw, err)
	}
	if got := d.reads(0, "safe", "read", d.path("secrets.json"), "--config", d.path("station.json")); got != secretText { // the drive is in
		t.Errorf("the safe holds %q", got)
	}

	// The drive is lost.
	if err := os.Remove(d.path("usb.pem")); err != nil {
		t.Fatal(err)
	}
	said, _ := d.xyctl(0, "safe", "remove", "--config", "station.json", "--name", "drawer", "--passphrase-file", "doctor")
	if locks, _ := said["locks"].([]any); len(locks) != 1 {
		t.Errorf("locks %v", said)
	}
	if got := d.reads(0, "safe", "read", d.path("secrets.json"), "--config", d.path("station.json"), "--passphrase-file", d.path("doctor")); got != secretText {
		t.Errorf("the safe holds %q", got)
	}
	d.xyctl(2, "safe", "remove", "--config", "station.json", "--name", "石医生", "--passphrase-file", "doctor") // the last lock
}

// The configuration names its files from where it lies, and nobody is told that they are locked away when they are not.
func TestTheSafeTakesTheSecretsWhereverItIsMade(t *testing.T) {
	d := newDesk(t)
	d.keystore()
	d.write("secrets.json", secretText)
	d.write("station.json", `{"safe":{"file":"safe.json"},"papers":"papers.json","secrets":"secrets.json","tls":{"key":"line.key"}}`)
	change := func(want int, command, name string) string {
		_, why := d.xyctl(want, "safe", command, "--config", "station.json", "--name", name, "--new-passphrase-file", "doctor", "--passphrase-file", "doctor")
		return why
	}
	if why := change(2, "add", "one"); !strings.Contains(why, d.path("line.key")) {
		t.Errorf("a key is not there, and it says %q", why)
	}
	d.write("line.key", secretText)
	change(0, "add", "one")
	change(0, "add", "two")
	for _, file := range []string{"secrets.json", "line.key"} {
		if raw, err := os.ReadFile(d.path(file)); err != nil || bytes.Contains(raw, []byte(secretText)) {
			t.Errorf("%s lies there as %q, %v", file, raw, err)
		}
	}

	// Each lock that goes takes a key with it: a secret that is elsewhere for a while would be lost with the second.
	change(0, "remove", "one")
	if err := os.Rename(d.path("line.key"), d.path("elsewhere")); err != nil {
		t.Fatal(err)
	}
	if why := change(2, "remove", "two"); !strings.Contains(why, d.path("line.key")) {
		t.Errorf("a key is not there, and it says %q", why)
	}
	if err := os.Rename(d.path("elsewhere"), d.path("line.key")); err != nil {
		t.Fatal(err)
	}
	change(0, "remove", "two")
	for _, file := range []string{"secrets.json", "line.key"} {
		if got := d.reads(0, "safe", "read", d.path(file), "--config", d.path("station.json"), "--passphrase-file", d.path("doctor")); got != secretText {
			t.Errorf("the safe holds %q", got)
		}
	}
}

func TestAPassphraseIsTypedTwice(t *testing.T) {
	d := locked(t)
	d.keystore()
	before := typed
	defer func() { typed = before }()
	typed = bufio.NewReader(strings.NewReader("青石桥 下 三只 灰鹅 1987\n青石桥 下 三只 灰鹅 1988\n青石桥 下 三只 灰鹅 1987\n青石桥 下 三只 灰鹅 1987\n"))
	if _, why := d.xyctl(2, "safe", "add", "--config", "station.json", "--name", "x", "--passphrase-file", "doctor"); !strings.Contains(why, "differ") {
		t.Errorf("it says %q", why)
	}
	d.xyctl(0, "safe", "add", "--config", "station.json", "--name", "x", "--passphrase-file", "doctor")
}

func TestTheCountyOpensForWhoForgot(t *testing.T) {
	d := locked(t)
	key, err := seal.NewPrivateKey(rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	if err := boot.WriteSecrets(d.path("county.json"), seal.Secrets{County: [32]byte{1}, Site: [32]byte{2}, Key: key}); err != nil {
		t.Fatal(err)
	}
	s, k := d.keystore()
	_, why := d.xyctl(2, "safe", "recover", "--safe", "safe.json", "--secrets", "county.json", "--name", "new", "--new-passphrase-file", "nurse")
	if !strings.Contains(why, "no lock for the county") {
		t.Errorf("it says %q", why)
	}
	escrow, err := seal.Escrow(seal.Secrets{Site: [32]byte{2}}, seal.First)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := s.Escrow(rand.Reader, time.Now(), k, escrow.Public(), "v01/host"); err != nil {
		t.Fatal(err)
	}
	if err := s.Save(d.path("safe.json")); err != nil {
		t.Fatal(err)
	}
	d.xyctl(0, "keys", "rotate", "--secrets", "county.json") // the lock is from before
	d.xyctl(0, "safe", "recover", "--safe", "safe.json", "--secrets", "county.json", "--name", "new", "--new-passphrase-file", "nurse")
	if got := d.reads(0, "safe", "read", d.path("secrets.json"), "--config", d.path("station.json"), "--passphrase-file", d.path("nurse")); got != secretText {
		t.Errorf("the safe holds %q", got)
	}
}

func TestASignInOpensAStationsKeystoreWhereJoinPutIt(t *testing.T) {
	d := newDesk(t)
	s, k := d.keystore()
	if err := s.SetStaffSlot(rand.Reader, k, keystore.Account{ID: "s1"}, "shi", "Pass-word-1"); err != nil {
		t.Fatal(err)
	}
	if err := s.Save(d.path("safe.json")); err != nil {
		t.Fatal(err)
	}
	d.write("password", "Pass-word-1\n")
	d.write("papers.json", secretText)
	d.write("station.json", `{"desk":"127.0.0.1:8082","papers":"papers.json"}`)
	signIn := []string{"--config", d.path("station.json"), "--passphrase-file", d.path("password"), "--login"}
	d.reads(2, slices.Concat([]string{"safe", "read", d.path("papers.json")}, signIn, []string{"other"})...)
	for _, command := range []string{"add", "remove"} { // which changes the key
		d.reads(0, slices.Concat([]string{"safe", command, "--name", "drive", "--key-out", d.path("usb.pem")}, signIn, []string{"Shi"})...)
	}
	got := d.reads(0, slices.Concat([]string{"safe", "read", d.path("papers.json")}, signIn, []string{"shi"})...)
	if got != secretText {
		t.Errorf("the keystore holds %q", got)
	}
}

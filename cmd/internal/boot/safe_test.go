package boot

import (
	"bytes"
	"crypto/rand"
	"errors"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol/host/keystore"
	"xiangyi/protocol/seal"
)

func TestAMachineSheltersItsSecrets(t *testing.T) {
	dir := t.TempDir()
	_, key, err := keystore.New(rand.Reader, time.Now())
	if err != nil {
		t.Fatal(err)
	}
	secrets := filepath.Join(dir, "secrets.json")
	if err := os.WriteFile(secrets, []byte("of the county"), 0o600); err != nil {
		t.Fatal(err)
	}
	var said bytes.Buffer
	log := slog.New(slog.NewTextHandler(&said, nil))
	Shelter(key, log, filepath.Join(dir, "papers.json"), secrets, "")
	if raw, err := os.ReadFile(secrets); err != nil || bytes.Contains(raw, []byte("of the county")) || said.Len() > 0 {
		t.Errorf("%q, %v; it says %s", raw, err, said.String())
	}
	if Shelter(key, log, "", filepath.Join(dir, "none.key")); !strings.Contains(said.String(), "none.key") {
		t.Errorf("a key is not there, and it says %q", said.String())
	}
}

// Where a key may lie: systemd's credentials, a USB drive, the memory of the run before. Each alone opens the safe.
func TestWhereTheKeyOfASafeIsFound(t *testing.T) {
	dir := t.TempDir()
	s, key, err := keystore.New(rand.Reader, time.Now())
	if err != nil {
		t.Fatal(err)
	}
	holder, err := seal.NewPrivateKey(rand.Reader)
	if err == nil {
		err = s.AddKey(rand.Reader, time.Now(), key, "tpm", holder.Public())
	}
	c := Safe{File: filepath.Join(dir, "safe.json"), Keys: []string{filepath.Join(dir, "media/*/xiangyi.pem")}}
	if err == nil {
		err = s.Save(c.File)
	}
	if err != nil {
		t.Fatal(err)
	}
	text, err := holder.MarshalPEM()
	if err != nil {
		t.Fatal(err)
	}
	if _, err := c.Unattended(slog.Default()); !errors.Is(err, ErrNobodyOpens) {
		t.Errorf("without a key: %v", err)
	}
	put := func(path string, content []byte) func() {
		t.Helper()
		path = filepath.Join(dir, path)
		if err := errors.Join(os.MkdirAll(filepath.Dir(path), 0o700), os.WriteFile(path, content, 0o600)); err != nil {
			t.Fatal(err)
		}
		return func() { _ = os.Remove(path) }
	}
	take := put("media/other/xiangyi.pem", []byte("of another machine"))
	defer take()
	for name, lay := range map[string]func() func(){
		"drive": func() func() { return put("media/drive/xiangyi.pem", text) },
		"credential": func() func() {
			t.Setenv(credentials, filepath.Join(dir, "creds"))
			return put("creds/xiangyi-key", text)
		},
		"memory": func() func() {
			t.Setenv(memory, dir)
			Remember(key, slog.Default())
			return func() { _ = os.Remove(filepath.Join(dir, remembered)) }
		},
	} {
		take := lay()
		if k, err := c.Unattended(slog.Default()); k == nil || err != nil {
			t.Errorf("%s: %v", name, err)
		}
		take()
		_ = os.Remove(filepath.Join(dir, remembered)) // Unattended remembers
	}
	if _, err := c.Unattended(slog.Default()); !errors.Is(err, ErrNobodyOpens) {
		t.Errorf("without a key again: %v", err)
	}
	c.Keys = []string{"[a-"}
	if _, err := c.Unattended(slog.Default()); err == nil || errors.Is(err, ErrNobodyOpens) {
		t.Errorf("a pattern that is none: %v", err)
	}
	if k, err := (&Safe{}).Unattended(slog.Default()); k != nil || err != nil {
		t.Errorf("no safe: %v", err)
	}
}

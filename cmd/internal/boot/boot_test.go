package boot

import (
	"crypto/rand"
	"errors"
	"os"
	"path/filepath"
	"reflect"
	"testing"

	"xiangyi/protocol/seal"
)

func TestAnOriginIsASchemeAndAHost(t *testing.T) {
	for address, good := range map[string]bool{"": true, "https://health.example": true, "http://127.0.0.1:8090": true,
		"health.example": false, "https://health.example/": false, "https://health.example/verify": false, "ftp://health.example": false, "https://": false} {
		if got, err := Origin(address); (err == nil) != good || good && got != address {
			t.Errorf("%q: %q, %v", address, got, err)
		}
	}
}

func TestFilesCountFromTheirConfiguration(t *testing.T) {
	dir := t.TempDir()
	path := filepath.Join(dir, "station.json")
	if err := os.WriteFile(path, []byte(`{"secrets":"secrets.json","name":"v01","safe":{"keys":["usb/*.pem","/media/*.pem"]},"tls":{"key":"../line.key"}}`), 0o600); err != nil {
		t.Fatal(err)
	}
	var all, part struct {
		Secrets string   `json:"secrets" is:"file"`
		Name    string   `json:"name"`
		Papers  string   `json:"papers" is:"file"`
		Safe    Safe     `json:"safe"`
		TLS     TLSFiles `json:"tls"`
	}
	if err := errors.Join(Load(path, &all), Look(path, &part)); err != nil {
		t.Fatal(err)
	}
	if !reflect.DeepEqual(all, part) {
		t.Errorf("two programs read %+v and %+v", all, part)
	}
	if all.Secrets != filepath.Join(dir, "secrets.json") || all.Name != "v01" || all.Papers != "" || all.TLS.Key != filepath.Join(filepath.Dir(dir), "line.key") ||
		all.Safe.Keys[0] != filepath.Join(dir, "usb/*.pem") || all.Safe.Keys[1] != "/media/*.pem" {
		t.Errorf("it means %+v", all)
	}
}

func TestADestroyedKeyLeavesTheFileOfSecrets(t *testing.T) {
	path := filepath.Join(t.TempDir(), "county.json")
	key, err := seal.NewPrivateKey(rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	persons, err := seal.NewPersons(rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	if err := WriteSecrets(path, seal.Secrets{County: [32]byte{1}, Site: [32]byte{2}, Key: key, Persons: persons}); err != nil {
		t.Fatal(err)
	}
	ring := func() seal.Keyring {
		t.Helper()
		s, err := Secrets(path, nil)
		if err != nil {
			t.Fatal(err)
		}
		return seal.Derived(s)
	}
	before := ring()
	hers, his := before.Rest("p-1", 4), before.Rest("p-2", 4)
	if err := before.Forget("p-1", 0); err != nil {
		t.Fatal(err)
	}
	if now := ring(); now.Rest("p-1", 4) == hers || now.Rest("p-2", 4) != his || now.Life("p-1") != 1 {
		t.Error("her key is in the file still, or his went too")
	}
	if err := os.Remove(path); err != nil {
		t.Fatal(err)
	}
	if err := before.Forget("p-2", 0); err == nil || before.Rest("p-2", 4) == his {
		t.Errorf("nobody is told that the file was not written, or the program still knows the key: %v", err)
	}
}

package nodeapi

import (
	"bytes"
	"compress/flate"
	"encoding/base64"
	"fmt"
	"io"
	"os"
	"path/filepath"

	"xiangyi/protocol/seal"
)

// The copies of the shared settings in a node's data directory.
const (
	WantedSettingsFile  = "settings.sealed"
	WorkingSettingsFile = "settings-working.sealed"
)

// SealedSettings are the shared settings as the ledger has them. Empty: none.
type SealedSettings string

// StoredSettings reads a node's copies: the newest that it has seen, and the last with which it opened.
func StoredSettings(dir string) (wanted, working SealedSettings) {
	read := func(name string) SealedSettings {
		raw, _ := os.ReadFile(filepath.Join(dir, name)) // the ledger replaces a lost copy
		return SealedSettings(raw)
	}
	return read(WantedSettingsFile), read(WorkingSettingsFile)
}

// Version is the same on nodes that have the same settings.
func (s SealedSettings) Version() string {
	if s == "" {
		return ""
	}
	return seal.Sum([]byte(s)).String()[:12]
}

func settingsKey(secrets *seal.Secrets) seal.Key {
	return seal.Derive(secrets.Site[:], "xiangyi settings")
}

// Open gives what xyctl sent.
func (s SealedSettings) Open(secrets *seal.Secrets) ([]byte, error) {
	raw, err := base64.StdEncoding.DecodeString(string(s))
	if err == nil {
		raw, err = seal.Open(settingsKey(secrets), raw, nil)
	}
	if err != nil {
		return nil, fmt.Errorf("decrypt the shared settings: %w", err)
	}
	return io.ReadAll(flate.NewReader(bytes.NewReader(raw)))
}

// SealSettings compresses and encrypts what xyctl sent.
func SealSettings(secrets *seal.Secrets, rand io.Reader, plain []byte) (SealedSettings, error) {
	var packed bytes.Buffer
	w, _ := flate.NewWriter(&packed, flate.BestCompression) // the level is valid, and a buffer takes everything
	_, _ = w.Write(plain)
	_ = w.Close()
	raw, err := seal.Seal(settingsKey(secrets), rand, packed.Bytes(), nil)
	return SealedSettings(base64.StdEncoding.EncodeToString(raw)), err
}

// SettingsStatus says which shared settings a node runs with. It holds no value of theirs.
type SettingsStatus struct {
	Wanted     string   `json:"wanted,omitempty"`  // version
	Running    string   `json:"running,omitempty"` // version
	Sections   []string `json:"sections,omitempty"`
	Overridden []string `json:"overridden,omitempty"` // sections that its own file has too
	Fault      string   `json:"fault,omitempty"`      // why it does not run the wanted ones
	RestartDue bool     `json:"restartDue,omitzero"`  // it is about to restart with newer ones
}

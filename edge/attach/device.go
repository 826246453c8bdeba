// Package attach is the desk's page on which a device is tested, added and removed. The devices are kept in a file
// beside the station's configuration, not in its records, because a locked station reads its instruments too.
package attach

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"time"

	"github.com/go-json-experiment/json"

	"xiangyi/protocol/care"
	"xiangyi/protocol/host/keystore"
)

// Kind is what a device is for. A station has one of each, and any number of instruments.
type Kind string

// The kinds.
const (
	Instrument  Kind = "instrument"
	CardReader  Kind = "reader"
	Scanner     Kind = "scanner"
	SlipPrinter Kind = "slips"
	PagePrinter Kind = "pages"
)

// Device is one that was added on the page.
type Device struct {
	Name    string    `json:"name"` // unique in the station
	Kind    Kind      `json:"kind"`
	Address string    `json:"address"`
	By      care.ID   `json:"by"`
	At      time.Time `json:"at"`

	Model      string    `json:"model,omitempty"`     // of an instrument
	Terminal   care.ID   `json:"terminal,omitempty"`  // likewise
	Calibrated time.Time `json:"calibrated,omitzero"` // likewise
	Columns    int       `json:"columns,omitzero"`    // of a slip printer
}

// Load reads the devices in a file. A missing file has none.
func Load(path string) ([]Device, error) {
	raw, err := os.ReadFile(path)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	if err != nil {
		return nil, fmt.Errorf("read added devices: %w", err)
	}
	var all []Device
	if err := json.Unmarshal(raw, &all); err != nil {
		return nil, fmt.Errorf("read added devices in %s: %w", path, err)
	}
	return all, nil
}

func store(path string, all []Device) error {
	raw, err := json.Marshal(all)
	if err != nil {
		return fmt.Errorf("encode added devices: %w", err)
	}
	if err := keystore.Write(path, raw); err != nil {
		return fmt.Errorf("write added devices: %w", err)
	}
	return nil
}

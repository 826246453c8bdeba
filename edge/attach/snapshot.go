package attach

import (
	"errors"
	"fmt"
	"io/fs"
	"net/url"
	"os"
	"strings"

	"github.com/go-json-experiment/json"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/operations/equipment"
)

// Snapshot is the host's copy of the recorded settings. The station starts from it, since it reads its instruments also
// while it is locked and cannot open its records. It holds no password and no key.
type Snapshot struct {
	Devices  []equipment.Setting `json:"devices"`  // those that the configuration file does not declare, by name
	Declared []care.ID           `json:"declared"` // those that it does, so that a later deletion there is noticed
}

// LoadSnapshot reads the file at path. Until the Keeper has written one, it reads release 0.7's file of added devices.
// That file stays, for an update that is rolled back.
func LoadSnapshot(path, formerPath string) (s Snapshot, err error) {
	err = readJSON(path, &s)
	if errors.Is(err, fs.ErrNotExist) {
		s, err = migrate(formerPath)
	}
	if err != nil {
		return Snapshot{}, fmt.Errorf("read the device settings: %w", err)
	}
	return s, nil
}

func migrate(path string) (s Snapshot, err error) {
	err = readJSON(path, &s.Devices)
	if errors.Is(err, fs.ErrNotExist) {
		return s, nil
	}
	for i := range s.Devices {
		d := &s.Devices[i]
		d.Address = WithoutSecrets(d.Address)
		if d.Use != equipment.PortInstrument {
			d.Name = d.Use.DeviceName()
		}
	}
	return s, err
}

func readJSON(path string, into any) error {
	raw, err := os.ReadFile(path)
	if err != nil {
		return err
	}
	return json.Unmarshal(raw, into)
}

// WithoutSecrets leaves out a program's arguments and a URL's password. Neither address is restored: see Check.
func WithoutSecrets(address string) string {
	if line, isProgram := strings.CutPrefix(address, "run:"); isProgram {
		program, _, _ := strings.Cut(strings.TrimSpace(line), " ")
		return "run:" + program
	}
	if u, err := url.Parse(address); err == nil && u.User != nil {
		return u.Redacted()
	}
	return address
}

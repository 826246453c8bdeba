package station

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"xiangyi/protocol/host/keystore"
)

// moveWitness carries the witness from its default place to Config.Witness, so that setting it raises no alarm.
func (c *Config) moveWitness() error {
	if _, err := os.Stat(c.Witness); c.Witness == "" || err == nil {
		return nil
	}
	old := filepath.Join(c.Dir, "store", "witness")
	content, err := os.ReadFile(old)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err == nil {
		err = keystore.Write(c.Witness, content)
	}
	if err != nil {
		return fmt.Errorf("move the witness: %w", err)
	}
	return os.Remove(old)
}

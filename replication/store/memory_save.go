package store

import (
	"fmt"
	"os"
	"path/filepath"

	"xiangyi/protocol/seal"
)

// SaveCore writes the disk's rows, encrypted, to a new directory for OpenCore.
func (d *Disk) SaveCore(dir string, keys seal.Keyring) error {
	if err := os.Mkdir(dir, 0o700); err != nil {
		return fmt.Errorf("save disk: %w", err)
	}
	o := CoreOptions{Dir: dir, Small: true, Keys: keys, Encrypt: true}
	err := writeRows(quiet(o), func(set func(key, value []byte) error) (err error) {
		d.Copy().now.Scan(func(key string, value []byte) bool {
			err = set([]byte(key), value)
			return err == nil
		})
		return err
	})
	if err != nil {
		return fmt.Errorf("save disk: %w", err)
	}
	return nil
}

// Save writes an idle station's rows and witness to a new directory for Open.
func (d *Disk) Save(dir string, keys seal.Keyring) error {
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return fmt.Errorf("save disk: %w", err)
	}
	if err := d.SaveCore(filepath.Join(dir, recordsDir), keys); err != nil {
		return err
	}
	return os.WriteFile(filepath.Join(dir, witnessFile), d.witness.b[:], 0o600)
}

package store

import (
	"fmt"
	"os"
	"path/filepath"

	"xiangyi/protocol/seal"
)

// SaveCore writes the disk's rows to a new directory for OpenCore.
func (d *Disk) SaveCore(dir string) error { return d.save(CoreOptions{Dir: dir, Small: true}) }

// Save writes an idle station's rows and witness to a new directory for Open.
func (d *Disk) Save(dir string, keys seal.Keyring) error {
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return fmt.Errorf("save disk: %w", err)
	}
	o := CoreOptions{Dir: filepath.Join(dir, recordsDir), Small: true, Keys: keys, Encrypt: true}
	if err := d.save(o); err != nil {
		return err
	}
	return os.WriteFile(filepath.Join(dir, witnessFile), d.witness.b[:], 0o600)
}

func (d *Disk) save(o CoreOptions) error {
	if err := os.Mkdir(o.Dir, 0o700); err != nil {
		return fmt.Errorf("save disk: %w", err)
	}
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

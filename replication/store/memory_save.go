package store

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
)

// SaveCore writes the disk's rows to a new directory for OpenCore.
func (d *Disk) SaveCore(dir string) error {
	if err := os.Mkdir(dir, 0o700); err != nil {
		return fmt.Errorf("save disk: %w", err)
	}
	db, err := openDespiteEmptyLogs(badgerOptions(quiet(CoreOptions{Dir: dir, Small: true})))
	if err != nil {
		return fmt.Errorf("save disk: %w", err)
	}
	batch := db.NewWriteBatch()
	d.Copy().now.Scan(func(key string, value []byte) bool {
		err = batch.Set([]byte(key), value)
		return err == nil
	})
	if err := errors.Join(err, batch.Flush(), db.Close()); err != nil {
		return fmt.Errorf("save disk: %w", err)
	}
	return nil
}

// Save writes an idle station's rows and witness to a new directory for Open.
func (d *Disk) Save(dir string) error {
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return fmt.Errorf("save disk: %w", err)
	}
	if err := d.SaveCore(filepath.Join(dir, "records")); err != nil {
		return err
	}
	return os.WriteFile(filepath.Join(dir, "witness"), d.witness.b[:], 0o600)
}

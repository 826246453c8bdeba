package keystore

import (
	"errors"
	"os"
	"path/filepath"

	"github.com/google/renameio/v2"
)

// Write replaces a file atomically and durably. Only its owner can read it.
func Write(path string, content []byte) error {
	dir := filepath.Dir(path)
	f, err := renameio.TempFile(dir, path) // mode 0600; renameio.WriteFile would keep an old file's wider mode
	if err != nil {
		return err
	}
	if _, err := f.Write(content); err != nil {
		return errors.Join(err, f.Cleanup())
	}
	if err := f.CloseAtomicallyReplace(); err != nil {
		return errors.Join(err, f.Cleanup())
	}
	return Sync(dir)
}

// Sync makes a file's content durable, or for a directory the creation, renaming and removal of its entries.
func Sync(path string) error {
	f, err := os.Open(path)
	if err != nil {
		return err
	}
	return errors.Join(f.Sync(), f.Close())
}

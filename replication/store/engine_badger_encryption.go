package store

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"xiangyi/protocol/host/keystore"
	"xiangyi/protocol/seal"
	"xiangyi/replication/store/internal/lsm"
)

// Row keys and envelopes name kinds, people and times. A disk can be stolen, so Badger encrypts its files
// whole, below the sealed values. An empty file in Badger's directory, named with this and a mark of the key, says so.
const encryptedPrefix = "ENCRYPTED-"

// Beside the directory, during a conversion.
const (
	encryptedSuffix = ".encrypted"
	clearSuffix     = ".clear"
)

// fileKey derives from the site's first secret, which it never drops.
func fileKey(keys seal.Keyring) (key []byte, marker string) {
	secret := seal.DeriveSecret(keys.Index(seal.First), "xiangyi store files")
	mark := seal.DeriveSecret(secret[:], "xiangyi store files mark")
	return secret[:], fmt.Sprintf("%s%x", encryptedPrefix, mark[:8])
}

// withFileKey adds the key of an encrypted directory to the options. With Encrypt, an empty directory becomes one.
func withFileKey(o CoreOptions) (CoreOptions, error) {
	o.fileKey = nil
	entries, err := os.ReadDir(o.Dir)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return o, err
	}
	for _, e := range entries {
		if !strings.HasPrefix(e.Name(), encryptedPrefix) {
			continue
		}
		key, marker := fileKey(o.Keys)
		if e.Name() != marker {
			return o, ErrSecret
		}
		o.fileKey = key
	}
	if len(entries) > 0 || !o.Encrypt || o.ReadOnly {
		return o, nil
	}
	key, marker := fileKey(o.Keys)
	o.fileKey = key
	return o, createEmpty(o.Dir, marker)
}

// createEmpty leaves no temporary file, which would make a new directory look like one in clear.
func createEmpty(dir, name string) error {
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return err
	}
	if err := os.WriteFile(filepath.Join(dir, name), nil, 0o600); err != nil {
		return err
	}
	return keystore.Sync(dir)
}

// InClear reports whether the store's files show kinds, IDs and envelopes, as those of release 0.6 do.
func (c *Core) InClear() bool {
	e, onDisk := c.db.(*badgerEngine)
	return onDisk && len(e.db.Opts().EncryptionKey) == 0
}

// InClear is that of the Core.
func (d *DB) InClear() bool { return d.core.InClear() }

// holdsClearFiles is false for a directory that is missing or empty.
func holdsClearFiles(dir string) bool {
	entries, _ := os.ReadDir(dir) // opening it reports any other error
	isMarker := func(e fs.DirEntry) bool { return strings.HasPrefix(e.Name(), encryptedPrefix) }
	return len(entries) > 0 && !slices.ContainsFunc(entries, isMarker)
}

// encryptClearFiles replaces a directory in clear with an encrypted copy. Until that is complete and on the disk, the
// original stays as it is. If no copy can be made, the original serves, and the next opening tries again.
func encryptClearFiles(o CoreOptions) error {
	next, old := o.Dir+encryptedSuffix, o.Dir+clearSuffix
	due := func() bool { return o.convert && holdsClearFiles(o.Dir) }
	if !due() && !exists(old) {
		return nil
	}
	unlock, locked := lsm.Lock(filepath.Dir(o.Dir))
	if !locked {
		return errors.New("another process is doing so")
	}
	defer unlock()
	if due() { // again, under the lock
		if err := copyEncrypted(o, next); err != nil {
			o.Log.Error("the store's files stay in clear", "error", err)
			return os.RemoveAll(next)
		}
		if err := os.Rename(o.Dir, old); err != nil {
			return err
		}
	}
	if !exists(o.Dir) {
		if err := os.Rename(next, o.Dir); err != nil {
			return err
		}
	}
	if err := keystore.Sync(filepath.Dir(o.Dir)); err != nil {
		return err
	}
	return os.RemoveAll(old)
}

func copyEncrypted(o CoreOptions, dir string) (err error) {
	o.Salvage = false // lost rows would be absent from the copy, and no longer unknown
	from, err := openChecked(o, func(error) {})
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, from.close()) }()
	if err := os.RemoveAll(dir); err != nil {
		return err
	}
	if err := CheckRoomForCopy(o.Dir); err != nil {
		return err
	}
	o.Dir, o.Encrypt = dir, true
	return writeRows(o, func(set func(key, value []byte) error) error { return readRows(from, set) })
}

// CheckRoomForCopy fails unless the disk of a Badger directory can take an encrypted copy of it.
func CheckRoomForCopy(dir string) error {
	free, _, err := FreeSpace(dir)
	if err != nil {
		return err
	}
	if need := 2*uint64(tableBytes(dir)) + floorLarge; free < need {
		return fmt.Errorf("an encrypted copy needs %d MB, and %d MB are free", need>>20, free>>20)
	}
	return nil
}

// readRows passes copies of all rows to set.
func readRows(from engine, set func(key, value []byte) error) error {
	txn := from.begin(false)
	defer txn.discard()
	rows := txn.walk(walk{})
	defer rows.close()
	for rows.seek(nil); rows.valid(); rows.next() {
		value, err := rows.value()
		if err != nil {
			return err
		}
		if err := set(append([]byte(nil), rows.key()...), value); err != nil {
			return err
		}
	}
	return txn.damage()
}

// writeRows fills a new directory with the rows that fill passes to set.
func writeRows(o CoreOptions, fill func(set func(key, value []byte) error) error) error {
	damage := make(chan error, 1)
	e, err := openChecked(o, func(err error) { damage <- err })
	if err != nil {
		return err
	}
	batch := e.db.NewWriteBatch()
	err = errors.Join(fill(batch.Set), batch.Flush(), e.close())
	close(damage)
	return cmp.Or(err, <-damage)
}

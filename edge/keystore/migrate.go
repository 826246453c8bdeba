package keystore

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"xiangyi/protocol/care/service/operations/fleet"
	"xiangyi/protocol/host/keystore"
	"xiangyi/protocol/seal"
)

// Release 0.6 kept a station's keys in clear, unless an operator made a keystore. Such a station gets one in these
// steps, each of which replaces one file atomically:
//
//  1. A key file is written beside the keystore.
//  2. The keystore is written, with one slot that this file opens. So the station starts unattended, as before.
//  3. The county's slot and staff slots are added, as at any station.
//  4. Once both have opened the keystore, so that nobody can be locked out, the station's files are sealed.
//  5. The key file's slot is removed, and then the file.

const (
	migrationSlot = "migration"
	keyFileSuffix = ".key"
)

type migration struct {
	keepClear    bool  // step 4 has not begun
	escrowOpened bool  // since this start
	failed       error // of the last attempt to write
}

func (k *Keystore) keyFile() string { return k.Path + keyFileSuffix }

func isMigrationSlot(l keystore.Lock) bool { return l.Name == migrationSlot }

// IsMigrating reports whether a station still needs its keys in clear.
func IsMigrating(s *keystore.Safe) bool { return slices.ContainsFunc(s.Locks, isMigrationSlot) }

func (k *Keystore) beginMigration() (err error) {
	if k.safe, k.key, err = keystore.New(k.Rand, k.Now()); err != nil {
		return err
	}
	k.keepClear = true
	k.note(k.storeFirst()) // a full disk must not stop a station that worked
	return nil
}

func (k *Keystore) storeFirst() error {
	holder, err := seal.NewPrivateKey(k.Rand)
	if err != nil {
		return err
	}
	text, err := holder.MarshalPEM()
	if err != nil {
		return err
	}
	if err := k.safe.AddKey(k.Rand, k.Now(), k.key, migrationSlot, holder.Public()); err != nil {
		return err
	}
	if err := os.MkdirAll(filepath.Dir(k.Path), 0o700); err != nil {
		return err
	}
	if err := keystore.Write(k.keyFile(), text); err != nil {
		return err
	}
	k.wrote()
	return k.save(k.safe)
}

func (k *Keystore) resumeMigration(stored *keystore.Safe, sealing bool) error {
	key, err := k.openWithKeyFile(stored)
	if err != nil {
		k.Log.Warn("the migration's key file does not open the keystore", "err", err)
		if sealing {
			return k.unlock(stored)
		}
		return k.beginMigration()
	}
	k.key, k.keepClear = key, true
	k.use(stored)
	if sealing {
		k.seal()
	}
	return nil
}

func (k *Keystore) openWithKeyFile(stored *keystore.Safe) (*keystore.Key, error) {
	text, err := os.ReadFile(k.keyFile())
	if err != nil {
		return nil, err
	}
	holder, err := seal.ParsePrivateKey(text)
	if err != nil {
		return nil, err
	}
	return stored.Open(holder)
}

// EscrowOpened notes that the county has opened the slot that is stored now.
func (k *Keystore) EscrowOpened() {
	k.mu.Lock()
	defer k.mu.Unlock()
	k.escrowOpened = true
}

// Awaited says why keys are still in clear, beginning with what a person has to do. It is empty when none are.
func (k *Keystore) Awaited() fleet.Problem {
	k.mu.Lock()
	defer k.mu.Unlock()
	return k.awaited()
}

func (k *Keystore) awaited() fleet.Problem {
	switch {
	case k.failed != nil:
		return fleet.KeysUnsealable
	case !k.keepClear:
		return ""
	case len(k.accounts) == 0:
		return fleet.KeysAwaitSignIn
	case !k.escrowOpened:
		return fleet.KeysAwaitCounty
	}
	return ""
}

// Advance seals the keys that are in clear, once nothing is awaited. After a failure, the next start tries again.
func (k *Keystore) Advance() {
	k.mu.Lock()
	defer k.mu.Unlock()
	if k.keepClear && k.awaited() == "" {
		k.seal()
	}
}

// seal does steps 4 and 5. At a station that is past them, it seals a file that an operator has replaced.
func (k *Keystore) seal() {
	k.keepClear = false
	k.note(k.sealFiles())
}

func (k *Keystore) note(err error) {
	if k.failed = err; err != nil {
		k.Log.Error("keys stay in clear on this disk", "err", err)
	}
}

func (k *Keystore) sealFiles() error {
	for _, path := range slices.Concat(k.Credentials, k.Others) {
		if err := k.sealFile(path); err != nil {
			return err
		}
	}
	if IsMigrating(k.safe) {
		err := k.change(func(s *keystore.Safe) error {
			s.Locks = slices.DeleteFunc(s.Locks, isMigrationSlot)
			return nil
		})
		if err != nil {
			return err
		}
		k.Log.Info("the station's keys are now in its keystore")
	}
	return shred(k.keyFile())
}

func (k *Keystore) sealFile(path string) error {
	raw, err := os.ReadFile(path)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		return err
	}
	if keystore.IsSealed(raw) {
		return k.key.Take(k.Rand, path) // it may be under the key from before xyctl safe remove
	}
	if err := overwriteAfter(path, func() error { return k.key.Take(k.Rand, path) }); err != nil {
		return fmt.Errorf("seal %s: %w", path, err)
	}
	k.wrote()
	return nil
}

// Discard deletes a keystore that was copied elsewhere, with its migration's key file. The copy's migration starts again.
func Discard(path string) error {
	if err := shred(path + keyFileSuffix); err != nil {
		return err
	}
	return shred(path)
}

// Package keystore gives every station a keystore (protocol/host/keystore) without an operator's step. It makes one at
// enrolment, moves an existing station's clear keys into one, and keeps a slot for each member of staff who signs in.
// The guarantees and the recovery from a power cut are in protocol/seal/DESIGN.md.
package keystore

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	"sync"
	"time"

	"xiangyi/protocol/host/keystore"
	"xiangyi/protocol/seal"
)

// Config of a station's keystore.
type Config struct {
	Path        string
	Credentials []string // the files of which one exists once the station belongs to a county
	Others      []string // further files to seal

	// Unlock gets the key of a locked keystore, which can take until somebody comes.
	Unlock func(*keystore.Safe) (*keystore.Key, error)

	Now  func() time.Time
	Rand io.Reader
	Log  *slog.Logger

	afterWrite func() // lets a test cut the power after each step
}

// Keystore is an unlocked one. It is safe for concurrent use.
type Keystore struct {
	Config
	key *keystore.Key

	mu       sync.Mutex
	safe     *keystore.Safe // replaced by a change, never modified
	accounts []keystore.Account
	unsaved  bool // a new station's, which has no slot before its enrolment
	migration
}

// Open unlocks a station's keystore, or makes it.
func Open(c Config) (*Keystore, error) {
	k := &Keystore{Config: c}
	files, err := inspect(c.Credentials)
	if err != nil {
		return nil, err
	}
	stored, err := keystore.Load(c.Path)
	switch {
	case err != nil && files.sealed:
		return nil, fmt.Errorf("the station's keys are in a keystore that cannot be read: %w", err)
	case err != nil && files.clear:
		return k, k.beginMigration()
	case errors.Is(err, fs.ErrNotExist):
		return k, k.create()
	case err != nil:
		return nil, err
	case !files.sealed && !files.clear && onlyEscrow(stored): // the power failed during the enrolment
		return k, k.create()
	case IsMigrating(stored):
		return k, k.resumeMigration(stored, files.sealed)
	}
	return k, k.unlock(stored)
}

// create makes the keystore in memory. Escrow saves it, with its first slot.
func (k *Keystore) create() (err error) {
	k.unsaved = true
	k.safe, k.key, err = keystore.New(k.Rand, k.Now())
	return err
}

func (k *Keystore) unlock(stored *keystore.Safe) (err error) {
	if k.key, err = k.Unlock(stored); err != nil {
		return err
	}
	k.use(stored)
	k.seal()
	return nil
}

func (k *Keystore) use(s *keystore.Safe) { k.safe, k.accounts = s, s.Accounts(k.key) }

func onlyEscrow(s *keystore.Safe) bool {
	return len(s.Locks) == 1 && s.Locks[0].Name == keystore.CountySlot && len(s.Staff.Slots) == 0
}

// contents says in which forms some files exist.
type contents struct{ clear, sealed bool }

func inspect(paths []string) (c contents, err error) {
	for _, path := range paths {
		raw, err := os.ReadFile(path)
		if errors.Is(err, fs.ErrNotExist) {
			continue
		}
		if err != nil {
			return c, fmt.Errorf("read the station's keys: %w", err)
		}
		c.sealed = c.sealed || keystore.IsSealed(raw)
		c.clear = c.clear || !keystore.IsSealed(raw)
	}
	return c, nil
}

// SealOthers seals what a new station's configuration named before it had a keystore.
func (k *Keystore) SealOthers() {
	k.mu.Lock()
	defer k.mu.Unlock()
	if !k.keepClear {
		k.seal()
	}
}

// Key reads the station's files, and what arrived while it was locked.
func (k *Keystore) Key() *keystore.Key { return k.key }

// Safe is the keystore as last stored. The caller must not modify it.
func (k *Keystore) Safe() *keystore.Safe {
	k.mu.Lock()
	defer k.mu.Unlock()
	return k.safe
}

// ReadFile reads a file that is sealed or in clear.
func (k *Keystore) ReadFile(path string) ([]byte, error) { return k.key.ReadFile(path) }

// WriteFile seals a file, unless a migration still needs the keys in clear.
func (k *Keystore) WriteFile(rand io.Reader, path string, content []byte) error {
	k.mu.Lock()
	defer k.mu.Unlock()
	switch {
	case k.unsaved:
		return errors.New("the keystore has no slot yet, so nothing could unlock this file")
	case k.keepClear:
		return keystore.Write(path, content)
	}
	return k.key.WriteFile(rand, path, content)
}

// Escrow gives the county's slot to the county's present key, and binds it to this host.
func (k *Keystore) Escrow(county seal.PublicKey, host string) error {
	k.mu.Lock()
	defer k.mu.Unlock()
	k.escrowOpened = false
	return k.change(func(s *keystore.Safe) error {
		_, err := s.Escrow(k.Rand, k.Now(), k.key, county, host)
		return err
	})
}

// change stores the keystore as edit leaves it.
func (k *Keystore) change(edit func(*keystore.Safe) error) error {
	next, err := k.reload()
	if err != nil {
		return err
	}
	if err := edit(next); err != nil {
		return err
	}
	if err := k.save(next); err != nil {
		return err
	}
	k.use(next)
	return nil
}

// reload reads the file again, because xyctl may have changed it.
func (k *Keystore) reload() (*keystore.Safe, error) {
	if k.unsaved {
		fresh := *k.safe // which has no slots to share
		return &fresh, nil
	}
	s, err := keystore.Load(k.Path)
	if err != nil {
		return nil, err
	}
	if _, err := s.With(k.key.Bytes()); err != nil {
		return nil, fmt.Errorf("the keystore's key was changed; restart the station: %w", err)
	}
	return s, nil
}

func (k *Keystore) save(s *keystore.Safe) error {
	if err := os.MkdirAll(filepath.Dir(k.Path), 0o700); err != nil {
		return err
	}
	if err := s.Save(k.Path); err != nil {
		return err
	}
	k.unsaved = false
	k.wrote()
	return nil
}

func (k *Keystore) wrote() {
	if k.afterWrite != nil {
		k.afterWrite()
	}
}

package county

import (
	"crypto/rand"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"time"

	"xiangyi/cmd/internal/boot"
	"xiangyi/protocol/host/keystore"
	"xiangyi/protocol/seal"
)

// The sandbox's stations have keystores from the start, as enrolled ones do. A folder stands in for each host's memory:
// Process.Kill empties it, and the station then needs the county or a sign-in.

func memoryDir(dir string, site Name) string { return filepath.Join(dir, "memory", string(site)) }

func keystorePath(dir string, site Name) string {
	return boot.StationKeystore("", filepath.Join(dir, "trust", string(site)+".json"), string(site))
}

// sealStation puts a station's files into a new keystore. Its first check-in binds the county's slot to the host.
func (a *authority) sealStation(path string, files ...string) error {
	escrow, err := seal.Escrow(a.own, seal.First)
	if err != nil {
		return err
	}
	store, key, err := keystore.New(rand.Reader, time.Now())
	if err != nil {
		return err
	}
	if err := store.AddKey(rand.Reader, time.Now(), key, keystore.CountySlot, escrow.Public()); err != nil {
		return err
	}
	if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
		return err
	}
	if err := store.Save(path); err != nil {
		return err
	}
	return key.Take(rand.Reader, files...)
}

// KeyOf opens a station's keystore with the county's escrow key. It is nil for a site that the county holds none for.
func (c *County) KeyOf(site Name) (*keystore.Key, error) {
	store, err := keystore.Load(keystorePath(c.Dir, site))
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	slot, escrowed := store.Slot(keystore.CountySlot)
	if !escrowed {
		return nil, nil
	}
	secrets, err := boot.Secrets(filepath.Join(c.Dir, "trust", "county.json"), nil)
	if err != nil {
		return nil, err
	}
	for number := secrets.Newest(); number >= seal.First; number-- {
		escrow, err := seal.Escrow(secrets, number)
		if err != nil {
			return nil, err
		}
		if key, err := slot.Open(escrow); err == nil {
			return store.With(key)
		}
	}
	return nil, fmt.Errorf("keystore of %s: %w", site, keystore.ErrNoLock)
}

// AddKeyDrive writes a key file that opens a stopped station's keystore.
func (c *County) AddKeyDrive(site Name, file string) error {
	key, err := c.KeyOf(site)
	if err != nil {
		return err
	}
	store, err := keystore.Load(keystorePath(c.Dir, site))
	if err != nil {
		return err
	}
	holder, err := seal.NewPrivateKey(rand.Reader)
	if err != nil {
		return err
	}
	text, err := holder.MarshalPEM()
	if err != nil {
		return err
	}
	if err := store.AddKey(rand.Reader, time.Now(), key, "drive", holder.Public()); err != nil {
		return err
	}
	if err := keystore.Write(file, text); err != nil {
		return err
	}
	return store.Save(keystorePath(c.Dir, site))
}

// MemoryEnv is the environment entry with which a station that a test starts by itself finds its key.
func (c *County) MemoryEnv(site Name) string { return boot.MemoryEnv(memoryDir(c.Dir, site)) }

// unlockStations has the stations start as if they had been running.
func (c *County) unlockStations() error {
	for _, s := range c.Plan.Stations {
		key, err := c.KeyOf(s.Site)
		if err != nil {
			return err
		}
		if key == nil {
			continue
		}
		memory := memoryDir(c.Dir, s.Site)
		if err := os.MkdirAll(memory, 0o700); err != nil {
			return err
		}
		if err := boot.RememberIn(memory, key); err != nil {
			return err
		}
	}
	return nil
}

package install

import (
	"crypto/rand"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"time"

	"xiangyi/cmd/internal/boot"
	"xiangyi/protocol/host/keystore"
	"xiangyi/protocol/seal"
)

// Keystore is an installed node's, open. It is not stored yet if the node has none.
type Keystore struct {
	safe *keystore.Safe
	key  *keystore.Key
	node NodeConfig
}

// KeystoreOf opens a node's keystore, with the recovery kit if one is named, or makes one in memory.
func KeystoreOf(node NodeConfig, kit string) (k Keystore, err error) {
	k.node = node
	if node.Safe.File == "" {
		k.node.Safe.File = filepath.Join(filepath.Dir(node.Secrets), keystoreFile)
		k.safe, k.key, err = keystore.New(rand.Reader, time.Now())
		return k, err
	}
	if k.safe, err = node.Safe.Load(); err != nil {
		return k, err
	}
	if kit == "" {
		k.key, err = OpenKeystore(node.Safe)
	} else {
		k.key, err = openWithKit(k.safe, kit)
	}
	return k, err
}

func openWithKit(s *keystore.Safe, path string) (*keystore.Key, error) {
	kit, err := ReadKit(path)
	if err != nil {
		return nil, err
	}
	county, err := boot.UnmarshalSecrets(kit.Credentials.Secrets)
	if err != nil {
		return nil, err
	}
	for rotations := range len(county.Later) + 1 {
		holder, err := kitKey(&county, rotations)
		if err != nil {
			return nil, err
		}
		if key, err := s.Open(holder); !errors.Is(err, keystore.ErrNoLock) {
			return key, err
		}
	}
	return nil, fmt.Errorf("%s does not open this node's keystore: use this county's newest kit", path)
}

// Seal locks a stopped node's keystore with a key file, and encrypts its keys. They are encrypted last, once the
// configuration names the keystore, so an interruption leaves a node that starts.
func (m Machine) Seal(k Keystore, keyFile string) error {
	county, err := boot.Secrets(k.node.Secrets, k.key)
	if err != nil {
		return err
	}
	section, err := m.lock(k.safe, k.key, k.node.Safe.File, keyFile, county)
	if err != nil {
		return err
	}
	if name, err := filepath.Rel(m.State, section.File); err == nil && filepath.IsLocal(name) {
		section.File = m.ref(name)
	}
	if err := m.EditConfig(func(config map[string]any) { config["safe"] = section }); err != nil {
		return err
	}
	files, err := boot.Secret("", k.node.KeyFiles()...)
	if err != nil {
		return err
	}
	return k.key.Take(rand.Reader, files...)
}

// ChangeSecrets changes the later secrets and signing keys of a node. It moves the keystore's second lock to the secret
// that was the newest before: the recovery kit has that one, and a secret that was stolen earlier stops opening it.
func ChangeSecrets(path string, settings boot.Safe, change func(*seal.Secrets) error) error {
	key, err := OpenKeystore(settings)
	if err != nil {
		return err
	}
	before, err := boot.Secrets(path, key)
	if err != nil {
		return err
	}
	if err := boot.ChangeLater(path, key, change); err != nil {
		return err
	}
	if key == nil {
		return nil
	}
	kit, err := kitKey(&before, len(before.Later))
	if err != nil {
		return err
	}
	s, err := settings.Load()
	if err != nil {
		return err
	}
	s.Locks = slices.DeleteFunc(s.Locks, func(l keystore.Lock) bool { return l.Name == kitLock })
	if err := s.AddKey(rand.Reader, time.Now(), key, kitLock, kit.Public()); err != nil {
		return err
	}
	return s.Save(settings.File)
}

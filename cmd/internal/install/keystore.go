package install

import (
	"crypto/rand"
	"errors"
	"fmt"
	"log/slog"
	"time"

	"xiangyi/cmd/internal/boot"
	"xiangyi/protocol/host/keystore"
	"xiangyi/protocol/seal"
)

const (
	keystoreFile = "safe.json"

	// A node's keystore has two locks. The second opens with the county's secrets, and so with the recovery kit.
	nodeLock = "node"
	kitLock  = "kit"
)

// lock replaces the keystore's locks and saves it at path. It returns the configuration's section "safe".
func (m Machine) lock(s *keystore.Safe, key *keystore.Key, path, keyFile string, county seal.Secrets) (boot.Safe, error) {
	section := boot.Safe{File: path, Keys: []string{keyFile}}
	holder, err := m.storeKey(keyFile)
	if err != nil {
		return section, fmt.Errorf("store the keystore's key in %s: %w", keyFile, err)
	}
	kit, err := kitKey(&county, len(county.Later))
	if err != nil {
		return section, err
	}
	s.Locks = nil
	if err := s.AddKey(rand.Reader, time.Now(), key, nodeLock, holder.Public()); err != nil {
		return section, err
	}
	if err := s.AddKey(rand.Reader, time.Now(), key, kitLock, kit.Public()); err != nil {
		return section, err
	}
	if err := s.Save(path); err != nil {
		return section, err
	}
	return section, m.forgetTPM(path)
}

// kitKey opens the second lock. It derives from the county's secret after so many rotations. It is not the stations'
// escrow key, with which a running county opens slots on request.
func kitKey(county *seal.Secrets, rotations int) (*seal.PrivateKey, error) {
	secret := county.Site
	if rotations > 0 {
		secret = county.Later[rotations-1].Lines // which outlasts xyctl keys retire
	}
	return seal.PairOf(secret[:], "xiangyi node keystore")
}

// OpenKeystore opens a node's keystore outside its service. The key is nil if the node has no keystore.
func OpenKeystore(config boot.Safe) (*keystore.Key, error) {
	key, err := config.Unattended(slog.Default())
	if errors.Is(err, boot.ErrNobodyOpens) {
		key, err = openWithTPM(config)
	}
	return key, ExplainLocked(err)
}

// ExplainLocked says what to do if err means that a node's keystore stays locked.
func ExplainLocked(err error) error {
	if !errors.Is(err, boot.ErrNobodyOpens) {
		return err
	}
	return fmt.Errorf("%w\n  if its key file is lost or its TPM refuses, run sudo xyctl keys seal --kit FILE", err)
}

package main

import (
	"errors"
	"os"
	"path/filepath"

	"xiangyi/cmd/internal/boot"
	"xiangyi/cmd/internal/install"
	"xiangyi/protocol/host/keystore"
	"xiangyi/protocol/seal"
)

// countySecrets reads --secrets. A sealed file is opened with the keystore of the node that is installed around it, or
// else of this machine's node.
func countySecrets(path string) (seal.Secrets, error) {
	if path == "" {
		return seal.Secrets{}, errors.New("--secrets (the county's) is missing")
	}
	s, shut := boot.Secrets(path, nil)
	if !errors.Is(shut, keystore.ErrShut) {
		return s, shut
	}
	key, err := keystoreOf(path)
	if err != nil {
		return s, err
	}
	return boot.Secrets(path, key)
}

// keystoreOf opens the keystore of the node that a file belongs to. It is nil if there is no such node.
func keystoreOf(path string) (*keystore.Key, error) {
	node, err := nodeAround(path)
	if err != nil {
		return nil, err
	}
	return install.OpenKeystore(node.Safe)
}

// nodeAround is the node that is installed around a file, or else this machine's. It is zero if there is none.
func nodeAround(path string) (install.NodeConfig, error) {
	for _, dir := range []string{filepath.Dir(path), filepath.Join(filepath.Dir(path), ".."), ""} {
		m, err := install.At(dir)
		if err != nil {
			return install.NodeConfig{}, err
		}
		if _, err := os.Stat(m.Config(install.Cloud)); err == nil {
			return readInstalled(m.Config(install.Cloud))
		}
	}
	return install.NodeConfig{}, nil
}

// changeCountySecrets changes --secrets. A sealed file stays sealed.
func changeCountySecrets(path string, change func(*seal.Secrets) error) error {
	if _, err := boot.Secrets(path, nil); !errors.Is(err, keystore.ErrShut) {
		return boot.ChangeLater(path, nil, change)
	}
	node, err := nodeAround(path)
	if err != nil {
		return err
	}
	return install.ChangeSecrets(path, node.Safe, change)
}

// readSecret reads a file that this node's keystore may have encrypted.
func readSecret(path string) ([]byte, error) {
	var none *keystore.Key
	text, err := none.ReadFile(path)
	if !errors.Is(err, keystore.ErrShut) {
		return text, err
	}
	key, err := keystoreOf(path)
	if err != nil {
		return nil, err
	}
	return key.ReadFile(path)
}

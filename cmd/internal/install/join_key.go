package install

import (
	"crypto/rand"
	"errors"
	"io/fs"
	"os"
	"path/filepath"

	"xiangyi/protocol/host/keystore"
	"xiangyi/protocol/seal"
)

func (m Machine) joinKeyPath() string { return filepath.Join(m.State, "join.key") }

// JoinKey is the key by which the county knows this machine while it joins. It is stored before its first use, so that
// an interrupted join can be repeated with the same token.
func (m Machine) JoinKey() (*seal.PrivateKey, error) {
	text, err := os.ReadFile(m.joinKeyPath())
	if err == nil {
		return seal.ParsePrivateKey(text)
	}
	if !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	key, err := seal.NewPrivateKey(rand.Reader)
	if err != nil {
		return nil, err
	}
	if text, err = key.MarshalPEM(); err != nil {
		return nil, err
	}
	return key, keystore.Write(m.joinKeyPath(), text)
}

// ForgetJoinKey deletes it once the node is installed. With the token, it would obtain the credentials again.
func (m Machine) ForgetJoinKey() error { return os.Remove(m.joinKeyPath()) }

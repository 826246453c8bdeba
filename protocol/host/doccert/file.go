package doccert

import (
	"crypto/ecdsa"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"

	"xiangyi/protocol"
	"xiangyi/protocol/host/keystore"
	"xiangyi/protocol/seal"
)

const labelFile = "xiangyi document key 1"

// File keeps a station's certificate across restarts without an uplink. The chain is readable, and the key is sealed.
type File struct {
	Path   string
	Secret [32]byte // the station's own
}

type stored struct {
	Chain [][]byte `json:"chain"` // DER
	Key   []byte   `json:"key"`   // PKCS #8, sealed
}

func (f File) key() seal.Key { return seal.Derive(f.Secret[:], labelFile) }

// Save replaces the file atomically.
func (f File) Save(rand io.Reader, c *tls.Certificate) error {
	der, err := x509.MarshalPKCS8PrivateKey(c.PrivateKey)
	if err != nil {
		return fmt.Errorf("encode the document key: %w", err)
	}
	sealed, err := seal.Seal(f.key(), rand, der, nil)
	if err != nil {
		return fmt.Errorf("seal the document key: %w", err)
	}
	raw, err := protocol.Encode(&stored{c.Certificate, sealed})
	if err != nil {
		return fmt.Errorf("encode %s: %w", f.Path, err)
	}
	return keystore.Write(f.Path, raw)
}

// Load returns nil if there is no file.
func (f File) Load() (*tls.Certificate, error) {
	raw, err := os.ReadFile(f.Path)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	var s stored
	if err := protocol.Decode(raw, &s); err != nil {
		return nil, fmt.Errorf("decode %s: %w", f.Path, err)
	}
	der, err := seal.Open(f.key(), s.Key, nil)
	if err != nil {
		return nil, fmt.Errorf("unseal %s: %w", f.Path, err)
	}
	parsed, err := x509.ParsePKCS8PrivateKey(der)
	if err != nil {
		return nil, fmt.Errorf("parse the key in %s: %w", f.Path, err)
	}
	key, ok := parsed.(*ecdsa.PrivateKey)
	if !ok {
		return nil, fmt.Errorf("the key in %s is not ECDSA", f.Path)
	}
	return Pair(key, s.Chain)
}

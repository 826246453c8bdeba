package county

import (
	"crypto/rand"
	"encoding/hex"
	"fmt"
	"io"
	"path/filepath"

	"xiangyi/cmd/internal/boot"
	"xiangyi/cmd/sandbox/county/pki"
	"xiangyi/protocol/seal"
)

// Unit is what a certificate's holder is: the OU of its subject.
type Unit string

// The units that a county tells apart.
const (
	UnitStation Unit = "station"
	UnitNode    Unit = "node"
)

// authority mints the certificates and secrets of one county into a folder.
type authority struct {
	ca  *pki.Authority
	dir string
	own seal.Secrets // of the county's nodes
}

func newAuthority(dir string) (*authority, error) {
	ca, err := pki.New()
	return &authority{ca: ca, dir: dir}, err
}

func (a *authority) issue(name Name, unit Unit) (boot.TLSFiles, error) {
	return a.ca.Files(a.dir, string(name), string(unit))
}

func (a *authority) path(file string) string { return filepath.Join(a.dir, file) }

// mintCounty draws the secrets of the nodes.
func (a *authority) mintCounty() (err error) {
	if _, err = io.ReadFull(rand.Reader, a.own.County[:]); err != nil {
		return err
	}
	if a.own.Persons, err = seal.NewPersons(rand.Reader); err == nil {
		a.own, err = a.mintSecrets("county", a.own)
	}
	return err
}

// mintStation draws the secrets of a station. Its line has one that no other station has.
func (a *authority) mintStation(site Name) error {
	_, err := a.mintSecrets(string(site), seal.Secrets{County: a.own.County, Line: seal.LineOf(a.own, string(site), 1)})
	return err
}

// mintSecrets draws a site's own secret and key, and writes them beside what it shares.
func (a *authority) mintSecrets(name string, s seal.Secrets) (seal.Secrets, error) {
	if _, err := io.ReadFull(rand.Reader, s.Site[:]); err != nil {
		return s, fmt.Errorf("draw a secret: %w", err)
	}
	var err error
	if s.Key, err = seal.NewPrivateKey(rand.Reader); err != nil {
		return s, err
	}
	return s, boot.WriteSecrets(a.path(name+".json"), s)
}

func randomHex(r io.Reader, n int) (string, error) {
	b := make([]byte, n)
	if _, err := io.ReadFull(r, b); err != nil {
		return "", fmt.Errorf("draw a secret: %w", err)
	}
	return hex.EncodeToString(b), nil
}

package credentials

import (
	"cmp"
	"crypto/ecdsa"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	"sync"
	"sync/atomic"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/enrol"
	"xiangyi/protocol/host/keystore"
	"xiangyi/protocol/seal"
	"xiangyi/replication/link"
)

// Papers of one box. They are safe for concurrent use.
type Papers struct {
	Config
	box     *ecdsa.PrivateKey
	signing *seal.PrivateKey
	told    atomic.Uint32 // Own.Box as the county would give it now; 0: not heard

	mu   sync.Mutex
	held held
}

// Files reads and writes through the station's keystore.
type Files interface {
	ReadFile(path string) ([]byte, error)
	WriteFile(rand io.Reader, path string, content []byte) error
}

// Config of papers.
type Config struct {
	Path  string // of the file, which the enrolment makes
	Files Files  // nil: the file is in clear, readable by its owner alone
	// Admitted runs with the county's answer before that is stored, so that the keystore gets its first slot. May be nil.
	Admitted func(enrol.Welcome) error
	// Before are the secrets of a box that was set up by hand, and has records: they rest
	// under them, so its papers begin with them. Nil: a new box.
	Before *seal.Secrets
	Holds  protocol.Site // whose records those are
	Road   link.Road     // on which the county is reached; nil: TCP
	Now    func() time.Time
	Rand   io.Reader
	Log    *slog.Logger
}

// held is the file. A new host's keys stay in memory until the county admits it, because nothing could unlock them before.
type held struct {
	Box     []byte        `json:"box"`     // key of the line, PKCS #8
	Signing string        `json:"signing"` // SM2 key, PEM
	Secret  []byte        `json:"secret"`  // the site's own
	Later   []laterSecret `json:"later,omitempty"`
	Welcome enrol.Welcome `json:"welcome,omitzero"`
	Dialled []string      `json:"dialled,omitempty"` // where the county was reached
}

// Open reads the papers, or draws the keys of a new box.
func Open(c Config) (*Papers, error) {
	if c.Files == nil {
		c.Files = (*keystore.Key)(nil)
	}
	p := &Papers{Config: c}
	raw, err := c.Files.ReadFile(c.Path)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		err = p.draw()
	case err == nil:
		err = json.Unmarshal(raw, &p.held)
	}
	if err == nil {
		err = p.keys()
	}
	if err != nil {
		return nil, fmt.Errorf("papers %s: %w", c.Path, err)
	}
	return p, nil
}

func (p *Papers) draw() error {
	box, err := enrol.NewKey(p.Rand)
	if err != nil {
		return err
	}
	if p.held.Box, err = x509.MarshalPKCS8PrivateKey(box); err != nil {
		return err
	}
	own := seal.Secrets{}
	if p.Before != nil {
		own = *p.Before
	} else {
		if own.Key, err = seal.NewPrivateKey(p.Rand); err != nil {
			return err
		}
		if _, err := io.ReadFull(p.Rand, own.Site[:]); err != nil {
			return err
		}
	}
	text, err := own.Key.MarshalPEM()
	if err != nil {
		return err
	}
	p.held.Signing, p.held.Secret = string(text), own.Site[:]
	return nil
}

func (p *Papers) keys() error {
	box, err := x509.ParsePKCS8PrivateKey(p.held.Box)
	if err != nil {
		return errors.New("its key is damaged: remove the file and enrol this station again")
	}
	var ok bool
	if p.box, ok = box.(*ecdsa.PrivateKey); !ok || len(p.held.Secret) != 32 {
		return errors.New("it is damaged: remove the file and enrol this station again")
	}
	p.signing, err = seal.ParsePrivateKey([]byte(p.held.Signing))
	return err
}

// save puts the file in place of the one before, whole or not at all.
func (p *Papers) save(h *held) error {
	raw, err := json.MarshalIndent(h, "", "  ")
	if err != nil {
		return err
	}
	if err := os.MkdirAll(filepath.Dir(p.Path), 0o700); err != nil {
		return err
	}
	return p.Files.WriteFile(p.Rand, p.Path, raw)
}

func (p *Papers) now() held {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.held
}

// change stores the papers as do leaves them.
func (p *Papers) change(do func(*held)) error {
	p.mu.Lock()
	defer p.mu.Unlock()
	next := p.held
	do(&next)
	if err := p.save(&next); err != nil {
		return fmt.Errorf("papers: %w", err)
	}
	p.held = next
	return nil
}

// Welcome is what the county gave; ok is false before it did.
func (p *Papers) Welcome() (w enrol.Welcome, ok bool) {
	w = p.now().Welcome
	return w, w.Site != ""
}

// County lists where the county is reached: as it said itself, else as it was dialled.
func (p *Papers) County() []string {
	h := p.now()
	if len(h.Welcome.Nodes) > 0 {
		return h.Welcome.Nodes
	}
	return h.Dialled
}

// Fingerprint is what people compare with the county's page.
func (p *Papers) Fingerprint() string {
	der, err := x509.MarshalPKIXPublicKey(p.box.Public())
	if err != nil {
		return "" // a key that was parsed can be written
	}
	return enrol.Short(seal.Sum(der))
}

// Secrets is what the station's keyring starts from, and the key that receipts carry.
func (p *Papers) Secrets() (s seal.Secrets, county seal.PublicKey, err error) {
	h := p.now()
	if len(h.Welcome.Secret) != 32 {
		return s, county, errors.New("papers: the county's secret is damaged: enrol this station again")
	}
	line, err := h.Welcome.Own.Secret()
	if err != nil {
		return s, county, fmt.Errorf("papers: %w: enrol this station again", err)
	}
	s = seal.Secrets{County: [32]byte(h.Welcome.Secret), Site: [32]byte(h.Secret), Key: p.signing, Line: line}
	if s.Later, err = h.later(); err != nil {
		return s, county, err
	}
	county, err = seal.ParsePublicKey(h.Welcome.CountyKey)
	return s, county, err
}

// TLS is the station's side of its line. A renewed certificate counts from the next
// connection on.
func (p *Papers) TLS() (*tls.Config, error) {
	roots := x509.NewCertPool()
	if !roots.AppendCertsFromPEM(p.now().Welcome.Roots) {
		return nil, errors.New("papers: there is no root of the county's nodes: enrol this station again")
	}
	return &tls.Config{RootCAs: roots, MinVersion: tls.VersionTLS13, GetClientCertificate: func(*tls.CertificateRequestInfo) (*tls.Certificate, error) {
		return &tls.Certificate{Certificate: [][]byte{p.now().Welcome.Certificate}, PrivateKey: p.box}, nil
	}}, nil
}

// site is whose records may lie on this box.
func (p *Papers) site() protocol.Site { return cmp.Or(p.now().Welcome.Site, p.Holds) }

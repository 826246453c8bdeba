package boot

import (
	"crypto/rand"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"slices"
	"time"

	"xiangyi/protocol/host/keystore"
	"xiangyi/protocol/host/ops"
	"xiangyi/protocol/seal"
	"xiangyi/replication/gmline"
	"xiangyi/replication/link"
)

// GM is the part of a configuration that takes stations' lines through a tunnel of national cryptography. Its certificates are SM2
// ones, of an authority for lines alone.
type GM struct {
	Port   int    `json:"port"`   // at a station: where the county's nodes take it
	Listen string `json:"listen"` // at a node: address for it
	CA     string `json:"ca" is:"file"`
	Cert   string `json:"cert" is:"file"`
	Key    string `json:"key" is:"file"`
	// A node has a second certificate, to whose key connections' keys are encrypted.
	ExchangeCert string `json:"exchangeCert" is:"file"`
	ExchangeKey  string `json:"exchangeKey" is:"file"`
	Revoked      string `json:"revoked" is:"file"` // revocation list of the authority; it is read for each connection
	CAKey        string `json:"caKey" is:"file"`   // at a node: the authority's key, to renew its own and the stations' certificates
}

func (g *GM) trust() (t gmline.Trust, err error) {
	raw, err := os.ReadFile(g.CA)
	if err == nil {
		t.Roots, err = seal.ParseCertificates(raw)
	}
	if err != nil {
		return t, fmt.Errorf("configuration: gm.ca: %w", err)
	}
	t.Now = time.Now
	if g.Revoked == "" {
		return t, nil
	}
	t.Revoked = func() (seal.Revocations, error) {
		list, err := os.ReadFile(g.Revoked)
		if err != nil {
			return seal.Revocations{}, err
		}
		return seal.ParseRevocations(list, t.Roots[0])
	}
	_, err = t.Revoked()
	return t, err
}

func pairOf(k *keystore.Key, cert, key string) (p gmline.Pair, err error) {
	if p.Cert, err = os.ReadFile(cert); err == nil {
		p.Key, err = k.ReadFile(key)
	}
	if err != nil {
		return p, fmt.Errorf("configuration: gm: %w", err)
	}
	return p, nil
}

// Road is a station's; nil when the configuration names none.
func (g *GM) Road(k *keystore.Key) (link.Road, error) {
	if g.Port == 0 {
		return nil, nil
	}
	r := &gmline.Road{Port: g.Port}
	var err error
	if r.Trust, err = g.trust(); err != nil {
		return nil, err
	}
	r.Own, err = pairOf(k, g.Cert, g.Key)
	return r, err
}

// Door is a node's; nil when the configuration names none.
func (g *GM) Door(k *keystore.Key, log *slog.Logger) (*gmline.Door, error) {
	if g.Listen == "" {
		return nil, nil
	}
	if g.ExchangeCert == "" || g.ExchangeKey == "" {
		return nil, errors.New("configuration: gm of a node needs exchangeCert and exchangeKey: xyctl keys new --exchange makes them")
	}
	d := &gmline.Door{Log: log}
	var err error
	if d.Trust, err = g.trust(); err != nil {
		return nil, err
	}
	if d.Own, err = pairOf(k, g.Cert, g.Key); err != nil {
		return nil, err
	}
	if d.Exchange, err = pairOf(k, g.ExchangeCert, g.ExchangeKey); err != nil {
		return nil, err
	}
	d.Authority, err = g.authority(k, d.Roots)
	return d, err
}

func (g *GM) authority(k *keystore.Key, roots []seal.Certificate) (*seal.Authority, error) {
	if g.CAKey == "" {
		return nil, nil
	}
	text, err := k.ReadFile(g.CAKey)
	if err != nil {
		return nil, fmt.Errorf("configuration: gm.caKey: %w", err)
	}
	key, err := seal.ParsePrivateKey(text)
	if err != nil {
		return nil, fmt.Errorf("configuration: gm.caKey: %w", err)
	}
	for _, root := range roots {
		if root.Belongs(key) == nil {
			return &seal.Authority{Key: key, Cert: root, Rand: rand.Reader}, nil
		}
	}
	return nil, errors.New("configuration: gm.caKey is not the key of gm.ca")
}

// KeepRenewals has a station's tunnel, if it has one, store a renewed certificate at path and start with it.
func KeepRenewals(tunnel link.Road, path string, log *slog.Logger) {
	r, ok := tunnel.(*gmline.Road)
	if !ok {
		return
	}
	kept, _ := os.ReadFile(path) // without it, the first connection renews again
	r.Own, _ = r.Own.Renewed(kept)
	r.Keep = func(cert []byte) {
		if err := keystore.Write(path, cert); err != nil {
			log.Warn("the renewed GM-TLS certificate is used, but not stored", "err", err)
		}
	}
}

// WithRenewals lists the configured certificates as they are now. tunnel is a station's Road or a node's Door.
func WithRenewals(configured []ops.Expiry, tunnel any) func() []ops.Expiry {
	return func() []ops.Expiry {
		inUse := map[string]gmline.Pair{}
		if r, ok := tunnel.(*gmline.Road); ok {
			inUse["gm.cert"] = r.Pair()
		}
		if d, ok := tunnel.(*gmline.Door); ok && d != nil {
			inUse["gm.cert"], inUse["gm.exchangeCert"] = d.Pairs()
		}
		all := slices.Clone(configured)
		for i := range all {
			if p, ok := inUse[all[i].Name]; ok {
				all[i].Ends = p.Ends()
			}
		}
		return all
	}
}

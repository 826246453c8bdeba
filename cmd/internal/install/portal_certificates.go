package install

import (
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"fmt"
	"net"
	"slices"
	"strings"
	"sync"
	"time"
)

// Apple's devices refuse a certificate that lasts over 825 days, also under a private root, and public ones may last 398.
// A browser whose clock is up to a month behind, or a year ahead, accepts this one.
const (
	portalBackdate = 30 * 24 * time.Hour
	portalValidity = 365 * 24 * time.Hour
	portalReissue  = 24 * time.Hour
)

// Serve gives browsers certificates with the hosts and key of a node's own, and reissues them while it runs. Each name
// gets its own, because a browser refuses a certificate with any name that its copy of the root lacks. Addresses share
// one: a browser does not say which it called.
func (r *PortalRoot) Serve(own tls.Certificate, now func() time.Time) (*tls.Config, error) {
	p := &portalCertificates{root: r, own: own, now: now, byName: map[string]*tls.Certificate{}}
	p.names, p.addresses = splitHosts(Hosts(own.Leaf))
	if _, err := p.get(&tls.ClientHelloInfo{}); err != nil {
		return nil, err
	}
	return &tls.Config{GetCertificate: p.get}, nil
}

type portalCertificates struct {
	root      *PortalRoot
	own       tls.Certificate
	now       func() time.Time
	names     []string
	addresses []net.IP

	mu     sync.Mutex
	issued time.Time
	byName map[string]*tls.Certificate // the empty name has the one for addresses and unknown names
}

func (p *portalCertificates) get(hello *tls.ClientHelloInfo) (*tls.Certificate, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	// The wall clock decides, so that a certificate from a wrong clock goes as soon as that is set.
	if now := p.now().Round(0); now.Sub(p.issued).Abs() >= portalReissue {
		p.issued = now
		clear(p.byName)
	}
	name := strings.ToLower(hello.ServerName)
	names, addresses := []string{name}, []net.IP(nil)
	if !slices.Contains(p.names, name) {
		name, names, addresses = "", nil, p.addresses
		if len(addresses) == 0 {
			names = p.names
		}
	}
	if cert := p.byName[name]; cert != nil {
		return cert, nil
	}
	cert, err := p.root.issue(p.own, names, addresses, p.issued)
	if err != nil {
		return nil, err
	}
	p.byName[name] = cert
	return cert, nil
}

func (r *PortalRoot) issue(own tls.Certificate, names []string, addresses []net.IP, now time.Time) (*tls.Certificate, error) {
	leaf := &x509.Certificate{
		Subject:               pkix.Name{Organization: []string{"Xiangyi portal"}}, // OpenSSL constrains a common name too
		NotBefore:             now.Add(-portalBackdate),
		NotAfter:              now.Add(portalValidity),
		KeyUsage:              x509.KeyUsageDigitalSignature,
		ExtKeyUsage:           []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth},
		BasicConstraintsValid: true,
		DNSNames:              names,
		IPAddresses:           addresses,
	}
	der, err := x509.CreateCertificate(rand.Reader, leaf, &r.issuer, own.Leaf.PublicKey, r.key)
	if err != nil {
		return nil, fmt.Errorf("issue the portal's certificate: %w", err)
	}
	return &tls.Certificate{Certificate: [][]byte{der}, PrivateKey: own.PrivateKey}, nil
}

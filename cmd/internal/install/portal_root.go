package install

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/x509"
	"crypto/x509/pkix"
	"errors"
	"fmt"
	"net"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol/seal"
)

// PortalRoot is the authority that staff's browsers trust. Its key and name derive from the county's first secret, so
// every node has it, also after a recovery, and nothing is stored. Its certificate is made on demand for the hosts of the
// day. An earlier one stays valid for the hosts that it names.
type PortalRoot struct {
	key    *ecdsa.PrivateKey
	issuer x509.Certificate
}

// NewPortalRoot derives a county's.
func NewPortalRoot(s *seal.Secrets) (*PortalRoot, error) {
	scalar := seal.DeriveSecret(s.Site[:], "xiangyi portal root")
	key, err := ecdsa.ParseRawPrivateKey(elliptic.P256(), scalar[:])
	if err != nil {
		return nil, fmt.Errorf("derive the portal root: %w", err)
	}
	public, err := key.PublicKey.Bytes()
	if err != nil {
		return nil, fmt.Errorf("derive the portal root: %w", err)
	}
	id := seal.Sum(public)
	name := pkix.Name{CommonName: fmt.Sprintf("Xiangyi portal root %X", id[:4])}
	return &PortalRoot{key: key, issuer: x509.Certificate{Subject: name, SubjectKeyId: id[:20]}}, nil
}

func splitHosts(hosts []string) (names []string, addresses []net.IP) {
	for _, host := range slices.Compact(slices.Sorted(slices.Values(hosts))) {
		if checkHost(host) != nil { // a wildcard
			continue
		}
		if ip := net.ParseIP(host); ip != nil {
			addresses = append(addresses, ip)
		} else {
			names = append(names, strings.ToLower(host))
		}
	}
	return names, addresses
}

// Certificate is the root in PEM, valid for TLS servers at these hosts alone. A type of name without a constraint is
// unlimited (RFC 5280, 4.2.1.10), so both types always get one.
func (r *PortalRoot) Certificate(hosts []string, now time.Time) ([]byte, error) {
	c := r.issuer
	c.NotBefore, c.NotAfter = now.AddDate(-1, 0, 0), now.AddDate(caYears, 0, 0)
	c.IsCA, c.BasicConstraintsValid, c.MaxPathLenZero = true, true, true
	c.KeyUsage, c.ExtKeyUsage = x509.KeyUsageCertSign, []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth}
	c.PermittedDNSDomainsCritical = true

	names, addresses := splitHosts(hosts)
	if len(names) == 0 {
		return nil, errors.New("the portal root needs a node's name among its hosts")
	}
	c.PermittedDNSDomains = names
	for _, name := range names {
		if !strings.Contains(name, ".") { // a node that is called "cloud" must not open that top-level domain
			c.ExcludedDNSDomains = append(c.ExcludedDNSDomains, "."+name)
		}
	}
	for _, ip := range addresses {
		if v4 := ip.To4(); v4 != nil {
			ip = v4
		}
		c.PermittedIPRanges = append(c.PermittedIPRanges, &net.IPNet{IP: ip, Mask: net.CIDRMask(8*len(ip), 8*len(ip))})
	}
	if len(addresses) == 0 {
		for _, size := range []int{net.IPv4len, net.IPv6len} {
			c.ExcludedIPRanges = append(c.ExcludedIPRanges, &net.IPNet{IP: make(net.IP, size), Mask: make(net.IPMask, size)})
		}
	}
	der, err := x509.CreateCertificate(rand.Reader, &c, &c, r.key.Public(), r.key)
	if err != nil {
		return nil, fmt.Errorf("sign the portal root: %w", err)
	}
	return encodeCertificate(der), nil
}

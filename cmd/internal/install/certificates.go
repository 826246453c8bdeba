package install

import (
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/pem"
	"fmt"
	"net"
	"os"
	"slices"
	"time"

	"xiangyi/protocol/enrol"
	"xiangyi/protocol/host/keystore"
)

const (
	caYears   = 30 // stations pin the CA at enrolment, so it has to outlive the deployment
	nodeYears = 5
	backdate  = 24 * time.Hour // for machines whose clock or time zone is wrong
)

// Pair is a certificate and its private key, in PEM.
type Pair struct {
	Cert []byte `json:"cert"`
	Key  []byte `json:"key"`
}

func newCA(now time.Time) (Pair, error) {
	return newPair(func(key any, public any) ([]byte, error) {
		c := &x509.Certificate{
			Subject:               pkix.Name{CommonName: "Xiangyi county CA " + rand.Text()[:8]},
			NotBefore:             now.Add(-backdate),
			NotAfter:              now.AddDate(caYears, 0, 0),
			IsCA:                  true,
			BasicConstraintsValid: true,
			MaxPathLenZero:        true,
			KeyUsage:              x509.KeyUsageCertSign,
		}
		der, err := x509.CreateCertificate(rand.Reader, c, c, public, key)
		return encodeCertificate(der), err
	})
}

func newPair(certify func(key, public any) ([]byte, error)) (Pair, error) {
	key, err := enrol.NewKey(rand.Reader)
	if err != nil {
		return Pair{}, err
	}
	der, err := x509.MarshalPKCS8PrivateKey(key)
	if err != nil {
		return Pair{}, err
	}
	cert, err := certify(key, key.Public())
	return Pair{Cert: cert, Key: pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: der})}, err
}

func encodeCertificate(der []byte) []byte {
	return pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: der})
}

// issue signs a node's certificate. Raft verifies the node's name; gateways, stations and browsers verify its hosts.
func (ca Pair) issue(public any, name string, hosts []string, now time.Time) ([]byte, error) {
	signer, err := tls.X509KeyPair(ca.Cert, ca.Key)
	if err != nil {
		return nil, fmt.Errorf("county CA: %w", err)
	}
	c := &x509.Certificate{
		Subject:     pkix.Name{CommonName: name, OrganizationalUnit: []string{enrol.UnitNode}},
		NotBefore:   signer.Leaf.NotBefore, // a station with a dead clock battery lags by as long as it was off
		NotAfter:    now.AddDate(nodeYears, 0, 0),
		KeyUsage:    x509.KeyUsageDigitalSignature,
		ExtKeyUsage: []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth, x509.ExtKeyUsageClientAuth},
	}
	if end := signer.Leaf.NotAfter; end.Before(now) {
		return nil, fmt.Errorf("the county CA expired on %s", end.Format(time.DateOnly))
	} else if end.Before(c.NotAfter) {
		c.NotAfter = end
	}
	for _, host := range slices.Compact(slices.Sorted(slices.Values(append(hosts, name)))) {
		if ip := net.ParseIP(host); ip != nil {
			c.IPAddresses = append(c.IPAddresses, ip)
		} else {
			c.DNSNames = append(c.DNSNames, host)
		}
	}
	der, err := x509.CreateCertificate(rand.Reader, c, signer.Leaf, public, signer.PrivateKey)
	return encodeCertificate(der), err
}

// ReadCertificate reads the first certificate of a PEM file.
func ReadCertificate(path string) (*x509.Certificate, error) {
	raw, err := os.ReadFile(path)
	if err != nil {
		return nil, err
	}
	block, _ := pem.Decode(raw)
	if block == nil {
		return nil, fmt.Errorf("%s holds no PEM certificate", path)
	}
	return x509.ParseCertificate(block.Bytes)
}

// Hosts lists the names and addresses for which a certificate is valid.
func Hosts(c *x509.Certificate) []string {
	hosts := slices.Clone(c.DNSNames)
	for _, ip := range c.IPAddresses {
		hosts = append(hosts, ip.String())
	}
	return hosts
}

// Renew replaces the certificate at path, expired or not. The key stays, so that one atomic write suffices.
func (ca Pair) Renew(path string, addHosts []string, now time.Time) error {
	old, err := ReadCertificate(path)
	if err != nil {
		return err
	}
	for _, host := range addHosts {
		if err := checkHost(host); err != nil {
			return err
		}
	}
	cert, err := ca.issue(old.PublicKey, old.Subject.CommonName, append(Hosts(old), addHosts...), now)
	if err != nil {
		return err
	}
	if err := keystore.Write(path, cert); err != nil {
		return err
	}
	return os.Chmod(path, 0o644) // public, and root may have written it for the service account
}

// Package pki is the certificate authority of sandboxes, tests and benchmarks. Its key is never stored.
package pki

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/pem"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"time"

	"xiangyi/cmd/internal/boot"
	"xiangyi/cmd/internal/democlock"
)

// validity is longer than anybody keeps a sandbox, and shorter than an installed county's.
const validity = 365 * 24 * time.Hour

// Authority signs the certificates of one county.
type Authority struct {
	key  *ecdsa.PrivateKey
	cert *x509.Certificate
	pool *x509.CertPool
}

// New generates a self-signed authority.
func New() (*Authority, error) {
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		return nil, fmt.Errorf("generate the authority's key: %w", err)
	}
	a := &Authority{key: key, pool: x509.NewCertPool()}
	template := &x509.Certificate{
		Subject:               pkix.Name{CommonName: "sandbox county", OrganizationalUnit: []string{"authority"}},
		IsCA:                  true,
		BasicConstraintsValid: true,
		MaxPathLenZero:        true,
		KeyUsage:              x509.KeyUsageCertSign | x509.KeyUsageCRLSign,
	}
	der, err := a.sign(template, template, &key.PublicKey)
	if err != nil {
		return nil, fmt.Errorf("sign the authority's certificate: %w", err)
	}
	if a.cert, err = x509.ParseCertificate(der); err != nil {
		return nil, fmt.Errorf("read the authority's certificate: %w", err)
	}
	a.pool.AddCert(a.cert)
	return a, nil
}

func (a *Authority) sign(template, parent *x509.Certificate, key *ecdsa.PublicKey) ([]byte, error) {
	// A clock that is a little behind must not see a certificate from the future.
	template.NotBefore = time.Now().Add(-time.Hour)
	template.NotAfter = time.Now().Add(validity + max(democlock.Offset(), 0))
	return x509.CreateCertificate(rand.Reader, template, parent, key, a.key)
}

// Issue returns a mutual TLS configuration for either end of a connection. unit is the subject's OU, such as "station"
// or "node".
func (a *Authority) Issue(name, unit string) (*tls.Config, error) {
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		return nil, fmt.Errorf("generate the key of %s: %w", name, err)
	}
	der, err := a.sign(&x509.Certificate{
		Subject:     pkix.Name{CommonName: name, OrganizationalUnit: []string{unit}},
		DNSNames:    []string{name, "localhost"}, // nodes know each other by name
		IPAddresses: []net.IP{net.IPv4(127, 0, 0, 1)},
		KeyUsage:    x509.KeyUsageDigitalSignature,
		ExtKeyUsage: []x509.ExtKeyUsage{x509.ExtKeyUsageClientAuth, x509.ExtKeyUsageServerAuth},
	}, a.cert, &key.PublicKey)
	if err != nil {
		return nil, fmt.Errorf("sign the certificate of %s: %w", name, err)
	}
	return &tls.Config{
		Certificates: []tls.Certificate{{Certificate: [][]byte{der}, PrivateKey: key}},
		RootCAs:      a.pool,
		ClientCAs:    a.pool,
		ClientAuth:   tls.RequireAndVerifyClientCert,
		MinVersion:   tls.VersionTLS13,
	}, nil
}

// Files is Issue for a program: it writes ca.pem, NAME.pem and NAME.key into dir.
func (a *Authority) Files(dir, name, unit string) (boot.TLSFiles, error) {
	config, err := a.Issue(name, unit)
	if err != nil {
		return boot.TLSFiles{}, err
	}
	own := config.Certificates[0]
	key, err := x509.MarshalPKCS8PrivateKey(own.PrivateKey)
	if err != nil {
		return boot.TLSFiles{}, fmt.Errorf("encode the key of %s: %w", name, err)
	}
	files := boot.TLSFiles{
		CA:   filepath.Join(dir, "ca.pem"),
		Cert: filepath.Join(dir, name+".pem"),
		Key:  filepath.Join(dir, name+".key"),
	}
	for path, text := range map[string][]byte{
		files.CA:   a.PEM(),
		files.Cert: encode("CERTIFICATE", own.Certificate[0]),
		files.Key:  encode("PRIVATE KEY", key),
	} {
		if err := os.WriteFile(path, text, 0o600); err != nil {
			return boot.TLSFiles{}, fmt.Errorf("write the credentials of %s: %w", name, err)
		}
	}
	return files, nil
}

// PEM is the authority's certificate.
func (a *Authority) PEM() []byte { return encode("CERTIFICATE", a.cert.Raw) }

func encode(kind string, der []byte) []byte {
	return pem.EncodeToMemory(&pem.Block{Type: kind, Bytes: der})
}

package main

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/pem"
	"errors"
	"fmt"
	"io/fs"
	"net"
	"os"
	"slices"
	"time"

	"xiangyi/protocol/host/keystore"
)

// brokerCertificate is what MQTT devices see. It is made at the first start and kept, because devices are told to trust
// it. Its key is outside the keystore, since a locked station takes readings too.
func (f *file) brokerCertificate() (*tls.Certificate, error) {
	if configured, err := f.MQTTS.load(); configured != nil || err != nil {
		return configured, err
	}
	certFile, keyFile := f.statePath("mqtt.pem"), f.statePath("mqtt.key")
	if _, err := os.Stat(certFile); errors.Is(err, fs.ErrNotExist) {
		if err := makeBrokerCertificate(certFile, keyFile, f.MQTT); err != nil {
			return nil, fmt.Errorf("make the MQTT certificate: %w", err)
		}
	}
	return pair{certFile, keyFile}.load()
}

// makeBrokerCertificate names all of the host's addresses, since mqtt is usually set after the first start. The
// certificate does not expire: a device that refused it one day would drop readings, and many have no clock.
func makeBrokerCertificate(certFile, keyFile, listen string) error {
	c := &x509.Certificate{
		Subject:               pkix.Name{CommonName: "Xiangyi station MQTT"},
		NotBefore:             time.Unix(0, 0),
		NotAfter:              time.Date(2099, 12, 31, 0, 0, 0, 0, time.UTC),
		KeyUsage:              x509.KeyUsageDigitalSignature,
		ExtKeyUsage:           []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth},
		BasicConstraintsValid: true,
	}
	own, _ := net.InterfaceAddrs() // without them it still names the configured address
	for _, address := range own {
		if network, ok := address.(*net.IPNet); ok {
			c.IPAddresses = append(c.IPAddresses, network.IP)
		}
	}
	host, _, _ := net.SplitHostPort(listen)
	switch ip := net.ParseIP(host); {
	case ip == nil && host != "":
		c.DNSNames = []string{host}
	case ip != nil && !ip.IsUnspecified() && !slices.ContainsFunc(c.IPAddresses, ip.Equal):
		c.IPAddresses = append(c.IPAddresses, ip)
	}
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		return err
	}
	cert, err := x509.CreateCertificate(rand.Reader, c, c, key.Public(), key)
	if err != nil {
		return err
	}
	private, err := x509.MarshalPKCS8PrivateKey(key)
	if err != nil {
		return err
	}
	// The key comes first: after a power cut, a certificate always has its key.
	if err := keystore.Write(keyFile, pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: private})); err != nil {
		return err
	}
	return keystore.Write(certFile, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: cert}))
}

// pair is a certificate and its key, as files.
type pair struct {
	Cert string `json:"cert" is:"file"`
	Key  string `json:"key" is:"file"`
}

// load reads them; without any it is nil.
func (p pair) load() (*tls.Certificate, error) {
	if p == (pair{}) {
		return nil, nil
	}
	c, err := tls.LoadX509KeyPair(p.Cert, p.Key)
	if err != nil {
		return nil, fmt.Errorf("the MQTT certificate: %w", err)
	}
	return &c, nil
}

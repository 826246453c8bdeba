package enrolpage

import (
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/json"
	"fmt"
	"io"
	"os"

	"xiangyi/protocol/enrol"
	"xiangyi/protocol/host/keystore"
	"xiangyi/protocol/seal"
)

// pageIdentity is the file, in DER. The certificate only names the key: web.Listen issues one for each address.
type pageIdentity struct {
	Certificate []byte `json:"certificate"`
	Key         []byte `json:"key"`
}

// PageIdentity reads or makes the key with which a station's pages answer other computers. It is outside the keystore,
// so that a browser which trusts the desk also trusts it while it is locked. It is used for nothing else.
func PageIdentity(rand io.Reader, path string) (*tls.Config, error) {
	if c, err := readPageIdentity(path); err == nil {
		return c, nil
	}
	key, err := enrol.NewKey(rand)
	if err != nil {
		return nil, err
	}
	var id pageIdentity
	if id.Key, err = x509.MarshalPKCS8PrivateKey(key); err != nil {
		return nil, err
	}
	template := &x509.Certificate{
		Subject:     pkix.Name{CommonName: "Xiangyi station " + enrol.Short(seal.Sum(id.Key))},
		ExtKeyUsage: []x509.ExtKeyUsage{x509.ExtKeyUsageClientAuth},
	}
	if id.Certificate, err = x509.CreateCertificate(rand, template, template, key.Public(), key); err != nil {
		return nil, fmt.Errorf("make the pages' certificate: %w", err)
	}
	raw, err := json.Marshal(id)
	if err != nil {
		return nil, err
	}
	if err := keystore.Write(path, raw); err != nil {
		return nil, fmt.Errorf("store the pages' key: %w", err)
	}
	return readPageIdentity(path)
}

func readPageIdentity(path string) (*tls.Config, error) {
	raw, err := os.ReadFile(path)
	if err != nil {
		return nil, err
	}
	var id pageIdentity
	if err := json.Unmarshal(raw, &id); err != nil {
		return nil, err
	}
	key, err := x509.ParsePKCS8PrivateKey(id.Key)
	if err != nil {
		return nil, err
	}
	if _, err := x509.ParseCertificate(id.Certificate); err != nil {
		return nil, err
	}
	return &tls.Config{Certificates: []tls.Certificate{{Certificate: [][]byte{id.Certificate}, PrivateKey: key}}}, nil
}

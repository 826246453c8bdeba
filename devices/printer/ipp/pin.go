package ipp

import (
	"crypto/sha256"
	"crypto/tls"
	"encoding/hex"
	"errors"
	"fmt"
	"strings"
)

// pin trusts only the certificate with the fingerprint. Without one it returns nil, for the system's roots.
func pin(fingerprint, address string) (*tls.Config, error) {
	if fingerprint == "" {
		return nil, nil
	}
	want, err := hex.DecodeString(strings.ReplaceAll(fingerprint, ":", ""))
	if err != nil || len(want) != sha256.Size || !strings.HasPrefix(address, "https:") {
		return nil, errors.New("ipp: a pinned certificate needs an ipps address and 64 hexadecimal digits of SHA-256")
	}
	return &tls.Config{
		InsecureSkipVerify: true, // replaced by VerifyConnection
		VerifyConnection: func(s tls.ConnectionState) error {
			if got := sha256.Sum256(s.PeerCertificates[0].Raw); got != [sha256.Size]byte(want) {
				return fmt.Errorf("the printer's certificate is %x, not the configured one", got)
			}
			return nil
		},
	}, nil
}

package main

import (
	"crypto/x509"
	"errors"
	"fmt"
	"os"
	"strings"

	"xiangyi/cloud/portal/openid"
	"xiangyi/cmd/internal/boot"
	"xiangyi/protocol/care/service/people/identity"
)

// accounts names the provider of the hospital's own accounts (OpenID Connect). Without an issuer there is none.
type accounts struct {
	Issuer string `json:"issuer"`
	Client string `json:"client"` // this county's name there
	Secret string `json:"secret"` // a file; empty: it has none there
	CA     string `json:"ca"`     // of the provider's certificate; empty: the machine's
	Portal string `json:"portal"` // as staff reach it: "https://portal.county.example"
}

// config reads the files that it names.
func (a accounts) config() (openid.Config, error) {
	if a.Issuer == "" {
		return openid.Config{}, nil
	}
	portal, err := boot.Origin(a.Portal)
	if err != nil || portal == "" {
		return openid.Config{}, errors.Join(err, errors.New("configuration: accounts.portal says where staff reach the portal"))
	}
	c := openid.Config{Issuer: a.Issuer, Client: a.Client, Back: portal + identity.OutsidePath + "/back"}
	if a.Secret != "" {
		secret, err := os.ReadFile(a.Secret)
		if err != nil {
			return c, fmt.Errorf("configuration: accounts.secret: %w", err)
		}
		c.Secret = strings.TrimSpace(string(secret))
	}
	if a.CA != "" {
		root, err := os.ReadFile(a.CA)
		if err != nil {
			return c, fmt.Errorf("configuration: accounts.ca: %w", err)
		}
		if c.Roots = x509.NewCertPool(); !c.Roots.AppendCertsFromPEM(root) {
			return c, fmt.Errorf("configuration: %s holds no certificate", a.CA)
		}
	}
	return c, nil
}

// Package hostapp verifies the signed tokens (JWT, RFC 7519) by which a host app, such as a government services app,
// hands over a user whose real name it has verified. docs/reference/phone.md has the contract.
package hostapp

import (
	"bytes"
	"crypto"
	"crypto/ecdsa"
	"crypto/ed25519"
	"crypto/elliptic"
	"crypto/rsa"
	"crypto/x509"
	"encoding/pem"
	"errors"
	"fmt"
	"time"

	"github.com/go-jose/go-jose/v4"
	"github.com/go-jose/go-jose/v4/jwt"

	"xiangyi/protocol/care/screen"
)

// Keys holds each trusted app's public keys by its issuer name; an app has two while it rotates them.
type Keys map[string][]crypto.PublicKey

// Embedding is how an app shows the residents' pages.
type Embedding struct {
	Origins []string      // that may frame them
	Theme   *screen.Theme // nil: the county's
}

// Claims is the content of a token.
type Claims struct {
	jwt.Claims
	Name     string `json:"name"`
	IDType   string `json:"id_type"` // CV02.01.101; empty: a resident identity card
	IDNumber string `json:"id_number"`
	Path     string `json:"path"` // the page to open; empty: the home page
}

const (
	maxLifetime = 5 * time.Minute
	leeway      = 30 * time.Second
)

var algorithms = []jose.SignatureAlgorithm{jose.ES256, jose.RS256, jose.PS256, jose.EdDSA}

// ParseKey reads a PEM "PUBLIC KEY": P-256, Ed25519, or RSA of at least 2048 bits.
func ParseKey(text []byte) (crypto.PublicKey, error) {
	block, _ := pem.Decode(bytes.TrimPrefix(text, []byte("\ufeff")))
	if block == nil || block.Type != "PUBLIC KEY" {
		return nil, errors.New("want a PEM block of type PUBLIC KEY")
	}
	key, err := x509.ParsePKIXPublicKey(block.Bytes)
	if err != nil {
		return nil, fmt.Errorf("read public key: %w", err)
	}
	usable := false
	switch k := key.(type) {
	case *ecdsa.PublicKey:
		usable = k.Curve == elliptic.P256()
	case *rsa.PublicKey:
		usable = k.N.BitLen() >= 2048
	case ed25519.PublicKey:
		usable = true
	}
	if !usable {
		return nil, errors.New("want a P-256, Ed25519 or RSA key of at least 2048 bits")
	}
	return key, nil
}

// Verify checks signature, audience and times. The caller refuses a repeated ID. Errors quote nothing of the token.
func (k Keys) Verify(token, audience string, now time.Time) (Claims, error) {
	var unverified jwt.Claims
	parsed, err := jwt.ParseSigned(token, algorithms)
	if err != nil || parsed.UnsafeClaimsWithoutVerification(&unverified) != nil {
		return Claims{}, errors.New("not a JWT signed with ES256, RS256, PS256 or EdDSA")
	}
	for _, key := range k[unverified.Issuer] {
		var c Claims
		if parsed.Claims(key, &c) == nil {
			return c, c.validate(audience, now)
		}
	}
	return Claims{}, errors.New("unknown issuer, wrong signature or a claim of the wrong type")
}

func (c *Claims) validate(audience string, now time.Time) error {
	switch {
	case c.ID == "" || c.Name == "" || c.IDNumber == "" || c.Expiry == nil:
		return errors.New("jti, exp, name and id_number are required")
	case c.Expiry.Time().Sub(now) > maxLifetime+leeway:
		return errors.New("exp is more than five minutes ahead")
	}
	return c.ValidateWithLeeway(jwt.Expected{AnyAudience: jwt.Audience{audience}, Time: now}, leeway)
}

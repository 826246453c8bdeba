// Package jwks reads the public keys of SMART Backend Services clients, which sign with RS384 or ES384.
package jwks

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rsa"
	"crypto/x509"
	"encoding/json"
	"encoding/pem"
	"errors"
	"strings"

	"github.com/go-jose/go-jose/v4"
)

// ErrPrivate is returned for a private or symmetric key.
var ErrPrivate = errors.New("jwks: not a public key")

var errKeys = errors.New("jwks: want 1 to 5 keys, each RSA of 2048 to 8192 bits or EC P-384")

// Normalise turns a JWK Set, a JWK, or PEM public keys and certificates into a JWK Set.
func Normalise(text string) (string, error) {
	text = strings.TrimSpace(strings.TrimPrefix(text, "\ufeff"))
	parse := parsePEM
	if strings.HasPrefix(text, "{") {
		parse = Parse
	}
	keys, err := parse(text)
	if err != nil {
		return "", err
	}
	if len(keys) == 0 || len(keys) > 5 {
		return "", errKeys
	}
	for i, k := range keys {
		if !k.IsPublic() {
			return "", ErrPrivate
		}
		if !supported(k.Key) {
			return "", errKeys
		}
		keys[i] = jose.JSONWebKey{Key: k.Key, KeyID: k.KeyID}
	}
	out, err := json.Marshal(jose.JSONWebKeySet{Keys: keys})
	return string(out), err
}

func supported(key any) bool {
	if k, ok := key.(*rsa.PublicKey); ok {
		return k.N.BitLen() >= 2048 && k.N.BitLen() <= 8192
	}
	k, ok := key.(*ecdsa.PublicKey)
	return ok && k.Curve == elliptic.P384()
}

// Parse reads a JWK Set or a single JWK.
func Parse(text string) ([]jose.JSONWebKey, error) {
	var set jose.JSONWebKeySet
	err := json.Unmarshal([]byte(text), &set)
	if err == nil && set.Keys == nil {
		set.Keys = make([]jose.JSONWebKey, 1)
		err = json.Unmarshal([]byte(text), &set.Keys[0])
	}
	return set.Keys, err
}

func parsePEM(text string) (keys []jose.JSONWebKey, err error) {
	if strings.Contains(text, "PRIVATE KEY") {
		return nil, ErrPrivate
	}
	for block, rest := pem.Decode([]byte(text)); block != nil; block, rest = pem.Decode(rest) {
		var key any
		switch block.Type {
		case "CERTIFICATE":
			var c *x509.Certificate
			if c, err = x509.ParseCertificate(block.Bytes); err == nil {
				key = c.PublicKey
			}
		case "RSA PUBLIC KEY":
			key, err = x509.ParsePKCS1PublicKey(block.Bytes)
		default:
			key, err = x509.ParsePKIXPublicKey(block.Bytes)
		}
		if err != nil {
			return nil, err
		}
		keys = append(keys, jose.JSONWebKey{Key: key})
	}
	if len(keys) != strings.Count(text, "-----BEGIN") { // pem.Decode skips damaged blocks
		return nil, errKeys
	}
	return keys, nil
}

// Package jwks reads the public keys of SMART Backend Services clients, which sign with RS384 or ES384.
package jwks

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rsa"
	"crypto/x509"
	"encoding/asn1"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"regexp"
	"strings"

	"github.com/go-jose/go-jose/v4"
)

// ErrPrivate is returned for a private or symmetric key.
var ErrPrivate = errors.New("jwks: not a public key")

// ErrUnreadable is returned for text that is damaged or in no known format.
var ErrUnreadable = errors.New("jwks: not complete PEM, Base64 or JWKS")

var errKeys = errors.New("jwks: want 1 to 5 keys, each RSA of 2048 to 8192 bits or EC P-384")

// Normalise turns a JWK Set, a JWK, or PEM public keys and certificates into a JWK Set.
func Normalise(text string) (string, error) {
	text = strings.TrimSpace(strings.TrimPrefix(text, "\ufeff"))
	parse := parsePEM
	if strings.Contains(text, "{") && !strings.Contains(text, "--BEGIN") {
		parse = parseJSON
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

// Usable picks the keys that can be used from a published JWK Set, which may hold others too.
func Usable(published []byte) (keys []jose.JSONWebKey) {
	var set struct{ Keys []json.RawMessage }
	if json.Unmarshal(published, &set) != nil {
		return nil
	}
	for _, raw := range set.Keys[:min(len(set.Keys), 20)] {
		var k jose.JSONWebKey
		if json.Unmarshal(raw, &k) == nil && k.IsPublic() && supported(k.Key) {
			keys = append(keys, k)
		}
	}
	return keys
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

func parseJSON(text string) ([]jose.JSONWebKey, error) {
	keys, err := Parse(text)
	if err != nil {
		return nil, fmt.Errorf("%w: %w", ErrUnreadable, err)
	}
	return keys, nil
}

// pemBlock allows any white space, unlike encoding/pem: mail and chat programs indent and join lines.
var pemBlock = regexp.MustCompile(`-----BEGIN[^-]+-----([^-]*)-----END[^-]+-----`)

// parsePEM also takes bare Base64, as Java programs print a key.
func parsePEM(text string) (keys []jose.JSONWebKey, err error) {
	if strings.Contains(text, "PRIVATE KEY") {
		return nil, ErrPrivate
	}
	blocks := pemBlock.FindAllStringSubmatch(text, -1)
	if rest := pemBlock.ReplaceAllString(text, ""); strings.Contains(rest, "--BEGIN") ||
		strings.Contains(rest, "--END") || strings.Contains(rest, `"kty"`) {
		return nil, ErrUnreadable // rather than drop one of several keys
	}
	if blocks == nil {
		blocks = [][]string{{1: text}}
	}
	for _, block := range blocks {
		der, err := base64.StdEncoding.DecodeString(strings.Join(strings.Fields(block[1]), ""))
		if err != nil {
			return nil, ErrUnreadable
		}
		key, err := parseDER(der)
		if err != nil {
			return nil, err
		}
		keys = append(keys, jose.JSONWebKey{Key: key})
	}
	return keys, nil
}

func parseDER(der []byte) (any, error) {
	if key, err := x509.ParsePKIXPublicKey(der); err == nil {
		return key, nil
	}
	if key, err := x509.ParsePKCS1PublicKey(der); err == nil {
		return key, nil
	}
	if c, err := x509.ParseCertificate(der); err == nil {
		return c.PublicKey, nil
	}
	if _, err := asn1.Unmarshal(der, new(struct{ Version int })); err == nil { // PKCS #1, PKCS #8 and SEC 1 begin so
		return nil, ErrPrivate
	}
	if _, err := asn1.Unmarshal(der, new(asn1.RawValue)); err == nil { // whole, but of another algorithm such as SM2
		return nil, errKeys
	}
	return nil, ErrUnreadable
}

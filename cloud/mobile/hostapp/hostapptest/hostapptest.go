// Package hostapptest is a host app's signer, for tests and the demo.
package hostapptest

import (
	"crypto"
	"crypto/ed25519"
	"crypto/rand"
	"crypto/sha256"
	"crypto/x509"
	"encoding/pem"
	"fmt"
	"os"
	"time"

	"github.com/go-jose/go-jose/v4"
	"github.com/go-jose/go-jose/v4/jwt"
)

// App vouches for any resident.
type App struct {
	Issuer, Audience string

	key ed25519.PrivateKey
}

// New makes an app whose key derives from a secret.
func New(issuer, audience, secret string) App {
	seed := sha256.Sum256([]byte("host app " + secret))
	return App{Issuer: issuer, Audience: audience, key: ed25519.NewKeyFromSeed(seed[:])}
}

// PublicKey is what the county registers.
func (a App) PublicKey() crypto.PublicKey { return a.key.Public() }

// WritePublicKey saves PublicKey as PEM.
func (a App) WritePublicKey(file string) error {
	der, err := x509.MarshalPKIXPublicKey(a.PublicKey())
	if err != nil {
		return fmt.Errorf("encode the host app's key: %w", err)
	}
	return os.WriteFile(file, pem.EncodeToMemory(&pem.Block{Type: "PUBLIC KEY", Bytes: der}), 0o600)
}

// Sign makes a JWT that is good for one use within five minutes. path may be empty.
func (a App) Sign(name, idNumber, path string, now time.Time) (string, error) {
	signer, err := jose.NewSigner(jose.SigningKey{Algorithm: jose.EdDSA, Key: a.key}, nil)
	if err != nil {
		return "", fmt.Errorf("sign as the host app: %w", err)
	}
	return jwt.Signed(signer).Claims(map[string]any{
		"iss": a.Issuer, "aud": a.Audience, "jti": rand.Text(), "exp": now.Add(5 * time.Minute).Unix(),
		"name": name, "id_number": idNumber, "path": path,
	}).Serialize()
}

package broker

import (
	"encoding/base64"
	"io"

	"xiangyi/protocol/seal"
)

const saltSize = 16

// verifierCost is part of the stored form: a verifier does not name it.
var verifierCost = seal.Cost{Passes: 2, Memory: 19 << 10}

// NewVerifier gives a salt and the argon2id hash of a device's secret, in base64. Without random bytes it is empty, and
// verifies nothing.
func NewVerifier(rand io.Reader, secret string) string {
	salt := make([]byte, saltSize)
	if _, err := io.ReadFull(rand, salt); err != nil {
		return ""
	}
	return verifierOf(salt, secret)
}

func verifierOf(salt []byte, secret string) string {
	hash := seal.Stretch(secret, salt, verifierCost)
	return base64.RawStdEncoding.EncodeToString(append(salt[:saltSize:saltSize], hash[:]...))
}

// Verifies takes some 30 ms.
func Verifies(verifier, secret string) bool {
	raw, err := base64.RawStdEncoding.DecodeString(verifier)
	if err != nil {
		return false
	}
	return len(raw) > saltSize && same(verifier, verifierOf(raw[:saltSize], secret))
}

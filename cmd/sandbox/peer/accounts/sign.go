package accounts

import (
	"cmp"
	"crypto"
	"crypto/rand"
	"crypto/rsa"
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"math/big"
	"net/http"
	"time"
)

var b64 = base64.RawURLEncoding.EncodeToString

func (p *Provider) keys(w http.ResponseWriter, _ *http.Request) {
	send(w, http.StatusOK, map[string]any{"keys": []map[string]string{{"kty": "RSA", "use": "sig", "alg": "RS256", "kid": "1",
		"n": b64(p.key.N.Bytes()), "e": b64(big.NewInt(int64(p.key.E)).Bytes())}}})
}

// sign makes the token about somebody, with the faults of the day. The caller holds mu.
func (p *Provider) sign(q question) string {
	f, key, now := p.faults, p.key, time.Now()
	claims := map[string]any{"iss": cmp.Or(f.Issuer, p.Issuer()), "aud": cmp.Or(f.Audience, p.client.ID), "sub": q.subject,
		"nonce": q.nonce, "iat": now.Unix(), "exp": now.Add(time.Minute).Unix()}
	claims["auth_time"] = now.Add(-f.SessionAge).Unix()
	if f.Expired {
		claims["iat"], claims["exp"] = now.Add(-time.Hour).Unix(), now.Add(-time.Minute).Unix()
	}
	if f.Nonce {
		claims["nonce"] = "of another sign-in"
	}
	if f.Signature {
		key = p.other
	}
	body, err := json.Marshal(claims)
	if err != nil {
		panic(err) // texts and numbers
	}
	text := b64([]byte(`{"alg":"RS256","typ":"JWT","kid":"1"}`)) + "." + b64(body)
	sum := sha256.Sum256([]byte(text))
	signature, err := rsa.SignPKCS1v15(rand.Reader, key, crypto.SHA256, sum[:])
	if err != nil {
		panic(err) // the key was made here
	}
	return text + "." + b64(signature)
}

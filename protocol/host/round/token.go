package round

import (
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/seal"
)

// token lets the entries about one resident run in a doctor's name, without a session. Phones keep tokens across
// upgrades, so its fields and encoding are a stored format.
type token struct {
	Doctor    care.ID         `json:"d"`
	Method    protocol.Method `json:"m"`
	Assurance uint8           `json:"a"`
	Under     care.ID         `json:"u"` // see care.WayIn
	Station   protocol.Site   `json:"s"`
	Person    care.ID         `json:"p"`
	Home      protocol.Site   `json:"h"`
	Packed    time.Time       `json:"t"`
}

var errForged = errors.New("round: not a token of this county")

// sign gives the claims, their MAC under the lasting secret, and their MAC under the current one.
func (c *Config) sign(t *token) (string, error) {
	raw, err := json.Marshal(t)
	if err != nil {
		return "", fmt.Errorf("encode a round's token: %w", err)
	}
	claims := base64.RawURLEncoding.EncodeToString(raw)
	return claims + "." + tokenMAC(c.Lasting, claims).String() + "." + tokenMAC(c.Current, claims).String(), nil
}

// verify also reports whether the token is from after the county's last rotation. Whoever has a retired secrets file
// can make the others.
func (c *Config) verify(text string) (t token, current bool, _ error) {
	parts := strings.Split(text, ".")
	if len(parts) != 3 || !authentic(c.Lasting, parts[0], parts[1]) {
		return t, false, errForged
	}
	raw, err := base64.RawURLEncoding.DecodeString(parts[0])
	if err != nil {
		return t, false, errForged
	}
	err = json.Unmarshal(raw, &t)
	return t, authentic(c.Current, parts[0], parts[2]), err
}

func tokenMAC(secret seal.Key, claims string) seal.Digest {
	key := seal.DeriveSecret(secret[:], "xiangyi round token")
	return seal.MAC(key[:], []byte(claims))
}

func authentic(secret seal.Key, claims, mac string) bool {
	given, err := seal.ParseDigest(mac)
	if err != nil {
		return false
	}
	return seal.Equal(given, tokenMAC(secret, claims))
}

func (t *token) actor(terminal care.ID) protocol.Actor {
	return protocol.Actor{
		ID:        t.Doctor,
		Role:      care.Doctor,
		Method:    t.Method,
		Assurance: t.Assurance,
		Terminal:  terminal,
		Under:     t.Under,
	}
}

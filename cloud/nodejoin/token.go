// Package nodejoin is the protocol by which a new node obtains the county's credentials with a short-lived token.
//
// A token carries its expiry and a key derived from that expiry and the county's secret, so any node can issue and
// check one without stored state. The key authenticates both directions and is never sent. The answer is also
// encrypted to a one-time key of the joining machine, so a token that leaks later opens no recorded exchange.
package nodejoin

import (
	"encoding/base64"
	"encoding/binary"
	"errors"
	"strings"
	"time"

	"xiangyi/protocol/enrol"
	"xiangyi/protocol/seal"
)

const (
	// Prefix tells a token from a station's enrolment code.
	Prefix = "xy1."
	// MaxValidity bounds the life of a token.
	MaxValidity = 24 * time.Hour

	expirySize = 8
)

// Token admits nodes until it expires.
type Token struct {
	Server  string // a node's address for stations
	Expires time.Time
	key     seal.Key
}

// NewToken derives a token from the county's secrets.
func NewToken(s *seal.Secrets, server string, expires time.Time) Token {
	t := Token{Server: server, Expires: expires}
	t.key = seal.Derive(s.Passing(), "xiangyi node join", t.expiry())
	return t
}

func (t Token) expiry() []byte { return binary.BigEndian.AppendUint64(nil, uint64(t.Expires.Unix())) }

func readExpiry(b []byte) time.Time { return time.Unix(int64(binary.BigEndian.Uint64(b)), 0) }

// String is the token as an operator copies it.
func (t Token) String() string {
	return Prefix + base64.RawURLEncoding.EncodeToString(append(t.expiry(), t.key[:]...)) + "@" + t.Server
}

// ParseToken reads what String wrote.
func ParseToken(text string) (Token, error) {
	body, server, _ := strings.Cut(strings.TrimPrefix(strings.TrimSpace(text), Prefix), "@")
	raw, err := base64.RawURLEncoding.DecodeString(body)
	if err != nil || len(raw) != expirySize+len(seal.Key{}) || !enrol.Address(server) {
		return Token{}, errors.New("the token is incomplete: copy all of it, including @HOST:PORT")
	}
	return Token{Server: server, Expires: readExpiry(raw), key: seal.Key(raw[expirySize:])}, nil
}

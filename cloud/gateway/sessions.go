package gateway

import (
	"crypto/rand"
	"crypto/tls"
	"time"

	"xiangyi/protocol/cache"
)

// sessions remembers how stations were let in, so that what one shows when its line
// comes back is 16 bytes. By itself a ticket holds the whole session, both
// certificates in it: a kilobyte and more that a station sends each time before
// anything else, a fifth of a second at 64 kbit/s.
type sessions struct {
	states *cache.Cache[string, []byte]
}

// A station whose session was forgotten shows its certificate again.
const (
	maxSessionBytes = 16 << 20           // some for each connection of 500 stations, 1 KB each
	sessionAge      = 7 * 24 * time.Hour // the longest life of a ticket: RFC 8446, 4.6.1
)

// remembered gives a configuration whose sessions stay here.
func remembered(c *tls.Config) *tls.Config {
	s := &sessions{states: cache.New(maxSessionBytes, sessionAge, cache.SizeOf[string, []byte])}
	c = c.Clone()
	c.WrapSession, c.UnwrapSession = s.wrap, s.unwrap
	return c
}

func (s *sessions) wrap(_ tls.ConnectionState, session *tls.SessionState) ([]byte, error) {
	b, err := session.Bytes()
	if err != nil {
		return nil, err
	}
	var name [16]byte
	_, _ = rand.Read(name[:]) // does not fail
	s.states.Set(string(name[:]), b)
	return name[:], nil
}

func (s *sessions) unwrap(name []byte, _ tls.ConnectionState) (*tls.SessionState, error) {
	b, known := s.states.Get(string(name))
	if !known {
		return nil, nil
	}
	return tls.ParseSessionState(b)
}

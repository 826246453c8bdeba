package nodejoin

import (
	"bytes"
	"fmt"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol/seal"
)

func TestOnlyACurrentTokenOfThisCountyAdmits(t *testing.T) {
	county, other := &seal.Secrets{Site: [32]byte{1}}, &seal.Secrets{Site: [32]byte{2}}
	now := time.Unix(2e9, 0)
	issue := func(s *seal.Secrets, d time.Duration) Token { return NewToken(s, "127.0.0.1:4222", now.Add(d)) }
	extended := issue(county, -time.Hour)
	extended.Expires = now.Add(time.Hour)
	credentials := bytes.Repeat([]byte("secret"), 2000)
	for name, c := range map[string]struct {
		token Token
		want  error
	}{
		"valid":          {issue(county, time.Hour), nil},
		"expired":        {issue(county, -time.Second), errExpired},
		"too long":       {issue(county, 48*time.Hour), errInvalid},
		"another county": {issue(other, time.Hour), errInvalid},
		"edited expiry":  {extended, errInvalid},
	} {
		token, err := ParseToken(" " + c.token.String() + "\r\n")
		if err != nil {
			t.Fatal(err)
		}
		admitted := false
		g, err := token.exchange(Peer{ID: "n2"}, func(b []byte) ([]byte, error) {
			return Answer(county, now, b, func(p Peer) (Grant, error) {
				admitted = true
				return Grant{Name: p.ID, Credentials: credentials}, nil
			})
		})
		ok := c.want == nil
		if fmt.Sprint(err) != fmt.Sprint(c.want) || admitted != ok || bytes.Equal(g.Credentials, credentials) != ok {
			t.Errorf("%s: admitted %v, %v", name, admitted, err)
		}
	}
	cut, _, _ := strings.Cut(issue(county, time.Hour).String(), "@")
	if _, err := ParseToken(cut); err == nil {
		t.Error("a token without its server is accepted")
	}
}

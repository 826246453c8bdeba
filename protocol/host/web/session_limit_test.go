package web

import (
	"strconv"
	"testing"
	"time"

	"xiangyi/protocol"
)

func TestSignOutsBeyondTheLimitStayInForce(t *testing.T) {
	start := time.Date(2030, 1, 7, 8, 0, 0, 0, time.UTC)
	session := func(n int) Session {
		began := start.Add(time.Duration(n) * time.Millisecond)
		return Session{ID: strconv.Itoa(n), Actor: protocol.Actor{ID: "p1"}, Since: began, Most: 24 * time.Hour}
	}
	s := &Sessions{Now: func() time.Time { return start.Add(time.Hour) }, ended: map[string]signOut{}}
	for n := range maxSignOuts {
		s.ended[session(n).ID] = signOut{session(n).Since, start.Add(25 * time.Hour)}
	}
	for n := range 5 {
		s.end(session(maxSignOuts + n))
	}
	if len(s.ended) > maxSignOuts+1 {
		t.Errorf("%d sign-outs are held", len(s.ended))
	}
	for n := range maxSignOuts + 5 {
		if !s.Over(session(n)) {
			t.Fatalf("session %d is valid again", n)
		}
	}
	if s.Over(session(2 * maxSignOuts)) {
		t.Error("a newer session was ended")
	}
}

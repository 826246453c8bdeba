package ratelimit

import (
	"net/http"
	"strconv"
	"testing"
	"time"
)

func TestManyClientsNeitherGrowTheMapNorResetALimit(t *testing.T) {
	l, now := New(time.Second, 1), time.Unix(1e9, 0)
	if first, second := l.Take("a", now), l.Take("a", now); first != 0 || second != time.Second {
		t.Fatalf("waits %v and %v", first, second)
	}
	for i := range maxClients + 100 {
		l.Take(strconv.Itoa(i), now)
	}
	if len(l.buckets) > maxClients+1 {
		t.Errorf("%d buckets", len(l.buckets))
	}
	if l.Allow("a", now) {
		t.Error("a throttled client got a new burst")
	}
	if !l.Allow("a", now.Add(2*time.Minute)) || len(l.buckets) != 1 {
		t.Errorf("two minutes later: %d buckets, or the client is still refused", len(l.buckets))
	}
}

func TestAddress(t *testing.T) {
	for remote, want := range map[string]string{
		"192.0.2.7:1": "192.0.2.7", "[::ffff:192.0.2.7]:2": "192.0.2.7", "[2001:db8::5]:3": "2001:db8::/64",
	} {
		if got := Address(&http.Request{RemoteAddr: remote}); got != want {
			t.Errorf("%s: %s, want %s", remote, got, want)
		}
	}
}

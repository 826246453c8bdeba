// Package ratelimit limits the requests of each client, in bounded memory.
package ratelimit

import (
	"maps"
	"net/http"
	"net/netip"
	"sync"
	"time"

	"golang.org/x/time/rate"
)

// maxClients are tracked at once. Further ones share a bucket: evicting one would give a throttled client a new burst.
const maxClients = 50_000

// Limiter is a token bucket for each client. It is safe for concurrent use.
type Limiter struct {
	interval time.Duration
	burst    int

	mu      sync.Mutex
	buckets map[string]*rate.Limiter
	swept   time.Time
}

// New allows each client a burst of requests, and one more after each interval.
func New(interval time.Duration, burst int) *Limiter {
	return &Limiter{interval: interval, burst: burst, buckets: map[string]*rate.Limiter{}}
}

// Allow counts a request, and reports whether it is within the limit.
func (l *Limiter) Allow(client string, now time.Time) bool { return l.Take(client, now) == 0 }

// Take counts a request and returns 0, or returns how long the client should wait.
func (l *Limiter) Take(client string, now time.Time) time.Duration {
	l.mu.Lock()
	defer l.mu.Unlock()
	if now.Sub(l.swept).Abs() > time.Minute {
		maps.DeleteFunc(l.buckets, func(_ string, b *rate.Limiter) bool { return b.TokensAt(now) >= float64(l.burst) })
		l.swept = now
	}
	if l.buckets[client] == nil && len(l.buckets) >= maxClients {
		client = ""
	}
	if l.buckets[client] == nil {
		l.buckets[client] = rate.NewLimiter(rate.Every(l.interval), l.burst)
	}
	if l.buckets[client].AllowN(now, 1) {
		return 0
	}
	return l.interval
}

// Address names a client that has not signed in. An IPv6 subscriber has a whole /64.
func Address(r *http.Request) string {
	peer, _ := netip.ParseAddrPort(r.RemoteAddr) // invalid addresses share one name
	addr := peer.Addr().Unmap()
	if addr.Is6() {
		return netip.PrefixFrom(addr, 64).Masked().String()
	}
	return addr.String()
}

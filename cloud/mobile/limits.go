package mobile

import (
	"cmp"
	"maps"
	"math"
	"net/http"
	"net/netip"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"golang.org/x/time/rate"

	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/identity"
	"xiangyi/protocol/host/callers"
	"xiangyi/protocol/host/web"
)

// DefaultRate is how many requests a second one client may make, with a burst of ten seconds' worth.
const DefaultRate = 20

// Limits of one node. Carriers put many phones behind one address, so those for an address are generous; the identity
// service holds the tight ones, for each number and credential.
const (
	maxClients       = 50_000 // tracked at once; further ones share one bucket
	maxRequests      = 512    // in progress
	maxSignIns       = 32     // in progress: each may wait for a password hash
	maxStreams       = 4096
	maxOpenPerClient = 16
)

type limits struct {
	requests, signIns, codes, allCodes *buckets
	open, openSignIns, streams         *slots
}

func newLimits(perSecond int) *limits {
	perSecond = cmp.Or(perSecond, DefaultRate)
	return &limits{
		requests:    &buckets{rate: rate.Limit(perSecond), burst: 10 * perSecond},
		signIns:     &buckets{rate: rate.Every(2 * time.Second), burst: 30},
		codes:       &buckets{rate: rate.Every(time.Minute), burst: 20},
		allCodes:    &buckets{rate: 1, burst: 200},
		open:        &slots{each: maxOpenPerClient, all: maxRequests},
		openSignIns: &slots{each: 4, all: maxSignIns},
		streams:     &slots{each: maxOpenPerClient, all: maxStreams},
	}
}

// admit counts a request, or refuses it and sets Retry-After, before any record is read.
func (l *limits) admit(w http.ResponseWriter, r *http.Request, who web.Session, now time.Time) (release func(), ok bool) {
	path, address := r.URL.Path, network(r)
	if strings.HasPrefix(path, screen.AssetPrefix) && r.Method == http.MethodGet {
		return func() {}, true // served from memory
	}
	client, pool := cmp.Or(string(who.Actor.ID), address), l.open
	wait := l.requests.take(client, now)
	switch {
	case wait > 0:
	case strings.HasPrefix(path, "/live/"):
		pool = l.streams
	case path == identity.CodePath:
		if wait = l.codes.take(address, now); wait == 0 {
			wait = l.allCodes.take("", now)
		}
	case path == identity.EnterPath, path == weChatCallbackPath,
		r.Method == http.MethodPost && strings.HasPrefix(path, identity.HandoverLinkPath):
		wait, pool = l.signIns.take(address, now), l.openSignIns
	}
	if wait == 0 && pool.acquire(client) {
		return func() { pool.release(client) }, true
	}
	w.Header().Set("Retry-After", strconv.Itoa(max(1, int(math.Ceil(wait.Seconds())))))
	return nil, false
}

// buckets is a token bucket for each client.
type buckets struct {
	rate  rate.Limit
	burst int

	mu    sync.Mutex
	of    map[string]*rate.Limiter
	swept time.Time
}

// take uses a token and returns 0, or returns how long the next one takes.
func (b *buckets) take(client string, now time.Time) time.Duration {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.of == nil {
		b.of = map[string]*rate.Limiter{}
	}
	if now.Sub(b.swept).Abs() > time.Minute {
		maps.DeleteFunc(b.of, func(_ string, l *rate.Limiter) bool { return l.TokensAt(now) >= float64(b.burst) })
		b.swept = now
	}
	if b.of[client] == nil && len(b.of) >= maxClients {
		client = ""
	}
	if b.of[client] == nil {
		b.of[client] = rate.NewLimiter(b.rate, b.burst)
	}
	if b.of[client].AllowN(now, 1) {
		return 0
	}
	return time.Duration(float64(time.Second) / float64(b.rate))
}

// slots bounds requests in progress, for each client and for all.
type slots struct {
	each, all int

	mu    sync.Mutex
	of    map[string]int
	total int
}

func (s *slots) acquire(client string) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.total >= s.all || s.of[client] >= s.each {
		return false
	}
	if s.of == nil {
		s.of = map[string]int{}
	}
	s.total++
	s.of[client]++
	return true
}

func (s *slots) release(client string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.total--
	if s.of[client]--; s.of[client] == 0 {
		delete(s.of, client)
	}
}

// fromClient returns a copy of r whose RemoteAddr is the nearest hop that is not a trusted proxy.
func fromClient(r *http.Request, proxies callers.Machines) *http.Request {
	r = r.Clone(r.Context())
	peer, _ := netip.ParseAddrPort(r.RemoteAddr) // an invalid address is no proxy
	for _, hop := range slices.Backward(strings.Split(strings.Join(r.Header.Values("X-Forwarded-For"), ","), ",")) {
		addr, err := netip.ParseAddr(strings.TrimSpace(hop))
		if err != nil || !proxies.Answers(peer.Addr()) {
			break
		}
		peer = netip.AddrPortFrom(addr, 0)
	}
	r.RemoteAddr = peer.String()
	r.Header.Del("X-Forwarded-For")
	return r
}

// network names the client's address; an IPv6 subscriber has a whole /64.
func network(r *http.Request) string {
	peer, _ := netip.ParseAddrPort(r.RemoteAddr) // invalid addresses share one name
	addr := peer.Addr().Unmap()
	if addr.Is6() {
		return netip.PrefixFrom(addr, 64).Masked().String()
	}
	return addr.String()
}

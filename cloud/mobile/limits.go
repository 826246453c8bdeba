package mobile

import (
	"cmp"
	"math"
	"net/http"
	"net/netip"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/host/callers"
	"xiangyi/protocol/host/ratelimit"
	"xiangyi/protocol/host/web"
)

// DefaultRate is how many requests a second one client may make, with a burst of ten seconds' worth.
const DefaultRate = 20

// Limits of one node. Carriers put many phones behind one address, so those for an address are generous; the identity
// service holds the tight ones, for each number and credential.
const (
	maxRequests      = 512 // in progress
	maxSignIns       = 32  // in progress: each may wait for a password hash
	maxStreams       = 4096
	maxOpenPerClient = 16
)

type limits struct {
	requests, signIns, codes, allCodes *ratelimit.Limiter
	open, openSignIns, streams         *slots
}

func newLimits(perSecond int) *limits {
	perSecond = cmp.Or(perSecond, DefaultRate)
	return &limits{
		requests:    ratelimit.New(time.Second/time.Duration(perSecond), 10*perSecond),
		signIns:     ratelimit.New(2*time.Second, 30),
		codes:       ratelimit.New(time.Minute, 20),
		allCodes:    ratelimit.New(time.Second, 200),
		open:        &slots{each: maxOpenPerClient, all: maxRequests},
		openSignIns: &slots{each: 4, all: maxSignIns},
		streams:     &slots{each: maxOpenPerClient, all: maxStreams},
	}
}

// admit counts a request, or refuses it and sets Retry-After, before any record is read.
func (l *limits) admit(w http.ResponseWriter, r *http.Request, who web.Session, now time.Time) (release func(), ok bool) {
	path, address := r.URL.Path, ratelimit.Address(r)
	if strings.HasPrefix(path, screen.AssetPrefix) && r.Method == http.MethodGet {
		return func() {}, true // served from memory
	}
	client, pool := cmp.Or(string(who.Actor.ID), address), l.open
	wait := l.requests.Take(client, now)
	switch {
	case wait > 0:
	case strings.HasPrefix(path, "/live/"):
		pool = l.streams
	case path == identity.CodePath:
		if wait = l.codes.Take(address, now); wait == 0 {
			wait = l.allCodes.Take("", now)
		}
	case path == identity.EnterPath, path == weChatCallbackPath,
		r.Method == http.MethodPost && strings.HasPrefix(path, identity.HandoverLinkPath):
		wait, pool = l.signIns.Take(address, now), l.openSignIns
	}
	if wait == 0 && pool.acquire(client) {
		return func() { pool.release(client) }, true
	}
	w.Header().Set("Retry-After", strconv.Itoa(max(1, int(math.Ceil(wait.Seconds())))))
	return nil, false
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

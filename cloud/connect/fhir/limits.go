package fhir

import (
	"cmp"
	"net"
	"net/http"
	"sync"
	"time"

	"golang.org/x/time/rate"
)

const (
	maxURL       = 8 << 10
	maxBody      = 16 << 10
	maxValues    = 100 // in one search
	defaultCount = 50
	maxCount     = 500
	maxExamined  = 5000 // resources rendered to fill one page
	maxDownloads = 32   // at once, on a node
	maxLimiters  = 10_000
	defaultRate  = 50
	maxWait      = 5 * time.Second // for the index, or for the leader
	writeTimeout = time.Minute     // for a response, or a chunk of a download

	tokenLifetime  = 5 * time.Minute
	clockSkew      = 30 * time.Second
	linkLifetime   = 10 * time.Minute
	exportLifetime = 24 * time.Hour
)

var errThrottled = fail(http.StatusTooManyRequests, "throttled", "too many requests")

type limits struct {
	mu sync.Mutex
	of map[string]*rate.Limiter
}

// allow counts a request against a client or an address. A burst is four seconds' worth.
func (s *Server) allow(key string) bool {
	l, perSecond := &s.limits, cmp.Or(s.config.Rate, defaultRate)
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.of == nil || len(l.of) > maxLimiters {
		l.of = map[string]*rate.Limiter{}
	}
	if l.of[key] == nil {
		l.of[key] = rate.NewLimiter(rate.Limit(perSecond), 4*perSecond)
	}
	return l.of[key].AllowN(s.config.Now(), 1)
}

func (s *Server) allowAddress(r *request) bool {
	host, _, _ := net.SplitHostPort(r.RemoteAddr)
	return s.allow("@" + host)
}

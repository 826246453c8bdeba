package fhir

import (
	"cmp"
	"net/http"
	"time"

	"xiangyi/protocol/host/ratelimit"
)

const (
	maxURL       = 8 << 10
	maxBody      = 16 << 10
	maxValues    = 100 // in one search
	defaultCount = 50
	maxCount     = 500
	maxExamined  = 5000 // resources rendered to fill one page
	maxDownloads = 32   // at once, on a node
	defaultRate  = 50
	maxWait      = 5 * time.Second // for the index, or for the leader
	writeTimeout = time.Minute     // for a response, or a chunk of a download

	tokenLifetime  = 5 * time.Minute
	clockSkew      = 30 * time.Second
	linkLifetime   = 10 * time.Minute
	exportLifetime = 24 * time.Hour
)

var errThrottled = fail(http.StatusTooManyRequests, "throttled", "too many requests")

// newLimiter allows a burst of four seconds' worth.
func newLimiter(c Config) *ratelimit.Limiter {
	perSecond := cmp.Or(c.Rate, defaultRate)
	return ratelimit.New(time.Second/time.Duration(perSecond), 4*perSecond)
}

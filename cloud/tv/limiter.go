package tv

import (
	"net/http"
	"time"

	"xiangyi/protocol/host/ratelimit"
)

// limiter bounds the requests of each address, and of all together.
type limiter struct{ each, all *ratelimit.Limiter }

func perMinute(each, all int) limiter {
	return limiter{
		each: ratelimit.New(time.Minute/time.Duration(each), each),
		all:  ratelimit.New(time.Minute/time.Duration(all), all),
	}
}

func (l limiter) allow(r *http.Request, now time.Time) bool {
	return l.each.Allow(ratelimit.Address(r), now) && l.all.Allow("", now)
}

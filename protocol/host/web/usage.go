package web

import (
	"net/http"
	"sync"
	"time"

	"xiangyi/protocol/care"
)

// share is how much of a resource one key may hold. The empty key is everybody together.
type share struct {
	key  string
	most int64
}

// sharesOf lists the shares that a request counts against. A zero limit is none. This machine's own browser has no
// address share, since a whole village uses it.
func sharesOf(r *http.Request, who Session, person, address, all int64) (out []share) {
	if person > 0 && !who.IsVisitor() {
		out = append(out, share{"person " + string(who.Actor.ID), person})
	}
	if from, other := whose(r); address > 0 && other {
		out = append(out, share{"address " + from.String(), address})
	}
	if all > 0 {
		out = append(out, share{"", all})
	}
	return out
}

// usage counts a resource by key. The zero value is ready.
type usage struct {
	mu   sync.Mutex
	used map[string]int64
	day  string
}

// take counts n against all shares, or against none if one has no room for it.
func (u *usage) take(n int64, shares []share) bool {
	u.mu.Lock()
	defer u.mu.Unlock()
	for _, s := range shares {
		if u.used[s.key]+n > s.most {
			return false
		}
	}
	if u.used == nil {
		u.used = map[string]int64{}
	}
	for _, s := range shares {
		u.used[s.key] += n
	}
	return true
}

func (u *usage) release(n int64, shares []share) {
	u.mu.Lock()
	defer u.mu.Unlock()
	for _, s := range shares {
		if left := u.used[s.key] - n; left > 0 {
			u.used[s.key] = left
		} else {
			delete(u.used, s.key)
		}
	}
}

// today forgets what was counted on another calendar day.
func (u *usage) today(now time.Time) *usage {
	u.mu.Lock()
	defer u.mu.Unlock()
	if day := now.In(care.Zone).Format(time.DateOnly); day != u.day {
		u.day, u.used = day, nil
	}
	return u
}

// usages are the counters of one channel. docs/reference/sizing.md states their limits.
type usages struct {
	streams, storedBytes, alarms, pendingAlarms, overloaded usage
}

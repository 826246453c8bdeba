package web

import (
	"maps"
	"net/http"
	"net/netip"
	"strings"
	"sync"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/host/callers"
)

// patience is how often somebody who has not signed in may be refused, by the machine that they sit at. Every refusal is on record:
// it is synced, kept and sent over the line, so that whoever asks for other people's pages all the time would fill disk and line with it.
// It also bounds how many passwords are tried from one place, whoever they are for.
type patience struct {
	most  float64       // refusals at once
	again time.Duration // until one more is heard out
	mu    sync.Mutex
	of    map[netip.Addr]spent
}

// spent is how much of it was used up at a time.
type spent struct {
	much float64
	at   time.Time
}

// mostTried machines are told apart; beyond that all others are one.
const mostTried = 4096

func patienceOf(c care.Channel) *patience {
	p := &patience{most: 60, again: 2 * time.Second, of: map[netip.Addr]spent{}}
	if c == care.Portal || c == care.Phone { // a whole hospital, or many of a carrier's phones, may come from one address
		p.most, p.again = 600, 100*time.Millisecond
	}
	return p
}

// whose is the machine that a request comes from, as far as they are told apart. It is false for this machine's own browser, which nobody
// else can sit at; a proxy there says for whom it asks.
func whose(r *http.Request) (from netip.Addr, other bool) {
	at, err := netip.ParseAddrPort(r.RemoteAddr)
	from = at.Addr().Unmap()
	if err == nil && callers.Own(from) {
		via := r.Header.Values("X-Forwarded-For")
		if len(via) == 0 {
			return from, false
		}
		last := via[len(via)-1]
		from, _ = netip.ParseAddr(strings.TrimSpace(last[strings.LastIndexByte(last, ',')+1:])) // else all of them are one
	}
	if from.Is6() {
		house, _ := from.Prefix(64)
		from = house.Addr()
	}
	return from, true
}

// left is how many refusals more somebody is heard out for; mu is held.
func (p *patience) left(from netip.Addr, now time.Time) float64 {
	s := p.of[from]
	if now.Before(s.at) { // the clock was set back
		return p.most
	}
	return p.most - max(0, s.much-float64(now.Sub(s.at))/float64(p.again))
}

func (p *patience) tire(from netip.Addr, now time.Time) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if _, known := p.of[from]; !known && len(p.of) >= mostTried {
		maps.DeleteFunc(p.of, func(a netip.Addr, _ spent) bool { return p.left(a, now) >= p.most })
		if len(p.of) >= mostTried {
			from = netip.Addr{}
		}
	}
	p.of[from] = spent{p.most - p.left(from, now) + 1, now}
}

func (p *patience) over(from netip.Addr, now time.Time) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	if _, known := p.of[from]; !known && len(p.of) >= mostTried {
		from = netip.Addr{}
	}
	return p.left(from, now) < 1
}

// Tire notes that a request was refused. Hosts say so of what they answer themselves and not by Refuse.
func (h *Host) Tire(r *http.Request) {
	if from, other := whose(r); other && h.Sessions.Of(r).IsVisitor() {
		h.patience.tire(from, h.Now())
	}
}

const tired = "这台电脑上太多次没有办成，请过一分钟再试。急症请马上打 120。 / " +
	"Too much was refused to this computer. Please try again in a minute. In an emergency call 120."

// tiredOf answers whoever was refused too often, and says whether it did.
func (h *Host) tiredOf(w http.ResponseWriter, r *http.Request, who Session) bool {
	if from, other := whose(r); !other || !who.IsVisitor() || !h.patience.over(from, h.Now()) {
		return false
	}
	w.Header().Set("Retry-After", "60")
	http.Error(w, tired, http.StatusTooManyRequests)
	return true
}

package cluster

import (
	"log/slog"
	"slices"
	"sync"
	"time"

	"xiangyi/cloud/nodeapi"
	"xiangyi/protocol"
)

const (
	// refusalTime is how long a refusal is told to operators.
	refusalTime = time.Hour
	// refusalSites bounds what strangers can make a node remember.
	refusalSites = 200
	// refusalSaid is how long the log says a refusal once: who is refused tries again.
	refusalSaid = 10 * time.Minute
)

// refusals remembers them, the newest of each site and reason.
type refusals struct {
	now func() time.Time
	log *slog.Logger

	mu   sync.Mutex
	all  []nodeapi.Refusal
	said map[protocol.Code]time.Time // by site and reason
}

// note remembers one, and says it in the log now and then.
func (r *refusals) note(site protocol.Site, from string, why error) {
	one := nodeapi.Refusal{Site: site, Code: "refused", Words: why.Error(), From: from, Count: 1, At: r.now()}
	if refusal, ok := protocol.AsRefusal(why); ok {
		one.Code, one.Words = refusal.Code, refusal.Words
	}
	if !site.Valid() {
		one.Site = ""
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	same := func(o nodeapi.Refusal) bool { return o.Site == one.Site && o.Code == one.Code }
	if i := slices.IndexFunc(r.all, same); i >= 0 {
		one.Count += r.all[i].Count
		r.all = slices.Delete(r.all, i, i+1)
	}
	if r.all = append(r.all, one); len(r.all) > refusalSites {
		r.all = r.all[1:]
	}
	key := protocol.Code(one.Site) + "/" + one.Code
	if one.At.Sub(r.said[key]) < refusalSaid {
		return
	}
	if r.said == nil || len(r.said) > refusalSites {
		r.said = map[protocol.Code]time.Time{}
	}
	r.said[key] = one.At
	r.log.Warn("refused", "site", string(one.Site), "from", one.From, "code", string(one.Code), "do", one.Words)
}

// list gives those of late.
func (r *refusals) list() []nodeapi.Refusal {
	r.mu.Lock()
	defer r.mu.Unlock()
	now := r.now()
	r.all = slices.DeleteFunc(r.all, func(o nodeapi.Refusal) bool { return now.Sub(o.At) > refusalTime })
	return slices.Clone(r.all)
}

// of is the newest about a site whose code is one of the given ones.
func (r *refusals) of(site protocol.Site, codes ...protocol.Code) (nodeapi.Refusal, bool) {
	all := r.list()
	for _, o := range slices.Backward(all) {
		if o.Site == site && slices.Contains(codes, o.Code) {
			return o, true
		}
	}
	return nodeapi.Refusal{}, false
}

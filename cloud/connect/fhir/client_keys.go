package fhir

import (
	"context"
	"errors"
	"net/http"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/go-jose/go-jose/v4"

	"xiangyi/cloud/connect/internal/httpcall"
	"xiangyi/protocol/cache"
	"xiangyi/protocol/codec/jwks"
)

const (
	// A fetched key set is used for keysLast at most, or as its Cache-Control says. Since anybody can send an assertion,
	// it is fetched at most once in keysRetry.
	keysLast    = 5 * time.Minute
	keysRetry   = time.Second
	keysTimeout = 5 * time.Second
)

// keySet is what a client's registered JWKS address gave.
type keySet struct {
	mu           sync.Mutex
	keys         []jose.JSONWebKey
	asked, until time.Time
}

// newKeySets has room for 512 registered addresses.
func newKeySets() *cache.Cache[string, *keySet] {
	const maxBytes, setBytes, age = 4 << 20, 8 << 10, time.Hour
	return cache.New(maxBytes, age, func(string, *keySet) int { return setBytes })
}

// keysOf gives a client's keys; an unknown or revoked client has none. jku, if given, must be the registered address.
func (s *Server) keysOf(ctx context.Context, c *client, jku any) []jose.JSONWebKey {
	if !strings.HasPrefix(c.Keys, "http") {
		keys, _ := jwks.Parse(c.Keys)
		return keys
	}
	if jku != nil && jku != c.Keys {
		return nil
	}
	set, now := s.keySets.GetOrSet(c.Keys, &keySet{}), s.config.Now()
	set.mu.Lock()
	defer set.mu.Unlock()
	if now.Before(set.until) || now.Sub(set.asked).Abs() < keysRetry {
		return set.keys
	}
	keys, lasts, err := fetchKeys(context.WithoutCancel(ctx), c.Keys)
	if err != nil {
		s.config.Log.Warn("a FHIR client's key set cannot be fetched", "client", c.Name, "err", err)
	}
	set.keys, set.asked, set.until = keys, s.config.Now(), now.Add(lasts)
	return keys
}

func fetchKeys(ctx context.Context, address string) ([]jose.JSONWebKey, time.Duration, error) {
	ctx, cancel := context.WithTimeout(ctx, keysTimeout)
	defer cancel()
	r, err := http.NewRequestWithContext(ctx, http.MethodGet, address, nil)
	if err != nil {
		return nil, 0, err
	}
	r.Header.Set("Accept", "application/json")
	body, header, err := httpcall.Do(httpcall.Client(), r)
	if err != nil {
		return nil, 0, err
	}
	keys := jwks.Usable(body)
	if keys == nil {
		return nil, 0, errors.New("it has no public RSA or P-384 key")
	}
	lasts := keysLast
	for directive := range strings.SplitSeq(header.Get("Cache-Control"), ",") {
		switch name, value, _ := strings.Cut(strings.TrimSpace(directive), "="); name {
		case "no-store", "no-cache", "max-age":
			seconds, _ := strconv.ParseUint(value, 10, 31)
			lasts = min(lasts, time.Duration(seconds)*time.Second)
		}
	}
	return keys, lasts, nil
}

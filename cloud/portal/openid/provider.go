// Package openid asks the hospital's own provider of accounts who somebody is: OpenID Connect, by the authorisation code with
// PKCE. It is the home of the library, and knows neither staff nor pages: what it gives is the provider's name for a person.
package openid

import (
	"cmp"
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/base64"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"sync"
	"time"

	"github.com/coreos/go-oidc/v3/oidc"
	"golang.org/x/oauth2"

	"xiangyi/protocol/cache"
)

// Config of a provider.
type Config struct {
	Issuer string         // the only one whose word counts
	Client string         // this county's name there
	Secret string         // empty: it has none there
	Back   string         // where the provider sends people back to: an address of the portal
	Roots  *x509.CertPool // who vouches for its certificate; nil: the machine's
	Now    func() time.Time
	Rand   io.Reader
}

// Errand is a sign-in under way: what has to come back as it left. Whoever reads it could finish the sign-in.
type Errand struct {
	State    string    `json:"state"`
	Nonce    string    `json:"nonce"`
	Verifier string    `json:"verifier"`
	At       time.Time `json:"at"`
}

// ErrAway: the provider does not answer, or not as one.
var ErrAway = errors.New("the provider of accounts is away")

const (
	patience = 5 * time.Second  // for one answer
	lasts    = 10 * time.Minute // from leaving to coming back

	maxEndedBytes = 16 << 20 // about 90,000 sign-ins within lasts
)

// Provider is one. It may be used by several goroutines.
type Provider struct {
	Config
	road *http.Client

	mu    sync.Mutex
	found *oidc.Provider             // nil until it first answered
	ended *cache.Table[string, bool] // states that came back
}

// New makes one. It may be away for days.
func New(c Config) (*Provider, error) {
	u, err := url.Parse(c.Issuer)
	if err != nil || u.Host == "" || u.Scheme != "https" && !(u.Scheme == "http" && (u.Hostname() == "127.0.0.1" || u.Hostname() == "localhost")) {
		return nil, fmt.Errorf("provider of accounts: %q is no https address", c.Issuer)
	}
	if c.Client == "" || c.Back == "" {
		return nil, errors.New("provider of accounts: the county's name there, or the portal's address, is missing")
	}
	road := http.DefaultTransport.(*http.Transport).Clone()
	road.TLSClientConfig = &tls.Config{RootCAs: c.Roots, MinVersion: tls.VersionTLS12}
	return &Provider{
		Config: c,
		road:   &http.Client{Timeout: patience, Transport: road},
		ended:  cache.NewTable(maxEndedBytes, lasts, cache.SizeOf[string, bool]),
	}, nil
}

// Begin gives the address to which somebody is sent, and what must be kept until they are back.
func (p *Provider) Begin(ctx context.Context) (to string, e Errand, err error) {
	found, err := p.discover(ctx) // each time: nobody is sent to a provider that is away
	if err != nil {
		return "", e, err
	}
	var drawn [3]string
	for i := range drawn {
		var b [32]byte
		if _, err := io.ReadFull(p.Rand, b[:]); err != nil {
			return "", e, fmt.Errorf("begin sign-in: %w", err)
		}
		drawn[i] = base64.RawURLEncoding.EncodeToString(b[:])
	}
	e = Errand{drawn[0], drawn[1], drawn[2], p.Now()}
	// On a shared computer, the provider's session may be the previous user's.
	return p.client(found).AuthCodeURL(e.State, oidc.Nonce(e.Nonce), oauth2.S256ChallengeOption(e.Verifier),
		oauth2.SetAuthURLParam("max_age", "0"), oauth2.SetAuthURLParam("prompt", "login")), e, nil
}

// End gives the provider's name for who came back with an answer.
func (p *Provider) End(ctx context.Context, e Errand, answer url.Values) (subject string, err error) {
	age := p.Now().Sub(e.At)
	switch {
	case e.State == "" || answer.Get("state") != e.State:
		return "", errors.New("openid: the answer is to another question")
	case age < 0 || age > lasts:
		return "", errors.New("openid: the answer comes too late")
	}
	if err := p.useState(e.State); err != nil {
		return "", err
	}
	if answer.Get("code") == "" {
		return "", fmt.Errorf("openid: the provider says %q", answer.Get("error"))
	}
	p.mu.Lock()
	found := p.found
	p.mu.Unlock()
	if found == nil { // they left by another node
		if found, err = p.discover(ctx); err != nil {
			return "", err
		}
	}
	ctx = oidc.ClientContext(ctx, p.road)
	token, err := p.client(found).Exchange(ctx, answer.Get("code"), oauth2.VerifierOption(e.Verifier))
	if err != nil {
		var no *oauth2.RetrieveError
		if errors.As(err, &no) && no.Response.StatusCode < 500 {
			return "", fmt.Errorf("openid: the provider refuses the code: %s", cmp.Or(no.ErrorCode, no.Response.Status)) // its text may name people
		}
		return "", fmt.Errorf("%w: %w", ErrAway, err)
	}
	raw, _ := token.Extra("id_token").(string)
	id, err := found.Verifier(&oidc.Config{ClientID: p.Client, Now: p.Now}).Verify(ctx, raw)
	if err != nil {
		return "", fmt.Errorf("openid: %w", err)
	}
	if id.Nonce != e.Nonce || id.Subject == "" {
		return "", errors.New("openid: the token was made for another sign-in")
	}
	var claims struct {
		AuthTime float64 `json:"auth_time"`
	}
	// Both times are by the provider's clock, so skew does not matter.
	if id.Claims(&claims) != nil || id.IssuedAt.Sub(time.Unix(int64(claims.AuthTime), 0)) > age+2*patience ||
		claims.AuthTime == 0 || id.IssuedAt.IsZero() {
		return "", errors.New("openid: auth_time is missing, or shows a reused session")
	}
	return id.Subject, nil
}

// useState accepts a state once. On another node the provider would refuse the code.
func (p *Provider) useState(state string) error {
	p.mu.Lock()
	defer p.mu.Unlock()
	if _, again := p.ended.Get(state); again {
		return errors.New("openid: the answer came before")
	}
	if !p.ended.Put(state, true) {
		return errors.New("openid: too many sign-ins in ten minutes")
	}
	return nil
}

// discover finds out how the provider is spoken to. An answer in another issuer's name is none.
func (p *Provider) discover(ctx context.Context) (*oidc.Provider, error) {
	found, err := oidc.NewProvider(oidc.ClientContext(ctx, p.road), p.Issuer)
	if err != nil {
		return nil, fmt.Errorf("%w: %w", ErrAway, err)
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	p.found = found
	return found, nil
}

func (p *Provider) client(found *oidc.Provider) *oauth2.Config {
	return &oauth2.Config{ClientID: p.Client, ClientSecret: p.Secret, Endpoint: found.Endpoint(), RedirectURL: p.Back, Scopes: []string{oidc.ScopeOpenID}}
}

package accounts

import (
	"crypto/rand"
	"crypto/rsa"
	"errors"
	"fmt"
	"net"
	"net/http"
	"sync"
	"time"
)

// Client is who may ask: the county, as the hospital's administrators entered it.
type Client struct {
	ID, Secret string
	Back       []string // where people may be sent back to
}

// Person has an account. Name stands on the page, Subject in tokens.
type Person struct{ Subject, Name string }

// Faults spoil the tokens that are made while they are set.
type Faults struct {
	Issuer     string // in place of its own
	Audience   string // in place of the client
	Expired    bool
	Nonce      bool
	SessionAge time.Duration // of a session that is reused although a new sign-in was asked for
	Signature  bool
}

// Provider is a running one.
type Provider struct {
	client Client
	people []Person
	l      net.Listener
	http   *http.Server
	done   chan struct{}
	key    *rsa.PrivateKey
	other  *rsa.PrivateKey // that it never published

	mu     sync.Mutex
	faults Faults
	codes  map[string]question
}

// question is what a code answers.
type question struct {
	subject, nonce, challenge, back string
	until                           time.Time
}

// Open listens at a loopback address ("127.0.0.1:0" takes a free port).
func Open(addr string, people ...Person) (*Provider, error) {
	p := &Provider{people: people, codes: map[string]question{}, done: make(chan struct{})}
	var err1, err2 error
	p.key, err1 = rsa.GenerateKey(rand.Reader, 2048)
	p.other, err2 = rsa.GenerateKey(rand.Reader, 2048)
	if err := errors.Join(err1, err2); err != nil {
		return nil, fmt.Errorf("provider of accounts: %w", err)
	}
	l, err := net.Listen("tcp", addr)
	if err != nil {
		return nil, fmt.Errorf("provider of accounts: %w", err)
	}
	if !l.Addr().(*net.TCPAddr).IP.IsLoopback() {
		return nil, errors.Join(fmt.Errorf("provider of accounts: %s is not a loopback address", addr), l.Close())
	}
	p.l = l
	mux := http.NewServeMux()
	mux.HandleFunc("GET /.well-known/openid-configuration", p.describe)
	mux.HandleFunc("GET /keys", p.keys)
	mux.HandleFunc("GET /authorize", p.ask)
	mux.HandleFunc("POST /authorize", p.answer)
	mux.HandleFunc("POST /token", p.token)
	p.http = &http.Server{Handler: mux, ReadHeaderTimeout: 5 * time.Second}
	go func() {
		defer close(p.done)
		_ = p.http.Serve(l)
	}()
	return p, nil
}

// Issuer is its name and its address.
func (p *Provider) Issuer() string { return "http://" + p.l.Addr().String() }

// Knows enters the one client.
func (p *Provider) Knows(c Client) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.client = c
}

// Spoil sets the faults of the next tokens.
func (p *Provider) Spoil(f Faults) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.faults = f
}

// Close ends it at once. It may be called twice.
func (p *Provider) Close() error {
	err := p.http.Close()
	<-p.done
	return err
}

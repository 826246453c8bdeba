package link

import (
	"context"
	"encoding/json"
	"net"
	"net/netip"
	"os"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"xiangyi/protocol/host/keystore"
)

// Network is the Road of a station. It remembers where the county's names led, and so works without DNS. The zero value
// is plain TCP, and remembers until the process ends.
type Network struct {
	Tunnel Road   // nil: none
	File   string // keeps the addresses across restarts; may be empty
	// Lookup resolves a name; nil is the system's resolver.
	Lookup func(ctx context.Context, host string) ([]string, error)

	load     sync.Once
	mu       sync.Mutex
	verified map[string]string   // by name, the last address that showed the county's certificate
	resolved map[string][]string // by name, what DNS said last
	turn     map[string]int      // by name, dials since one was verified
}

// Layered is a Road that can run over connections that a Network opens.
type Layered interface {
	DialOver(below func(network, address string) (net.Conn, error), network, address string) (net.Conn, error)
}

func networkOf(r Road) *Network {
	if n, ok := r.(*Network); ok {
		return n
	}
	return &Network{Tunnel: r}
}

// Dial implements Road.
func (n *Network) Dial(_, address string) (net.Conn, error) {
	s, err := n.open(context.Background(), address, dialTime, false, nil)
	if err != nil {
		return nil, err
	}
	return s.top, nil
}

// open connects. narrow asks for the smallest packets, and moved, if any, hears of progress.
func (n *Network) open(ctx context.Context, address string, most time.Duration, narrow bool, moved *atomic.Pointer[time.Time]) (*socket, error) {
	s := &socket{moved: moved}
	tcp := func(_, address string) (_ net.Conn, err error) {
		s.Conn, s.ip, err = n.connect(ctx, address, most, narrow)
		s.touch(err == nil)
		return s, err
	}
	var err error
	switch road := n.Tunnel.(type) {
	case nil:
		s.top, err = tcp("tcp", address)
	case Layered:
		s.top, err = road.DialOver(tcp, "tcp", address)
	default:
		s.Conn, err = road.Dial("tcp", address)
		s.top = s
		s.touch(err == nil)
	}
	return s, err
}

// connect tries a host's addresses in turn.
func (n *Network) connect(ctx context.Context, address string, most time.Duration, narrow bool) (c net.Conn, ip string, err error) {
	host, port, err := net.SplitHostPort(address)
	if err != nil {
		return nil, "", err
	}
	ips, err := n.addresses(ctx, host)
	if err != nil {
		return nil, "", err
	}
	// TCP's keep-alive would double the idle traffic, and pings do its work.
	d := net.Dialer{Timeout: max(most/time.Duration(len(ips)), most/3), KeepAlive: -1, Control: tune(narrow)}
	for _, ip = range ips {
		if c, err = d.DialContext(ctx, "tcp", net.JoinHostPort(ip, port)); err == nil {
			break
		}
	}
	return c, ip, err
}

// lookupGrace is how long DNS may take when an address is known already. A later answer serves the next attempt.
const lookupGrace = time.Second

// addresses lists where a host may be. The first differs from one unsuccessful dial to the next, so neither a lying DNS
// server nor a stale memory blocks the other.
func (n *Network) addresses(ctx context.Context, host string) ([]string, error) {
	if _, err := netip.ParseAddr(host); err == nil || host == "" {
		return []string{host}, nil
	}
	n.load.Do(n.read)
	done := make(chan error, 1)
	go func() { done <- n.resolve(context.WithoutCancel(ctx), host) }()
	var grace <-chan time.Time
	if len(n.known(host, 0)) > 0 {
		grace = time.After(lookupGrace)
	}
	var err error
	select {
	case <-ctx.Done():
		return nil, ctx.Err()
	case <-grace:
	case err = <-done:
	}
	if ips := n.known(host, 1); len(ips) > 0 {
		return ips, nil
	}
	return nil, &net.DNSError{Err: "no address", Name: host, UnwrapErr: err}
}

func (n *Network) resolve(ctx context.Context, host string) error {
	ctx, cancel := context.WithTimeout(ctx, dialTime)
	defer cancel()
	lookup := n.Lookup
	if lookup == nil {
		lookup = net.DefaultResolver.LookupHost
	}
	ips, err := lookup(ctx, host)
	if err == nil {
		n.mu.Lock()
		n.resolved[host] = ips
		n.mu.Unlock()
	}
	return err
}

// known lists a host's addresses in this turn's order, and moves the turn on by step.
func (n *Network) known(host string, step int) []string {
	n.mu.Lock()
	defer n.mu.Unlock()
	ips, at := slices.Clone(n.resolved[host]), n.turn[host]
	if ip := n.verified[host]; slices.Contains(ips, ip) {
		at += slices.Index(ips, ip)
	} else if ip != "" {
		ips = append(ips, ip)
	}
	if n.turn[host] += step; len(ips) == 0 {
		return nil
	}
	return slices.Concat(ips[at%len(ips):], ips[:at%len(ips)])
}

// remember notes that the county proved to be at an address. The file is only a cache, so its errors are ignored.
func (n *Network) remember(host, ip string) {
	if ip == "" || ip == host {
		return
	}
	n.load.Do(n.read)
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.turn[host] = 0; n.verified[host] == ip {
		return
	}
	n.verified[host] = ip
	if b, err := json.Marshal(n.verified); err == nil && n.File != "" {
		_ = keystore.Write(n.File, b) // without the file, a restart asks DNS again
	}
}

func (n *Network) read() {
	n.verified, n.resolved, n.turn = map[string]string{}, map[string][]string{}, map[string]int{}
	var kept map[string]string
	if b, err := os.ReadFile(n.File); err != nil || json.Unmarshal(b, &kept) != nil {
		return
	}
	for host, ip := range kept {
		if _, err := netip.ParseAddr(ip); err == nil {
			n.verified[host] = ip
		}
	}
}

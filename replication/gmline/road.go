package gmline

import (
	"errors"
	"fmt"
	"net"
	"strconv"
	"sync"
	"time"

	"github.com/tjfoc/gmsm/gmtls"
	"github.com/tjfoc/gmsm/x509"

	"xiangyi/protocol/seal"
	"xiangyi/replication/link"
)

// Road takes a station's connections to the county through the tunnel. It is a link.Road.
type Road struct {
	Trust
	Own  Pair
	Port int // on which the county's nodes take it, whatever port their address names
	// Keep stores a renewed certificate; nil: it lasts until the program ends.
	Keep func(cert []byte)

	mu    sync.Mutex // guards Own once it dials, and asked
	asked time.Time  // when a node was last asked for a renewal
}

const dialTime = 10 * time.Second

// errRefused is a handshake that failed after the node was verified. The node's alert may be lost in its reset.
var errRefused = errors.New("the node did not take this station's certificate")

// Dial opens a connection.
func (r *Road) Dial(network, address string) (net.Conn, error) {
	return r.DialOver((&net.Dialer{Timeout: dialTime}).Dial, network, address)
}

// DialOver opens it over a connection that below makes.
func (r *Road) DialOver(below func(network, address string) (net.Conn, error), network, address string) (net.Conn, error) {
	host, _, err := net.SplitHostPort(address)
	if err != nil {
		return nil, err
	}
	dial := func() (net.Conn, error) { return below(network, net.JoinHostPort(host, strconv.Itoa(r.Port))) }
	raw, err := dial()
	if err != nil {
		return nil, err
	}
	if !r.renewalDue() {
		conn, err := r.open(raw)
		if !errors.Is(err, errRefused) {
			return conn, err
		}
		// The certificate may have expired by the node's time, which this station learns only through the tunnel.
		if raw, err = dial(); err != nil {
			return nil, err
		}
	}
	if err := r.renew(raw); err != nil {
		return nil, err
	}
	if raw, err = dial(); err != nil {
		return nil, err
	}
	return r.open(raw)
}

// Pair is the certificate in use, with its key.
func (r *Road) Pair() Pair {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.Own
}

// open makes the handshake. If that fails, it closes raw.
func (r *Road) open(raw net.Conn) (net.Conn, error) {
	own := r.Pair()
	c, err := r.config(own)
	if err != nil {
		return nil, errors.Join(err, raw.Close())
	}
	var refused error
	verified := false
	c.InsecureSkipVerify = true // by the library; this is what verifies
	c.VerifyPeerCertificate = func(chain [][]byte, _ [][]*x509.Certificate) error {
		refused = r.judge(Node, chain, 2, false)
		verified = refused == nil
		return refused
	}
	conn, err := shake(raw, gmtls.Client(raw, c))
	switch {
	case err == nil:
		return conn, nil
	case errors.Is(refused, seal.ErrExpired), errors.Is(refused, seal.ErrNotYetValid):
		return nil, fmt.Errorf("%w: %w", link.ErrPeerExpired, err)
	case refused == nil && own.Ends().Before(r.expiryTime()):
		return nil, fmt.Errorf("%w: %w", link.ErrOwnExpired, err)
	case verified:
		return nil, fmt.Errorf("%w: %w", errRefused, err)
	}
	return nil, err
}

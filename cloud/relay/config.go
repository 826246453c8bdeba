package relay

import (
	"cmp"
	"crypto/tls"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/netip"
	"strconv"
	"strings"
	"time"

	"xiangyi/protocol/care"
)

const (
	defaultMaxCalls = 50
	defaultSegment  = 10 * time.Second
)

// Options is the "calls" section of a node's configuration, see docs/reference/consultation.md#voice-and-video-calls.
type Options struct {
	Listen    string `json:"listen"`              // IPv4 address and port of TURN, over UDP and TCP
	ListenTLS string `json:"listenTLS,omitempty"` // of TURN over TLS
	Host      string `json:"host,omitempty"`      // by which browsers reach those ports; empty: the address of Listen
	MaxCalls  int    `json:"maxCalls,omitzero"`
}

// Config is what a Relay needs of its node.
type Config struct {
	Options
	TLS    *tls.Config // for ListenTLS
	Engine *care.Engine
	// Store encrypts a segment and returns its blob reference once it is durable.
	Store   func(mediaType string, data []byte) (string, error)
	Segment time.Duration // zero: 10 seconds
	Now     func() time.Time
	Log     *slog.Logger
}

// Check returns an error that starts with the key at fault.
func (o Options) Check() error {
	at, err := netip.ParseAddrPort(o.Listen)
	switch {
	case err != nil || !at.Addr().Is4() || at.Addr().IsUnspecified():
		return fmt.Errorf("listen: want one IPv4 address of this machine and a port, not %q", o.Listen)
	case strings.ContainsAny(o.Host, ":/?@ "):
		return fmt.Errorf("host: want a name or IPv4 address without scheme or port, not %q", o.Host)
	case o.MaxCalls < 0 || o.MaxCalls > 1000:
		return errors.New("maxCalls: want 1 to 1000")
	}
	if _, _, err := net.SplitHostPort(o.ListenTLS); o.ListenTLS != "" && err != nil {
		return fmt.Errorf("listenTLS: %w", err)
	}
	return nil
}

// url is how a browser names the TURN listener at addr.
func (o Options) url(scheme string, addr net.Addr) string {
	host := cmp.Or(o.Host, netip.MustParseAddrPort(o.Listen).Addr().String())
	port := strconv.Itoa(int(netip.MustParseAddrPort(addr.String()).Port()))
	return scheme + ":" + host + ":" + port + "?transport=" + addr.Network()
}

package broker

import (
	"crypto/sha256"
	"crypto/subtle"
	"crypto/tls"
	"encoding/hex"
	"strings"
	"sync"

	"github.com/nats-io/nats-server/v2/server"

	"xiangyi/protocol"
)

// gate decides who may connect and to which topics. It replaces the server's
// own users, so a device can be added without a restart.
type gate struct {
	site    protocol.Site
	intake  Device
	decided chan struct{} // closed when devices get in, or never will; until then they wait
	decide  func()
	peers   sync.Map // *peer, by the address from which the listener reaches the server

	mu      sync.Mutex
	devices map[string]Device
	refused map[string]int

	connections map[string]Connection // by configured device
}

// peer is a connection that came through the listener.
type peer struct {
	encrypted   bool
	certificate string      // SHA-256 in hex; empty without one
	admitted    chan string // receives the client's topic prefix, which is empty for the station itself
}

func (p *peer) admit(prefix string) {
	select {
	case p.admitted <- prefix:
	default: // a second CONNECT, for which the server ends the connection
	}
}

// peerOf returns nil for a client that reached the server directly.
func (g *gate) peerOf(c server.ClientAuthentication) *peer {
	addr := c.RemoteAddress()
	if addr == nil {
		return nil
	}
	found, _ := g.peers.Load(addr.String())
	p, _ := found.(*peer)
	return p
}

func newGate(c Config) *gate {
	g := &gate{site: c.Site, intake: c.Intake, decided: make(chan struct{}), connections: map[string]Connection{}}
	g.decide = sync.OnceFunc(func() { close(g.decided) })
	g.admit(c.Devices)
	return g
}

func (g *gate) open() { g.decide() }

// close lets go of whoever waits: the server waits for them when it stops.
func (g *gate) close() {
	select {
	case <-g.decided:
	default:
		g.admit(nil)
		g.decide()
	}
}

func (g *gate) admit(devices []Device) {
	g.mu.Lock()
	defer g.mu.Unlock()
	g.devices = map[string]Device{}
	for _, d := range devices {
		g.devices[d.Name] = d
	}
}

func (g *gate) refusals() map[string]int {
	g.mu.Lock()
	defer g.mu.Unlock()
	out := map[string]int{}
	for k, n := range g.refused {
		out[k] = n
	}
	return out
}

// Check implements server.Authentication.
func (g *gate) Check(c server.ClientAuthentication) bool {
	o, p := c.GetOpts(), g.peerOf(c)
	if o.Username == g.intake.Name && same(o.Password, g.intake.Secret) {
		c.RegisterUser(&server.User{Username: o.Username})
		if p != nil {
			p.admit("")
		}
		return true
	}
	<-g.decided
	g.mu.Lock()
	d, known := g.devices[o.Username]
	g.mu.Unlock()
	ok := p != nil && known && d.admits(p, o.Password)
	g.mu.Lock()
	if !ok {
		g.count(o.Username)
	} else if d.Verifier != "" && g.devices[d.Name] == d { // later attempts need no password hash
		d.Secret, d.Verifier = o.Password, ""
		g.devices[d.Name] = d
	}
	g.mu.Unlock()
	if ok {
		c.RegisterUser(&server.User{Username: o.Username, Permissions: g.may(o.Username)})
		p.admit("xiangyi/v1/" + string(g.site) + "/" + o.Username + "/")
	}
	return ok
}

// HasCredential reports whether anything but its name identifies the device.
func (d *Device) HasCredential() bool {
	return d.Secret != "" || d.Verifier != "" || d.Certificate != ""
}

func (d *Device) admits(p *peer, password string) bool {
	switch {
	case !d.HasCredential():
		return false
	case !p.encrypted && !d.Plaintext:
		return false
	case d.Certificate != "" && !same(p.certificate, strings.ToLower(d.Certificate)):
		return false
	case d.Verifier != "":
		return Verifies(d.Verifier, password)
	}
	return same(password, d.Secret)
}

// fingerprint is the digest of the certificate that somebody has proven to hold the key of.
func fingerprint(state tls.ConnectionState) string {
	if len(state.PeerCertificates) == 0 {
		return ""
	}
	digest := sha256.Sum256(state.PeerCertificates[0].Raw)
	return hex.EncodeToString(digest[:])
}

// count remembers who was refused, for at most 64 names: a stranger's names
// must not fill the memory.
func (g *gate) count(name string) {
	if g.refused == nil {
		g.refused = map[string]int{}
	}
	if _, known := g.refused[name]; !known && len(g.refused) >= 64 {
		name = "(others)"
	}
	if len(name) > 64 {
		name = name[:64]
	}
	g.refused[name]++
}

// may is what a device may do: publish under its own name, hear its commands
// and that its readings were taken.
func (g *gate) may(device string) *server.Permissions {
	own := strings.Join([]string{"xiangyi", "v1", string(g.site), device}, ".")
	return &server.Permissions{
		Publish: &server.SubjectPermission{Allow: []string{own + ".>"}},
		Subscribe: &server.SubjectPermission{Allow: []string{
			own + ".cmd", own + ".cmd.>", own + ".ack", own + ".ack.>", // "ack/#" also subscribes to "ack"
			"$MQTT.sub.>", "$MQTT.deliver.>",
		}},
	}
}

func same(a, b string) bool { return subtle.ConstantTimeCompare([]byte(a), []byte(b)) == 1 }

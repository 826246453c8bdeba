package broker

import (
	"crypto/tls"
	"encoding/hex"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"strconv"
	"sync"
	"time"

	"github.com/nats-io/nats-server/v2/server"
	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"

	"xiangyi/protocol"
)

// Device is one that may connect: its name is its MQTT user name and a level
// of its topics.
type Device struct {
	Name   string // [A-Za-z0-9_-]{1,64}
	Secret string // its MQTT password
	// Verifier stands in for Secret: see NewVerifier.
	Verifier string
	// Certificate is the SHA-256 of its certificate in hex, for a device that has one: then nobody is it who has the
	// password alone. To trust a device is to write it down here, to revoke it is to take it away.
	Certificate string
	Plaintext   bool // it may connect without TLS
}

// Config of a broker.
type Config struct {
	Site    protocol.Site
	Dir     string           // JetStream's files
	Key     []byte           // under which they rest, 32 bytes; what a broker without a key left there is sealed at the first start with one
	Listen  string           // host:port; "127.0.0.1" on a desk, the building's network in a station; port 0 chooses one
	TLS     *tls.Certificate // nil: only Plaintext devices can connect
	Devices []Device
	Intake  Device // the station's own reader of everything
	Log     *slog.Logger
}

// Broker is a running one.
type Broker struct {
	srv   *server.Server
	auth  *gate
	front *listener
	addr  string // of the server, on loopback
	log   *slog.Logger
	conn  *nats.Conn // the station's own, inside this process
	js    jetstream.JetStream

	dir    string // empty unless Open succeeded
	closed sync.Once
}

// maxPayload bounds a device's message. A spot check is under 1 KiB.
const maxPayload = 64 << 10

const loopback = "127.0.0.1"

// Open starts the broker. Devices get in as soon as it keeps what they say.
func Open(c Config) (*Broker, error) {
	if len(c.Key) != 32 {
		return nil, errors.New("broker: what instruments say does not rest without a key")
	}
	if err := checkFiles(c); err != nil {
		return nil, fmt.Errorf("broker: %w", err)
	}
	before := spare{c.Dir, c.Log}
	err := mend(c.Dir)
	if err == nil {
		err = before.take()
	}
	if err != nil {
		return nil, fmt.Errorf("broker: %w", err)
	}
	b, err := start(c)
	if err != nil {
		return nil, err
	}
	opened, err := b.streams()
	if err == nil {
		err = before.release(func(stream string) bool { _, ok := opened[stream]; return ok })
	}
	if err == nil {
		err = b.keep()
	}
	if err != nil {
		b.Close()
		return nil, fmt.Errorf("broker: %w", err)
	}
	if err := b.restoreSubscriptions(); err != nil {
		c.Log.Error("MQTT subscriptions are not checked; readings do not depend on them", "err", err)
	}
	b.dir = c.Dir
	b.auth.open()
	b.front.serve(b.addr)
	return b, nil
}

// start runs a server, which nobody but the station gets into yet.
func start(c Config) (*Broker, error) {
	auth := newGate(c)
	front := newListener(c, auth)
	if err := front.open(); err != nil {
		return nil, fmt.Errorf("broker: %w", err)
	}
	opts := &server.Options{
		ServerName: "station-" + string(c.Site), DontListen: true, NoSigs: true, NoLog: true,
		JetStream: true, StoreDir: c.Dir, SyncAlways: true, JetStreamKey: hex.EncodeToString(c.Key),
		JetStreamMaxMemory: 16 << 20, JetStreamMaxStore: 512 << 20,
		MaxPayload: maxPayload, MaxControlLine: 4096,
		CustomClientAuthentication: auth,
	}
	// What a subscriber does not acknowledge comes again after AckWait: long enough for a
	// commit, short enough that a restarted station does not keep people waiting.
	opts.MQTT = server.MQTTOpts{Host: loopback, Port: server.RANDOM_PORT, AckWait: 3 * time.Second, MaxAckPending: 256, AuthTimeout: 5}
	srv, err := server.NewServer(opts)
	if err != nil {
		front.close()
		return nil, fmt.Errorf("broker: %w", err)
	}
	srv.SetLogger(logger{c.Log}, false, false)
	b := &Broker{srv: srv, auth: auth, front: front, log: c.Log}
	srv.Start()
	if !srv.ReadyForConnections(20 * time.Second) {
		b.Close()
		return nil, errors.New("broker: the server is not ready after 20 s; see the log")
	}
	// The server writes the port that it was given into its options.
	b.addr = net.JoinHostPort(loopback, strconv.Itoa(opts.MQTT.Port))
	if b.conn, err = nats.Connect("", nats.InProcessServer(srv), nats.UserInfo(c.Intake.Name, c.Intake.Secret), nats.MaxReconnects(-1)); err == nil {
		b.js, err = jetstream.New(b.conn)
	}
	if err != nil {
		b.Close()
		return nil, fmt.Errorf("broker: %w", err)
	}
	return b, nil
}

// Addr is where devices connect.
func (b *Broker) Addr() string {
	addr, _ := b.front.state()
	return addr
}

// ListenError says why devices cannot connect yet, or is nil. The broker keeps trying.
func (b *Broker) ListenError() error {
	_, err := b.front.state()
	return err
}

// LocalAddr is where the station's own client connects, on loopback and without TLS. Devices are refused there.
func (b *Broker) LocalAddr() string { return b.addr }

// Admit replaces the list of devices. Those that lost their place are refused
// at their next connection.
func (b *Broker) Admit(devices []Device) { b.auth.admit(devices) }

// Refused counts connections with an unknown name or a wrong secret, by name.
func (b *Broker) Refused() map[string]int { return b.auth.refusals() }

// Left is how many messages wait for whoever subscribed to them.
func (b *Broker) Left() (int, error) {
	all, err := b.streams()
	return int(all[messages]), err
}

// streams are the server's, each with the number of its messages.
func (b *Broker) streams() (map[string]uint64, error) {
	account, err := b.srv.JszAccount(&server.JSzOptions{Account: server.DEFAULT_GLOBAL_ACCOUNT, Streams: true})
	if err != nil {
		return nil, fmt.Errorf("broker: %w", err)
	}
	all := map[string]uint64{}
	for _, s := range account.Streams {
		all[s.Name] = s.State.Msgs
	}
	return all, nil
}

// Close stops it and waits.
func (b *Broker) Close() {
	b.auth.close()
	if b.conn != nil {
		b.conn.Close()
	}
	b.srv.Shutdown()
	b.srv.WaitForShutdown()
	b.front.close()
	if b.dir == "" {
		return
	}
	b.closed.Do(func() {
		if err := saveBlockSizes(b.dir); err != nil {
			b.log.Warn("the broker's next start checks its files as after a power cut", "err", err)
		}
	})
}

// logger passes the server's own words on.
type logger struct{ *slog.Logger }

func (l logger) Noticef(format string, v ...any) {}
func (l logger) Debugf(format string, v ...any)  {}
func (l logger) Tracef(format string, v ...any)  {}
func (l logger) Warnf(format string, v ...any)   { l.Warn("broker: " + fmt.Sprintf(format, v...)) }
func (l logger) Errorf(format string, v ...any)  { l.Error("broker: " + fmt.Sprintf(format, v...)) }
func (l logger) Fatalf(format string, v ...any)  { l.Error("broker: " + fmt.Sprintf(format, v...)) }

// Package outlet tells outsiders that something changed in the county: which kind of record, where in the journals, and
// whose, as a token; never a name, a number or a value. Who may know more asks elsewhere.
//
// It is a stream of JetStream on the county's nodes, made from the ledger's feed by the node that leads, and holds
// nothing that cannot be made again. So it lies in memory, on three nodes where there are as many. What the library's
// stream cannot be trusted with is not asked of it:
//
//	it acknowledges before it syncs        nothing needs to be synced: a stream that is lost is made again
//	it finds repeats for two minutes only  each notice names the place before it, and is taken behind the last one alone
//	two nodes may both think they lead     the same: the second is refused, reads where the stream ends, and goes on
//	a message is lost where nobody sees    a subscriber sees that the places do not join, and reads anew
//
// It has servers of its own: whoever subscribes never speaks to the server at which stations are let in. Pages do not
// use it, since every node has the whole ledger and hears of news sooner.
package outlet

import (
	"context"
	"crypto/tls"
	"encoding/hex"
	"fmt"
	"io"
	"log/slog"
	"net/url"
	"time"

	"github.com/nats-io/nats-server/v2/server"
	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"

	"xiangyi/cloud/gateway/embedded"
)

// Config of one node's outlet.
type Config struct {
	Node    string
	Dir     string   // JetStream's own notes
	Listen  string   // host:port for subscribers
	Routes  string   // host:port for the other nodes' outlets
	Peers   []string // theirs
	TLS     *tls.Config
	PeerTLS *tls.Config
	Admit   Subscribers
	Rand    io.Reader
	Log     *slog.Logger
}

// Outlet is a running one.
type Outlet struct {
	srv  *server.Server
	conn *nats.Conn
	js   jetstream.JetStream
	door *door
	size int // nodes that hold the stream
	log  *slog.Logger
}

const (
	streamName = "changes"
	// room is how much a node holds of what changed, in memory: some days of a county.
	room = 64 << 20
	keep = 7 * 24 * time.Hour
)

// Open starts the server. The stream is there when more than half of the nodes run.
func Open(c Config) (*Outlet, error) {
	var token [16]byte
	if _, err := io.ReadFull(c.Rand, token[:]); err != nil {
		return nil, fmt.Errorf("outlet: %w", err)
	}
	o := &Outlet{size: 1, log: c.Log, door: &door{token: hex.EncodeToString(token[:]), who: c.Admit, inside: map[uint64]guest{}}}
	if len(c.Peers) >= 2 {
		o.size = 3
	}
	opts, err := c.options(o.door)
	if err != nil {
		return nil, fmt.Errorf("outlet: %w", err)
	}
	o.door.there = func(id uint64) bool { return o.srv.GetClient(id) != nil }
	if o.srv, err = embedded.New(opts, embedded.Words{Log: c.Log, Name: "outlet", Warn: slog.LevelDebug, Error: slog.LevelInfo}); err != nil {
		return nil, err
	}
	if o.conn, err = embedded.Start(o.srv, o.door.token); err != nil {
		return nil, fmt.Errorf("outlet on %s: %w", c.Listen, err)
	}
	if o.js, err = jetstream.New(o.conn); err != nil {
		o.Close()
		return nil, fmt.Errorf("outlet: %w", err)
	}
	return o, nil
}

func (c *Config) options(d *door) (*server.Options, error) {
	host, port, err := embedded.Split(c.Listen)
	if err != nil {
		return nil, err
	}
	secured := c.TLS
	if secured != nil {
		secured = secured.Clone()
		secured.ClientAuth, secured.ClientCAs = tls.RequestClientCert, nil // of any issuer: door.Check goes by the key
	}
	opts := &server.Options{ServerName: "outlet-" + c.Node, Host: host, Port: port, NoSigs: true, NoLog: true, TLSConfig: secured, TLSTimeout: 10,
		MaxPayload: mostBytes * 2, MaxConn: 1000, JetStream: true, StoreDir: c.Dir, JetStreamMaxMemory: 2 * room, JetStreamMaxStore: 1 << 20, CustomClientAuthentication: d}
	if len(c.Peers) == 0 {
		return opts, nil
	}
	if host, port, err = embedded.Split(c.Routes); err != nil {
		return nil, err
	}
	opts.Cluster = server.ClusterOpts{Name: "outlet", Host: host, Port: port, TLSConfig: c.PeerTLS, TLSTimeout: 10, NoAdvertise: true}
	for _, p := range c.Peers {
		opts.Routes = append(opts.Routes, &url.URL{Scheme: "nats", Host: p})
	}
	return opts, nil
}

// Recheck ends the connections of who may not subscribe any more.
func (o *Outlet) Recheck() {
	for _, id := range o.door.gone() {
		_ = o.srv.DisconnectClientByID(id) // it may have gone by itself
	}
}

// Close ends it and waits.
func (o *Outlet) Close() { embedded.Close(o.srv, o.conn) }

// Begin sees that the stream is there: a subscriber has a place in it.
func (o *Outlet) Begin(ctx context.Context) error {
	_, err := o.stream(ctx)
	return err
}

// stream gives the stream, made if it is not there.
func (o *Outlet) stream(ctx context.Context) (jetstream.Stream, error) {
	return o.js.CreateOrUpdateStream(ctx, jetstream.StreamConfig{Name: streamName, Subjects: []string{streamName}, Storage: jetstream.MemoryStorage,
		Replicas: o.size, MaxBytes: room, MaxAge: keep, Discard: jetstream.DiscardOld, Duplicates: time.Second})
}

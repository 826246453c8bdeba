// Package regulator answers those who watch over the county, such as a province's platform for online care: they fetch the classes
// of data that the rules name, as JSON over HTTPS, and are known by the certificate that a security officer let in.
//
//	GET /v1/                                          which classes there are
//	GET /v1/staff?from=2030-01-01&until=2030-01-31    the rows of one
//
// What a class says and who may fetch it is the subscribers' service's business. That something changed they hear from the
// outlet (cloud/gateway/outlet).
package regulator

import (
	"context"
	"crypto/tls"
	"encoding/json"
	"fmt"
	"io"
	"log/slog"
	"net"
	"net/http"
	"strconv"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/oversight/subscribers"
	"xiangyi/protocol/enrol"
	"xiangyi/protocol/host/web"
)

// Door is what it needs of care.Engine.
type Door interface {
	// ShowPages audits several reads as one.
	ShowPages(ctx context.Context, r care.Request, next func(page any) ([]byte, error)) error
}

// Config of a Desk.
type Config struct {
	Listen   string
	TLS      *tls.Config            // this node's own certificate
	Who      func(enrol.Box) string // whose key it is: a subscriber's name, or ""
	Engine   Door
	Log      *slog.Logger
	Dir      string // for spool files; empty: the system's temporary directory
	Unsynced subscribers.Unsynced
}

// Desk is a running one.
type Desk struct {
	Config
	listener net.Listener
}

// Open opens the address.
func Open(c Config) (*Desk, error) {
	own := c.TLS.Clone() // any certificate may come: which key it is decides
	own.ClientAuth, own.NextProtos, own.MinVersion = tls.RequireAnyClientCert, []string{"http/1.1"}, tls.VersionTLS12
	own.VerifyPeerCertificate, own.VerifyConnection, own.ClientCAs = nil, nil, nil // a named CA makes clients withhold theirs
	l, err := tls.Listen("tcp", c.Listen, own)
	if err != nil {
		return nil, fmt.Errorf("regulator: %w", err)
	}
	return &Desk{c, l}, nil
}

// Addr is where it answers.
func (d *Desk) Addr() string { return d.listener.Addr().String() }

// Run answers until its context ends.
func (d *Desk) Run(ctx context.Context) error {
	mux := http.NewServeMux()
	mux.HandleFunc("GET /v1/{class}", d.answer)
	mux.HandleFunc("GET /v1/{$}", d.answer)
	return web.Serve(d.listener, mux, 5*time.Second)(ctx)
}

// Close frees the address. It may be called twice.
func (d *Desk) Close() { _ = d.listener.Close() }

func (d *Desk) answer(w http.ResponseWriter, r *http.Request) {
	w.Header().Set("Content-Type", "application/json; charset=utf-8")
	w.Header().Set("Cache-Control", "no-store")
	who := d.Who(enrol.BoxOf(r.TLS.PeerCertificates[0]))
	if who == "" {
		say(w, http.StatusForbidden, protocol.Refuse("no-subscriber", "这张证书没有登记"))
		return
	}
	err := d.serve(r.Context(), w, subscribers.Wanted{Name: who, Class: r.PathValue("class"), From: r.FormValue("from"), Until: r.FormValue("until")})
	if refusal, refused := protocol.AsRefusal(err); refused {
		say(w, statusOf(refusal.Code), refusal)
	} else if err != nil {
		d.Log.Warn("a regulator is not answered", "who", who, "err", err)
		say(w, http.StatusServiceUnavailable, protocol.Refuse("later", "现在不能回答，请过一会儿再取"))
	}
}

// serve has written nothing when it returns an error.
func (d *Desk) serve(ctx context.Context, w http.ResponseWriter, in subscribers.Wanted) error {
	unsynced, err := d.Unsynced.List(ctx, in)
	if err != nil {
		return err
	}
	s, err := fetch(ctx, d.Engine, d.Dir, care.SubscriberPartner(in.Name), in)
	if err != nil {
		return err
	}
	defer s.file.Close()
	if in.Class == "" {
		write(w, http.StatusOK, s.Answer)
		return nil
	}
	body, size := s.body(map[string]any{
		"title": s.Title, "columns": s.Columns, "keys": s.Keys, "count": s.count, "unsynced": unsynced,
	})
	w.Header().Set("Content-Length", strconv.FormatInt(size, 10))
	_, _ = io.Copy(w, body) // the client sees a body that is shorter than its length
	return nil
}

// statusOf is the one table from refusals to HTTP here.
func statusOf(c protocol.Code) int {
	switch c {
	case "no-class", "not-kept":
		return http.StatusNotFound
	case "bad-span":
		return http.StatusBadRequest
	}
	return http.StatusForbidden
}

func say(w http.ResponseWriter, status int, r *protocol.Refusal) {
	write(w, status, map[string]string{"code": string(r.Code), "words": r.Words})
}

func write(w http.ResponseWriter, status int, body any) {
	w.WriteHeader(status)
	_ = json.NewEncoder(w).Encode(body) // who asked is gone
}

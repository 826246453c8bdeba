// Package fhir serves the county's records as FHIR R4 to registered backend clients; see docs/reference/fhir.md. Any node answers
// any request: tokens and links are sealed under a county key, and jobs and subscriptions are ledger records.
package fhir

import (
	"context"
	"errors"
	"io"
	"log/slog"
	"net/http"
	"time"

	"xiangyi/cloud/connect"
	"xiangyi/cloud/connect/fhir/internal/index"
	"xiangyi/cloud/connect/fhir/resource"
	"xiangyi/protocol"
	"xiangyi/protocol/cache"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/oversight/subscribers"
	"xiangyi/protocol/host/ratelimit"
	"xiangyi/protocol/host/web"
	"xiangyi/protocol/seal"
)

type (
	object = resource.Object
	list   = resource.List
)

// Config of a Server.
type Config struct {
	Address string // the origin that clients use; the FHIR base is Address + "/fhir"
	Rate    int    // requests a second for each client; 0 is 50
	Dir     string // for the index
	Secret  []byte // that of the nodes alone, and never rotated: ids, the index and subscription headers depend on it
	Store   protocol.Store
	Engine  *care.Engine
	Blobs   web.Blobs
	Now     func() time.Time
	Rand    io.Reader
	Log     *slog.Logger

	// TokenSecret is the county's newest secret, so that a rotation ends tokens and links. Empty: Secret.
	TokenSecret []byte
	// Pseudonyms adds an identifier to Patient. Nil: none.
	Pseudonyms *Pseudonyms
	// Restores lists the county's recoveries from a backup. Nil: there were none.
	Restores func(context.Context) ([]Restore, error)
	Unsynced subscribers.Unsynced
}

// Server is an http.Handler.
type Server struct {
	config    Config
	base      string
	started   time.Time
	ids       resource.IDs
	cipher    *seal.Cipher
	tickets   *seal.Cipher
	index     *index.Index
	mux       http.ServeMux
	byClient  *ratelimit.Limiter
	byAddress *ratelimit.Limiter
	keySets   *cache.Cache[string, *keySet] // by address
	downloads chan struct{}
}

// Open opens the index. Run keeps it current.
func Open(c Config) (s *Server, err error) {
	if len(c.TokenSecret) == 0 {
		c.TokenSecret = c.Secret
	}
	if c.Restores == nil {
		c.Restores = func(context.Context) ([]Restore, error) { return nil, nil }
	}
	key := seal.Derive(c.Secret, "xiangyi fhir ids")
	s = &Server{
		config:    c,
		base:      c.Address + "/fhir",
		started:   c.Now(),
		ids:       resource.IDs{Tokens: seal.NewTokens(key[:])},
		cipher:    seal.Derive(c.Secret, "xiangyi fhir tokens").Prepare(),
		tickets:   seal.Derive(c.TokenSecret, "xiangyi fhir tickets").Prepare(),
		byClient:  newLimiter(c),
		byAddress: newLimiter(c),
		keySets:   newKeySets(),
		downloads: make(chan struct{}, maxDownloads),
	}
	s.index, err = index.Open(index.Config{
		Dir:      c.Dir,
		Feed:     c.Store,
		IDs:      s.ids,
		Restores: c.Restores,
		Secret:   c.Secret,
		Rand:     c.Rand,
	})
	if err != nil {
		return nil, err
	}
	s.route()
	return s, nil
}

func (s *Server) route() {
	for pattern, h := range map[string]handler{
		"GET /fhir/metadata":                        s.capabilities,
		"GET /fhir/.well-known/smart-configuration": s.smartConfiguration,
		"POST /auth/token":                          s.token,
		"GET /media/{link}":                         s.media,
		"/":                                         unsupported,
	} {
		s.mux.Handle(pattern, s.serve(h))
	}
	routes := map[string]handler{
		"GET /fhir/_history":             s.history,
		"GET /fhir/$export":              s.export,
		"POST /fhir/$export":             s.export,
		"GET /fhir/Patient/$export":      s.export,
		"POST /fhir/Patient/$export":     s.export,
		"GET /fhir/_jobs/{id}":           s.manifest,
		"DELETE /fhir/_jobs/{id}":        s.cancelExport,
		"GET /fhir/_jobs/{id}/{file}":    s.download,
		"POST /fhir/Subscription":        s.saveSubscription,
		"PUT /fhir/Subscription/{id}":    s.saveSubscription,
		"GET /fhir/Subscription":         s.listSubscriptions,
		"GET /fhir/Subscription/{id}":    s.readSubscription,
		"DELETE /fhir/Subscription/{id}": s.deleteSubscription,
	}
	for _, t := range resource.Types {
		add := func(method, path string, h handler) {
			routes[method+" /fhir/"+t.Name+path] = func(r *request) error {
				r.typ = &t
				return h(r)
			}
		}
		add("GET", "", s.search)
		add("POST", "/_search", s.search)
		add("GET", "/_history", s.history)
		add("GET", "/{id}", s.read)
		add("GET", "/{id}/_history", s.history)
		add("GET", "/{id}/_history/{version}", s.read)
	}
	for pattern, h := range routes {
		s.mux.Handle(pattern, s.serve(s.authorised(h)))
	}
}

func (s *Server) ServeHTTP(w http.ResponseWriter, r *http.Request) { s.mux.ServeHTTP(w, r) }

// Run indexes the ledger until ctx ends.
func (s *Server) Run(ctx context.Context) error {
	var last protocol.Cursor
	for pause := time.Second; connect.Await(ctx, s.config.Store, last, pause, connect.MaxWait) == nil; {
		last, pause = s.config.Store.Last(), time.Second
		if _, _, err := s.index.CatchUp(ctx); err != nil && ctx.Err() == nil && last > 0 {
			s.config.Log.Warn("FHIR index is behind", "err", err)
			pause = time.Minute
		}
	}
	return ctx.Err()
}

// Close closes the index.
func (s *Server) Close() error { return s.index.Close() }

// head brings the index up to this node's ledger, and has the county date what stations have just sent.
func (s *Server) head(ctx context.Context) (index.Head, error) {
	ctx, cancel := context.WithTimeout(ctx, maxWait)
	defer cancel()
	head, undated, err := s.index.CatchUp(ctx)
	if err == nil && undated {
		if _, err = s.do(ctx, "fhir", subscribers.Stamp, "", struct{}{}); err == nil {
			head, _, err = s.index.CatchUp(ctx)
		}
	}
	return head, err
}

// barrier returns once this node holds everything that the county has acknowledged so far.
func (s *Server) barrier(r *request) error {
	ctx, cancel := context.WithTimeout(r.Context(), maxWait)
	defer cancel()
	last := s.config.Store.Last()
	stamp, err := s.do(ctx, r.client.actor(), subscribers.Stamp, "", struct{}{})
	if err == nil {
		_, err = protocol.News(ctx, s.config.Store, last, func(c *protocol.Change) bool { return c.Position == stamp.Change })
	}
	return err
}

// confirmAbsence repeats a read that found nothing behind a barrier. The client may have the id from a node that is
// ahead of this one, and takes 404 as final.
func (s *Server) confirmAbsence(r *request, read func() error) error {
	if err := read(); err != errNotFound {
		return err
	}
	if err := s.barrier(r); err != nil {
		return err
	}
	return read()
}

func (s *Server) do(ctx context.Context, as care.ID, name protocol.ActionName, key string, in any) (care.Answer, error) {
	input, err := protocol.Encode(in)
	if err != nil {
		return care.Answer{}, err
	}
	ctx, cancel := context.WithTimeout(ctx, maxWait)
	defer cancel()
	return s.config.Engine.Do(ctx, care.Request{Actor: care.Machine(as), Name: name, Input: input, Key: key})
}

// stored reads the job or subscription that a request names.
func stored[T any](s *Server, r *request, c care.Collection[T]) (record T, err error) {
	id := care.ID(r.PathValue("id"))
	if !id.Valid() {
		return record, errNotFound
	}
	err = s.confirmAbsence(r, func() error {
		return s.config.Store.View(r.Context(), func(rd protocol.Reader) (err error) {
			if record, _, err = care.Read(rd, c, id); errors.Is(err, protocol.ErrNotFound) {
				return errNotFound
			}
			return err
		})
	})
	return record, err
}

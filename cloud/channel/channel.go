// Package channel is the JSON interface through which a host app, such as a bank's terminal or a mini-program, offers a
// resident booking and reports in its own screens. Each route runs the action and view of the phone's page as the same
// actor, so access, protection, quotas and audit are the engine's. docs/contracts/channel.openapi.yaml is the contract.
package channel

import (
	"context"
	"encoding/json"
	"io"
	"net/http"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/host/web"
	"xiangyi/protocol/seal"
)

const (
	// Prefix starts every path of the interface.
	Prefix = "/api/v1/"
	// TokenLifetime is how long a bearer token lasts.
	TokenLifetime = 15 * time.Minute

	maxBody = 8 << 10
	maxKey  = 128
)

// Config of the interface on one node.
type Config struct {
	Host   *web.Host // the phone channel's
	Secret []byte    // the same on every node
	Check  string    // where anybody can check a paper's code
	// SignIn uses a host app's JWT up and returns its resident.
	SignIn func(ctx context.Context, jwt string) (web.Session, error)
}

// API serves the interface. It reads and sets no cookie, and allows no cross-origin access.
type API struct {
	config Config
	host   *web.Host
	tokens *web.Sessions
	mux    *http.ServeMux
}

// New makes the interface.
func New(c Config) *API {
	a := &API{config: c, host: c.Host, mux: http.NewServeMux()}
	// With a key of their own, tokens open no page, and cookies are no tokens.
	a.tokens = &web.Sessions{Key: seal.Derive(c.Secret, "sessions", []byte("channel")), Rand: c.Host.Rand, Now: c.Host.Now}
	a.handle("POST "+Prefix+"token", a.exchange)
	for _, route := range Routes {
		a.handle(route.Method+" "+Prefix+route.Path, func(r *http.Request) (any, error) { return a.run(&route, r) })
	}
	a.handle(Prefix, func(*http.Request) (any, error) { return nil, protocol.ErrNotFound })
	return a
}

// Caller is the resident whose token a request bears, or a visitor.
func (a *API) Caller(r *http.Request) web.Session { return a.tokens.Bearer(r) }

// ServeHTTP implements http.Handler.
func (a *API) ServeHTTP(w http.ResponseWriter, r *http.Request) { a.mux.ServeHTTP(w, r) }

func (a *API) handle(pattern string, answer func(*http.Request) (any, error)) {
	a.mux.HandleFunc(pattern, func(w http.ResponseWriter, r *http.Request) {
		r.Body = http.MaxBytesReader(w, r.Body, maxBody)
		w.Header().Set("Cache-Control", "no-store")
		w.Header().Set("X-Content-Type-Options", "nosniff")
		body, err := answer(r)
		if err != nil {
			a.fail(w, r, err)
		} else if file, ok := body.(care.File); ok {
			web.Save(w, file)
		} else {
			writeJSON(w, http.StatusOK, "application/json", body)
		}
	})
}

func writeJSON(w http.ResponseWriter, status int, mediaType string, body any) {
	w.Header().Set("Content-Type", mediaType)
	w.WriteHeader(status)
	_ = json.NewEncoder(w).Encode(body) // the client may have gone
}

// readField reads a body that is a JSON object with one text. An unknown member is refused, not ignored.
func readField(r *http.Request, name string) (string, error) {
	malformed := protocol.Refuse("bad-input", "填写的内容看不懂，请检查后重试").OnField(name)
	raw, err := io.ReadAll(r.Body)
	if err != nil {
		return "", malformed
	}
	var members map[string]string
	if err := json.Unmarshal(raw, &members); err != nil {
		return "", malformed
	}
	if len(members) != 1 || members[name] == "" {
		return "", malformed
	}
	return members[name], nil
}

type token struct {
	AccessToken string `json:"accessToken"`
	ExpiresIn   int    `json:"expiresIn"`
}

func (a *API) exchange(r *http.Request) (any, error) {
	jwt, err := readField(r, "assertion")
	if err != nil {
		return nil, err
	}
	who, err := a.config.SignIn(r.Context(), jwt)
	if err != nil {
		return nil, err
	}
	bearer, err := a.tokens.Issue(who, TokenLifetime)
	return token{bearer, int(TokenLifetime.Seconds())}, err
}

// run checks token and consent, runs the route's action if it has one, and presents its view.
func (a *API) run(route *Route, r *http.Request) (any, error) {
	who := a.Caller(r)
	if who.IsVisitor() {
		return nil, protocol.Refuse(invalidToken, "登录已经过期，请重新登录")
	}
	ctx, actor := r.Context(), a.host.Actor(who)
	for _, purpose := range route.Consents {
		if _, err := a.show(ctx, actor, identity.ConsentCheck, fields{"purpose": string(purpose)}); err != nil {
			return nil, err
		}
	}
	in, err := route.input(r)
	if err != nil {
		return nil, err
	}
	if route.Action != "" {
		answer, err := a.do(r, who, route.Action, in)
		if err != nil {
			return nil, err
		}
		if route.creates != "" {
			in = fields{route.creates: string(answer.About.ID)}
		}
	}
	shown, err := a.show(ctx, actor, route.View, in)
	if err != nil {
		return nil, err
	}
	return route.present(a, shown)
}

func (a *API) show(ctx context.Context, actor care.Actor, view protocol.ActionName, in fields) (any, error) {
	input, err := protocol.Encode(in)
	if err != nil {
		return nil, err
	}
	return a.host.Engine.Show(ctx, care.Request{Actor: actor, Name: view, Input: input})
}

// do scopes the client's key to its app and resident, since the engine's keys are county-wide and clients choose theirs.
func (a *API) do(r *http.Request, who web.Session, action protocol.ActionName, in fields) (care.Answer, error) {
	key := r.Header.Get("Idempotency-Key")
	if key == "" || len(key) > maxKey {
		return care.Answer{}, protocol.Refuse("bad-input", "填写的内容看不懂，请检查后重试").OnField("Idempotency-Key")
	}
	input, err := protocol.Encode(in)
	if err != nil {
		return care.Answer{}, err
	}
	key = web.FormKey(who.App.Issuer+"\x00"+string(who.Actor.ID)+"\x00"+key, action, input)
	return a.host.Do(r.Context(), care.Request{Actor: a.host.Actor(who), Name: action, Input: input, Key: key})
}

// chinese gives a text as the Chinese page shows it.
func (a *API) chinese(text string, args ...any) string {
	return a.host.Words.Text(screen.Chinese, text, args...)
}

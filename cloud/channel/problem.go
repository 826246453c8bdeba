package channel

import (
	"cmp"
	"errors"
	"net/http"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/host/web"
)

// The codes that do not come from the engine.
const (
	invalidToken protocol.Code = "invalid-token"
	tooMany      protocol.Code = "too-many"
	unavailable  protocol.Code = "unavailable"
)

// problem is an error in the form of RFC 9457.
type problem struct {
	Status int           `json:"status"`
	Code   protocol.Code `json:"code"`
	Detail string        `json:"detail"`
	Field  string        `json:"field,omitempty"`
	Page   string        `json:"page,omitempty"`
}

// Overloaded answers a request that is beyond a rate limit.
func (a *API) Overloaded(w http.ResponseWriter, r *http.Request) {
	a.fail(w, r, protocol.Refuse(tooMany, "操作太频繁，请过一分钟再试"))
}

func (a *API) fail(w http.ResponseWriter, r *http.Request, err error) {
	refusal, refused := protocol.AsRefusal(err)
	switch {
	case refused:
	case errors.Is(err, protocol.ErrNotFound):
		refusal = protocol.Refuse("not-found", "没有找到这一页，可能已经换了地方")
	default:
		a.host.Log.Error("channel request failed", "route", r.Pattern, "err", err)
		refusal = protocol.Refuse(unavailable, "这一步没有办成。请稍等再试，或请村医帮忙。")
	}
	p := problem{Status: statusOf(refusal), Code: refusal.Code, Field: refusal.Field, Page: refusal.Next}
	// Of a refusal that a repeated key recalls, the store has only the code.
	p.Detail = a.chinese(cmp.Or(refusal.Words, "这一步没有办成。请稍等再试，或请村医帮忙。"), refusal.Args...)
	if p.Status == http.StatusUnauthorized {
		w.Header().Set("WWW-Authenticate", `Bearer error="invalid_token"`)
	}
	writeJSON(w, p.Status, "application/problem+json", p)
}

func statusOf(r *protocol.Refusal) int {
	switch {
	case r.Code == invalidToken, slices.Contains(care.SignedOut, r.Code):
		return http.StatusUnauthorized
	case r.Code == tooMany:
		return http.StatusTooManyRequests
	case r.Code == unavailable:
		return http.StatusServiceUnavailable
	}
	return web.StatusOf(r)
}

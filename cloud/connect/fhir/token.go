package fhir

import (
	"cmp"
	"errors"
	"net/http"
	"regexp"
	"slices"
	"strings"

	"github.com/go-jose/go-jose/v4"
	"github.com/go-jose/go-jose/v4/jwt"

	"xiangyi/protocol"
	"xiangyi/protocol/care/service/oversight/subscribers"
	"xiangyi/protocol/host/ratelimit"
)

var (
	algorithms  = []jose.SignatureAlgorithm{jose.RS384, jose.ES384}
	scopeSyntax = regexp.MustCompile(`^system/(\*|[A-Za-z]+)\.(read|write|\*|c?r?u?d?s?)$`)
	v1Scopes    = map[string]string{"read": "rs", "write": "cud", "*": "cruds"}
)

// parseScope reads a SMART v1 or v2 system scope. One with a search restriction grants nothing.
func parseScope(scope string) (typ, permissions string) {
	if m := scopeSyntax.FindStringSubmatch(scope); m != nil {
		return m[1], cmp.Or(v1Scopes[m[2]], m[2])
	}
	return "", ""
}

func (s *Server) tokenURL() string { return s.config.Address + "/auth/token" }

func invalidClient(why string) error { return fail(http.StatusBadRequest, "invalid_client", "%s", why) }

// token is the SMART Backend Services token endpoint. Its errors are those of OAuth 2.0.
func (s *Server) token(r *request) error {
	if !s.byAddress.Allow(ratelimit.Address(r.Request), s.config.Now()) {
		return errThrottled
	}
	if err := r.addForm(); err != nil {
		return err
	}
	err := s.grant(r)
	if refusal, refused := protocol.AsRefusal(err); refused {
		err = fail(http.StatusBadRequest, "unauthorized_client", "no partner agreement is in force: %s", refusal.Code)
	}
	if p, ok := errors.AsType[*problem](err); ok {
		return r.replyJSON(p.status, map[string]any{"error": p.code, "error_description": p.text})
	}
	return err
}

func (s *Server) grant(r *request) error {
	if r.params.Get("grant_type") != "client_credentials" {
		return fail(http.StatusBadRequest, "unsupported_grant_type", "use client_credentials")
	}
	c, claims, err := s.authenticate(r)
	if err != nil {
		return err
	}
	key := s.onceKey("jti", c.Name, claims.ID)
	if answer, err := s.do(r.Context(), c.actor(), subscribers.IssueToken, key, subscribers.Which{Name: c.Name}); err != nil {
		return err
	} else if answer.Repeat {
		return invalidClient("this jti was used before")
	}
	var scopes []string
	for scope := range strings.FieldsSeq(r.params.Get("scope")) {
		typ, permissions := parseScope(scope)
		if permissions != "" && (typ == "*" || c.granted(typ)) && !slices.Contains(scopes, scope) {
			scopes = append(scopes, scope)
		}
	}
	if scopes == nil {
		return fail(http.StatusBadRequest, "invalid_scope", "no requested scope is granted; try system/*.rs")
	}
	scope := strings.Join(scopes, " ")
	token, err := s.issue("token", c, scope, tokenLifetime)
	if err != nil {
		return err
	}
	return r.replyJSON(http.StatusOK, map[string]any{
		"access_token": token, "token_type": "bearer", "expires_in": tokenLifetime.Seconds(), "scope": scope,
	})
}

// authenticate verifies the client assertion. It does not tell an unknown or stopped client from a wrong key, since
// anybody can ask.
func (s *Server) authenticate(r *request) (*client, *jwt.Claims, error) {
	var claims jwt.Claims
	assertion, err := jwt.ParseSigned(r.params.Get("client_assertion"), algorithms)
	if err != nil || assertion.UnsafeClaimsWithoutVerification(&claims) != nil || !protocol.Site(claims.Issuer).Valid() ||
		r.params.Get("client_assertion_type") != "urn:ietf:params:oauth:client-assertion-type:jwt-bearer" {
		return nil, nil, invalidClient("want a jwt-bearer client_assertion signed with RS384 or ES384, iss the client_id")
	}
	c, err := s.loadClient(r.Context(), claims.Issuer)
	if _, refused := protocol.AsRefusal(err); err != nil && !refused { // IssueToken refuses, on record
		return nil, nil, err
	}
	keys := s.keysOf(r.Context(), c, assertion.Headers[0].ExtraHeaders["jku"])
	signed := slices.ContainsFunc(keys, func(k jose.JSONWebKey) bool {
		return (k.KeyID == "" || k.KeyID == assertion.Headers[0].KeyID) && assertion.Claims(k.Key, &claims) == nil
	})
	now := s.config.Now()
	switch {
	case !signed:
		err = invalidClient("the client is unknown or was stopped, or none of its registered keys signed the assertion")
	case claims.Subject != c.Name || claims.ID == "" || cmp.Or(r.params.Get("client_id"), c.Name) != c.Name:
		err = invalidClient("sub must be the client_id, and jti is required")
	case !claims.Audience.Contains(s.tokenURL()):
		err = invalidClient("aud must be " + s.tokenURL())
	case claims.Expiry == nil || claims.Expiry.Time().After(now.Add(tokenLifetime+clockSkew)) ||
		claims.ValidateWithLeeway(jwt.Expected{Time: now}, clockSkew) != nil:
		err = invalidClient("exp must be within the next five minutes; check the clock")
	default:
		err = nil
	}
	return c, &claims, err
}

package fhir

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"

	"xiangyi/cloud/connect/fhir/resource"
	"xiangyi/protocol"
)

const fhirJSON = "application/fhir+json"

type handler func(*request) error

type request struct {
	*http.Request
	w      http.ResponseWriter
	params url.Values // without _format and _pretty
	client *client
	typ    *resource.Type // nil at system level
}

// problem is an error that the client is told of, as an OperationOutcome.
type problem struct {
	status     int
	code, text string
}

func (p *problem) Error() string { return p.text }

func fail(status int, code, format string, args ...any) error {
	return &problem{status, code, fmt.Sprintf(format, args...)}
}

func invalid(format string, args ...any) error {
	return fail(http.StatusBadRequest, "invalid", format, args...)
}

func forbidden(format string, args ...any) error {
	return fail(http.StatusForbidden, "forbidden", format, args...)
}

func unknownParameter(name string) error {
	return fail(http.StatusBadRequest, "not-supported", "parameter %.60q is not supported here; see /fhir/metadata", name)
}

var (
	errNotFound = fail(http.StatusNotFound, "not-found", "not found")
	errTooLarge = fail(http.StatusRequestEntityTooLarge, "too-long", "the body exceeds %d bytes", maxBody)
)

func unsupported(r *request) error {
	if r.Method == http.MethodGet {
		return fail(http.StatusNotFound, "not-supported", "no such resource type or operation; see /fhir/metadata")
	}
	r.w.Header().Set("Allow", http.MethodGet)
	return fail(http.StatusMethodNotAllowed, "not-supported", "only Subscription can be written")
}

func (s *Server) serve(h handler) http.HandlerFunc {
	return func(w http.ResponseWriter, hr *http.Request) {
		w.Header().Set("Cache-Control", "no-store")
		w.Header().Set("X-Content-Type-Options", "nosniff")
		r := &request{Request: hr, w: w}
		r.extendDeadline()
		err := r.parse()
		if err == nil {
			err = h(r)
		}
		if err == nil {
			return
		}
		p := s.problemOf(r, err)
		switch p.status {
		case http.StatusUnauthorized:
			w.Header().Set("WWW-Authenticate", `Bearer error="invalid_token"`)
		case http.StatusTooManyRequests, http.StatusServiceUnavailable:
			w.Header().Set("Retry-After", "2")
		}
		if r.ContentLength != 0 {
			w.Header().Set("Connection", "close") // or net/http would wait for the body before it answers
		}
		_ = r.reply(p.status, outcome("error", p.code, p.text))
	}
}

func outcome(severity, code, text string) object {
	issue := object{"severity", severity, "code", code, "diagnostics", text}
	return object{"resourceType", "OperationOutcome", "issue", list{issue}}
}

func (s *Server) problemOf(r *request, err error) *problem {
	if p, ok := errors.AsType[*problem](err); ok {
		return p
	}
	refusal, refused := protocol.AsRefusal(err)
	switch {
	case !refused || refusal.Code == "no-such-action": // the latter: the leader is not upgraded yet
		s.config.Log.Warn("FHIR request failed", "route", r.Pattern, "err", err)
		return &problem{http.StatusServiceUnavailable, "transient", "the index or the ledger is not ready; try again"}
	case refusal.Code == "subscription-changed":
		return &problem{http.StatusConflict, "conflict", "the subscription changed meanwhile; try again"}
	}
	return &problem{http.StatusForbidden, "forbidden", string(refusal.Code) + ": " + refusal.Words}
}

func (r *request) parse() error {
	switch accept := r.Header.Get("Accept"); {
	case len(r.RequestURI) > maxURL:
		return fail(http.StatusRequestURITooLong, "too-long", "the URL exceeds %d bytes", maxURL)
	case r.ContentLength > maxBody:
		return errTooLarge
	case r.Method == http.MethodHead: // it would spend a link, or record a disclosure that did not happen
		r.w.Header().Set("Allow", http.MethodGet)
		return fail(http.StatusMethodNotAllowed, "not-supported", "use GET")
	case strings.Contains(accept, "xml") && !strings.Contains(accept+r.URL.Query().Get("_format"), "json") &&
		!strings.Contains(accept, "*/*"):
		return errFormat
	}
	r.params = url.Values{}
	return r.addParams(r.URL.RawQuery)
}

var errFormat = fail(http.StatusNotAcceptable, "not-supported", "only JSON is served")

// addParams refuses a malformed pair, which URL.Query would drop and so widen a search.
func (r *request) addParams(query string) error {
	params, err := url.ParseQuery(query)
	if err != nil {
		return invalid("malformed parameters: %.100v", err)
	}
	if params.Has("_format") && !strings.Contains(params.Get("_format"), "json") {
		return errFormat
	}
	for name, values := range params {
		if name != "_format" && name != "_pretty" {
			r.params[name] = append(r.params[name], values...)
		}
	}
	return nil
}

// only refuses other parameters than those named, and repeats.
func (r *request) only(names ...string) error {
	for _, name := range slices.Sorted(maps.Keys(r.params)) {
		if !slices.Contains(names, name) {
			return unknownParameter(name)
		}
		if len(r.params[name]) > 1 {
			return invalid("%s is given twice", name)
		}
	}
	return nil
}

func (r *request) body() ([]byte, error) {
	b, err := io.ReadAll(io.LimitReader(r.Body, maxBody+1))
	if err != nil {
		return nil, invalid("the body is incomplete")
	}
	if len(b) > maxBody {
		return nil, errTooLarge
	}
	return b, nil
}

// addForm adds the parameters in the body.
func (r *request) addForm() error {
	b, err := r.body()
	if err != nil {
		return err
	}
	return r.addParams(string(b))
}

func (r *request) extendDeadline() {
	_ = http.NewResponseController(r.w).SetWriteDeadline(time.Now().Add(writeTimeout)) // recorders have none
}

// Write writes part of a download. A client that stops reading is cut off.
func (r *request) Write(b []byte) (int, error) {
	r.extendDeadline()
	return r.w.Write(b)
}

// reply returns nil: if the write fails, there is nobody left to tell.
func (r *request) reply(status int, body object) error {
	r.w.Header().Set("Content-Type", fhirJSON+"; charset=utf-8")
	r.w.WriteHeader(status)
	_, _ = r.Write(resource.Append(nil, body))
	return nil
}

// replyJSON is reply for OAuth and Bulk Data documents, which are not resources.
func (r *request) replyJSON(status int, body map[string]any) error {
	r.w.Header().Set("Content-Type", "application/json")
	r.w.WriteHeader(status)
	_ = json.NewEncoder(r).Encode(body)
	return nil
}

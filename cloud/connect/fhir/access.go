package fhir

import (
	"cmp"
	"context"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"time"

	"xiangyi/cloud/connect/fhir/resource"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/oversight/subscribers"
	"xiangyi/protocol/seal"
)

// client is a registered client whose partner agreement is in force.
type client struct {
	subscribers.Client
	ground care.Ground
	scopes []string
}

func (c *client) actor() care.ID { return subscribers.ClientPartner(c.Name) }

func (c *client) granted(typ string) bool {
	t := resource.TypeOf(typ)
	return typ == "Subscription" || t != nil && slices.Contains(c.Reads, t.Grant)
}

// need checks a SMART permission, one of "cruds", against the registration and the token.
func (c *client) need(typ, permission string) error {
	if !c.granted(typ) {
		return forbidden("this client is not granted %s", typ)
	}
	for _, scope := range c.scopes {
		if of, permissions := parseScope(scope); (of == typ || of == "*") && strings.Contains(permissions, permission) {
			return nil
		}
	}
	return forbidden("the token lacks the scope system/%s.%s", typ, permission)
}

// types lists the resource types for which the client has a permission.
func (c *client) types(permission string) (out []string) {
	for _, t := range resource.Types {
		if c.need(t.Name, permission) == nil {
			out = append(out, t.Name)
		}
	}
	return out
}

func (s *Server) loadClient(ctx context.Context, name string) (*client, error) {
	c := &client{}
	return c, s.config.Store.View(ctx, func(r protocol.Reader) (err error) {
		if c.Client, err = subscribers.ActiveClient(r, name); err != nil {
			return err
		}
		use, _, err := care.Read(r, care.UseKind, c.actor())
		c.ground = use.Ground
		return err
	})
}

// ticket is the content of an access token or a one-time link.
type ticket struct {
	Client  string
	Serial  int
	Expires int64
	Scope   string // scopes, or the id of the linked resource
}

var sealedText = base64.RawURLEncoding.Strict()

// cipherFor gives the rotating key for what grants access, and the permanent one for the rest.
func (s *Server) cipherFor(purpose string) *seal.Cipher {
	if purpose == "token" || purpose == "link" {
		return s.tickets
	}
	return s.cipher
}

// seal encrypts and authenticates a value for one purpose.
func (s *Server) seal(purpose string, v any) (string, error) {
	plain, err := json.Marshal(v)
	if err != nil {
		return "", err
	}
	sealed, err := s.cipherFor(purpose).Seal(s.config.Rand, plain, []byte(purpose))
	return sealedText.EncodeToString(sealed), err
}

// unseal accepts one spelling only, since a link is marked as used by its text.
func (s *Server) unseal(purpose, text string, v any) bool {
	sealed, err := sealedText.DecodeString(text)
	if err != nil || sealedText.EncodedLen(len(sealed)) != len(text) {
		return false
	}
	plain, err := s.cipherFor(purpose).Open(sealed, []byte(purpose))
	return err == nil && json.Unmarshal(plain, v) == nil
}

func (s *Server) issue(purpose string, c *client, scope string, lifetime time.Duration) (string, error) {
	return s.seal(purpose, ticket{c.Name, c.Serial, s.config.Now().Add(lifetime).Unix(), scope})
}

// redeem sets r.client from a ticket, and returns rejected if the ticket is not valid.
func (s *Server) redeem(r *request, purpose, text string, rejected error) (scope string, err error) {
	var t ticket
	if !s.unseal(purpose, text, &t) || s.config.Now().Unix() >= t.Expires {
		return "", rejected
	}
	if !s.byClient.Allow(t.Client, s.config.Now()) {
		return "", errThrottled
	}
	if r.client, err = s.loadClient(r.Context(), t.Client); r.client.Name != "" && r.client.Serial != t.Serial {
		return "", rejected
	}
	return t.Scope, err
}

var errLogin = fail(http.StatusUnauthorized, "login", "a valid bearer token is required")

// authorised authenticates a request, and audits it if it is forbidden.
func (s *Server) authorised(h handler) handler {
	return func(r *request) error {
		scheme, token, _ := strings.Cut(r.Header.Get("Authorization"), " ")
		if !strings.EqualFold(scheme, "Bearer") {
			return errLogin
		}
		scope, err := s.redeem(r, "token", token, errLogin)
		_, suspended := protocol.AsRefusal(err)
		if err == nil {
			r.client.scopes = strings.Fields(scope)
			err = h(r)
		}
		if p, ok := errors.AsType[*problem](err); suspended || ok && p.status == http.StatusForbidden {
			denial := subscribers.Access{Client: r.client.Name, Denied: "not-let"}
			_, _ = s.do(r.Context(), r.client.actor(), subscribers.Disclose, "", denial) // always refused
		}
		return err
	}
}

// onceKey makes an idempotency key. The ledger reports its second use, whichever node asks.
func (s *Server) onceKey(parts ...string) string {
	token := s.ids.Tokens.Make([]byte("once"), []byte(strings.Join(parts, "\x00")))
	return fmt.Sprintf("fhir:%x", token[:])
}

// render runs use with a renderer for the client.
func (s *Server) render(ctx context.Context, c *client, use func(*resource.Renderer) error) error {
	var linkErr error
	link := func(id resource.ID) string {
		text, err := s.issue("link", c, id.String(), linkLifetime)
		linkErr = cmp.Or(linkErr, err)
		return s.config.Address + "/media/" + text
	}
	err := s.config.Store.View(ctx, func(r protocol.Reader) error {
		before := func(c protocol.Cursor) protocol.Reader {
			return s.config.Engine.Linked(resource.Earlier{Reader: r, Cursor: c})
		}
		return use(&resource.Renderer{
			Reader: care.Established(r), Merged: s.config.Engine.Linked(r), IDs: s.ids, Grants: c.Reads, Ground: c.ground,
			Before: before, Link: link, Pseudonym: s.config.Pseudonyms.identifier(c.Name),
		})
	})
	return cmp.Or(err, linkErr)
}

// tally counts the resources of a response by patient; "" stands for none.
type tally map[care.ID]int

func tallyOf(entries []entry) tally {
	t := tally{}
	for i := range entries {
		if entries[i].body != nil {
			t[entries[i].Subject]++
		}
	}
	return t
}

// audit commits the record of a disclosure. Nothing may be sent before it has succeeded.
func (s *Server) audit(ctx context.Context, c *client, what, key string, t tally) (repeat bool, err error) {
	access := subscribers.Access{Client: c.Name, What: what}
	for person, n := range t {
		if access.Count += n; person != "" {
			access.People, access.Person = access.People+1, person
		}
	}
	if access.People > 1 {
		access.Person = ""
	}
	answer, err := s.do(ctx, c.actor(), subscribers.Disclose, key, access)
	if err == nil && !answer.Repeat {
		logRequest(ctx, c, what)
	}
	return answer.Repeat, err
}

package fhir

import (
	"cmp"
	"context"
	"encoding/json"
	"net/http"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"time"

	"xiangyi/cloud/connect/fhir/internal/index"
	"xiangyi/cloud/connect/fhir/resource"
	"xiangyi/protocol"
	"xiangyi/protocol/care/service/oversight/subscribers"
)

var channelHeader = regexp.MustCompile(`^((?i:Authorization)|[Xx]-[A-Za-z0-9-]+): *[!-~][ -~]*$`)

type subscriptionInput struct {
	ResourceType, ID, Status, Reason, Criteria string

	End     time.Time
	Channel struct {
		Type, Endpoint, Payload string
		Header                  []string
	}
	Filters           json.RawMessage `json:"_criteria"`
	ModifierExtension json.RawMessage
}

func parseSubscription(r *request) (in subscriptionInput, err error) {
	body, err := r.body()
	switch {
	case err != nil:
	case json.Unmarshal(body, &in) != nil || in.ResourceType != "Subscription":
		err = invalid("want a Subscription resource in JSON")
	case r.Method == http.MethodPut && in.ID != r.PathValue("id"):
		err = invalid("id must match the URL")
	case !slices.Contains([]string{"requested", "active", "off"}, in.Status) || strings.TrimSpace(in.Reason) == "":
		err = invalid("want a reason, and the status requested or off")
	case in.Filters != nil || in.ModifierExtension != nil:
		err = invalid("criteria extensions and modifier extensions are not supported")
	case in.Channel.Type != "rest-hook" || !slices.Contains([]string{"", fhirJSON, "application/json"}, in.Channel.Payload):
		err = invalid("want a rest-hook channel, with the payload %s or none", fhirJSON)
	case slices.ContainsFunc(in.Channel.Header, func(h string) bool { return !channelHeader.MatchString(h) }):
		err = invalid("channel.header: want Authorization or X-... headers in ASCII")
	}
	return in, cmp.Or(err, r.only())
}

// subscriptionQuery checks a subscription against the client's registration, on saving and before every delivery.
func (s *Server) subscriptionQuery(c *client, sub *subscribers.Subscription) (*query, error) {
	if !slices.Contains(c.Endpoints, sub.Endpoint) {
		return nil, forbidden("the endpoint is not registered for this client")
	}
	name, search, _ := strings.Cut(sub.Criteria, "?")
	params, err := url.ParseQuery(search)
	t := resource.TypeOf(name)
	if err != nil || t == nil {
		return nil, invalid("criteria: want a search such as Encounter?status=finished")
	}
	if err := c.need(name, "s"); err != nil {
		return nil, err
	}
	q, err := s.criteria(c, t, params)
	if err != nil {
		return nil, err
	}
	q.History, q.deletions = true, true
	q.After, _ = index.ParsePosition(sub.Position)
	return q, nil
}

func (s *Server) ownSubscription(r *request, permission string) (sub subscribers.Subscription, err error) {
	if err := cmp.Or(r.client.need("Subscription", permission), r.only()); err != nil {
		return sub, err
	}
	sub, err = stored(s, r, subscribers.SubscriptionKind)
	if err == nil && (sub.Client != r.client.Name || sub.Deleted) {
		err = errNotFound
	}
	return sub, err
}

// saveSubscription creates or updates. An update keeps the position, so nothing is lost while a subscription is off.
func (s *Server) saveSubscription(r *request) error {
	sub, status, err := subscribers.Subscription{Client: r.client.Name}, http.StatusCreated, r.client.need("Subscription", "c")
	if r.Method == http.MethodPut {
		sub, err = s.ownSubscription(r, "u")
		status = http.StatusOK
	}
	if err != nil {
		return err
	}
	in, err := parseSubscription(r)
	if err != nil {
		return err
	}
	if in.Channel.Header != nil || in.Channel.Endpoint != sub.Endpoint { // reads omit the headers
		if sub.Headers, err = s.seal("headers", in.Channel.Header); err != nil {
			return err
		}
	}
	sub.Reason, sub.Criteria, sub.End, sub.Off = in.Reason, in.Criteria, in.End, in.Status == "off"
	sub.Endpoint, sub.Payload, sub.Error = in.Channel.Endpoint, in.Channel.Payload, ""
	if _, err := s.subscriptionQuery(r.client, &sub); err != nil {
		return err
	}
	head, err := s.head(r.Context())
	if err != nil {
		return err
	}
	sub.Position = cmp.Or(sub.Position, index.After(head.Cursor).String())
	answer, err := s.do(r.Context(), r.client.actor(), subscribers.SaveSubscription, "", sub)
	if err != nil {
		return err
	}
	sub.ID = answer.About.ID
	r.w.Header().Set("Location", s.base+"/Subscription/"+string(sub.ID))
	return r.reply(status, s.subscriptionResource(&sub))
}

func (s *Server) readSubscription(r *request) error {
	sub, err := s.ownSubscription(r, "r")
	if err != nil {
		return err
	}
	return r.reply(http.StatusOK, s.subscriptionResource(&sub))
}

func (s *Server) deleteSubscription(r *request) error {
	sub, err := s.ownSubscription(r, "d")
	if err != nil {
		return err
	}
	sub.Deleted, sub.Headers = true, ""
	if _, err = s.do(r.Context(), r.client.actor(), subscribers.SaveSubscription, "", sub); err == nil {
		r.w.WriteHeader(http.StatusNoContent)
	}
	return err
}

func (s *Server) subscriptions(ctx context.Context, client string) (all []subscribers.Subscription, err error) {
	err = s.config.Store.View(ctx, func(r protocol.Reader) error {
		all, err = subscribers.Subscriptions(r, client)
		return err
	})
	return all, err
}

func (s *Server) listSubscriptions(r *request) error {
	if err := cmp.Or(r.client.need("Subscription", "s"), r.only()); err != nil {
		return err
	}
	all, err := s.subscriptions(r.Context(), r.client.Name)
	if err != nil {
		return err
	}
	var entries list
	for _, sub := range all {
		entries = append(entries, object{
			"fullUrl", s.base + "/Subscription/" + string(sub.ID),
			"resource", s.subscriptionResource(&sub),
			"search", object{"mode", "match"},
		})
	}
	return r.reply(http.StatusOK, object{
		"resourceType", "Bundle", "type", "searchset", "total", len(all), "link", list{s.link(r, "self")}, "entry", entries,
	})
}

func (s *Server) subscriptionResource(sub *subscribers.Subscription) object {
	return object{
		"resourceType", "Subscription",
		"id", string(sub.ID),
		"status", sub.Status(s.config.Now()),
		"end", sub.End,
		"reason", sub.Reason,
		"criteria", sub.Criteria,
		"error", sub.Error,
		"channel", object{"type", "rest-hook", "endpoint", sub.Endpoint, "payload", sub.Payload},
	}
}

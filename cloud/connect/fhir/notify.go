package fhir

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"strings"
	"sync"
	"time"

	"xiangyi/cloud/connect"
	"xiangyi/cloud/connect/fhir/internal/index"
	"xiangyi/cloud/connect/fhir/resource"
	"xiangyi/cloud/connect/internal/httpcall"
	"xiangyi/cloud/connect/traffic"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/oversight/subscribers"
	"xiangyi/protocol/retry"
)

const (
	notifyInterval = 250 * time.Millisecond // at least, between two looks at the subscriptions
	notifyTimeout  = 10 * time.Second
	notifyBatch    = 20
	maxBackoff     = 30 * time.Second
	// stampDelay is how long a station's Change waits to be dated by any county Change, before one is made for it.
	stampDelay = 3 * time.Second
)

// sender is the state of one subscription on the leader. Its lock is held while it delivers.
type sender struct {
	sync.Mutex
	serial  int // of the subscription as this sender last saw or saved it
	fails   int
	retryAt time.Time
	done    protocol.Cursor // the end of the feed when an attempt last left nothing to deliver
}

// notifier is the state of Notify.
type notifier struct {
	*Server
	work    sync.WaitGroup
	senders map[care.ID]*sender

	dated        protocol.Cursor
	undatedSince time.Time // zero: every Change after dated has a commit time
}

// Notify delivers subscriptions until ctx ends, each in its own goroutine, and gives what stations send a commit
// time. Only the leader runs it.
func (s *Server) Notify(ctx context.Context) {
	n := &notifier{Server: s, senders: map[care.ID]*sender{}}
	defer n.work.Wait()
	var last protocol.Cursor
	var due time.Duration
	for connect.Await(ctx, s.config.Store, last, notifyInterval, due) == nil {
		last = s.config.Store.Last()
		due = n.round(ctx, last)
	}
}

// round starts the attempts that are due, and says when to look again unless the feed grows beyond last.
func (n *notifier) round(ctx context.Context, last protocol.Cursor) (due time.Duration) {
	head, undated, err := n.index.CatchUp(ctx)
	if err != nil {
		return 0 // Run reports it
	}
	due = connect.MaxWait
	if !undated || head.Cursor != n.dated {
		n.dated, n.undatedSince = head.Cursor, time.Time{}
	}
	if undated {
		n.undatedSince = cmp.Or(n.undatedSince, time.Now())
		if due = stampDelay - time.Since(n.undatedSince); due <= 0 {
			if head, err = n.head(ctx); err != nil {
				return 0
			}
		}
	}
	all, err := n.subscriptions(ctx, "")
	if err != nil {
		return 0
	}
	active := map[care.ID]bool{}
	for _, sub := range all {
		n.senders[sub.ID] = cmp.Or(n.senders[sub.ID], &sender{})
		if active[sub.ID] = sub.Status(n.config.Now()) != "off"; active[sub.ID] {
			due = min(due, n.start(ctx, sub, head, last))
		}
	}
	for id, sd := range n.senders {
		switch {
		case active[id]:
		case sd.TryLock(): // its last attempt has ended
			delete(n.senders, id)
			traffic.Forget(ctx, queueID(id))
		default:
			due = 0
		}
	}
	return due
}

// start begins an attempt if one is due, and says when the subscription needs another look.
func (n *notifier) start(ctx context.Context, sub subscribers.Subscription, head index.Head, last protocol.Cursor) time.Duration {
	sd := n.senders[sub.ID]
	if !sd.TryLock() {
		return 0
	}
	wait := time.Until(sd.retryAt)
	switch {
	case sd.done == last:
		wait = connect.MaxWait
	case sub.Serial < sd.serial: // this node has yet to read what the sender saved
		wait = 0
	case sub.Serial > sd.serial || wait <= 0:
		n.work.Go(func() {
			defer sd.Unlock()
			if n.attempt(ctx, sd, sub, head) {
				sd.done = last
			}
		})
		return 0
	}
	sd.Unlock()
	return wait
}

// attempt delivers up to head, saves progress and failure in the subscription, and reports whether nothing is left.
func (s *Server) attempt(ctx context.Context, sd *sender, sub subscribers.Subscription, head index.Head) (done bool) {
	for more := true; more; {
		before := sub
		var err error
		more, err = s.deliver(ctx, &sub, head)
		s.reportBacklog(ctx, &sub, head, err)
		if sub.Error, sd.serial = "", sub.Serial; err == nil {
			sd.fails = 0
		} else {
			wait := retry.Delay(notifyInterval, maxBackoff, sd.fails)
			sd.fails++
			sub.Error, sd.retryAt = fmt.Sprintf("%.200s", err), time.Now().Add(wait)
		}
		done = sub.Error == "" && !more
		if sub.Position == before.Position && sub.Error == before.Error {
			return done
		}
		if _, err := s.do(ctx, subscribers.ClientPartner(sub.Client), subscribers.SaveSubscription, "", sub); err != nil {
			return false // the client changed it, or leadership moved: the batch is repeated
		}
		sub.Serial++
		sd.serial++
	}
	return done
}

// undelivered is the query for what a subscription has yet to receive.
func (s *Server) undelivered(ctx context.Context, sub *subscribers.Subscription, head index.Head) (*client, *query, error) {
	c, err := s.loadClient(ctx, sub.Client)
	if err != nil {
		return nil, nil, err
	}
	c.scopes = []string{"system/*.rs"}
	q, err := s.subscriptionQuery(c, sub)
	if err == nil {
		q.AsOf = head.Cursor
	}
	return c, q, err
}

// deliver sends a batch in ledger order and advances sub.Position past what the endpoint accepted.
func (s *Server) deliver(ctx context.Context, sub *subscribers.Subscription, head index.Head) (more bool, err error) {
	c, q, err := s.undelivered(ctx, sub, head)
	if err != nil {
		return false, err
	}
	limit := notifyBatch
	if sub.Error != "" {
		limit = 1
	}
	found, more, err := s.find(ctx, c, q, limit)
	if err != nil {
		return false, err
	}
	if len(found) > 0 && sub.Payload == "" {
		found = found[len(found)-1:] // one ping stands for the batch, and discloses nothing
	} else if len(found) > 0 {
		key := s.onceKey("notify", string(sub.ID), sub.Position, eventID(&found[len(found)-1])) // retries are audited once
		if _, err := s.audit(ctx, c, "subscription "+q.Types[0], key, tallyOf(found)); err != nil {
			return false, err
		}
	}
	rendered := time.Now()
	for i := range found {
		if err := s.sendLogged(ctx, sub, &found[i]); err != nil {
			return false, err
		}
		if sub.Position = eventID(&found[i]); time.Since(rendered) > time.Second {
			return true, nil // a slow endpoint: check consents and the registration again
		}
	}
	sub.Position = q.After.String()
	return more, nil
}

func eventID(e *entry) string { return index.At(&e.Version).String() }

// send follows no redirect, which could lead to an address that is not registered.
func (s *Server) send(ctx context.Context, sub *subscribers.Subscription, e *entry) error {
	method, address, body := http.MethodPost, sub.Endpoint, []byte(nil)
	if sub.Payload != "" {
		method, address, body = http.MethodPut, strings.TrimSuffix(address, "/")+"/"+e.Path(), resource.Append(nil, e.body)
		if e.body == nil {
			method = http.MethodDelete
		}
	}
	ctx, cancel := context.WithTimeout(ctx, notifyTimeout)
	defer cancel()
	req, err := http.NewRequestWithContext(ctx, method, address, bytes.NewReader(body))
	if err != nil {
		return err
	}
	var headers []string
	if !s.unseal("headers", sub.Headers, &headers) {
		return errors.New("the channel's headers cannot be read; update the subscription")
	}
	for _, h := range headers {
		name, value, _ := strings.Cut(h, ":")
		req.Header.Add(name, strings.TrimSpace(value))
	}
	req.Header.Set("Content-Type", cmp.Or(sub.Payload, fhirJSON))
	req.Header.Set("X-Subscription", string(sub.ID))
	req.Header.Set("X-Event-Id", eventID(e))
	resp, err := httpcall.Client().Do(req)
	if op, ok := errors.AsType[*net.OpError](err); ok {
		return op.Err // without the local port, which would make every retry a new error to save
	} else if err != nil {
		return httpcall.WithoutURL(err)
	}
	defer resp.Body.Close()
	unknown := resp.StatusCode == http.StatusNotFound || resp.StatusCode == http.StatusGone
	if resp.StatusCode/100 == 2 || method == http.MethodDelete && unknown {
		return nil
	}
	return refusalOf(resp)
}

// refusalOf gives staff the first issue of the subscriber's OperationOutcome, if it sent one.
func refusalOf(resp *http.Response) error {
	var said struct {
		Issue []struct {
			Code, Diagnostics string
			Details           struct{ Text string }
		}
	}
	_ = json.NewDecoder(io.LimitReader(resp.Body, maxBody)).Decode(&said) // any other body gives no reason
	reason := fmt.Sprint("HTTP ", resp.StatusCode)
	if len(said.Issue) > 0 {
		issue := said.Issue[0]
		reason += " " + cmp.Or(issue.Diagnostics, issue.Details.Text, issue.Code)
	}
	return &connect.Failure{Err: fmt.Errorf("the endpoint answered HTTP %d", resp.StatusCode), Reason: reason}
}

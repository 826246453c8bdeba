package regulator

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"time"

	"xiangyi/cloud/connect"
	"xiangyi/cloud/connect/internal/httpcall"
	"xiangyi/cloud/connect/traffic"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/oversight/subscribers"
	"xiangyi/protocol/seal"
)

// Push describes the scheduled upload of a subscriber's data classes.
type Push struct {
	Subscriber string // as registered; its grants and agreement apply
	County     string // this county's code at the regulator
	URL        string
	Road       http.RoundTripper
	Timetable
}

// Check finds mistakes in a configuration.
func (p Push) Check() error {
	switch _, err := httpcall.BaseURL(p.URL); {
	case !protocol.Site(p.Subscriber).Valid():
		return errors.New("subscriber: want the short name under which it is registered")
	case p.County == "":
		return errors.New("county: want this county's code at the regulator")
	case err != nil || !strings.HasPrefix(p.URL, "https://"):
		return errors.New("url: want an address such as https://host/path, without a query")
	}
	return p.check()
}

// Name is the recipient in receipts.
func (p Push) Name() string { return "push." + p.Subscriber }

// Pusher implements connect.Connector.
type Pusher struct {
	Push
	Engine   Door
	Store    protocol.Store
	Now      func() time.Time
	Dir      string // as in Config
	Unsynced subscribers.Unsynced
}

// Wants implements connect.Connector.
func (p *Pusher) Wants(c *protocol.Change) (out []int) {
	for n := range c.Writes {
		if ref := c.Writes[n].Ref; ref.Kind == subscribers.KindBatch && strings.HasPrefix(string(ref.ID), p.Subscriber+".") {
			out = append(out, n)
		}
	}
	return out
}

// Letter implements connect.Connector. A batch is dropped if a later revision follows, or its grant has ended.
func (p *Pusher) Letter(r protocol.Reader, it connect.Item) (connect.Letter, error) {
	record, err := r.Get(it.Ref)
	if err != nil || record.Head().Rev != it.Rev {
		return nil, err
	}
	l := &letter{pusher: p, ref: it.Ref, rev: it.Rev}
	if err := record.Head().Decode(&l.batch); err != nil {
		return nil, err
	}
	who, err := subscribers.Named(r, p.Subscriber)
	if err != nil || !slices.Contains(who.Reads, l.batch.Class) {
		return nil, err
	}
	return l, nil
}

// Reach implements connect.Connector. Send finds out.
func (*Pusher) Reach(context.Context) error { return nil }

// Close implements connect.Connector.
func (p *Pusher) Close() { p.client(0).CloseIdleConnections() }

// client allows two minutes, and what a body of this size takes at 64 KiB a second.
func (p *Pusher) client(size int64) *http.Client {
	c := httpcall.Client()
	c.Transport, c.Timeout = p.Road, 2*time.Minute+time.Duration(size>>16)*time.Second
	return c
}

// Upload is the body of a push. It replaces any earlier one of its county, class and first day.
type Upload struct {
	County   string          `json:"county"`
	Class    string          `json:"class"`
	Title    string          `json:"title"`
	From     string          `json:"from"`
	Until    string          `json:"until"`
	Final    bool            `json:"final"`
	Columns  []string        `json:"columns"`
	Keys     []string        `json:"keys"`
	Rows     [][]string      `json:"rows,omitzero"`
	Revision string          `json:"revision"` // new with each push of a period, so that a return to earlier rows has a new key
	Count    int             `json:"count"`    // of the rows
	Unsynced []protocol.Site `json:"unsynced"`
}

type letter struct {
	pusher *Pusher
	batch  subscribers.Batch
	ref    protocol.Ref
	rev    protocol.Rev
}

func (*letter) Repeatable() bool                             { return false } // every push needs a receipt
func (*letter) Settle(context.Context, connect.Answer) error { return nil }

// Ask lets a push be repeated, since it replaces its earlier copy.
func (*letter) Ask(context.Context) (connect.Answer, bool, error) {
	return connect.Answer{}, false, nil
}

// Send reads the rows as a fetch would, under the same checks and with the same audit entry, and posts them.
func (l *letter) Send(ctx context.Context) (connect.Answer, error) {
	p, b := l.pusher, l.batch
	s, err := fetch(ctx, p.Engine, p.Dir, care.SubscriberPartner(p.Subscriber), wanted(&b))
	if refusal, refused := protocol.AsRefusal(err); refused {
		return connect.Answer{Refusal: refusal.Words, Code: string(refusal.Code)}, nil
	}
	if err != nil {
		return connect.Answer{}, errors.Join(connect.ErrLater, err)
	}
	defer s.file.Close()
	if b.Digest != "" && b.Digest != s.sum() {
		// The nightly comparison takes the digest for what the receiver holds. The batch's next revision carries these rows.
		b.Digest = s.sum()
		return connect.Answer{}, errors.Join(connect.ErrLater, p.requeue(ctx, l.ref, l.rev, &b))
	}
	unsynced := append([]protocol.Site{}, b.Unsynced...)
	return p.post(ctx, s, &Upload{
		County: p.County, Class: b.Class, Title: s.Title, From: b.From, Until: b.Until, Final: b.Final,
		Columns: s.Columns, Keys: s.Keys, Revision: l.rev.String(), Count: s.count, Unsynced: unsynced,
	})
}

func wanted(b *subscribers.Batch) subscribers.Wanted {
	return subscribers.Wanted{Name: b.Subscriber, Class: b.Class, From: b.From, Until: b.Until}
}

func (p *Pusher) post(ctx context.Context, s *spool, head *Upload) (connect.Answer, error) {
	body, size := s.body(head)
	digest, excerpt := seal.NewDigest(), make([]byte, min(size, 64<<10))
	if _, err := io.Copy(digest, body); err != nil {
		return connect.Answer{}, errors.Join(connect.ErrLater, err)
	}
	body, _ = s.body(head)
	n, _ := io.ReadFull(body, excerpt) // a failure recurs when the rest is sent
	req, err := http.NewRequestWithContext(ctx, http.MethodPost, p.URL, io.MultiReader(bytes.NewReader(excerpt[:n]), body))
	if err != nil {
		return connect.Answer{}, fmt.Errorf("%w: %w", connect.ErrAway, httpcall.WithoutURL(err))
	}
	wire := traffic.Wire{Type: head.Class, ControlID: fmt.Sprintf("%x", digest.Sum(nil)), Request: excerpt, Size: int(size)}
	req.ContentLength = size
	req.Header.Set("Content-Type", "application/json; charset=utf-8")
	req.Header.Set("Idempotency-Key", wire.ControlID)
	resp, err := p.client(size).Do(req)
	if err == nil {
		defer resp.Body.Close()
		wire.Response, err = io.ReadAll(io.LimitReader(resp.Body, 64<<10))
	}
	if traffic.Capture(ctx, wire); err != nil {
		return connect.Answer{}, fmt.Errorf("%w: %w", connect.ErrAway, httpcall.WithoutURL(err))
	}
	return readResponse(resp.StatusCode, wire.Response)
}

func readResponse(status int, body []byte) (connect.Answer, error) {
	var said struct{ Receipt, Error, Message json.RawMessage }
	_ = json.Unmarshal(body, &said) // anything else has neither a receipt nor a reason
	var detail struct{ Message string }
	_ = json.Unmarshal(said.Error, &detail) // likewise
	reason := scalar(said.Message)
	failed := !slices.Contains([]string{"", `""`, "null", "false", "0", "{}", "[]"}, string(said.Error))
	if failed {
		reason = cmp.Or(detail.Message, strings.TrimSpace(scalar(said.Error)+" "+reason), string(said.Error))
	}
	words := strings.TrimSpace(fmt.Sprintf("HTTP %d %s", status, reason))
	switch {
	case status < 300 && failed, slices.Contains([]int{400, 409, 413, 422}, status):
		return connect.Answer{Refusal: words, Code: strconv.Itoa(status)}, nil
	case status >= 300:
		return connect.Answer{}, &connect.Failure{Err: fmt.Errorf("%w: HTTP %d", connect.ErrAway, status), Reason: words}
	case scalar(said.Receipt) == "":
		return connect.Answer{}, connect.ErrUnreadable
	}
	return connect.Answer{Foreign: scalar(said.Receipt)}, nil
}

// scalar gives a JSON string's text or a number's digits, and nothing for other values.
func scalar(raw json.RawMessage) (text string) {
	var number json.Number
	if json.Unmarshal(raw, &text) != nil {
		_ = json.Unmarshal(raw, &number)
	}
	return text + number.String()
}

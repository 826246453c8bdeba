// Package payment connects the payment service to providers. On the leader it opens, queries and closes trades, sends
// refunds, follows cards and credit lines, and reconciles daily bills. On every node it receives notifications.
//
// All state is in the ledger, and every number is stored before a provider hears it. A new leader therefore just
// picks up the records that are marked active, and repeats calls with the same values.
package payment

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"xiangyi/cloud/connect"
	"xiangyi/cloud/connect/payment/nhsa"
	"xiangyi/cloud/connect/payment/provider"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	service "xiangyi/protocol/care/service/visits/payment"
)

// Config of a Connector.
type Config struct {
	Providers []provider.Provider
	National  *nhsa.Client // optional: the national insurance interface
	URL       string       // public origin of Handler
	ReturnURL string       // optional: origin of the phone channel
	Engine    *care.Engine
	Store     protocol.Store
	Roster    []care.Service
	Now       func() time.Time
	Log       *slog.Logger

	// Resumed names the care.Progress that says when the connectors were resumed after the latest restore. Optional.
	Resumed protocol.Ref

	OfficialAccount string // optional: AppID of the phone channel's WeChat sign-in
}

// Connector serves a county's providers.
type Connector struct {
	config   Config
	channels []*channel

	// With the national insurance interface. They are apart so that a backlog of uploads keeps no payer waiting.
	claims, uploads *channel
}

// channel works for one provider, so that a slow one delays no other.
type channel struct {
	Config
	provider provider.Provider // nil: the national insurance interface
	method   billing.PayMethod
	books    service.Books
	kinds    []protocol.Kind // whose active records it follows

	jobs      map[protocol.Ref]*job // owned by poll
	steps     stepWriter            // of the uploads among them
	billRetry map[string]time.Time  // by day; owned by reconcile
	rejected  atomic.Int64          // minute of the last audit entry about an unverified notification
	repeated  atomic.Int64          // and about a repeated one
}

// New makes a connector.
func New(config Config) *Connector {
	config.URL, config.ReturnURL = strings.TrimSuffix(config.URL, "/"), strings.TrimSuffix(config.ReturnURL, "/")
	c := &Connector{config: config}
	open := func(p provider.Provider, m provider.Method, kinds ...protocol.Kind) *channel {
		return &channel{
			Config: config, provider: p, method: billing.PayMethod(m), books: service.BooksOf(config.Roster), kinds: kinds,
			billRetry: map[string]time.Time{},
		}
	}
	for _, p := range config.Providers {
		c.channels = append(c.channels, open(p, p.Method(), billing.KindPayment, billing.KindRefund, service.KindMandate))
	}
	if config.National != nil {
		c.claims = open(nil, provider.Insurance, billing.KindPayment, billing.KindRefund)
		c.uploads = open(nil, provider.Insurance, service.KindUpload, service.KindFiling)
	}
	return c
}

// Run does the leader's work until the context ends.
func (c *Connector) Run(ctx context.Context) {
	for err := c.offer(ctx); err != nil; err = c.offer(ctx) {
		if protocol.Pause(ctx, time.Second) != nil {
			return
		}
		c.config.Log.Warn("payment methods are not published yet", "err", err)
	}
	var work sync.WaitGroup
	for _, ch := range append(slices.Clip(c.channels), c.claims, c.uploads) {
		if ch == nil {
			continue
		}
		var gather time.Duration
		if ch == c.uploads {
			gather = uploadGather
		} else {
			work.Go(func() { ch.repeat(ctx, ch.reconcile, 0, nextReconciliation, service.KindStatement) })
		}
		work.Go(func() { ch.repeat(ctx, ch.poll, gather, ch.nextPoll, ch.kinds...) })
	}
	work.Wait()
}

// offer tells the stations which methods are configured. A county that never had any writes nothing.
func (c *Connector) offer(ctx context.Context) error {
	in := service.Offer{National: c.claims != nil}
	for _, ch := range c.channels {
		in.Methods = append(in.Methods, ch.method)
	}
	settings, err := read(ctx, c.config, service.SettingsKind, service.SettingsRef.ID)
	if err != nil || slices.Equal(settings.Methods, in.Methods) && settings.National == in.National {
		return err
	}
	return c.config.do(ctx, service.ActOffer, in)
}

// repeat runs step when next says that work is due, and after a write to one of the kinds, but not before rest has passed.
func (c *channel) repeat(
	ctx context.Context, step func(context.Context) error, rest time.Duration, next func(error) time.Duration,
	kinds ...protocol.Kind,
) {
	matters := func(change *protocol.Change) bool {
		return slices.ContainsFunc(change.Writes, func(w protocol.Write) bool { return slices.Contains(kinds, w.Ref.Kind) })
	}
	for ctx.Err() == nil {
		cursor := c.Store.Last()
		err := step(ctx)
		if err != nil && ctx.Err() == nil {
			c.Log.Warn("payment work will be retried", "method", c.method, "err", err)
		}
		wait, cancel := context.WithTimeout(ctx, next(err))
		protocol.Pause(ctx, rest)
		if _, err := protocol.News(wait, c.Store, cursor, matters); err != nil {
			<-wait.Done()
		}
		cancel()
	}
}

// do needs no idempotency key: the service's system actions ignore what they know already.
func (c *Config) do(ctx context.Context, name protocol.ActionName, in any) error {
	q, err := service.Request(name, in)
	if err == nil {
		_, err = c.Engine.Do(ctx, q)
	}
	return err
}

// read returns the zero value for a record that does not exist.
func read[T any](ctx context.Context, c Config, kind care.Collection[T], id care.ID) (v T, err error) {
	if !id.Valid() {
		return v, nil
	}
	err = connect.View(ctx, c.Store, c.Engine, func(r protocol.Reader) (err error) {
		v, err = care.ReadOrNone(r, kind, id)
		return err
	})
	return v, err
}

func ref(kind protocol.Kind, id care.ID) protocol.Ref { return protocol.Ref{Kind: kind, ID: id} }

// outcome is a provider's result for a payment, refund or mandate.
type outcome[T any] interface {
	News(protocol.Reader) (*T, error)
}

// booked reports whether this node's books have a result. Any doubt is for the leader to settle: this node may lag.
func booked[T any](ctx context.Context, c *channel, in outcome[T]) bool {
	var changed *T
	err := connect.View(ctx, c.Store, c.Engine, func(r protocol.Reader) (err error) {
		changed, err = in.News(r)
		return err
	})
	return changed == nil && err == nil
}

// report stores a result unless the books have it.
func report[T any](ctx context.Context, c *channel, name protocol.ActionName, in outcome[T]) error {
	if booked(ctx, c, in) {
		return nil
	}
	return c.do(ctx, name, in)
}

// account is the method under which statements and differences are filed.
func (c *channel) account() billing.PayMethod {
	if c.provider == nil {
		return service.NationalInsurance
	}
	return c.method
}

// clear resolves a difference that no longer holds.
func (c *channel) clear(ctx context.Context, t service.DifferenceType, number care.ID) error {
	d, err := read(ctx, c.Config, service.DifferenceKind, service.DifferenceRef(t, number).ID)
	if err != nil || d.Type == "" || !d.Resolved.IsZero() {
		return err
	}
	return c.do(ctx, service.ActFlag, service.Finding{Difference: d, Gone: true})
}

// flag puts a difference on the worklist, unless it has been there.
func (c *channel) flag(ctx context.Context, d service.Difference) error {
	old, err := read(ctx, c.Config, service.DifferenceKind, service.DifferenceRef(d.Type, d.Number).ID)
	if err != nil || old.Type != "" {
		return err
	}
	d.Method = c.account()
	return c.do(ctx, service.ActFlag, service.Finding{Difference: d})
}

// flagRefusal lists moved money that the service refused to book, and passes on the error.
func (c *channel) flagRefusal(ctx context.Context, err error, kind protocol.Kind, number care.ID, fen care.Fen) error {
	refusal, refused := protocol.AsRefusal(err)
	if !refused || refusal.Code == service.CodeClosing {
		return err
	}
	d := service.Difference{Type: service.BillOnly, Number: number, Theirs: fen}
	if refusal.Code == service.CodeWrongAmount {
		order, ours, readErr := c.booked(ctx, kind, number)
		d.Type, d.Order, d.Ours, err = service.WrongAmount, order, ours, errors.Join(err, readErr)
	}
	return errors.Join(err, c.flag(ctx, d))
}

// booked gives the order and amount of a payment or refund.
func (c *channel) booked(ctx context.Context, kind protocol.Kind, number care.ID) (care.ID, care.Fen, error) {
	if kind == billing.KindRefund {
		refund, err := read(ctx, c.Config, billing.RefundKind, number)
		return refund.Order, refund.Fen, err
	}
	p, err := read(ctx, c.Config, billing.PaymentKind, number)
	return p.Order, p.Fen, err
}

// declined reports a provider's definite no.
func declined(err error) bool { return err != nil && !provider.IsUnknown(err) }

// capability gives an optional interface of the provider.
func capability[T any](c *channel) (T, error) {
	p, ok := c.provider.(T)
	if !ok {
		return p, fmt.Errorf("%s: %w", c.method, &provider.Refusal{Code: "unsupported"})
	}
	return p, nil
}

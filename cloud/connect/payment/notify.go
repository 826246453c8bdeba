package payment

import (
	"bytes"
	"context"
	"io"
	"net/http"
	"sync/atomic"
	"time"

	"xiangyi/cloud/connect/payment/provider"
	"xiangyi/protocol"
	"xiangyi/protocol/care/billing"
	service "xiangyi/protocol/care/service/visits/payment"
)

const (
	maxNotification = 64 << 10
	maxRequests     = 64              // in progress at once on each route
	notifyTimeout   = 4 * time.Second // WeChat waits five
)

// Handler serves providers' notifications, and the pages that pass a browser to or from a provider.
func (c *Connector) Handler() http.Handler {
	mux := http.NewServeMux()
	for _, ch := range c.channels {
		mux.Handle("POST "+provider.NotifyPath+string(ch.method), bounded(ch.notified))
		switch ch.method {
		case billing.PayWeChat:
			mux.Handle("GET "+checkoutPath+"{number}", bounded(ch.checkout))
		case billing.PayUnionPay:
			mux.Handle("GET "+bindPath+"{number}", bounded(ch.bindCard))
		}
	}
	mux.Handle(returnPath+"{number}", bounded(c.returned))
	return mux
}

// bounded limits the size of requests and their number. The body is read first, so slow senders hold no slot.
func bounded(next http.HandlerFunc) http.HandlerFunc {
	slots := make(chan struct{}, maxRequests)
	return func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Cache-Control", "no-store")
		control := http.NewResponseController(w)
		_ = control.SetReadDeadline(time.Now().Add(notifyTimeout)) // unsupported only by test recorders
		body, err := io.ReadAll(http.MaxBytesReader(w, r.Body, maxNotification))
		if err != nil {
			http.Error(w, "request is too large or too slow", http.StatusRequestEntityTooLarge)
			return
		}
		_ = control.SetReadDeadline(time.Time{})
		r.Body = io.NopCloser(bytes.NewReader(body))
		select {
		case slots <- struct{}{}:
			defer func() { <-slots }()
			next(w, r)
		default:
			http.Error(w, "busy", http.StatusServiceUnavailable)
		}
	}
}

// notified acknowledges a notification only once it is stored.
func (c *channel) notified(w http.ResponseWriter, r *http.Request) {
	ctx, cancel := context.WithTimeout(r.Context(), notifyTimeout)
	defer cancel()
	event, err := c.provider.Notification(r)
	verified := err == nil
	switch {
	case !verified:
		c.audit(ctx, &c.rejected, service.Rejection{})
	case c.isRepeat(ctx, event):
		c.audit(ctx, &c.repeated, service.Rejection{Repeated: true})
	case event.Payment != nil:
		err = c.bookNotified(ctx, *event.Payment)
	case event.Refund != nil:
		err = c.bookRefund(ctx, *event.Refund)
	case event.Card != nil && event.Card.Token != "":
		err = report(ctx, c, service.ActMandate, c.cardResult(*event.Card))
	}
	c.logNotification(ctx, event, verified, err)
	c.provider.Acknowledge(w, err)
}

// isRepeat reports whether the books already have a notification's final result.
func (c *channel) isRepeat(ctx context.Context, event provider.Event) bool {
	switch {
	case event.Payment != nil:
		in := c.tradeResult(*event.Payment)
		return in.State != "" && booked(ctx, c, in)
	case event.Refund != nil:
		in := c.refundResult(*event.Refund)
		return in.State != "" && booked(ctx, c, in)
	}
	return event.Card != nil && event.Card.Token != "" && booked(ctx, c, c.cardResult(*event.Card))
}

// audit journals a notification that is not booked, at most once a minute for each reason: anybody can send them.
func (c *channel) audit(ctx context.Context, last *atomic.Int64, why service.Rejection) {
	minute := c.Now().Unix() / 60
	if last.Swap(minute) == minute {
		return
	}
	_, journaled := protocol.AsRefusal(c.do(ctx, service.ActReject, why))
	if why.Repeated {
		c.Log.Info("payment notification was repeated", "method", c.method, "journaled", journaled)
		return
	}
	c.Log.Warn("payment notification failed verification", "method", c.method, "journaled", journaled)
}

package traffic

import (
	"cmp"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"net"
	"sync"
	"syscall"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care/service/operations/delivery"
)

// Wire is a request as its transport saw it. Transports whose messages hold credentials give no bytes.
type Wire struct {
	Type, ControlID   string
	Request, Response []byte
	Size              int // of the request, where Request is only its beginning
}

type exchangeKey struct{}

type exchange struct {
	sync.Mutex
	wire     Wire
	captured bool
}

// Capture attaches a request to the exchange in progress. The last one is logged.
func Capture(ctx context.Context, w Wire) {
	if x, ok := ctx.Value(exchangeKey{}).(*exchange); ok {
		x.Lock()
		defer x.Unlock()
		x.wire, x.captured = w, true
	}
}

// Captured reports whether the exchange in progress has made a request.
func Captured(ctx context.Context) bool {
	x, ok := ctx.Value(exchangeKey{}).(*exchange)
	if ok {
		x.Lock()
		defer x.Unlock()
	}
	return ok && x.captured
}

// ControlID is the log's ID of the last request of the exchange in progress; empty if it has none.
func ControlID(ctx context.Context) string {
	x, ok := ctx.Value(exchangeKey{}).(*exchange)
	if !ok {
		return ""
	}
	x.Lock()
	defer x.Unlock()
	return clip(x.wire.ControlID, 64)
}

// Begin starts an outgoing exchange. Calling end logs it, with the recipient's refusal or the error, if any.
func Begin(ctx context.Context, e Entry) (_ context.Context, end func(refusal string, err error)) {
	x, began := &exchange{}, time.Now()
	return context.WithValue(ctx, exchangeKey{}, x), func(refusal string, err error) {
		if ctx.Err() != nil {
			return
		}
		x.Lock()
		defer x.Unlock()
		e.Direction, e.Outcome, e.Millis = delivery.Outbound, delivery.Succeeded, time.Since(began).Milliseconds()
		e.Type, e.ControlID = cmp.Or(e.Type, x.wire.Type), cmp.Or(e.ControlID, x.wire.ControlID)
		e.Content.Data, e.Content.Response, e.Size = x.wire.Request, x.wire.Response, x.wire.Size
		if e.Reason = refusal; err != nil {
			e.Reason, e.Detail = Explain(err), err.Error()
		}
		if e.Reason != "" {
			e.Outcome = delivery.Failed
		}
		Note(ctx, e)
	}
}

// explained is an error that has its own words for staff.
type explained interface {
	error
	Explain() string
}

// Explain words an error for staff.
func Explain(err error) string {
	if refusal, ok := protocol.AsRefusal(err); ok && refusal.Words != "" {
		return fmt.Sprintf(refusal.Words, refusal.Args...)
	}
	if e, ok := errors.AsType[explained](err); ok && e.Explain() != "" {
		return e.Explain()
	}
	timeout, isNet := errors.AsType[net.Error](err)
	op, isOp := errors.AsType[*net.OpError](err)
	switch {
	case errors.Is(err, syscall.ECONNREFUSED):
		return "对方拒绝连接"
	case errors.As(err, new(*tls.CertificateVerificationError)), isOp && op.Op == "remote error":
		return "TLS 握手失败，请核对双方的证书"
	case errors.As(err, new(*net.DNSError)), isOp && op.Op == "dial":
		return "连接不到对方，请核对地址和网络"
	case isNet && timeout.Timeout():
		return "对方应答超时"
	case isOp, errors.Is(err, io.EOF), errors.Is(err, io.ErrUnexpectedEOF), errors.Is(err, syscall.ECONNRESET):
		return "收到应答前连接中断"
	}
	return "没有得到有效的应答"
}

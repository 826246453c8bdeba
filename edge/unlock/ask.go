package unlock

import (
	"context"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"log/slog"
	"strings"
	"sync/atomic"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/host/escrow"
	"xiangyi/protocol/host/keystore"
	"xiangyi/protocol/host/ops"
	"xiangyi/protocol/retry"
	"xiangyi/protocol/seal"
	"xiangyi/replication/link"
)

const (
	// requestTime is how long one request may take on a thin uplink.
	requestTime = 30 * time.Second
	// A locked station asks again after firstRetry, and then ever more slowly. A router needs minutes to start.
	firstRetry = time.Second
	maxRetry   = 30 * time.Second
)

// ErrNoTicket is the refusal for a host that has never checked in.
var ErrNoTicket = protocol.Refuse("unlock-no-ticket", "本机还没有向县中心报到过，县中心不能为它解锁")

// Asker asks the county to unlock a station.
type Asker struct {
	Keystore string   // path of its file
	County   []string // configured addresses, tried with the stored ones
	Road     link.Road
	Log      *slog.Logger

	refusal atomic.Pointer[protocol.Refusal]
}

// Refusal is the county's last answer. It is nil before there is one.
func (a *Asker) Refusal() *protocol.Refusal { return a.refusal.Load() }

// Run asks until the county unlocks the keystore or ctx ends. A refusal may pass too, so it never gives up.
func (a *Asker) Run(ctx context.Context) (*keystore.Key, error) {
	said := ""
	for try := 0; ; try++ {
		key, err := a.Ask(ctx)
		if err == nil {
			return key, nil
		}
		refusal, _ := protocol.AsRefusal(err)
		a.refusal.Store(refusal)
		if err.Error() != said && ctx.Err() == nil {
			said = err.Error()
			a.Log.Warn("the county has not unlocked this station", "err", err)
		}
		if err := protocol.Pause(ctx, retry.Delay(firstRetry, maxRetry, try)); err != nil {
			return nil, err
		}
	}
}

// Ask makes one request.
func (a *Asker) Ask(ctx context.Context) (*keystore.Key, error) {
	store, err := keystore.Load(a.Keystore)
	if err != nil {
		return nil, err
	}
	s, err := load(a.Keystore)
	if err != nil {
		return nil, err
	}
	slot, escrowed := store.Slot(keystore.CountySlot)
	if !escrowed || s.Ticket.Certificate == nil {
		return nil, ErrNoTicket
	}
	if s.Attempt == "" { // stored first, so that a power cut during the unlock leads to a retry of the same attempt
		s.Attempt = rand.Text()
		if err := s.save(a.Keystore); err != nil {
			return nil, err
		}
	}
	reply, err := seal.NewPrivateKey(rand.Reader)
	if err != nil {
		return nil, err
	}
	request := escrow.Unlock{Ticket: s.Ticket, Attempt: s.Attempt, Slot: slot, ReplyKey: reply.Public().Marshal()}
	raw, err := protocol.Encode(&request)
	if err != nil {
		return nil, err
	}
	s.County = append(s.County, a.County...)
	answer, err := s.send(ctx, a.Road, escrow.TopicUnlock, raw)
	if err != nil {
		return nil, err
	}
	site, err := request.Unwrap(reply, answer.Key)
	if err != nil {
		return nil, fmt.Errorf("unwrap the county's answer: %w", err)
	}
	defer clear(site)
	return store.With(site)
}

// send makes a request at the county's enrolment endpoint, which takes no client certificate.
func (s *state) send(ctx context.Context, road link.Road, topic string, request []byte) (a escrow.Answer, err error) {
	roots := x509.NewCertPool()
	if !roots.AppendCertsFromPEM(s.Roots) {
		return a, errors.New("the county's root certificate is missing")
	}
	own := &tls.Config{Certificates: []tls.Certificate{{Certificate: [][]byte{s.Ticket.Certificate}}}}
	clock := ops.WithFallbackTime(own, func() time.Time { return s.Issued }).Time
	ctx, cancel := context.WithTimeout(ctx, requestTime)
	defer cancel()
	secure := &tls.Config{RootCAs: roots, MinVersion: tls.VersionTLS13, Time: clock}
	conn, err := link.Knock(ctx, s.County, strings.ToLower(rand.Text()), secure, road)
	if err != nil {
		return a, err
	}
	defer conn.Close()
	raw, err := conn.Ask(ctx, topic, request)
	if err != nil {
		return a, err
	}
	if err := protocol.Decode(raw, &a); err != nil {
		return a, fmt.Errorf("decode the county's answer: %w", err)
	}
	if a.Refused != "" {
		return a, protocol.Refuse(a.Refused, a.Words)
	}
	return a, nil
}

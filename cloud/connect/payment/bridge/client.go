// Package bridge adapts medical insurance, e-CNY and credit-based care to provider.Provider. None has a public
// merchant specification, so this package speaks the project's own contract (docs/reference/payment.md#payment-bridge) to a service that
// the hospital, bank or lender puts in front of its system. It is not compatible with any of those systems by itself.
package bridge

import (
	"bytes"
	"context"
	"crypto/rand"
	"encoding/base64"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"strconv"
	"time"

	"xiangyi/cloud/connect/internal/httpcall"
	"xiangyi/cloud/connect/payment/internal/wire"
	"xiangyi/cloud/connect/payment/provider"
	"xiangyi/protocol/seal"
)

const maxClockSkew = 5 * time.Minute

// Config describes one bridge.
type Config struct {
	URL        string `json:"url"`
	MerchantID string `json:"merchantId"`
	Key        string `json:"key" is:"file"`       // our SM2 key, PKCS #8 PEM
	PublicKey  string `json:"publicKey" is:"file"` // the bridge's SM2 point, hexadecimal
}

type client struct {
	method    provider.Method
	config    Config
	notifyURL string
	key       *seal.PrivateKey
	public    seal.PublicKey
	http      *http.Client
}

// New reads the configured files with read. The result is a provider.Insurer for provider.Insurance and a
// provider.Creditor for provider.Credit.
func New(m provider.Method, c Config, notifyURL string, read func(string) ([]byte, error)) (provider.Provider, error) {
	s := &wire.Settings{Read: read}
	c.URL = s.URL("url", c.URL)
	s.Require("merchantId", c.MerchantID)
	key, err := seal.ParsePrivateKey([]byte(s.Text("key", c.Key)))
	s.Check("key", err)
	point, err := hex.DecodeString(s.Text("publicKey", c.PublicKey))
	s.Check("publicKey", err)
	public, err := seal.ParsePublicKey(point)
	if s.Check("publicKey", err); s.Err != nil {
		return nil, s.Err
	}
	base := &client{m, c, notifyURL, key, public, httpcall.Client()}
	switch m {
	case provider.Insurance:
		return insurer{base}, nil
	case provider.Credit:
		return creditor{base}, nil
	}
	return base, nil
}

func (c *client) Method() provider.Method { return c.method }

// signedText binds a body to its method, merchant and purpose, so that it cannot be replayed as another message.
func (c *client) signedText(purpose string, h http.Header, body []byte) []byte {
	return fmt.Appendf(nil, "%s\n%s\n%s\n%s\n%s\n%s",
		c.method, c.config.MerchantID, purpose, h.Get("Bridge-Timestamp"), h.Get("Bridge-Nonce"), body)
}

// open verifies and decodes a response or a notification.
func (c *client) open(purpose string, h http.Header, body []byte) (message, error) {
	signature, err := base64.StdEncoding.DecodeString(h.Get("Bridge-Signature"))
	if err != nil || c.public.Verify(c.signedText(purpose, h, body), signature) != nil {
		return message{}, wire.Unverified("signature")
	}
	sent, err := strconv.ParseInt(h.Get("Bridge-Timestamp"), 10, 64)
	if err != nil || time.Since(time.Unix(sent, 0)).Abs() > maxClockSkew {
		return message{}, wire.Unverified("too old")
	}
	var m message
	if json.Unmarshal(body, &m) != nil {
		return message{}, errors.New("bridge message does not follow the contract")
	}
	return m, nil
}

func (c *client) call(ctx context.Context, operation string, in message) (message, error) {
	body, err := json.Marshal(in)
	if err != nil {
		return message{}, err
	}
	r, err := http.NewRequestWithContext(ctx, http.MethodPost, c.config.URL+"/"+operation, bytes.NewReader(body))
	if err != nil {
		return message{}, err
	}
	r.Header.Set("Content-Type", "application/json")
	r.Header.Set("Bridge-Merchant", c.config.MerchantID)
	r.Header.Set("Bridge-Timestamp", strconv.FormatInt(time.Now().Unix(), 10))
	r.Header.Set("Bridge-Nonce", rand.Text())
	signature, err := c.key.Sign(rand.Reader, c.signedText(operation, r.Header, body))
	if err != nil {
		return message{}, err
	}
	r.Header.Set("Bridge-Signature", base64.StdEncoding.EncodeToString(signature))
	body, header, err := httpcall.Do(c.http, r)
	if err != nil {
		return message{}, fmt.Errorf("%s %s: %w", c.method, operation, err)
	}
	header.Set("Bridge-Nonce", r.Header.Get("Bridge-Nonce")) // a response is signed with its request's nonce
	out, err := c.open("response", header, body)
	switch {
	case err != nil:
		return message{}, err
	case out.Refusal != "":
		return message{}, &provider.Refusal{Code: out.Refusal, Message: out.Reason}
	case out.Number != in.Number || out.Refund != in.Refund || out.Date != in.Date:
		return message{}, wire.ErrOtherTrade
	}
	return out, nil
}

func (c *client) Notification(r *http.Request) (provider.Event, error) {
	body, err := wire.Body(r)
	if err != nil {
		return provider.Event{}, err
	}
	m, err := c.open("notification", r.Header, body)
	if err != nil {
		return provider.Event{}, err
	}
	if m.Refund != "" {
		return provider.Event{ID: m.Refund + "-" + m.State, Refund: new(m.refund())}, nil
	}
	p, err := c.payment(m, nil)
	return provider.Event{ID: m.Number + "-" + m.State, Payment: &p}, err
}

func (c *client) Acknowledge(w http.ResponseWriter, err error) { w.WriteHeader(wire.Status(err)) }

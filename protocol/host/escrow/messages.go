package escrow

import (
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"io"

	"xiangyi/protocol"
	"xiangyi/protocol/care/service/operations/stations"
	"xiangyi/protocol/host/keystore"
	"xiangyi/protocol/seal"
)

// Topics at the county's enrolment endpoint.
const (
	TopicUnlock  = "unlock"
	TopicCheckIn = "check-in"
)

// Unlock is a locked host's request.
type Unlock struct {
	Ticket   Ticket        `json:"ticket"`
	Attempt  string        `json:"attempt"` // drawn once for a ticket and stored, so that a retry differs from a copy
	Slot     keystore.Lock `json:"slot"`
	ReplyKey []byte        `json:"replyKey"` // ephemeral SM2 public key
}

func (u *Unlock) about() []byte { return []byte("xiangyi unlock answer 1\n" + u.Attempt) }

// Wrap encrypts a site's key for this request alone.
func (u *Unlock) Wrap(rand io.Reader, site []byte) ([]byte, error) {
	to, err := seal.ParsePublicKey(u.ReplyKey)
	if err != nil {
		return nil, fmt.Errorf("parse the reply key: %w", err)
	}
	return seal.SealTo(to, rand, site, u.about())
}

// Unwrap is the inverse of Wrap.
func (u *Unlock) Unwrap(reply *seal.PrivateKey, wrapped []byte) ([]byte, error) {
	return seal.OpenFrom(reply, wrapped, u.about())
}

// CheckIn is an open host's report. Its source address becomes the host's last network.
type CheckIn struct {
	Ticket  Ticket            `json:"ticket"`
	Slot    keystore.Lock     `json:"slot,omitzero"`
	Unlocks []stations.Unlock `json:"unlocks,omitempty"` // without the county, since the last check-in
}

type signedCheckIn struct {
	Body      []byte `json:"body"`
	Signature []byte `json:"signature"`
}

// Sign encodes the report. A ticket alone cannot make one.
func (c *CheckIn) Sign(rand io.Reader, uplink *tls.Certificate) ([]byte, error) {
	body, err := protocol.Encode(c)
	if err != nil {
		return nil, err
	}
	signature, err := sign(rand, uplink, labelCheckIn, body)
	if err != nil {
		return nil, err
	}
	return protocol.Encode(&signedCheckIn{body, signature})
}

// OpenCheckIn verifies a report, and gives the certificate whose key signed it.
func OpenCheckIn(raw []byte) (c CheckIn, holder *x509.Certificate, err error) {
	var signed signedCheckIn
	if err := protocol.Decode(raw, &signed); err != nil {
		return c, nil, fmt.Errorf("decode the check-in: %w", err)
	}
	if err := protocol.Decode(signed.Body, &c); err != nil {
		return c, nil, fmt.Errorf("decode the check-in: %w", err)
	}
	if holder, err = c.Ticket.Holder(); err != nil {
		return c, nil, err
	}
	if err := verify(holder, labelCheckIn, signed.Body, signed.Signature); err != nil {
		return c, nil, fmt.Errorf("verify the check-in: %w", err)
	}
	return c, holder, nil
}

// Answer is the county's to both requests.
type Answer struct {
	Refused protocol.Code `json:"refused,omitempty"`
	Words   string        `json:"words,omitempty"` // zh-CN, what to do

	Key []byte `json:"key,omitempty"` // of an unlock: see Unlock.Wrap

	Escrow []byte `json:"escrow,omitempty"` // of a check-in: the public key that the slot should be for
	Opened bool   `json:"opened,omitzero"`  // the county has opened the slot
	Serial uint64 `json:"serial,omitzero"`  // the lowest that is not spent
}

// Reply encodes an answer or a refusal. Any other error is returned, and the host asks again.
func Reply(a Answer, err error) ([]byte, error) {
	if refusal, refused := protocol.AsRefusal(err); refused {
		return protocol.Encode(&Answer{Refused: refusal.Code, Words: refusal.Words})
	}
	if err != nil {
		return nil, err
	}
	return protocol.Encode(&a)
}

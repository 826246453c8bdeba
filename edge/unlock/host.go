package unlock

import (
	"bytes"
	"context"
	"crypto/rand"
	"crypto/tls"
	"errors"
	"fmt"
	"io/fs"
	"slices"
	"time"

	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/host/escrow"
	"xiangyi/protocol/host/keystore"
	"xiangyi/protocol/host/ops"
	"xiangyi/protocol/seal"
	"xiangyi/replication/link"
)

// Host keeps an open station ready for the county's unlock. It is not for concurrent use.
type Host struct {
	Keystore string      // path of its file
	TLS      *tls.Config // of the uplink
	Roots    []byte      // of the county's nodes, PEM
	Road     link.Road
	Address  screen.Address // is stored with the ticket

	// Rebind stores the keystore's escrow slot for the county's present key and this host.
	Rebind func(county seal.PublicKey, host string) error
	// Proven is called when the county has opened the slot that the keystore has. It may be nil.
	Proven func() error
}

// Renew replaces the ticket, and so outdates every copy of the disk at the next check-in. It needs no uplink.
func (h *Host) Renew(county []string, now time.Time) error {
	s, err := load(h.Keystore)
	if err != nil {
		return err
	}
	serial := uint64(1)
	if _, err := s.Ticket.Holder(); err == nil {
		serial += s.Ticket.Serial
	}
	s.County, s.Address = county, h.Address
	return h.issue(&s, serial, now)
}

func (h *Host) issue(s *state, serial uint64, now time.Time) error {
	uplink, err := h.certificate()
	if err != nil {
		return err
	}
	if s.Ticket, err = escrow.NewTicket(rand.Reader, uplink, serial); err != nil {
		return fmt.Errorf("issue an unlock ticket: %w", err)
	}
	s.Roots, s.Issued, s.Attempt = h.Roots, now, ""
	return s.save(h.Keystore)
}

func (h *Host) certificate() (*tls.Certificate, error) {
	if len(h.TLS.Certificates) > 0 {
		return &h.TLS.Certificates[0], nil
	}
	return h.TLS.GetClientCertificate(&tls.CertificateRequestInfo{})
}

// checkInRounds allows for one round that outdates the ticket, and one that replaces the slot.
const checkInRounds = 3

// CheckIn tells the county this host's network, ticket and unlocks. It returns nil once the county has opened the
// escrow slot. Call Renew before the first.
func (h *Host) CheckIn(ctx context.Context, county []string, now time.Time) error {
	for range checkInRounds {
		done, err := h.checkInOnce(ctx, county, now)
		if err != nil {
			return fmt.Errorf("check in: %w", err)
		}
		if done {
			return nil
		}
	}
	return errors.New("check in: the county does not open this station's escrow slot")
}

func (h *Host) checkInOnce(ctx context.Context, county []string, now time.Time) (done bool, err error) {
	s, err := load(h.Keystore)
	if err != nil {
		return false, err
	}
	slot, err := h.slot()
	if err != nil {
		return false, err
	}
	uplink, err := h.certificate()
	if err != nil {
		return false, err
	}
	report := escrow.CheckIn{Ticket: s.Ticket, Slot: slot, Unlocks: s.Unlocks}
	raw, err := report.Sign(rand.Reader, uplink)
	if err != nil {
		return false, err
	}
	moved := !slices.Equal(s.County, county) || s.Address != h.Address
	s.County, s.Address = county, h.Address
	answer, err := s.send(ctx, h.Road, escrow.TopicCheckIn, raw)
	if err != nil {
		return false, err
	}
	if answer.Serial > s.Ticket.Serial {
		return false, h.issue(&s, answer.Serial, now)
	}
	if moved || len(s.Unlocks) > 0 {
		s.Unlocks = nil
		if err := s.save(h.Keystore); err != nil {
			return false, err
		}
	}
	if !answer.Opened || !bytes.Equal(slot.Public, answer.Escrow) {
		return false, h.rebind(answer.Escrow)
	}
	if h.Proven == nil {
		return true, nil
	}
	return true, h.Proven()
}

// slot is empty while the keystore has none for the county, or is not stored yet.
func (h *Host) slot() (keystore.Lock, error) {
	store, err := keystore.Load(h.Keystore)
	if errors.Is(err, fs.ErrNotExist) {
		return keystore.Lock{}, nil
	}
	if err != nil {
		return keystore.Lock{}, err
	}
	slot, _ := store.Slot(keystore.CountySlot)
	return slot, nil
}

func (h *Host) rebind(public []byte) error {
	county, err := seal.ParsePublicKey(public)
	if err != nil {
		return fmt.Errorf("parse the county's escrow key: %w", err)
	}
	return h.Rebind(county, escrow.HostID(ops.Own(h.TLS)))
}

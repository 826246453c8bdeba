package cluster

import (
	"context"
	"crypto/x509"
	"errors"
	"fmt"
	"sync"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/cache"
	"xiangyi/protocol/care/service/operations/stations"
	"xiangyi/protocol/host/escrow"
	"xiangyi/protocol/host/keystore"
	"xiangyi/protocol/seal"
)

// maxAttempt bounds the ID of an unlock attempt, which is stored.
const maxAttempt = 64

// unlock answers a locked station on the leader. The key is returned only after the ledger has the unlock.
func (n *Node) unlock(ctx context.Context, raw []byte) (a escrow.Answer, err error) {
	var request escrow.Unlock
	if err := protocol.Decode(raw, &request); err != nil {
		return a, stations.Bar(stations.CertificateKind)
	}
	holder, err := request.Ticket.Holder()
	if err != nil {
		return a, stations.Bar(stations.CertificateKind)
	}
	if request.Attempt == "" || len(request.Attempt) > maxAttempt {
		return a, stations.Bar(stations.CertificateKind)
	}
	in := stations.UnlockRequest{Attempt: request.Attempt}
	if in.HostVisit, in.Connected, err = n.hostVisit(ctx, holder, request.Ticket.Serial); err != nil {
		return a, err
	}
	in.Active = n.heardSinceAttempt(&in)
	key := n.openEscrow(&request.Slot, holder)
	defer clear(key)
	in.SlotOpens = key != nil
	if err := n.judgeUnlock(ctx, &in); err != nil {
		return a, err
	}
	wrapped, err := request.Wrap(n.Rand, key)
	if err != nil {
		return a, err
	}
	if err := n.system(ctx, stations.ActUnlock, in); err != nil {
		return a, err
	}
	n.unlockWaits.forget(&in)
	n.Log.Info("station unlocked", "site", string(in.Claim.Site), "from", in.From)
	return escrow.Answer{Key: wrapped}, nil
}

// judgeUnlock returns the refusal of a request, which it records now and then.
func (n *Node) judgeUnlock(ctx context.Context, in *stations.UnlockRequest) error {
	var refusal *protocol.Refusal
	var due bool
	err := n.ledger.View(ctx, func(r protocol.Reader) (err error) {
		refusal, due, err = stations.JudgeUnlock(r, in, n.Now())
		return err
	})
	if err != nil {
		return err
	}
	if refusal == nil {
		return nil
	}
	if due {
		if err := n.system(ctx, stations.ActRefuseUnlock, in); err != nil {
			return err
		}
	}
	return refusal
}

// checkIn records where an open station is, and tries its escrow slot.
func (n *Node) checkIn(ctx context.Context, raw []byte) (a escrow.Answer, err error) {
	report, holder, err := escrow.OpenCheckIn(raw)
	if err != nil {
		return a, stations.Bar(stations.CertificateKind)
	}
	in := stations.CheckInReport{Unlocks: report.Unlocks}
	if in.HostVisit, _, err = n.hostVisit(ctx, holder, report.Ticket.Serial); err != nil {
		return a, err
	}
	var news bool
	err = n.ledger.View(ctx, func(r protocol.Reader) (err error) {
		a.Serial, news, err = stations.JudgeCheckIn(r, &in)
		return err
	})
	if err != nil {
		return a, err
	}
	if news {
		if err := n.system(ctx, stations.ActCheckIn, in); err != nil {
			return a, err
		}
	}
	current, err := seal.Escrow(n.Secrets, n.ledger.Secret())
	if err != nil {
		return a, err
	}
	key := n.openEscrow(&report.Slot, holder)
	defer clear(key)
	a.Escrow, a.Opened = current.Public().Marshal(), key != nil
	return a, nil
}

// hostVisit says who asks and from where, and whether that host has a connection.
func (n *Node) hostVisit(ctx context.Context, holder *x509.Certificate, serial uint64) (v stations.HostVisit, connected bool, err error) {
	if v.Claim, err = n.keeper.claimAt(holder, n.Now(), true); err != nil {
		return v, false, err
	}
	presence, err := n.gate.Presence(ctx, holder)
	if err != nil {
		return v, false, err
	}
	v.Serial, v.From, v.Network = serial, presence.From.String(), escrow.Network(presence.From)
	restore, err := n.ledger.Comeback(ctx)
	if errors.Is(err, protocol.ErrNotFound) {
		return v, presence.Connected, nil
	}
	if err != nil {
		return v, false, fmt.Errorf("read the last restore: %w", err)
	}
	v.Restored = restore.At
	return v, presence.Connected, nil
}

// openEscrow gives the key in a host's own slot, or nil. Escrow keys outlast the retirement of their secrets.
func (n *Node) openEscrow(slot *keystore.Lock, holder *x509.Certificate) []byte {
	if slot.Name != keystore.CountySlot || slot.Host != escrow.HostID(holder) {
		return nil
	}
	for number := n.Secrets.Newest(); number >= seal.First; number-- {
		opener, err := seal.Escrow(n.Secrets, number)
		if err != nil {
			continue
		}
		if key, err := slot.Open(opener); err == nil {
			return key
		}
	}
	return nil
}

// contactSlack allows for the clock of the node that heard a station, and for a pull that was under way.
const contactSlack = 5 * time.Second

// heardSinceAttempt tells a live copy from a stale connection, over which nothing arrives.
func (n *Node) heardSinceAttempt(in *stations.UnlockRequest) bool {
	if !in.Connected {
		n.unlockWaits.forget(in)
		return false
	}
	began := n.unlockWaits.began(in, n.Now())
	return n.board.lastContact(machineID{Name: string(in.Claim.Site)}).After(began.Add(contactSlack))
}

func (b *board) lastContact(id machineID) time.Time {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.entries[id].Contact.At
}

// unlockWaits remembers since when attempts have found their site connected. A new leader begins again.
type unlockWaits struct {
	makeSince sync.Once
	since     *cache.Cache[unlockAttempt, time.Time]
}

type unlockAttempt struct {
	site protocol.Site
	id   string
}

// These bound what tickets' holders can make a node remember. An attempt that was forgotten waits anew.
const (
	maxUnlockWaitBytes = 2 << 20
	unlockWaitAge      = 7 * 24 * time.Hour
)

func (w *unlockWaits) all() *cache.Cache[unlockAttempt, time.Time] {
	w.makeSince.Do(func() { w.since = cache.New(maxUnlockWaitBytes, unlockWaitAge, cache.SizeOf[unlockAttempt, time.Time]) })
	return w.since
}

func (w *unlockWaits) began(in *stations.UnlockRequest, now time.Time) time.Time {
	return w.all().GetOrSet(unlockAttempt{in.Claim.Site, in.Attempt}, now)
}

func (w *unlockWaits) forget(in *stations.UnlockRequest) {
	w.all().Delete(unlockAttempt{in.Claim.Site, in.Attempt})
}

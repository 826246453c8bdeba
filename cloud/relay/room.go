package relay

import (
	"crypto/rand"
	"strings"
	"sync/atomic"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/visits/consult"
	"xiangyi/protocol/host/call"
)

// room is the call of one case. It changes under Relay.mu; forwarding reads the seats without a lock.
type room struct {
	call    care.ID
	seats   [call.MaxParties]atomic.Pointer[party]
	streams int
}

// connected yields the parties that can send and receive.
func (m *room) connected(yield func(*party) bool) {
	for i := range m.seats {
		if p := m.seats[i].Load(); p != nil && p.connected.Load() && p.ctx.Err() == nil && !yield(p) {
			return
		}
	}
}

// seatFor returns the user's present seat and party, or else a free seat, or -1.
func (m *room) seatFor(user care.ID) (int, *party) {
	free := -1
	for i := range m.seats {
		if p := m.seats[i].Load(); p != nil && p.user == user {
			return i, p
		} else if p == nil && free < 0 {
			free = i
		}
	}
	return free, nil
}

// seat adds a party, in place of the same user's previous one. The caller must then run it.
func (r *Relay) seat(p *party) call.Problem {
	r.mu.Lock()
	defer r.mu.Unlock()
	switch p.room = r.rooms[p.Case]; {
	case r.closed:
		return call.Unreachable
	case p.room == nil && len(r.rooms) >= r.config.MaxCalls:
		return call.Busy
	case p.room == nil:
		p.room = &room{call: care.ID(strings.ToLower(rand.Text()))}
	}
	var previous *party
	switch p.seat, previous = p.room.seatFor(p.user); {
	case p.seat < 0:
		return call.Busy
	case previous != nil && time.Since(previous.joined) < rejoinInterval:
		return call.Unreachable
	case previous != nil:
		previous.leave()
	}
	p.room.seats[p.seat].Store(p)
	r.rooms[p.Case], r.parties[p.id] = p.room, p
	r.work.Add(1)
	return ""
}

func (r *Relay) unseat(p *party) {
	r.mu.Lock()
	defer r.mu.Unlock()
	delete(r.parties, p.id)
	if !p.room.seats[p.seat].CompareAndSwap(p, nil) {
		return
	}
	for i := range p.room.seats {
		if p.room.seats[i].Load() != nil {
			return
		}
	}
	delete(r.rooms, p.Case)
}

// whyAbsent keeps two browsers of one user from taking the seat from each other in turn.
func (r *Relay) whyAbsent(id, user care.ID) call.Problem {
	r.mu.Lock()
	defer r.mu.Unlock()
	if m := r.rooms[id]; m != nil {
		if _, p := m.seatFor(user); p != nil && p.ctx.Err() == nil {
			return call.Replaced
		}
	}
	return call.Disconnected
}

// startRecording gives a recorder to every party that has company.
func (r *Relay) startRecording(m *room) {
	r.mu.Lock()
	defer r.mu.Unlock()
	for p := range m.connected {
		if p.recorder.Load() == nil && len(p.peers()) > 0 {
			m.streams++
			rec := newRecorder(consult.CallSegment{Call: m.call, Consent: p.consent, Stream: m.streams, Start: r.config.Now()})
			p.recorder.Store(rec)
			r.work.Go(func() { r.record(p, rec) })
		}
	}
}

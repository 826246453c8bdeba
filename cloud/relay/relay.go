// Package relay is the county's media server for voice and video calls. It forwards each party's Opus and VP8 packets
// to the others and records them. Browsers reach it only through its own TURN server. The consult service decides who
// may take part; the relay asks it on every heartbeat.
package relay

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net"
	"net/netip"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/pion/webrtc/v4"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/visits/consult"
	"xiangyi/protocol/host/call"
)

const (
	heartbeatTimeout = 20 * time.Second
	rejoinInterval   = time.Second
	storagePause     = 30 * time.Second // without calls, after a segment could not be stored
	shutdownGrace    = 3 * time.Second
)

// Relay is a running media server.
type Relay struct {
	config  Config
	api     *webrtc.API
	media   *net.UDPAddr
	urls    []string
	closers []io.Closer

	storing     context.Context
	stopStoring context.CancelFunc
	storeFailed atomic.Pointer[time.Time]
	work        sync.WaitGroup

	mu      sync.Mutex
	closed  bool
	rooms   map[care.ID]*room // by case
	parties map[string]*party
}

// Open starts listening.
func Open(c Config) (*Relay, error) {
	if err := c.Check(); err != nil {
		return nil, fmt.Errorf("calls.%w", err)
	}
	c.MaxCalls, c.Segment = cmp.Or(c.MaxCalls, defaultMaxCalls), cmp.Or(c.Segment, defaultSegment)
	r := &Relay{config: c, rooms: map[care.ID]*room{}, parties: map[string]*party{}}
	r.storing, r.stopStoring = context.WithCancel(context.Background())
	err := r.listenMedia(netip.MustParseAddrPort(c.Listen).Addr().AsSlice())
	if err == nil {
		err = r.listenTURN()
	}
	if err != nil {
		r.Close()
		return nil, fmt.Errorf("calls: %w", err)
	}
	return r, nil
}

// Close ends all calls and briefly waits for their last segments to be stored.
func (r *Relay) Close() {
	r.mu.Lock()
	r.closed = true
	for _, p := range r.parties {
		p.leave()
	}
	closers := r.closers
	r.closers = nil
	r.mu.Unlock()
	defer time.AfterFunc(shutdownGrace, r.stopStoring).Stop()
	r.work.Wait()
	r.stopStoring()
	for _, c := range slices.Backward(closers) {
		_ = c.Close() // a server closes its own sockets first
	}
}

// Signal answers a call.Request from a site whose connection is authenticated. A nil Relay says that calls are disabled.
func (r *Relay) Signal(ctx context.Context, site protocol.Site, request []byte) ([]byte, error) {
	var q call.Request
	switch {
	case r == nil:
		return json.Marshal(call.Reply{Problem: call.Disabled})
	case json.Unmarshal(request, &q) != nil:
		return json.Marshal(call.Reply{Problem: call.Unsupported})
	}
	return json.Marshal(r.answer(ctx, site, q))
}

func (r *Relay) answer(ctx context.Context, site protocol.Site, q call.Request) call.Reply {
	p := r.party(q.Party)
	if p != nil && (p.user != q.Actor.ID || p.consent != q.Consent || p.Site != site) {
		return call.Reply{Problem: call.Ended}
	}
	admission, problem := r.admit(ctx, site, q)
	switch {
	case problem != "":
		if p != nil && problem != call.Unreachable {
			p.leave()
		}
		return call.Reply{Problem: problem}
	case q.Offer != "":
		return r.join(ctx, q, admission)
	case p == nil || p.ctx.Err() != nil:
		return call.Reply{Problem: r.whyAbsent(admission.Case, q.Actor.ID)}
	}
	p.timeout.Reset(heartbeatTimeout)
	if q.Resume {
		p.slow.Store(false)
	}
	return call.Reply{Peers: p.peers(), Slow: p.slow.Load()}
}

func (r *Relay) admit(ctx context.Context, site protocol.Site, q call.Request) (a consult.CallAdmission, _ call.Problem) {
	input, err := protocol.Encode(consult.CallTicket{Consent: q.Consent})
	if err != nil || q.Leave {
		return a, call.Ended
	}
	body, err := r.config.Engine.Show(ctx, care.Request{Actor: q.Actor, Name: consult.AdmitToCall, Input: input})
	if _, refused := protocol.AsRefusal(err); refused {
		return a, call.Ended
	}
	if err != nil {
		r.config.Log.Warn("admission to a call cannot be checked", "err", err)
		return a, call.Unreachable
	}
	a = body.(consult.CallAdmission)
	switch failed := r.storeFailed.Load(); {
	case a.Case == "":
		return a, call.Unreachable
	case a.Site != site:
		return a, call.Ended
	case failed != nil && time.Since(*failed) < storagePause:
		return a, call.NotRecording
	}
	return a, ""
}

func (r *Relay) join(ctx context.Context, q call.Request, admission consult.CallAdmission) call.Reply {
	p := newParty(r, q, admission)
	if problem := r.seat(p); problem != "" {
		p.leave()
		return call.Reply{Problem: problem}
	}
	answer, err := p.negotiate(ctx, q.Offer)
	go p.run()
	if err != nil {
		r.config.Log.Info("a call offer was refused") // the error would quote the browser's input
		p.leave()
		return call.Reply{Problem: call.Unsupported}
	}
	return call.Reply{Party: p.id, Answer: answer, TURN: call.TURN{URLs: r.urls, Username: p.id, Credential: p.password}}
}

func (r *Relay) party(id string) *party {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.parties[id]
}

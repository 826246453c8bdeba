package relay

import (
	"context"
	"crypto/rand"
	"sync/atomic"
	"time"

	"github.com/pion/rtcp"
	"github.com/pion/webrtc/v4"
	"golang.org/x/time/rate"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/visits/consult"
	"xiangyi/protocol/host/call"
)

// maxByteRate is what a party may send each second, several times what the page asks of a browser.
var maxByteRate = [...]int{audio: 16_000, video: 125_000}

const videoTimeout = 3 * time.Second // without packets, after which a camera counts as off

// party is one browser's connection.
type party struct {
	consult.CallAdmission
	relay         *Relay
	id, password  string // also its TURN credentials
	user, consent care.ID
	joined        time.Time
	ctx           context.Context
	leave         context.CancelFunc
	timeout       *time.Timer

	room    *room
	seat    int
	conn    *webrtc.PeerConnection
	outputs [2][call.MaxParties - 1]*output // by kind and slot; complete before connected is set

	connected   atomic.Bool
	slow        atomic.Bool // its downlink cannot carry video
	sending     [2]atomic.Bool
	recorder    atomic.Pointer[recorder]
	videoSSRC   atomic.Uint32
	videoUntil  atomic.Int64 // a duration since joined
	allocations atomic.Int32
	keyFrames   *rate.Limiter
}

func newParty(r *Relay, q call.Request, admission consult.CallAdmission) *party {
	p := &party{
		CallAdmission: admission,
		relay:         r,
		id:            rand.Text(),
		password:      rand.Text(),
		user:          q.Actor.ID,
		consent:       q.Consent,
		joined:        time.Now(),
		keyFrames:     rate.NewLimiter(1, 1),
	}
	p.ctx, p.leave = context.WithCancel(context.Background())
	p.timeout = time.AfterFunc(heartbeatTimeout, p.leave)
	return p
}

// run cleans up once the party leaves.
func (p *party) run() {
	defer p.relay.work.Done()
	<-p.ctx.Done()
	p.timeout.Stop()
	p.relay.unseat(p)
	if p.conn != nil {
		_ = p.conn.Close() // the browser may be gone
	}
}

func (p *party) stateChanged(state webrtc.PeerConnectionState) {
	switch state {
	case webrtc.PeerConnectionStateConnected:
		p.connected.Store(true)
		p.relay.startRecording(p.room)
	case webrtc.PeerConnectionStateDisconnected: // the others are told, and it keeps its seat
		p.connected.Store(false)
	case webrtc.PeerConnectionStateFailed, webrtc.PeerConnectionStateClosed:
		p.leave()
	}
}

// slotOf is where p receives another party.
func (p *party) slotOf(other *party) int {
	return (other.seat - p.seat - 1 + call.MaxParties) % call.MaxParties
}

func (p *party) peers() (out []call.Peer) {
	for other := range p.room.connected {
		if other.seat != p.seat {
			filming := time.Since(other.joined) < time.Duration(other.videoUntil.Load())
			out = append(out, call.Peer{Slot: p.slotOf(other), Name: other.Name, Video: filming && p.Video && !p.slow.Load()})
		}
	}
	return out
}

// receive handles one track of each kind that the party consented to. A packet is recorded if and only if somebody
// else is in the call.
func (p *party) receive(track *webrtc.TrackRemote, receiver *webrtc.RTPReceiver) {
	kind := audio
	if track.Kind() == webrtc.RTPCodecTypeVideo {
		kind = video
	}
	if kind == video && !p.Video || p.sending[kind].Swap(true) {
		_ = receiver.Stop() // nothing reads it either way
		return
	}
	go drainReports(receiver)
	budget := rate.NewLimiter(rate.Limit(maxByteRate[kind]), 4*maxByteRate[kind])
	for {
		packet, _, err := track.ReadRTP()
		if err != nil || p.ctx.Err() != nil {
			p.leave()
			return
		}
		now, rec := time.Now(), p.recorder.Load()
		if rec == nil || !budget.AllowN(now, max(100, packet.MarshalSize())) {
			continue
		}
		if kind == video && len(packet.Payload) > 0 {
			p.videoSSRC.Store(packet.SSRC)
			p.videoUntil.Store(int64(now.Sub(p.joined) + videoTimeout))
		}
		heard := false
		for other := range p.room.connected {
			if other.seat != p.seat {
				heard = true
				other.forward(p, kind, packet, now)
			}
		}
		if heard && rec.add(kind, packet, now) {
			p.requestKeyFrame()
		}
	}
}

// drainReports passes sender reports through the interceptors, which need them for their own.
func drainReports(receiver *webrtc.RTPReceiver) {
	for buffer := make([]byte, 1500); ; {
		if _, _, err := receiver.Read(buffer); err != nil {
			return
		}
	}
}

func (p *party) requestKeyFrame() {
	if ssrc := p.videoSSRC.Load(); ssrc != 0 && p.keyFrames.Allow() {
		_ = p.conn.WriteRTCP([]rtcp.Packet{&rtcp.PictureLossIndication{MediaSSRC: ssrc}}) // repeated while needed
	}
}

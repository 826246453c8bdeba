package relay

import (
	"sync"
	"sync/atomic"
	"time"

	"github.com/pion/rtcp"
	"github.com/pion/rtp"
	"github.com/pion/webrtc/v4"
)

// output is one slot's track towards a browser. It renumbers packets so that the browser sees one continuous stream
// across pauses and changes of source.
type output struct {
	kind   int
	track  *webrtc.TrackLocalStaticRTP
	source atomic.Pointer[party] // nil while paused

	mu                   sync.Mutex
	seqOffset, lastSeq   uint16
	timeOffset, lastTime uint32
	lastSent             time.Time
}

func (p *party) forward(from *party, kind int, packet *rtp.Packet, now time.Time) {
	switch o := p.outputs[kind][p.slotOf(from)]; {
	case o == nil:
	case kind == video && p.slow.Load():
		o.source.Store(nil)
	case kind == video && o.source.Load() != from && !startsKeyFrame(packet.Payload):
		from.requestKeyFrame()
	default:
		_ = o.track.WriteRTP(o.renumber(from, *packet, now)) // a broken connection ends by its own state
	}
}

func (o *output) renumber(from *party, packet rtp.Packet, now time.Time) *rtp.Packet {
	o.mu.Lock()
	defer o.mu.Unlock()
	if o.source.Swap(from) != from {
		pause := min(now.Sub(o.lastSent), time.Hour).Milliseconds() + 1
		o.seqOffset = o.lastSeq + 1 - packet.SequenceNumber
		o.timeOffset = o.lastTime + uint32(pause)*(codecs[o.kind].ClockRate/1000) - packet.Timestamp
	}
	packet.SequenceNumber += o.seqOffset
	packet.Timestamp += o.timeOffset
	packet.Extension, packet.Extensions = false, nil // their IDs belong to the sender's connection
	if int16(packet.SequenceNumber-o.lastSeq) > 0 {
		o.lastSeq, o.lastTime, o.lastSent = packet.SequenceNumber, packet.Timestamp, now
	}
	return &packet
}

// readFeedback passes on requests for key frames, and gives audio priority on a congested downlink.
func (p *party) readFeedback(sender *webrtc.RTPSender, o *output) {
	ssrc, link := uint32(sender.GetParameters().Encodings[0].SSRC), congestion{}
	for {
		packets, _, err := sender.ReadRTCP()
		if err != nil {
			return
		}
		source := o.source.Load()
		if o.kind != video || source == nil {
			link = congestion{}
			continue
		}
		var reports []rtcp.ReceptionReport
		for _, packet := range packets {
			switch packet := packet.(type) {
			case *rtcp.PictureLossIndication:
				source.requestKeyFrame()
			case *rtcp.ReceiverReport:
				reports = append(reports, packet.Reports...)
			case *rtcp.SenderReport:
				reports = append(reports, packet.Reports...)
			}
		}
		for _, report := range reports {
			if report.SSRC == ssrc && link.observe(report, time.Now()) {
				p.slow.Store(true)
			}
		}
	}
}

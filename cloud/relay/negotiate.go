package relay

import (
	"context"
	"errors"
	"io"
	"net"
	"regexp"
	"strconv"
	"strings"
	"time"

	"github.com/pion/ice/v4"
	"github.com/pion/interceptor"
	"github.com/pion/interceptor/pkg/nack"
	"github.com/pion/interceptor/pkg/report"
	"github.com/pion/interceptor/pkg/twcc"
	"github.com/pion/logging"
	"github.com/pion/webrtc/v4"
)

// Kinds of media, as array indexes.
const (
	audio = iota
	video
)

const (
	socketBuffer  = 4 << 20
	resendPackets = 256 // of each video track: several seconds

	// Even a muted browser sends a connectivity check every 2.5 s. pion's default for an ICE-lite agent is 10 s.
	disconnectedAfter = 5 * time.Second
)

var (
	codecs = [...]webrtc.RTPCodecCapability{
		audio: {MimeType: webrtc.MimeTypeOpus, ClockRate: 48000, Channels: 2, SDPFmtpLine: "minptime=10;useinbandfec=1"},
		video: {MimeType: webrtc.MimeTypeVP8, ClockRate: 90000},
	}
	// pion's messages contain users' network addresses.
	noLogs = &logging.DefaultLoggerFactory{Writer: io.Discard}

	candidateLine = regexp.MustCompile(`(?m)^a=candidate:.*\n?`)
	opusFormat    = regexp.MustCompile(`(a=fmtp:\d+) [^\r]*useinbandfec=1[^\r]*`)
)

// speechFormat asks for 20 kbit/s in 60 ms packets. At the default of 20 ms, headers would outweigh the speech.
const speechFormat = "$1 useinbandfec=1;usedtx=1;maxaveragebitrate=20000\r\na=ptime:60"

// listenMedia opens the one socket of all peer connections. As an ICE-lite agent the relay only answers.
func (r *Relay) listenMedia(ip net.IP) error {
	conn, err := net.ListenUDP("udp4", &net.UDPAddr{IP: ip})
	if err != nil {
		return err
	}
	_ = conn.SetReadBuffer(socketBuffer) // the system may grant less
	mux := webrtc.NewICEUDPMux(noLogs.NewLogger("ice"), conn)
	r.media, r.closers = conn.LocalAddr().(*net.UDPAddr), append(r.closers, conn, mux)

	settings := webrtc.SettingEngine{LoggerFactory: noLogs}
	settings.SetLite(true)
	settings.SetICETimeouts(disconnectedAfter, 25*time.Second, time.Second) // then until it fails; how often it is checked
	settings.SetICEUDPMux(mux)
	settings.SetNetworkTypes([]webrtc.NetworkType{webrtc.NetworkTypeUDP4})
	settings.SetIncludeLoopbackCandidate(ip.IsLoopback())
	settings.SetICEMulticastDNSMode(ice.MulticastDNSModeDisabled)

	engine, chain := &webrtc.MediaEngine{}, &interceptor.Registry{}
	chain.Add(&resendLimiter{})
	err = errors.Join(
		engine.RegisterCodec(webrtc.RTPCodecParameters{RTPCodecCapability: codecs[audio], PayloadType: 111}, webrtc.RTPCodecTypeAudio),
		engine.RegisterCodec(webrtc.RTPCodecParameters{RTPCodecCapability: codecs[video], PayloadType: 96}, webrtc.RTPCodecTypeVideo),
		webrtc.ConfigureNackWithOptions(engine, chain,
			[]nack.GeneratorOption{nack.WithGeneratorLoggerFactory(noLogs)},
			nack.WithResponderLoggerFactory(noLogs), nack.ResponderSize(resendPackets)),
		webrtc.ConfigureRTCPReportsWithOptions(chain,
			[]report.ReceiverOption{report.WithReceiverLoggerFactory(noLogs)}, report.WithSenderLoggerFactory(noLogs)),
		webrtc.ConfigureTWCCSenderWithOptions(engine, chain, twcc.WithLoggerFactory(noLogs)),
	)
	r.api = webrtc.NewAPI(webrtc.WithSettingEngine(settings), webrtc.WithMediaEngine(engine), webrtc.WithInterceptorRegistry(chain))
	return err
}

// negotiate answers an offer. It drops the offer's candidates: the browser's address is learnt from its first packet.
func (p *party) negotiate(ctx context.Context, offer string) (_ string, err error) {
	slots := len(p.outputs[audio])
	audios, videos := strings.Count(offer, "\nm=audio "), strings.Count(offer, "\nm=video ")
	if audios != slots || videos != 0 && videos != slots || strings.Count(offer, "\nm=") != audios+videos {
		return "", errors.New("want one media section for each slot")
	}
	if p.conn, err = p.relay.api.NewPeerConnection(webrtc.Configuration{}); err != nil {
		return "", err
	}
	p.conn.OnTrack(p.receive)
	p.conn.OnConnectionStateChange(p.stateChanged)
	remote := webrtc.SessionDescription{Type: webrtc.SDPTypeOffer, SDP: candidateLine.ReplaceAllString(offer, "")}
	if err := p.conn.SetRemoteDescription(remote); err != nil {
		return "", err
	}
	for slot := range slots {
		if err = p.addOutput(audio, slot); err == nil && p.Video && videos > 0 {
			err = p.addOutput(video, slot)
		}
		if err != nil {
			return "", err
		}
	}
	answer, err := p.conn.CreateAnswer(nil)
	if err != nil {
		return "", err
	}
	gathered := webrtc.GatheringCompletePromise(p.conn)
	if err := p.conn.SetLocalDescription(answer); err != nil {
		return "", err
	}
	select {
	case <-gathered:
		return opusFormat.ReplaceAllString(p.conn.LocalDescription().SDP, speechFormat), nil
	case <-ctx.Done():
		return "", ctx.Err()
	}
}

func (p *party) addOutput(kind, slot int) error {
	stream := "slot" + strconv.Itoa(slot)
	track, err := webrtc.NewTrackLocalStaticRTP(codecs[kind], stream+"-"+strconv.Itoa(kind), stream)
	if err != nil {
		return err
	}
	sender, err := p.conn.AddTrack(track)
	if err != nil {
		return err
	}
	o := &output{kind: kind, track: track}
	p.outputs[kind][slot] = o
	go p.readFeedback(sender, o)
	return nil
}

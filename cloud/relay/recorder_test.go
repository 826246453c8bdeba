package relay

import (
	"bytes"
	"regexp"
	"testing"
	"time"

	"github.com/pion/rtp"

	"xiangyi/protocol/care/service/visits/consult"
)

func TestRecorderReordersAndSkipsUndecodableVideo(t *testing.T) {
	const key, delta, continued = "\x10\x00\x00\x00\x9d\x01\x2a\x80\x02\xe0\x01", "\x10\x01", "\x00"
	r := newRecorder(consult.CallSegment{})
	for _, p := range []struct {
		seq     uint16
		payload string
		marker  bool
	}{
		{65534, delta + "<early>", true}, {0, continued + "<b>", true}, {65535, key + "<a>", false}, {0, continued + "<b>", true},
		{1, "", false}, {2, delta + "<c>", true}, {4, delta + "<orphan>", true}, {40000, key + "<d>", true},
	} {
		r.add(video, &rtp.Packet{Header: rtp.Header{SequenceNumber: p.seq, Marker: p.marker}, Payload: []byte(p.payload)}, r.start)
	}
	if _, ok := r.cut(r.start, false); ok {
		t.Error("packets did not wait for retransmissions")
	}
	s, _ := r.cut(r.start, true)
	got := bytes.Join(regexp.MustCompile(`<\w+>`).FindAll(s.data, -1), nil)
	if string(got) != "<a><b><c><d>" || s.Width != 640 || s.Height != 480 {
		t.Errorf("recorded %s at %d × %d", got, s.Width, s.Height)
	}
}

func TestRecorderKeepsAudioInStep(t *testing.T) {
	for name, timestamp := range map[string]uint32{"a minute's gap": 60 * 48000, "a jump of the sender's clock": 1 << 30} {
		r := newRecorder(consult.CallSegment{})
		later := r.start.Add(time.Minute)
		r.add(audio, &rtp.Packet{Payload: []byte{0x58}}, r.start)
		r.add(audio, &rtp.Packet{Header: rtp.Header{SequenceNumber: 9, Timestamp: timestamp}, Payload: []byte{0x58}}, later)
		if s, _ := r.cut(later.Add(time.Second), false); s.To != 60_060 || bytes.Count(s.data, opusSilence) != 2997 {
			t.Errorf("%s: %d ms with %d silent packets", name, s.To, bytes.Count(s.data, opusSilence))
		}
	}
}

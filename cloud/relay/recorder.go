package relay

import (
	"bytes"
	"cmp"
	"slices"
	"sync"
	"time"

	"github.com/pion/rtp"

	"xiangyi/protocol/care/service/visits/consult"
	"xiangyi/protocol/codec/webm"
)

const (
	reorderWindow = 1000 // ms for which a packet waits for earlier ones
	maxClockSkew  = 5000 // ms by which a sender's timestamps may differ from arrival times
	maxFrameSize  = 1 << 20
)

// recorder turns one party's packets into WebM segments. Its times are milliseconds since start.
type recorder struct {
	start time.Time

	mu       sync.Mutex
	next     consult.CallSegment
	tracks   [2]recordedTrack
	frames   []webm.Frame
	partial  []byte // of a video frame
	decoding bool   // no video was lost since the last key frame
	hasKey   bool   // a key frame arrived since the last segment
}

type recordedPacket struct {
	seq, arrived int64 // seq does not wrap
	timestamp    uint32
	marker       bool
	payload      []byte
}

type recordedTrack struct {
	pending       []recordedPacket
	newest, taken int64 // sequence numbers; zero before the first packet
	anchored      bool
	anchor        recordedPacket // ties RTP timestamps to the recording's clock
	end           int64          // earliest time of the next frame
}

type segment struct {
	consult.CallSegment
	data []byte
}

func newRecorder(first consult.CallSegment) *recorder {
	return &recorder{start: time.Now(), next: first}
}

// add queues a packet, and reports whether the segment still needs a key frame for players to seek to.
func (r *recorder) add(kind int, p *rtp.Packet, now time.Time) (needsKey bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	t := &r.tracks[kind]
	// A packet is taken to be late only by a little; otherwise many were skipped, as while the party was alone.
	const maxLate = 2048
	t.newest = cmp.Or(t.newest, 1<<16+int64(p.SequenceNumber))
	seq := t.newest + int64(p.SequenceNumber-uint16(t.newest)+maxLate) - maxLate
	t.newest = max(t.newest, seq)
	arrived := max(0, now.Sub(r.start).Milliseconds())
	t.pending = append(t.pending, recordedPacket{seq, arrived, p.Timestamp, p.Marker, bytes.Clone(p.Payload)})
	r.hasKey = r.hasKey || kind == video && startsKeyFrame(p.Payload)
	return kind == video && !r.hasKey
}

// cut returns what has arrived as a segment. Unless it is the last, there may be none.
func (r *recorder) cut(now time.Time, last bool) (segment, bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	until := now.Sub(r.start).Milliseconds()
	if !last {
		until -= reorderWindow
	}
	r.tracks[audio].take(until, r.addAudio)
	r.tracks[video].take(until, r.addVideo)
	if last {
		r.fillSilence(max(r.tracks[audio].end, r.tracks[video].end) + silenceLength)
	}
	if len(r.frames) == 0 {
		return segment{}, false
	}
	slices.SortStableFunc(r.frames, func(a, b webm.Frame) int { return cmp.Compare(a.Time, b.Time) })
	s := segment{r.next, webm.Clusters(r.frames)}
	s.From, s.To, s.Last = r.frames[0].Time, max(r.tracks[audio].end, r.tracks[video].end), last
	if i := slices.IndexFunc(r.frames, func(f webm.Frame) bool { return f.Track == webm.Video && f.Key }); i >= 0 {
		s.KeyFrame = r.frames[i].Time
		s.Width, s.Height = keyFrameSize(r.frames[i].Data)
	}
	r.next.Seq++
	r.frames, r.hasKey = nil, false
	return s, true
}

// take visits packets in order and without duplicates, up to the last one that arrived by a time.
func (t *recordedTrack) take(until int64, visit func(p recordedPacket, afterLoss bool)) {
	slices.SortFunc(t.pending, func(a, b recordedPacket) int { return cmp.Compare(a.seq, b.seq) })
	n := len(t.pending)
	for n > 0 && t.pending[n-1].arrived > until {
		n--
	}
	for _, p := range t.pending[:n] {
		if p.seq > t.taken {
			visit(p, p.seq != t.taken+1)
			t.taken = p.seq
		}
	}
	t.pending = slices.Delete(t.pending, 0, n)
}

func (t *recordedTrack) timeOf(p recordedPacket, kind int) int64 {
	at := t.anchor.arrived + int64(int32(p.timestamp-t.anchor.timestamp))*1000/int64(codecs[kind].ClockRate)
	if !t.anchored || max(at-p.arrived, p.arrived-at) > maxClockSkew {
		t.anchor, t.anchored, at = p, true, p.arrived
	}
	return max(at, t.end)
}

func (r *recorder) addAudio(p recordedPacket, _ bool) {
	if len(p.payload) > 0 {
		r.fillSilence(r.tracks[audio].timeOf(p, audio))
		r.appendOpus(p.payload)
	}
}

// fillSilence closes gaps, which players would skip, putting the parties out of step.
func (r *recorder) fillSilence(until int64) {
	for r.tracks[audio].end+silenceLength <= until {
		r.appendOpus(opusSilence)
	}
}

func (r *recorder) appendOpus(packet []byte) {
	r.frames = append(r.frames, webm.Frame{Track: webm.Audio, Time: r.tracks[audio].end, Key: true, Data: packet})
	r.tracks[audio].end += opusLength(packet)
}

// addVideo skips from a loss to the next key frame, since the frames between cannot be decoded.
func (r *recorder) addVideo(p recordedPacket, afterLoss bool) {
	r.decoding = r.decoding && !afterLoss && len(r.partial) < maxFrameSize || startsKeyFrame(p.payload)
	data, first := vp8Data(p.payload)
	if first || !r.decoding {
		r.partial = nil
	}
	if !r.decoding || len(data) == 0 {
		return
	}
	if r.partial = append(r.partial, data...); p.marker {
		width, _ := keyFrameSize(r.partial)
		at := r.tracks[video].timeOf(p, video)
		r.frames = append(r.frames, webm.Frame{Track: webm.Video, Time: at, Key: width > 0, Data: r.partial})
		r.tracks[video].end, r.partial = at+1, nil
	}
}

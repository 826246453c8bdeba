package relay

import (
	"testing"
	"time"

	"github.com/pion/interceptor"
	"github.com/pion/rtcp"
	"github.com/pion/rtp"
)

func TestCongestionDoesNotDependOnTheReportRate(t *testing.T) {
	for name, c := range map[string]struct {
		reports int   // a second; only the last covers any packets
		lost    []int // of 30 packets, second by second
		stops   bool
	}{
		"a report a second":      {1, []int{20, 20, 20, 20}, true},
		"a report with any NACK": {25, []int{20, 20, 20, 20}, true},
		"light loss":             {25, []int{2, 2, 2, 2, 2}, false},
		"short bursts":           {25, []int{20, 20, 0, 20, 20, 0}, false},
		"duplicates":             {25, []int{-1, -1, -1, -1}, false},
	} {
		var link congestion
		var report rtcp.ReceptionReport
		now, stopped := time.Unix(1e9, 0), false
		for _, lost := range c.lost {
			for i := range c.reports {
				if now = now.Add(time.Second / time.Duration(c.reports)); i == c.reports-1 {
					report.LastSequenceNumber += 30
					report.TotalLost = (report.TotalLost + uint32(lost)) & 0xffffff
				}
				stopped = link.observe(report, now) || stopped
			}
		}
		if stopped != c.stops {
			t.Errorf("%s: video stopped = %v", name, stopped)
		}
	}
}

func TestRetransmissionsAreLimitedByNewPackets(t *testing.T) {
	sent := 0
	track := new(resendLimiter).BindLocalStream(&interceptor.StreamInfo{MimeType: codecs[video].MimeType},
		interceptor.RTPWriterFunc(func(*rtp.Header, []byte, interceptor.Attributes) (int, error) { sent++; return 0, nil }))
	for _, step := range []struct{ from, to, want int }{
		{1, 70_000, 70_000}, // the sequence number wraps
		{69_900, 70_000, resendBurst},
		{69_900, 70_000, 0},
		{70_001, 70_020, 20},
		{69_900, 70_000, 20 / resendCost},
	} {
		sent = 0
		for seq := step.from; seq <= step.to; seq++ {
			track.Write(&rtp.Header{SequenceNumber: uint16(seq)}, nil, nil)
		}
		if sent != step.want {
			t.Errorf("packets %d to %d: sent %d, want %d", step.from, step.to, sent, step.want)
		}
	}
}

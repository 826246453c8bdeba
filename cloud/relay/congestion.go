package relay

import (
	"sync"
	"time"

	"github.com/pion/interceptor"
	"github.com/pion/rtcp"
	"github.com/pion/rtp"
)

// A downlink loses its video after poorWindows windows in a row beyond either limit.
const (
	lossWindow   = time.Second
	poorWindows  = 3
	maxLoss      = 0.08
	maxRoundTrip = 1200 * time.Millisecond
)

// congestion judges one video track by its receiver reports. It uses their cumulative counts, not FractionLost:
// Chromium adds a report to every NACK, so most reports from a lossy link cover no packet and show no loss.
type congestion struct {
	since time.Time
	first rtcp.ReceptionReport
	poor  int
}

// observe reports whether the video should stop.
func (c *congestion) observe(report rtcp.ReceptionReport, now time.Time) bool {
	if c.since.IsZero() {
		c.since, c.first = now, report
	}
	expected := int32(report.LastSequenceNumber - c.first.LastSequenceNumber)
	if now.Sub(c.since) < lossWindow || expected <= 0 {
		return false
	}
	lost := int32(report.TotalLost-c.first.TotalLost) << 8 >> 8 // 24 bits, signed: retransmissions lower it
	c.since, c.first = now, report
	if float64(lost) > maxLoss*float64(expected) || roundTrip(report, now) > maxRoundTrip {
		c.poor++
	} else {
		c.poor = 0
	}
	return c.poor >= poorWindows
}

// roundTrip follows RFC 3550, 6.4.1. It matters because a link with a deep queue delays before it drops.
func roundTrip(report rtcp.ReceptionReport, now time.Time) time.Duration {
	if report.LastSenderReport == 0 {
		return 0
	}
	const ntpToUnix = 2_208_988_800
	ntp := uint32(now.Unix()+ntpToUnix)<<16 | uint32(int64(now.Nanosecond())<<16/1e9)
	return time.Duration(int32(ntp-report.LastSenderReport-report.Delay)) * time.Second >> 16
}

// A track earns one retransmission for every resendCost new packets, and saves up to resendBurst.
const (
	resendCost  = 4
	resendBurst = 16
)

// resendLimiter keeps retransmissions from filling a congested link, also after its video has stopped. It must be
// registered before the NACK responder.
type resendLimiter struct{ interceptor.NoOp }

func (l *resendLimiter) NewInterceptor(string) (interceptor.Interceptor, error) { return l, nil }

func (*resendLimiter) BindLocalStream(info *interceptor.StreamInfo, next interceptor.RTPWriter) interceptor.RTPWriter {
	if info.MimeType != codecs[video].MimeType {
		return next
	}
	budget := &resendBudget{}
	return interceptor.RTPWriterFunc(func(h *rtp.Header, payload []byte, a interceptor.Attributes) (int, error) {
		if !budget.allow(h.SequenceNumber) {
			return 0, nil
		}
		return next.Write(h, payload, a)
	})
}

type resendBudget struct {
	mu     sync.Mutex
	newest uint16 // outputs number their packets from 1
	debt   int
}

func (b *resendBudget) allow(seq uint16) bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	switch {
	case int16(seq-b.newest) > 0:
		b.newest, b.debt = seq, max(0, b.debt-1)
	case b.debt+resendCost > resendBurst*resendCost:
		return false
	default:
		b.debt += resendCost
	}
	return true
}

package uplink

import (
	"math"
	"sync"
	"time"
)

const (
	// minMessage leaves out the frames of single saves, whose time is the round trip's and not the bandwidth's.
	minMessage = 1 << 10
	// minUpload is how much of an upload must have arrived before its speed counts.
	minUpload = 12 << 10
	// maxGap is the longest pause between two messages of one upload. A shorter one counts as part of its time.
	maxGap = 5 * time.Second
	// speedMemory is the time constant with which earlier messages are forgotten.
	speedMemory = time.Minute
	// stalledAfter is when an upload without an answer no longer has an estimate.
	stalledAfter = time.Minute
)

// speedometer measures the speed of uploads as the county acknowledges them. It is safe for concurrent use.
type speedometer struct {
	mu             sync.Mutex
	bytes, seconds float64   // of the present upload, weighted by age
	last           time.Time // of the last acknowledgement
	rate           float64   // bytes a second
}

func (m *speedometer) delivered(bytes int, sent, now time.Time) {
	if bytes < minMessage {
		return
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	if sent.Sub(m.last) > maxGap {
		m.bytes, m.seconds, m.last = 0, 0, sent
	}
	took := max(now.Sub(m.last), time.Microsecond).Seconds()
	weight := math.Exp(-took / speedMemory.Seconds())
	m.bytes, m.seconds, m.last = m.bytes*weight+float64(bytes), m.seconds*weight+took, now
	if m.bytes >= minUpload {
		m.rate = m.bytes / m.seconds
	}
}

// read gives bytes a second, or 0 before the first upload, and whether an upload has lately moved.
func (m *speedometer) read(now time.Time) (rate float64, moving bool) {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.rate, m.rate > 0 && now.Sub(m.last) < stalledAfter
}

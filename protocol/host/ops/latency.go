package ops

import (
	"time"

	"github.com/prometheus/client_golang/prometheus"
)

var (
	actionLatency = histogram("xiangyi_action_duration_seconds", "Time to commit or refuse a user's action.")
	pageLatency   = histogram("xiangyi_page_duration_seconds", "Time to read a page's data and audit the access.")
)

// histogram has buckets from 1 ms to 16 s, beyond the time that a page waits for a leader.
func histogram(name, help string) prometheus.Histogram {
	buckets := prometheus.ExponentialBuckets(0.001, 2, 15)
	return prometheus.NewHistogram(prometheus.HistogramOpts{Name: name, Help: help, Buckets: buckets})
}

// ObserveAction records the latency of an action that ends now.
func ObserveAction(start time.Time) { actionLatency.Observe(time.Since(start).Seconds()) }

// ObservePage records the latency of a page's view that ends now.
func ObservePage(start time.Time) { pageLatency.Observe(time.Since(start).Seconds()) }

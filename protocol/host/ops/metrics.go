package ops

import (
	"bytes"
	"errors"
	"runtime"
	"slices"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/collectors"
	dto "github.com/prometheus/client_model/go"
	"github.com/prometheus/common/expfmt"
)

// Metrics gathers the figures of one Prometheus scrape.
type Metrics struct {
	samples    samples
	names      []string
	collectors []prometheus.Collector
	err        error // why samples were left out
}

// samples is an unchecked collector: which metrics exist is known only during the scrape.
type samples []prometheus.Metric

func (samples) Describe(chan<- *prometheus.Desc) {}

func (s samples) Collect(out chan<- prometheus.Metric) {
	for _, sample := range s {
		out <- sample
	}
}

// Gauge notes a figure that goes up and down. Labels are names and values in turn:
// names of machines, never of people.
func (m *Metrics) Gauge(name, help string, value float64, labels ...string) {
	m.add(name, help, prometheus.GaugeValue, value, labels)
}

// Counter notes a figure that only grows while the program runs. Its name ends in
// "_total".
func (m *Metrics) Counter(name, help string, value float64, labels ...string) {
	m.add(name, help, prometheus.CounterValue, value, labels)
}

func (m *Metrics) add(name, help string, kind prometheus.ValueType, value float64, pairs []string) {
	labels := prometheus.Labels{}
	for i := 0; i+1 < len(pairs); i += 2 {
		labels[pairs[i]] = pairs[i+1]
	}
	sample, err := prometheus.NewConstMetric(prometheus.NewDesc(name, help, nil, labels), kind, value)
	if err != nil {
		m.err = errors.Join(m.err, err)
		return
	}
	m.samples, m.names = append(m.samples, sample), append(m.names, name)
}

// text encodes the valid samples, with families in the order in which they were noted.
func (m *Metrics) text() []byte {
	registry := prometheus.NewRegistry()
	registry.MustRegister(append(m.collectors, m.samples)...)
	families, err := registry.Gather()
	m.err = errors.Join(m.err, err)
	slices.SortStableFunc(families, func(a, b *dto.MetricFamily) int {
		return slices.Index(m.names, a.GetName()) - slices.Index(m.names, b.GetName())
	})
	var out bytes.Buffer
	for _, family := range families {
		_, err := expfmt.MetricFamilyToText(&out, family)
		m.err = errors.Join(m.err, err)
	}
	return out.Bytes()
}

// Machine notes what is known of where the program runs.
func (m *Metrics) Machine(h Machine) {
	m.collectors = []prometheus.Collector{
		collectors.NewGoCollector(), collectors.NewProcessCollector(collectors.ProcessCollectorOpts{}),
		actionLatency, pageLatency,
	}
	m.Gauge("xiangyi_build_info", "What program this is; always 1.", 1, "revision", h.Revision, "go", runtime.Version())
	m.Gauge("xiangyi_clock_seconds", "This machine's own clock.", seconds(h.Now))
	m.Gauge("xiangyi_disk_free_bytes", "Room on the disk of the records.", float64(h.Volume.Free))
	m.Gauge("xiangyi_disk_total_bytes", "Size of the disk of the records.", float64(h.Volume.Total))
	for _, r := range h.Resources() {
		if r.Known {
			m.Gauge("xiangyi_capacity_days", "Until a resource runs out at the present rate.", float64(r.Days), "resource", r.Name)
		}
	}
	if !h.Certificate.IsZero() {
		m.Gauge("xiangyi_certificate_expiry_seconds", "When the first of this machine's certificates ends.", seconds(h.FirstExpiry()))
	}
}

// Bool is 1 for yes.
func Bool(yes bool) float64 {
	if yes {
		return 1
	}
	return 0
}

func seconds(t time.Time) float64 { return float64(t.UnixMilli()) / 1000 }

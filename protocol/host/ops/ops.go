// Package ops is the door of a node's or a station's operators: is it alive, can it
// serve, how does it stand, and figures for whoever draws curves. It says numbers
// and names of machines, and nothing of a person.
package ops

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"log/slog"
	"net/http"
	"runtime/debug"
	"strings"
	"time"

	"github.com/go-json-experiment/json"
)

// Door is what an operator may ask.
type Door struct {
	// Ready is nil when it can serve people now; else why not.
	Ready func() error
	// Status is how it stands, as JSON will have it.
	Status func(context.Context) (any, error)
	// Measure writes its figures.
	Measure func(context.Context, *Metrics) error
	Log     *slog.Logger
}

// Handler answers GET /livez, /readyz, /status and /metrics.
func (d Door) Handler() *http.ServeMux {
	mux := http.NewServeMux()
	mux.HandleFunc("GET /livez", func(w http.ResponseWriter, _ *http.Request) { _, _ = w.Write([]byte("ok\n")) })
	mux.HandleFunc("GET /readyz", func(w http.ResponseWriter, _ *http.Request) {
		if err := d.Ready(); err != nil {
			http.Error(w, err.Error(), http.StatusServiceUnavailable)
			return
		}
		_, _ = w.Write([]byte("ok\n"))
	})
	mux.HandleFunc("GET /status", func(w http.ResponseWriter, r *http.Request) {
		s, err := d.Status(r.Context())
		var b []byte
		if err == nil {
			b, err = json.Marshal(s)
		}
		if err != nil {
			d.failed(w, "status", err)
			return
		}
		w.Header().Set("Content-Type", "application/json")
		_, _ = w.Write(b) // the reader may have gone
	})
	mux.HandleFunc("GET /metrics", func(w http.ResponseWriter, r *http.Request) {
		m := &Metrics{}
		if err := d.Measure(r.Context(), m); err != nil {
			d.failed(w, "metrics", err)
			return
		}
		w.Header().Set("Content-Type", "text/plain; version=0.0.4; charset=utf-8")
		_, _ = w.Write(m.text()) // the reader may have gone
		if m.err != nil {
			d.Log.Warn("invalid metrics were left out", "err", m.err)
		}
	})
	return mux
}

func (d Door) failed(w http.ResponseWriter, what string, err error) {
	d.Log.Warn("an operator's question cannot be answered", "what", what, "err", err)
	http.Error(w, "not to be had now: the log says why", http.StatusInternalServerError)
}

// Machine is what every program of ours knows of where it runs.
type Machine struct {
	Now         time.Time `json:"now"` // by its own clock
	Started     time.Time `json:"started"`
	Revision    string    `json:"revision"`             // of the program; empty: not built from a repository
	DiskFree    uint64    `json:"diskFree"`             // bytes, as far as the rules about room look
	DiskTotal   uint64    `json:"diskTotal"`            // likewise
	Volume      Volume    `json:"volume,omitzero"`      // the same disk, whole; zero from an earlier release
	Certificate time.Time `json:"certificate,omitzero"` // until when this machine's own is good

	// Expiries is read with AllExpiries. It is a pointer so that Machine stays comparable.
	Expiries *[]Expiry `json:"expiries,omitempty"`
	// Capacity is read with Resources.
	Capacity *[]Resource `json:"capacity,omitempty"`
}

// Volume is a file system's free space and size in bytes, as df gives them.
type Volume struct {
	Free  uint64 `json:"free"`
	Total uint64 `json:"total"`
}

// FreePercent is 0 if the size is unknown.
func (v Volume) FreePercent() int { return int(100 * v.Free / max(v.Total, 1)) }

// Free is the free part, 0 to 1, of the space that the free-space rules count.
func (m Machine) Free() float64 {
	if m.DiskTotal == 0 {
		return 1
	}
	return float64(m.DiskFree) / float64(m.DiskTotal)
}

// Host looks at one machine.
type Host struct {
	Started  time.Time
	Now      func() time.Time
	Disk     func() (free, total uint64, err error) // as far as the free-space rules count it
	Volume   func() (free, total uint64, err error) // the same disk, whole
	TLS      *tls.Config                            // with the machine's own certificate first; nil: none
	Expiries func() []Expiry                        // of the certificates in its configuration; nil: none
	Forecast *Forecast                              // nil: none
}

// Machine says how it stands now.
func (h Host) Machine() (Machine, error) {
	m := Machine{Now: h.Now().UTC(), Started: h.Started.UTC(), Revision: revision(), Certificate: expiry(h.TLS)}
	if all := h.expiries(m.Certificate); len(all) > 0 {
		m.Expiries = &all
	}
	if h.Forecast != nil {
		m.Capacity = h.Forecast.newest.Load()
	}
	var err error
	if m.DiskFree, m.DiskTotal, err = h.Disk(); err != nil {
		return m, err
	}
	m.Volume.Free, m.Volume.Total, err = h.Volume()
	return m, err
}

func revision() string {
	info, ok := debug.ReadBuildInfo()
	if !ok {
		return ""
	}
	for _, s := range info.Settings {
		if s.Key == "vcs.revision" {
			return s.Value
		}
	}
	return ""
}

// Program names the running program by when its source was written and which it was, so
// that the newer of two sorts behind the older. Empty: it was not built from a repository.
func Program() string {
	info, ok := debug.ReadBuildInfo()
	if !ok {
		return ""
	}
	at, what := "", ""
	for _, s := range info.Settings {
		switch s.Key {
		case "vcs.time":
			at = s.Value
		case "vcs.revision":
			what = s.Value[:min(8, len(s.Value))]
		}
	}
	return strings.TrimSpace(at + " " + what)
}

func expiry(c *tls.Config) time.Time {
	cert := Own(c)
	if cert == nil {
		return time.Time{}
	}
	return cert.NotAfter.UTC()
}

// Own is the certificate that a machine shows now; nil when it has none.
func Own(c *tls.Config) *x509.Certificate {
	if c == nil {
		return nil
	}
	shown := tls.Certificate{}
	if len(c.Certificates) > 0 {
		shown = c.Certificates[0]
	} else if c.GetClientCertificate != nil {
		if now, err := c.GetClientCertificate(&tls.CertificateRequestInfo{}); err == nil {
			shown = *now
		}
	}
	if len(shown.Certificate) == 0 {
		return nil
	}
	cert, err := x509.ParseCertificate(shown.Certificate[0])
	if err != nil {
		return nil
	}
	return cert
}

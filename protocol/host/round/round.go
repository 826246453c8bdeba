// Package round carries a village doctor's home visits to a phone and back, with no signal in between. It serves the
// offline shell and its scripts, packs a round, and receives sealed entries. What the forms hold and mean is the business
// of the service homevisit. docs/reference/follow-up.md#home-visits-without-a-signal has the design.
package round

import (
	"compress/gzip"
	"fmt"
	"net/http"
	"strings"
	"time"

	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/host/ratelimit"
	"xiangyi/protocol/host/web"
	"xiangyi/protocol/seal"
)

// Path is the shell's address, and the scope of the service worker.
const Path = "/round/"

// One address may send entryBurst entries at once, which is two full rounds with every form, and then ten a second.
const (
	entryBurst    = 720
	entryInterval = 100 * time.Millisecond
)

// Config is the same on every node.
type Config struct {
	Lasting seal.Key // never changes, so that no entry becomes unreadable
	Current seal.Key // changes when the county rotates its secret; entries of earlier rounds are then held
	Theme   screen.Theme
	Trial   bool // nobody depends on this county, so a browser packs without persistent storage too
}

type host struct {
	*web.Host
	config  Config
	opener  *seal.PrivateKey
	entries *ratelimit.Limiter
}

// Mount serves rounds on a portal.
func Mount(portal *web.Host, c Config) error {
	opener, err := seal.PairOf(c.Lasting[:], "xiangyi round entries")
	if err != nil {
		return fmt.Errorf("derive the key for home visits: %w", err)
	}
	h := &host{Host: portal, config: c, opener: opener, entries: ratelimit.New(entryInterval, entryBurst)}
	portal.Handle("GET "+Path+"{$}", http.HandlerFunc(h.shell))
	portal.Handle("GET "+Path+"worker.js", http.HandlerFunc(h.worker))
	portal.Handle("GET "+Path+"assets/{name}", http.HandlerFunc(asset))
	portal.Handle("GET "+Path+"trial", http.HandlerFunc(h.trial))
	portal.Handle("POST "+Path+"pack", http.HandlerFunc(h.pack))
	portal.Handle("POST "+Path+"entry", http.HandlerFunc(h.receive))
	portal.Handle("POST "+Path+"decision/{held}", http.HandlerFunc(h.decision))
	return nil
}

// sendCompressed is for bodies that hold nothing which the requester chose, so their length gives no secret away.
func sendCompressed(w http.ResponseWriter, r *http.Request, contentType string, body []byte) {
	w.Header().Set("Content-Type", contentType)
	if !strings.Contains(r.Header.Get("Accept-Encoding"), "gzip") {
		_, _ = w.Write(body) // the reader has left
		return
	}
	w.Header().Set("Content-Encoding", "gzip")
	compressed := gzip.NewWriter(w)
	_, _ = compressed.Write(body)
	_ = compressed.Close()
}

func (h *host) fail(w http.ResponseWriter, r *http.Request, err error) {
	h.Log.Error("round request failed", "path", r.URL.Path, "err", err)
	http.Error(w, http.StatusText(http.StatusServiceUnavailable), http.StatusServiceUnavailable)
}

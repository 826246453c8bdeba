package kiosk

import (
	"context"
	"encoding/hex"
	"io"
	"net/http"
	"net/url"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/host/web"
)

// offersHandover reports whether a page gets the button that continues it on a phone.
func (k *Kiosk) offersHandover(r *http.Request, who web.Session) bool {
	if who.IsVisitor() || !k.phone.Has(r.URL.Path) {
		return false
	}
	county, err := identity.Offered(r.Context(), k.Engine)
	return err == nil && county.Phone != ""
}

// serveWithoutDownloads keeps files off the shared machine, whichever handler makes them. The handler runs first, so
// its access checks apply; its file is then discarded and the address is handed over to the resident's phone.
func (k *Kiosk) serveWithoutDownloads(w http.ResponseWriter, r *http.Request) {
	if strings.HasPrefix(r.URL.Path, screen.AssetPrefix) {
		k.Host.ServeHTTP(w, r)
		return
	}
	filter := &downloadFilter{ResponseWriter: w}
	k.Host.ServeHTTP(filter, r)
	if !filter.blocked {
		return
	}
	for _, name := range []string{"Content-Type", "Content-Disposition", "Content-Length"} {
		w.Header().Del(name)
	}
	id, err := k.handOverFile(r)
	if err != nil {
		k.Fail(w, r, err)
		return
	}
	http.Redirect(w, r, identity.HandoverPagePath+url.PathEscape(string(id)), http.StatusSeeOther)
}

func (k *Kiosk) handOverFile(r *http.Request) (care.ID, error) {
	var seed [16]byte
	if _, err := io.ReadFull(k.Web.Rand, seed[:]); err != nil {
		return "", err
	}
	input, err := protocol.Encode(identity.HandoverRequest{
		Path: r.URL.RequestURI(), File: true, Seed: hex.EncodeToString(seed[:]),
	})
	if err != nil {
		return "", err
	}
	answer, err := k.Do(r.Context(), care.Request{Actor: k.Actor(k.Sessions.Of(r)), Name: identity.HandOver, Input: input})
	return answer.About.ID, err
}

// downloadFilter discards a response that a browser would save, or open in a viewer with a save button.
type downloadFilter struct {
	http.ResponseWriter
	decided, blocked bool
}

func (f *downloadFilter) blocks() bool {
	if !f.decided {
		f.decided, f.blocked = true, isDownload(f.Header())
	}
	return f.blocked
}

// displayed are the media types that stay inside a page.
var displayed = []string{
	"text/html", "text/plain", "text/event-stream", "text/vtt", "application/json",
	"image/jpeg", "image/png", "image/gif", "image/webp", "image/svg+xml", "audio/", "video/",
}

func isDownload(h http.Header) bool {
	if strings.HasPrefix(h.Get("Content-Disposition"), "attachment") {
		return true
	}
	mediaType := h.Get("Content-Type")
	for _, prefix := range displayed {
		if strings.HasPrefix(mediaType, prefix) {
			return false
		}
	}
	return mediaType != ""
}

func (f *downloadFilter) WriteHeader(status int) {
	if !f.blocks() {
		f.ResponseWriter.WriteHeader(status)
	}
}

func (f *downloadFilter) Write(b []byte) (int, error) {
	if f.blocks() {
		return len(b), nil
	}
	return f.ResponseWriter.Write(b)
}

// Unwrap lets event streams flush.
func (f *downloadFilter) Unwrap() http.ResponseWriter { return f.ResponseWriter }

// endHandovers ends a person's unused codes, or everybody's.
func (k *Kiosk) endHandovers(person care.ID) {
	if county, err := identity.Offered(context.Background(), k.Engine); err != nil || county.Phone != "" {
		k.machine(identity.EndHandovers, identity.SignedOut{Person: person})
	}
}

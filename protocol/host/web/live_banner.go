package web

import (
	"bytes"
	"net/http"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/screen"
)

// Every patient banner is live. On a page without a live region, the stream runs the page's own view again, with its
// access checks and audit entry, and sends only the banner.

const (
	// bannerMark follows the cursor in the address of such a stream.
	bannerMark = "-banner"
	// bannerDelay lets a page be left before its own form's Change runs its view again.
	bannerDelay = time.Second
)

// mayHaveBanner reports whether a page's view can be about one patient, for staff.
func (h *Host) mayHaveBanner(p *servedPage) bool {
	return p.view.Personal && screen.Channel(h.Channel).Staff()
}

// bannerPath is livePath for a page of which only the banner is live.
func bannerPath(uri string, at protocol.Cursor) string {
	return strings.TrimSuffix(livePath(uri, at), uri) + bannerMark + uri
}

// liveBanner is the stream of a page without a live region. It follows the page's view only if the page had a banner.
func (h *Host) liveBanner(p *servedPage) http.Handler {
	with, without := h.live(p), h.live(nil)
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if strings.HasSuffix(r.PathValue("since"), bannerMark) {
			with.ServeHTTP(w, r)
			return
		}
		without.ServeHTTP(w, r)
	})
}

// touchesPatient reports whether a Change writes personal data that a view has read. Stock and prices change all day,
// and no banner shows them.
func touchesPatient(reads *care.Reads, c *protocol.Change) bool {
	personal := *c
	personal.Writes = slices.DeleteFunc(slices.Clone(c.Writes), func(w protocol.Write) bool { return w.Subject == "" })
	return reads.Touched(&personal, nil)
}

// renderBanner adds the live part of a patient banner to a region.
func (h *Host) renderBanner(b *bytes.Buffer, head *chart.Banner, c screen.Chrome) error {
	if head == nil || !c.Channel.Staff() {
		return nil
	}
	c.Person = personOf(head, h.Now())
	return h.Screens.RenderLive(b, c.Person.Region(), "screen/person-live", screen.Page{Chrome: c})
}

package web

import (
	"bytes"
	"fmt"
	"net/http"
	"net/url"
	"time"

	"golang.org/x/sync/singleflight"

	"xiangyi/protocol"
	"xiangyi/protocol/cache"
	"xiangyi/protocol/care/screen"
)

// A region is kept only for the streams that the same Change wakes.
const (
	maxRegionBytes = 4 << 20
	regionAge      = 2 * time.Second
)

// region is one rendering of a page's live region. It is not changed afterwards.
type region struct {
	html    []byte        // as the templates wrote it; nil if it cannot be shown
	frame   screen.Chrome // with the title and patient that a draft names; zero on a host without drafts
	refusal *protocol.Refusal
	watch   pageWatch
}

// regions lets equal pages of one viewer share a rendering.
type regions struct {
	rendering singleflight.Group
	recent    *cache.Cache[string, region]
}

func newRegions() *regions {
	size := func(key string, r region) int { return len(key) + cap(r.html) + r.watch.bytes() }
	return &regions{recent: cache.New(maxRegionBytes, regionAge, size)}
}

// regionKey names all that a region depends on besides the records. It has the whole actor, so the engine checks and
// audits each viewer. Visitors are one actor.
func regionKey(actor protocol.Actor, input url.Values, c *screen.Chrome) string {
	return fmt.Sprintf("%#v", []any{actor, input, c.Viewer, c.Who, c.Path, c.Lang, c.Mode, c.Browser, c.Handover})
}

// sharedRegion is renderRegion, unless another stream has a rendering that nothing has touched since.
func (h *Host) sharedRegion(r *http.Request, who Session, p *servedPage, c screen.Chrome) region {
	key, asked := regionKey(h.Actor(who), h.values(p.Path, r), &c), h.Store.Last()
	usable := func(other region) bool { return other.html != nil && other.watch.holds(r.Context(), asked) }
	for {
		own := false
		result, _, _ := h.regions.rendering.Do(key, func() (any, error) {
			own = true
			if recent, ok := h.regions.recent.Get(key); ok && usable(recent) {
				return recent, nil
			}
			rendered := h.renderRegion(r, who, p, c)
			h.regions.recent.Set(key, rendered)
			return rendered, nil
		})
		if got := result.(region); own || usable(got) {
			return got
		}
	}
}

// renderRegion runs a page's view and renders its live region and patient banner.
func (h *Host) renderRegion(r *http.Request, who Session, served *servedPage, c screen.Chrome) region {
	p, watch := h.watchPage(*served)
	s, err := h.show(r, who, p, h.values(p.Path, r))
	if err != nil {
		refusal, _ := protocol.AsRefusal(err)
		return region{refusal: refusal, watch: watch}
	}
	c.Now = time.Time{} // the clock alone is no news
	c.Withheld = s.limit
	var b bytes.Buffer
	page := screen.Page{Chrome: c, Body: s.body}
	if len(p.Live) > 0 {
		err = h.renderContent(&b, p.Template, page)
	}
	if err == nil {
		err = h.renderBanner(&b, s.head, c)
	}
	if err != nil {
		h.Log.Error("live region cannot be rendered", "template", p.Template, "err", err)
		return region{watch: watch}
	}
	rendered := region{html: b.Bytes(), watch: watch}
	if h.drafts != nil {
		rendered.frame = c
		h.describe(r, &rendered.frame, p, s)
	}
	return rendered
}

func (h *Host) renderContent(b *bytes.Buffer, template string, page screen.Page) error {
	if err := h.Screens.RenderLive(b, "live", template+"-live", page); err != nil {
		return err
	}
	if paneOf(page.Body) == nil {
		return nil
	}
	return h.Screens.RenderLive(b, "queue-list", "queue/list", page)
}

package web

import (
	"context"
	"net/http"
	"net/url"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen/workqueue"
)

// queueWatch is what makes the list beside a live item look different. Its zero value watches nothing.
type queueWatch struct {
	reads    care.Reads
	live     []protocol.Kind
	liveOnly bool
}

// next starts the watch of a repaint. w may be nil.
func (w *queueWatch) next() *queueWatch {
	if w == nil {
		return &queueWatch{}
	}
	return &queueWatch{reads: *w.reads.Repaint()}
}

func (w *queueWatch) touched(c *protocol.Change) bool {
	switch {
	case w == nil:
		return false
	case w.liveOnly:
		return new(care.Reads).Touched(c, w.live)
	}
	return w.reads.Touched(c, w.live)
}

func paneOf(body any) *workqueue.Pane {
	if page, ok := body.(workqueue.Page); ok {
		return page.QueuePane()
	}
	return nil
}

// withQueue completes a page in the queue layout. A list has no patient banner, even if it names one patient. An item
// gets its list from the list's own view: one view for both would audit the item as a read of nobody in particular.
func (h *Host) withQueue(ctx context.Context, who Session, s seen, watch *queueWatch) seen {
	pane := paneOf(s.body)
	if pane == nil {
		return s
	}
	if pane.Current == "" {
		return seen{body: s.body}
	}
	list, err := h.readQueue(ctx, who, pane.Path, watch)
	_, refused := protocol.AsRefusal(err)
	if err != nil && !refused && ctx.Err() == nil {
		h.Log.Error("queue cannot be read", "path", pane.Path, "err", err)
	}
	pane.List = list
	return s
}

func (h *Host) readQueue(ctx context.Context, who Session, address string, watch *queueWatch) (*workqueue.List, error) {
	at, err := url.Parse(address)
	if err != nil {
		return nil, err
	}
	p, query, served := h.pageAndInputAt(at)
	if !served {
		return nil, gone
	}
	query.Set(workqueue.BesideParam, "true")
	input, err := p.view.FromForm(query)
	if err != nil {
		return nil, err
	}
	if watch != nil {
		watch.live, watch.liveOnly = p.Live, p.LiveOnly
		ctx = care.WithReads(ctx, &watch.reads)
	}
	body, err := h.Engine.Show(ctx, care.Request{Actor: h.Actor(who), Name: p.View, Input: input})
	if err != nil {
		return nil, err
	}
	pane := paneOf(body)
	if pane == nil {
		return nil, gone
	}
	return pane.List, nil
}

// pageAndInputAt finds the page at an address, and the values of its query and path.
func (h *Host) pageAndInputAt(at *url.URL) (_ servedPage, input url.Values, served bool) {
	_, pattern := h.mux.Handler(&http.Request{Method: http.MethodGet, URL: at})
	p, served := h.pages[strings.TrimPrefix(pattern, "GET ")]
	input = at.Query()
	segments := strings.Split(at.Path, "/")
	for i, part := range strings.Split(p.Path, "/") {
		if strings.HasPrefix(part, "{") && i < len(segments) {
			input.Set(strings.Trim(part, "{}"), segments[i])
		}
	}
	return p, input, served
}

// nextInQueue is the item that a request for a list asks to open, or "".
func nextInQueue(r *http.Request, body any) string {
	pane := paneOf(body)
	if pane == nil || pane.Current != "" || !r.URL.Query().Has(workqueue.NextParam) {
		return ""
	}
	return pane.List.Next()
}

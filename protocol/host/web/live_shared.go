package web

import (
	"bytes"
	"context"
	"fmt"
	"net/http"
	"net/url"
	"strconv"
	"sync"
	"time"

	"xiangyi/protocol/care"
)

const (
	sharedStreamPath = "/live/"
	maxSubscriptions = 64 << 10 // bytes of the form that lists them

	// sharedHeartbeat is well below the 10 s after which a page says that it gets no alarms.
	sharedHeartbeat = 5 * time.Second

	// How often a shared stream checks its session and the alarms.
	deskCheckInterval = 750 * time.Millisecond
	checkInterval     = 2 * time.Second

	visitorAlias = "visitor"
)

// viewerAlias is Chrome.Viewer.
func (h *Host) viewerAlias(who Session) string {
	if who.IsVisitor() {
		return visitorAlias
	}
	return h.patientAlias(who)
}

// nameViewer tells a browser whose session it has, and where the pages of any other must go. It returns "" after a
// kiosk's turn: there the page's own events say what follows, such as first aid or a refused card.
func (h *Host) nameViewer(w http.ResponseWriter, r *http.Request, who Session) string {
	viewer, exit := h.viewerAlias(who), "/"
	switch {
	case h.Channel == care.Kiosk && h.Sessions.Stale(r):
		return ""
	case h.Channel == care.Kiosk:
		exit = h.AfterTurn(exit)
	case who.IsVisitor() && h.SignIn != "":
		exit = h.SignIn
	}
	w.Header().Set("Live-Viewer", viewer)
	w.Header().Set("Live-Exit", exit)
	return viewer
}

// sharedStream is the one stream of a browser. Its form lists each visible page's own stream with the viewer whom the
// page was rendered for, and may ask for the alarms. It ends when its cookie no longer names the same session.
func (h *Host) sharedStream(w http.ResponseWriter, r *http.Request) {
	r.Body = http.MaxBytesReader(w, r.Body, maxSubscriptions)
	if err := r.ParseForm(); err != nil {
		http.Error(w, "the subscriptions cannot be read", http.StatusBadRequest)
		return
	}
	pages, viewers := r.PostForm["page"], r.PostForm["viewer"]
	if len(pages) != len(viewers) {
		http.Error(w, "every page needs its viewer", http.StatusBadRequest)
		return
	}
	who := h.Sessions.Of(r)
	for range len(pages) - 1 { // the guard has counted one
		release, ok := h.admitStream(w, r, who)
		if !ok {
			return
		}
		defer release()
	}
	var running sync.WaitGroup
	defer running.Wait()
	ctx, cancel := context.WithCancel(r.Context())
	defer cancel()
	messages, viewer := make(chan []byte), h.nameViewer(w, r, who)
	for i, page := range pages {
		// The view of somebody else's page must not run: it would be audited as this user's read.
		foreign := viewer != "" && viewers[i] != viewer && viewers[i] != visitorAlias
		if foreign || h.stillSigningIn(who) {
			continue
		}
		running.Go(func() {
			defer cancel()
			out := &subscription{index: i, patches: r.PostForm.Has("patches"), messages: messages, done: ctx.Done()}
			h.subscribe(r.Clone(ctx), page, out)
		})
	}
	w.Header().Set("Content-Type", "text/event-stream")
	w.Header().Set("Live-Heartbeat", strconv.FormatInt(h.heartbeat.Milliseconds(), 10))
	w.Header().Set("X-Accel-Buffering", "no") // or nginx holds the heartbeats back
	h.multiplex(ctx, &stream{host: h, request: r, who: who, w: w, out: http.NewResponseController(w)}, messages)
}

// subscribe runs a page's own stream, with the cookie of the shared one.
func (h *Host) subscribe(r *http.Request, page string, out *subscription) {
	address, err := url.ParseRequestURI(page)
	if err != nil {
		return
	}
	r.Method, r.URL, r.Body, r.Form, r.PostForm = http.MethodGet, address, http.NoBody, nil, nil
	defer h.recoverPanic(out, r)
	if isStream(r) {
		h.mux.ServeHTTP(out, r)
	}
}

// multiplex sends the pages' messages, the alarms and the heartbeat.
func (h *Host) multiplex(ctx context.Context, s *stream, messages <-chan []byte) {
	const heartbeat = ":\n\n"
	interval := checkInterval
	if h.Channel == care.Desk {
		interval = deskCheckInterval
	}
	beat, check := time.NewTicker(h.heartbeat), time.NewTicker(interval)
	defer beat.Stop()
	defer check.Stop()
	err := s.sendAlarms()
	if err == nil {
		err = s.send(heartbeat)
	}
	for err == nil {
		select {
		case <-ctx.Done():
			return
		case <-h.stop:
			return
		case <-beat.C:
			err = s.send(heartbeat)
		case message := <-messages:
			err = s.send(string(message))
		case <-check.C:
			if h.Sessions.Of(s.request).ID != s.who.ID {
				return
			}
			err = s.sendAlarms()
		}
	}
}

// sendAlarms sends the alarm banner or status, if the browser asked for it and it changed.
func (s *stream) sendAlarms() error {
	if !s.request.PostForm.Has("alarms") {
		return nil
	}
	html, version, err := s.host.renderAlarms(s.request, s.who)
	if err != nil || version == s.alarmVersion {
		return err
	}
	s.alarmVersion = version
	if err := s.send("event: alarms\nid: " + version + "\n"); err != nil {
		return err
	}
	return s.message(s.host.keyed(html, "/"))
}

// subscription is the response writer of a page's stream inside a shared one. Every write is a whole message.
type subscription struct {
	index    int
	patches  bool // the browser takes a region as a patch
	messages chan<- []byte
	done     <-chan struct{}
}

func (*subscription) Header() http.Header { return http.Header{} }
func (*subscription) WriteHeader(int)     {}
func (*subscription) Flush()              {}

// Write names a message after its page, and drops everything else, such as the page's own heartbeat.
func (s *subscription) Write(message []byte) (int, error) {
	if !bytes.HasPrefix(message, []byte("data: ")) {
		return len(message), nil
	}
	select {
	case s.messages <- fmt.Appendf(nil, "event: %d\n%s", s.index, message):
		return len(message), nil
	case <-s.done:
		return 0, context.Canceled
	}
}

package web

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
)

const (
	keepAlive = 15 * time.Second
	// calm is the shortest time between two pictures of one page: a person
	// cannot read faster, and a busy county must not be rendered for nobody.
	calm = 250 * time.Millisecond
	// glance is how often a page that stands open looks at what has left: "sending" must not stand there when all was sent.
	glance = 2 * time.Second
)

// Event is a picture for one element of a page that stands open.
type Event struct {
	ID       string // of the element
	Template string // a part, rendered with Body
	Body     any
	Chrome   *screen.Chrome // nil: as the page's is now
}

// livePath is where the stream of a page is that was read at a cursor.
func livePath(uri string, at protocol.Cursor) string {
	return "/live/" + strconv.FormatUint(uint64(at), 10) + uri
}

func isStream(r *http.Request) bool { return strings.HasPrefix(r.URL.Path, "/live/") }

// errCookieExpired ends a stream, which only has the cookie that it began with. The browser reconnects with its
// current one, and gets what it missed.
var errCookieExpired = errors.New("web: the stream's cookie expired")

// streamed is the request for the page itself, and where its stream goes on.
func streamed(stream *http.Request) (*http.Request, protocol.Cursor) {
	page := stream.Clone(stream.Context())
	since, path, _ := strings.Cut(strings.TrimPrefix(stream.URL.Path, "/live/"), "/")
	page.URL.Path = "/" + path
	since = strings.TrimSuffix(since, bannerMark)
	at, _ := strconv.ParseUint(since, 10, 64) // else from the beginning: too much news is better than too little
	return page, protocol.Cursor(at)
}

// live is the event stream of one page: it runs the page's view again when a
// Change touches what it read, and sends the region when it looks different.
// p is nil for pages without a live region or patient banner.
func (h *Host) live(p *servedPage) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Type", "text/event-stream")
		s := &stream{host: h, page: p, w: w, out: http.NewResponseController(w)}
		s.request, s.since = streamed(r)
		s.who = h.Sessions.Of(r)
		if err := s.send("retry: 3000\n\n"); err != nil {
			return
		}
		ctx, cancel := context.WithCancel(r.Context())
		defer cancel()
		s.run(ctx)
	})
}

type stream struct {
	host    *Host
	page    *servedPage
	request *http.Request   // for the page
	since   protocol.Cursor // when it was read
	who     Session         // when the stream began
	w       io.Writer
	out     *http.ResponseController
	last    []byte           // the region that was sent, before its forms got their keys
	fresh   screen.Freshness // what the page says below, but for the time; the zero value before it was told
	minute  time.Time        // what a kiosk's clock was last set to
	settled bool             // the page, as last painted, shows no pending receipt
	refused bool             // the page is no longer theirs: asking again would put a refusal on record at every change

	alarmVersion string         // what a shared stream sent last
	pieces       map[string]int // see patch

	draftParts map[string]string // of the last region's forms; see offerDrafts

	watch   pageWatch       // of the page as it was last read
	changed <-chan struct{} // closed when the page may look different
	unwatch context.CancelFunc
}

// run sends until the reader or the host goes away; an error is the reader's
// going.
func (s *stream) run(ctx context.Context) {
	h := s.host
	var events <-chan Event
	if h.Events != nil {
		events = h.Events(ctx, s.request, s.who)
	}
	if s.page != nil {
		watch, ok := h.watches.Get(watchKeyOf(s.who, s.request.URL.RequestURI(), s.since))
		if !ok {
			watch = pageWatch{watcher: protocol.WatcherAfter(h.Store, min(s.since, h.Store.Last()))}
		}
		s.settled = watch.settled
		s.await(ctx, watch, 0)
	}
	beat, look := time.NewTicker(keepAlive), time.NewTicker(glance)
	defer beat.Stop()
	defer look.Stop()
	for {
		var err error
		select {
		case <-ctx.Done():
			return
		case <-h.stop:
			return
		case <-beat.C:
			err = s.send(": still here\n\n")
		case <-look.C:
			if err = s.refresh(ctx); err == nil {
				err = s.setClock()
			}
		case e := <-events:
			err = s.event(e)
		case <-s.changed:
			s.changed = nil
			err = s.repaint(ctx, forChange)
		}
		if err != nil {
			return
		}
	}
}

// await replaces the stream's watch. It stays quiet for a pause first, and then also sees what happened in it.
func (s *stream) await(ctx context.Context, watch pageWatch, pause time.Duration) {
	if s.unwatch != nil {
		s.unwatch()
	}
	ctx, s.unwatch = context.WithCancel(ctx)
	changed := make(chan struct{})
	s.watch, s.changed = watch, changed
	go func() {
		if protocol.Pause(ctx, pause) != nil {
			return
		}
		watch.wait(ctx)
		if len(s.page.Live) == 0 {
			_ = protocol.Pause(ctx, bannerDelay) // fails only with ctx
		}
		if ctx.Err() == nil {
			close(changed)
		}
	}()
}

func (s *stream) send(text string) error {
	if _, err := io.WriteString(s.w, text); err != nil {
		return err
	}
	return s.out.Flush()
}

// repaintReason is why a page is repainted.
type repaintReason int

const (
	forChange  repaintReason = iota
	forReceipt               // is not read aloud. No watch sees a receipt, so no shared region will do
)

func (s *stream) repaint(ctx context.Context, why repaintReason) error {
	if s.refused {
		return nil
	}
	expired := !s.who.IsVisitor() && s.host.Sessions.Stale(s.request) && !s.host.Sessions.Over(s.who)
	if expired {
		return errCookieExpired
	}
	render := s.host.sharedRegion
	if why == forReceipt {
		render = s.host.renderRegion
	}
	viewer := s.host.Sessions.Of(s.request)
	region := render(s.request, viewer, s.watch.continued(*s.page), s.host.regionChrome(s.request, viewer))
	refusal := region.refusal
	s.await(ctx, region.watch, calm)
	if who := s.host.Sessions.Of(s.request); refusal != nil && endsSession(refusal) {
		s.host.endFromStream(s.request, who, s.page, refusal)
		return refusal // the browser comes again by itself, with the session that it has by then
	} else if refusal != nil {
		s.refused = who.IsVisitor()
	}
	html := string(region.html)
	page := s.host.scan(html)
	s.host.dropForbidden(page, viewer, s.host.Engine.BeyondReach(ctx, viewer.Actor))
	now := page.Bytes()
	s.settled = !screen.AwaitsReceipt(html)
	if len(now) == 0 || bytes.Equal(now, s.last) {
		return nil
	}
	s.last = now
	s.host.prepare(s.request, page, s.request.URL.RequestURI())
	s.host.stampEdits(page)
	s.offerDrafts(viewer, page, region.frame)
	if err := s.sendRegion(page.Bytes()); err != nil || why == forReceipt {
		return err
	}
	return s.speak(now)
}

// refresh tells the page how far everything has come, if that changed. It asks for no frame: nobody touched the screen.
func (s *stream) refresh(ctx context.Context) error {
	if s.host.Fresh == nil {
		return nil
	}
	now := s.host.Fresh(ctx)
	what := now
	what.AsOf = time.Time{} // the clock alone is no news
	if s.receiptDue(now.Sync) {
		if err := s.repaint(ctx, forReceipt); err != nil {
			return err
		}
	}
	if what == s.fresh {
		return nil
	}
	s.fresh = what
	_, lang := lookOf(s.request)
	chrome := &screen.Chrome{Channel: screen.Channel(s.host.Channel), Lang: lang, Freshness: now}
	return s.event(Event{ID: "fresh", Template: "screen/freshness", Chrome: chrome})
}

// setClock keeps the time in a kiosk's header current.
func (s *stream) setClock() error {
	minute := s.host.Now().Truncate(time.Minute)
	if s.host.Channel != care.Kiosk || minute.Equal(s.minute) {
		return nil
	}
	s.minute = minute
	_, lang := lookOf(s.request)
	chrome := &screen.Chrome{Channel: screen.Channel(s.host.Channel), Lang: lang, Now: minute}
	return s.event(Event{ID: "bar-now", Template: "screen/now", Chrome: chrome})
}

// receiptDue reports whether a receipt on the page may have advanced. A repaint may be audited, which lengthens the
// uplink queue: only an empty or shrinking queue counts, and only while the page still shows a pending receipt.
func (s *stream) receiptDue(now screen.Sync) bool {
	if s.page == nil || !slices.Contains(s.page.Live, screen.LiveReceipts) || s.settled {
		return false
	}
	return now.Left == 0 || now.Left < s.fresh.Sync.Left
}

func (s *stream) event(e Event) error {
	if e.Chrome == nil {
		c := s.host.regionChrome(s.request, s.host.Sessions.Of(s.request))
		e.Chrome = &c
	}
	var b bytes.Buffer
	if err := s.host.Screens.RenderLive(&b, e.ID, e.Template, screen.Page{Chrome: *e.Chrome, Body: e.Body}); err != nil {
		s.host.Log.Error("event cannot be rendered", "template", e.Template, "err", err)
		return nil
	}
	return s.message(b.Bytes())
}

// message writes one message; every line of it is a data line, so that no text
// can end it early.
func (s *stream) message(data []byte) error {
	var b bytes.Buffer
	for line := range bytes.SplitSeq(bytes.ReplaceAll(data, []byte("\r"), nil), []byte("\n")) {
		fmt.Fprintf(&b, "data: %s\n", line)
	}
	return s.send(b.String() + "\n")
}

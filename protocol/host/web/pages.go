package web

import (
	"cmp"
	"errors"
	"net/http"
	"net/url"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/codec/htmlform"
	"xiangyi/protocol/host/ops"
)

// page shows one page of a service.
func (h *Host) page(p servedPage) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		h.noticeLeaving(w, r)
		h.forgetLastPage()
		if h.forResidents() && h.lacks(r.URL.Path) { // reached by a spoken command or an old link
			h.Fail(w, r, protocol.Refuse("no-device", "这台自助机没有接这项服务要用的设备，请找村医").Offer("/"))
			return
		}
		p, watch := h.watchPage(p)
		who, at := h.Sessions.Of(r), watch.watcher.Cursor()
		var drawn sheet
		var next string
		var export *care.File
		err := h.ask(r, who, p, h.values(p.Path, r), func(s seen) {
			if file, ok := s.body.(care.File); ok {
				export = &file
			} else if to, ok := s.body.(redirected); ok && to.RedirectPath() != "" {
				next = screen.SafeBack(to.RedirectPath())
			} else if next = nextInQueue(r, s.body); next == "" {
				drawn = h.draw(r, p, who, at, s, nil)
				h.attachDrafts(r, who, drawn, nil)
			}
		})
		if refusal, refused := protocol.AsRefusal(err); refused && endsSession(refusal) && h.continuesAsVisitor(r, &p) {
			h.SignOut(w, r)
			http.Redirect(w, r, r.URL.RequestURI(), http.StatusSeeOther)
			return
		}
		if err != nil {
			h.fail(w, r, who, err)
			return
		}
		if export != nil {
			Save(w, *export)
			return
		}
		if next != "" {
			http.Redirect(w, r, next, http.StatusSeeOther)
			return
		}
		if len(p.Live) > 0 || drawn.frame.Person != nil {
			watch.settled = drawn.settled
			h.watches.Set(watchKeyOf(who, r.URL.RequestURI(), at), watch)
		}
		h.Sessions.allowRest(w, who, drawn.frame.Rest)
		h.send(w, r, http.StatusOK, drawn)
	})
}

// seen is what a view showed, and whom it is about.
type seen struct {
	body any
	head *chart.Banner
	own  bool // see care.WithOwn

	limit screen.Limit
}

// ask runs a page's view, and has something done with what it shows while that is put on record.
func (h *Host) ask(r *http.Request, who Session, p servedPage, form url.Values, then func(seen)) error {
	input, err := p.view.FromForm(form)
	if err == nil {
		defer ops.ObservePage(time.Now())
		var own bool
		ctx := care.WithOwn(r.Context(), &own) // the frame runs other views under it, which are not the page's
		var limit screen.Limit
		ctx = care.WithLimit(ctx, &limit)
		if p.reads != nil {
			ctx = care.WithReads(ctx, p.reads)
		}
		q := care.Request{Actor: h.Actor(who), Name: p.View, Input: input}
		err = chart.ShowWhile(ctx, h.Engine, q, func(body any, head *chart.Banner) {
			then(h.withQueue(r.Context(), who, seen{body, head, own, limit}, p.queue))
		})
	}
	if _, refused := protocol.AsRefusal(err); refused {
		h.Tire(r)
	}
	return err
}

func (h *Host) show(r *http.Request, who Session, p servedPage, form url.Values) (s seen, err error) {
	err = h.ask(r, who, p, form, func(shown seen) { s = shown })
	return s, err
}

// values are the query's, and the path's, which win.
func (h *Host) values(pattern string, r *http.Request) url.Values {
	v := h.query(r)
	for _, part := range strings.Split(pattern, "/") {
		if name, ok := strings.CutPrefix(part, "{"); ok {
			name = strings.TrimSuffix(strings.TrimSuffix(name, "}"), "...")
			v.Set(name, r.PathValue(name))
		}
	}
	return v
}

// Titled is a page's content that knows a better title than the roster.
type Titled interface{ PageTitle() string }

// Framed is a page's content that fills in parts of its frame: whose record
// lies open, the way back.
type Framed interface{ Frame(*screen.Chrome) }

// redirected is a page's content that names another page to open, unless the path is empty.
type redirected interface{ RedirectPath() string }

// sheet is a rendered page with the edits that send applies. It is empty if it could not be drawn.
type sheet struct {
	page  *htmlform.Page
	frame screen.Chrome

	settled bool // it shows no pending receipt
}

// draw makes a page whose body was read no earlier than the feed stood at.
func (h *Host) draw(r *http.Request, p servedPage, who Session, at protocol.Cursor, s seen, adjust func(*screen.Chrome)) sheet {
	beyond := h.Engine.BeyondReach(r.Context(), who.Actor)
	c := h.chromeWithin(r, who, beyond)
	c.Back, c.Patient = cmp.Or(c.Back, p.Back), h.patientLine(r, who, p, s.own)
	c.Withheld = s.limit
	if c.Back == "" && p.Path != "/" && h.Channel == care.Kiosk {
		c.Back = "/"
	}
	if s.head != nil && h.mayHaveBanner(&p) {
		c.Live = bannerPath(r.URL.RequestURI(), at)
	}
	h.describe(r, &c, p, s)
	if len(p.Live) > 0 {
		c.Live = livePath(r.URL.RequestURI(), at)
	}
	if adjust != nil {
		adjust(&c)
	}
	drawn := h.fill(r, p.Template, screen.Page{Chrome: c, Body: s.body})
	h.dropForbidden(drawn.page, who, beyond)
	dropRepeatedLinks(drawn.page, c.Related)
	h.stampEdits(drawn.page)
	return drawn
}

// describe puts into a frame what a page says of itself, such as its title and its patient.
func (h *Host) describe(r *http.Request, c *screen.Chrome, p servedPage, s seen) {
	c.Title = p.Title
	if t, ok := s.body.(Titled); ok && t.PageTitle() != "" {
		c.Title = t.PageTitle()
	}
	if f, ok := s.body.(Framed); ok {
		f.Frame(c)
	}
	if s.head != nil && h.Channel != care.Kiosk {
		c.Person = personOf(s.head, h.Now())
		c.Person.Open = openingOf(s.head, r)
	}
}

// fill renders into a buffer, and gives every form its key and its way back.
func (h *Host) fill(r *http.Request, template string, p screen.Page) sheet {
	var b strings.Builder
	if err := h.Screens.Render(&b, template, p); err != nil {
		h.Log.Error("page cannot be rendered", "template", template, "err", err)
		return sheet{page: htmlform.Parse("")}
	}
	page := h.scan(b.String())
	h.prepare(r, page, p.Path)
	return sheet{page, p.Chrome, !screen.AwaitsReceipt(b.String())}
}

// prepare makes the links and forms of a page or live region fit to be used. path is the page's own.
func (h *Host) prepare(r *http.Request, page *htmlform.Page, path string) {
	h.hideLinks(page)
	h.bindForms(r, page)
	h.keyForms(page, path)
}

// send sends a page. Nothing of one that failed half-way leaves.
func (h *Host) send(w http.ResponseWriter, r *http.Request, status int, s sheet) {
	html := s.page.Bytes()
	if len(html) == 0 {
		http.Error(w, broken, http.StatusInternalServerError)
		return
	}
	h.keepWords(html, s.frame)
	w.Header().Set("Content-Type", "text/html; charset=utf-8")
	w.WriteHeader(status)
	if r.Method != http.MethodHead {
		_, _ = w.Write(html)
	}
}

const broken = "页面暂时打不开，请按“呼叫村医”，或稍后再试。 / This page cannot be shown right now. Please ask for help."

// fromField names a form's own page.
const fromField = "_from"

// ownFields are the host's in every form: no action takes an input of that name.
var ownFields = []string{"key", "next", fromField, draftField, healthQuestionField, patientField, stampField}

// keyForms puts an idempotency key and the form's own page into every form, so
// that a double click is one deed and a refusal finds its way back. No template
// can forget it.
func (h *Host) keyForms(page *htmlform.Page, path string) {
	for _, form := range page.Forms {
		if form.Posts() {
			form.PrependHidden("key", h.Sessions.nonce())
			form.PrependHidden(fromField, screen.SafeBack(path))
		}
	}
}

// keyed is keyForms for a part of a page that needs no other edit.
func (h *Host) keyed(part []byte, path string) []byte {
	page := htmlform.Parse(part)
	h.keyForms(page, path)
	return page.Bytes()
}

// Fail answers a GET of the host's own that cannot be shown.
func (h *Host) Fail(w http.ResponseWriter, r *http.Request, err error) {
	h.fail(w, r, h.Sessions.Of(r), err)
}

// fail answers a GET that cannot be shown.
func (h *Host) fail(w http.ResponseWriter, r *http.Request, who Session, err error) {
	refusal, refused := protocol.AsRefusal(err)
	badInput := refused && (StatusOf(refusal) == http.StatusUnprocessableEntity || refusal.Code == "list-too-long")
	switch {
	case refused && who.IsVisitor() && h.SignIn != "" && refusal.Code == "role":
		http.Redirect(w, r, h.SignIn+"?back="+url.QueryEscape(r.URL.RequestURI()), http.StatusSeeOther)
	case refused && refusal.Next == "" && r.URL.Query().Has(hidden) && badInput:
		back := *refusal // the original may be shared
		h.refuse(w, r, back.Offer(r.URL.EscapedPath()))
	case refused:
		h.refuse(w, r, refusal)
	case errors.Is(err, protocol.ErrNotFound):
		h.missing(w, r)
	case r.Context().Err() != nil: // the reader has left, or still waits while the host stops
		http.Error(w, h.say(r, h.troubleOf(err)), http.StatusServiceUnavailable)
	default:
		h.Log.Error("page failed", "path", r.URL.Path, "err", err)
		h.trouble(w, r, err)
	}
}

// Sorry is the content of a page that says no.
type Sorry struct {
	Text string
	Code protocol.Code
	Next string
}

// Done reports whether the request only repeated a success.
func (s Sorry) Done() bool { return s.Code == care.AlreadyDone }

// SignsIn reports whether Next leads to the sign-in.
func (s Sorry) SignsIn() bool { return strings.HasPrefix(s.Next, "/identity/signin") }

// say puts a refusal into the reader's words.
func (h *Host) say(r *http.Request, refusal *protocol.Refusal) string {
	_, lang := lookOf(r)
	return h.Words.Text(lang, refusal.Words, refusal.Args...)
}

func (h *Host) refuse(w http.ResponseWriter, r *http.Request, refusal *protocol.Refusal) {
	next, title := returningOpening(refusal.Next, r), "现在办不了"
	if screen.Channel(h.Channel).Staff() {
		title = "暂不可办理"
	}
	if endsSession(refusal) {
		h.SignOut(w, r) // else the way to the sign-in were refused too
	}
	if refusal.Code == care.AlreadyDone {
		title = "已经办好了"
	}
	if refusal.Code == "special" {
		title = "资料受特别保护" // this page also follows the successful save of a protected record
	}
	if refusal.Code == "no-consent" {
		title = "还差一步" // nothing is wrong
	}
	if refusal.Code == "no-consent" && !strings.Contains(next, "?") {
		back := r.URL.RequestURI()
		if r.Method == http.MethodPost { // to the page with the button
			back = screen.SafeBack(r.PostForm.Get(fromField))
		}
		next += "?ask=1&back=" + url.QueryEscape(back)
	}
	h.Answer(w, r, StatusOf(refusal), "web/sorry", Sorry{h.say(r, refusal), refusal.Code, next},
		func(c *screen.Chrome) { c.Title, c.Back, c.Unsaved = title, "/", h.refusedText(r, refusal) })
}

var (
	gone  = protocol.Refuse("not-found", "没有找到这一页，可能已经换了地方")
	later = protocol.Refuse("trouble", "这一步没有办成。请稍等再试，或请村医帮忙。")
	full  = protocol.Refuse("disk-full", "这台机器的硬盘快满了，现在只能查看和办紧急的事。请告诉村医或县里的运维人员。")
)

func (h *Host) missing(w http.ResponseWriter, r *http.Request) {
	h.Answer(w, r, http.StatusNotFound, "web/sorry", Sorry{Text: h.say(r, gone), Code: gone.Code},
		func(c *screen.Chrome) { c.Title, c.Back = "没有找到", "/" })
}

// troubleOf words a failure. County staff are sent to their operator, everybody else to the village doctor.
func (h *Host) troubleOf(err error) *protocol.Refusal {
	noSpace, portal := errors.Is(err, protocol.ErrSpace), h.Channel == care.Portal
	switch {
	case noSpace && portal:
		return protocol.Refuse(full.Code, "县中心磁盘空间不足，本次没有保存。请联系系统管理员。")
	case noSpace:
		return full
	case isDamage(err):
		return Unreadable()
	case portal:
		return protocol.Refuse(later.Code, "这一步没有办成，请稍后重试。仍然失败请联系系统管理员。")
	}
	return later
}

func (h *Host) trouble(w http.ResponseWriter, r *http.Request, err error) {
	why := h.troubleOf(err)
	h.Answer(w, r, http.StatusServiceUnavailable, "web/sorry", Sorry{Text: h.say(r, why), Code: why.Code},
		func(c *screen.Chrome) { c.Title, c.Back, c.Unsaved = "请稍等", "/", h.unsavedText(r) })
}

// StatusOf is the one table from refusals to HTTP.
func StatusOf(r *protocol.Refusal) int {
	switch r.Code {
	case "role", "out-of-office", "signed-out", "assurance", "not-yours", "no-consent", "no-tie", "not-attending", "bulk":
		return http.StatusForbidden
	case "no-such-action", "no-such-view", "not-found":
		return http.StatusNotFound
	case "bad-input":
		return http.StatusUnprocessableEntity
	}
	if r.Field != "" {
		return http.StatusUnprocessableEntity
	}
	return http.StatusConflict
}

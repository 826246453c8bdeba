package web

import (
	"maps"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/codec/htmlform"
)

// again answers a refused form with its own page where it can, and otherwise with the reason alone.
func (h *Host) again(w http.ResponseWriter, r *http.Request, who Session, refusal *protocol.Refusal, more ...*protocol.Refusal) {
	if refusal.Words == "" {
		refusal = &protocol.Refusal{Code: refusal.Code, Words: "这一步刚才已经试过，没有办成。请返回重新选择。"}
	}
	// Sign-in and consent continue on the page that the refusal offers.
	leadsOn := refusal.Next != "" && (who.IsVisitor() || refusal.Code == "no-consent" || endsSession(refusal))
	if leadsOn || !h.redisplay(w, r, who, refusal, StatusOf(refusal), more...) {
		h.refuse(w, r, refusal)
	}
}

// otherErrors lists what else is wrong with a form that staff sent and that was refused for one field.
func (h *Host) otherErrors(r *http.Request, who Session, action *care.Action, first *protocol.Refusal) []*protocol.Refusal {
	if first.Field == "" || action.Name == "" || who.IsVisitor() || !screen.Channel(h.Channel).Staff() {
		return nil
	}
	all, err := h.Engine.FormErrors(r.Context(), h.Actor(who), action, r.PostForm)
	if err != nil {
		h.Log.Warn("form errors not listed", "action", action.Name, "err", err)
	}
	return slices.DeleteFunc(all, func(no *protocol.Refusal) bool { return no.Field == first.Field })
}

// rejection is what a redisplayed page says about its form.
type rejection struct {
	errors  []screen.FieldError
	next    string // a page that offers a way on
	unsaved string
}

func (r rejection) frame(c *screen.Chrome) {
	c.Errors, c.Unsaved = r.errors, r.unsaved
	if r.next != "" {
		c.Flash = &screen.Notice{
			Kind:   screen.Info,
			Text:   "填写的内容还在下面，也可以先去办下一步",
			Action: &screen.Button{Label: "继续办理", Href: r.next},
		}
	}
}

// redisplay sends the form's page with the reason and exactly the submitted values. It reports whether it answered.
func (h *Host) redisplay(
	w http.ResponseWriter, r *http.Request, who Session, why *protocol.Refusal, status int, more ...*protocol.Refusal,
) bool {
	get, p, ok := h.origin(r)
	if !ok || why.Next != "" && !r.PostForm.Has(fromField) {
		return false
	}
	sent, at := userFields(r.PostForm), h.Store.Last()
	problem, reasons := rejection{next: why.Next}, append([]*protocol.Refusal{why}, more...)
	for _, no := range reasons {
		wrong := screen.FieldError{Field: no.Field, Text: h.say(r, no)}
		if no.Code == care.NeedsConfirmation {
			wrong.Confirm = care.Confirmation(strings.TrimSpace(sent.Get(no.Field)))
		}
		problem.errors = append(problem.errors, wrong)
	}
	var shown seen
	var drawn sheet
	var form *htmlform.Form
	render := func() {
		drawn = h.draw(get, p, who, at, shown, problem.frame)
		form = drawn.page.Find(r.URL.RequestURI(), sent)
	}
	// A view gets the submitted values first, since they may add controls. If they make it fail or drop the form, it
	// runs on its address alone.
	for _, input := range []url.Values{maps.Clone(sent), {}} {
		maps.Copy(input, h.values(p.Path, get))
		s, err := h.show(get, who, p, input)
		if no, refused := protocol.AsRefusal(err); refused && no.Code == care.CodeOtherName {
			if why.Code != no.Code { // another error came first
				h.holdCritical(r, who)
			}
			h.refuse(w, r, no) // correcting a field would not help
			return true
		}
		if err == nil {
			shown = s
			render()
		}
		if form != nil {
			break
		}
	}
	failed := status >= http.StatusInternalServerError
	if drawn.page == nil || (why.Next != "" || failed) && (form == nil || len(form.Values()) == 0) {
		return false
	}
	if form == nil {
		problem.unsaved = h.unsavedText(r)
		render()
	} else if h.nameFields(form, sent, drawn.frame.Lang, reasons, problem.errors) {
		render()
	}
	if form != nil {
		h.restore(r, form, drawn.frame, failed || slices.Contains(uploadRefusals, why.Code))
	}
	h.attachDrafts(get, who, drawn, form)
	h.send(w, get, status, drawn)
	return true
}

// nameFields puts each field's row and label before its error, and reports whether it changed any. Residents' forms are
// short, so there only a value that cannot be read is named.
func (h *Host) nameFields(
	form *htmlform.Form, sent url.Values, lang screen.Lang, why []*protocol.Refusal, errs []screen.FieldError,
) (named bool) {
	for i, no := range why {
		errs[i].Row = form.Row(no.Field, sent)
		named = named || errs[i].Row != ""
		label := form.Label(no.Field)
		// In a table, the label of a field may repeat the name that the refusal starts with.
		namesRow := errs[i].Row == "" && strings.HasPrefix(no.Words, "%s：")
		unnamed := screen.Channel(h.Channel).Staff() && !namesRow && !strings.Contains(errs[i].Text, label)
		relabelled := no.Field == "again.code" // pin.js makes it the PIN's field
		if label != "" && !relabelled && (no.Code == "bad-input" || unnamed) {
			errs[i].Text, named = h.Words.Text(lang, "%s：%s", label, errs[i].Text), true
		}
	}
	return named
}

// uploadRefusals come before the idempotency key is looked up, so an earlier attempt may have been accepted.
var uploadRefusals = []protocol.Code{"uploads-busy", "upload-quota", "no-space"}

func (h *Host) restore(r *http.Request, form *htmlform.Form, c screen.Chrome, mayBeApplied bool) {
	form.Restore(userFields(r.PostForm))
	form.SetHidden(stampField, r.PostForm.Get(stampField)) // what these values rest on
	if mayBeApplied {                                      // a retry needs the same idempotency key
		form.SetHidden("key", r.PostForm.Get("key"))
	}
	if _, ok := h.openTicket(r); ok {
		form.Append(h.fragment("web/draft-status", c, r.PostForm.Get(draftField)))
	}
	keepConfirmations(form, r.PostForm)
}

// keepConfirmations carries the ticks of care.NeedsConfirmation through a form that came back for another reason.
func keepConfirmations(form *htmlform.Form, sent url.Values) {
	for _, name := range slices.Sorted(maps.Keys(sent)) {
		field, confirms := strings.CutSuffix(name, screen.ConfirmedSuffix)
		if confirms && form.Choices(field) != nil && form.Choices(name) == nil {
			form.AppendHidden(name, sent.Get(name))
		}
	}
}

// origin returns a GET request for the page that held the form.
func (h *Host) origin(r *http.Request) (*http.Request, servedPage, bool) {
	from, err := url.Parse(screen.SafeBack(r.PostForm.Get(fromField)))
	if err != nil {
		return nil, servedPage{}, false
	}
	get := r.Clone(r.Context())
	get.Method, get.URL, get.RequestURI = http.MethodGet, from, from.RequestURI()
	_, pattern := h.mux.Handler(get)
	p, ok := h.pages[strings.TrimSuffix(strings.TrimPrefix(pattern, "GET "), "{$}")]
	parts := strings.Split(from.Path, "/")
	for i, part := range strings.Split(p.Path, "/") {
		if strings.HasPrefix(part, "{") && i < len(parts) {
			get.SetPathValue(strings.Trim(part, "{}"), parts[i])
		}
	}
	return get, p, ok && p.Template != ""
}

// userFields leaves out secrets and the host's own fields.
func userFields(form url.Values) url.Values {
	out := url.Values{}
	for name, values := range form {
		secret := name == "pin" || name == "seed" || strings.HasPrefix(name, "again.") ||
			strings.Contains(name, "secret") || strings.Contains(name, "password")
		if !secret && !slices.Contains(ownFields, name) {
			out[name] = values
		}
	}
	return out
}

// unsavedText returns what staff wrote into a form that no longer exists, for them to copy.
func (h *Host) unsavedText(r *http.Request) string {
	t, ok := h.openTicket(r)
	if !ok {
		return ""
	}
	var lines []string
	for _, name := range slices.Sorted(maps.Keys(t.Baseline)) {
		if slices.Contains(t.Choices, name) {
			continue
		}
		if values := r.PostForm[name]; digestOf(values...) != t.Baseline[name] {
			lines = append(lines, values...)
		}
	}
	return strings.TrimSpace(strings.Join(lines, "\n"))
}
